/**
 * Turns what the entry points return into cards, tables and files. Unlike {@code distsys.see}, this
 * package knows the checkers. Cells do not import it.
 */
package distsys.results;
