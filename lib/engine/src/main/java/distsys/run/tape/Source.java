package distsys.run.tape;

/**
 * The text of a source file, or of one snippet of a cell.
 *
 * @param firstLine  the number of its first line in its cell or file
 * @param linesAbove how many lines the class file counts before the text; 0 for a file
 */
public record Source(String name, String text, int firstLine, int linesAbove) {}
