/** Runs the code of cells with the line of one rule removed, for the rule switch. */
package distsys.run.rules;
