/** Explains common Java mistakes at their line, with the fix. Nothing here is loaded until a cell has an error. */
package distsys.run.slips;
