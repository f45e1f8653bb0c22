/**
 * One server process, which does everything on one thread. In each turn, {@code Server} reads its sockets,
 * runs handlers, forces the disk once, and only then writes to any socket. {@code Peers} has the TLS links.
 * {@code Clients} speaks Redis's protocol, and {@code Sessions} turns its commands into lab 60's requests.
 */
package distsys.serve.server;
