/**
 * What was handed in, and by whom: {@link distsys.classroom.uploads.Inbox}. The outermost names
 * alone decide whose each upload is, before any file is read. Nothing inside an upload has a say.
 */
package distsys.classroom.uploads;
