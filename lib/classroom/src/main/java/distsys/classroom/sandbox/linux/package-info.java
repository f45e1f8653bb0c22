/**
 * What Linux can forbid a submission's process without any privilege: files with
 * Landlock, sockets and further processes with a
 * seccomp filter, and memory with a resource
 * limit. {@code Confinement} applies them and then starts the process.
 */
package distsys.classroom.sandbox.linux;
