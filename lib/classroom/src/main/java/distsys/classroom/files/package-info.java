/** Tables, digests, and files that only their owner may read. */
package distsys.classroom.files;
