/** What a run leaves for the next: a {@link distsys.classroom.results.Store} of results. */
package distsys.classroom.results;
