/** Servers from the outside: {@code Supervisor} starts and kills their processes, and {@code RedisClient} talks to one. */
package distsys.serve.launch;
