/**
 * The lessons' drawing code, in one class for each lesson, which its set-up cell imports.
 *
 * <p>A figure takes runs, clusters, factories or values, so it follows a reader's edits. It never
 * names a class that a cell declares, and never keeps a cell's object in a static field, which
 * would outlive a rule switch. Saved notebooks call the public methods, so keep their signatures.
 */
package distsys.figures;
