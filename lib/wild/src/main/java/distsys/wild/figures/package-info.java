/** Like {@code distsys.figures}, for the lessons that draw what a real system did. */
package distsys.wild.figures;
