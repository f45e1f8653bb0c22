/**
 * What people get: {@link distsys.classroom.reports.Reports}. The terminal, the pages and the
 * platforms' tables are all written from one {@code Gradebook}, so they cannot disagree.
 */
package distsys.classroom.reports;
