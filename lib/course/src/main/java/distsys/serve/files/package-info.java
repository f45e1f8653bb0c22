/**
 * What a service keeps in its {@code ServiceFolder}: secrets, and for each server its {@code Config},
 * its {@code DiskLog} and its {@code Journal}. The last two consist of checksummed {@code Records}.
 */
package distsys.serve.files;
