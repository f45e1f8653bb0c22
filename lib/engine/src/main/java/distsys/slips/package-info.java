/**
 * Explains common Java mistakes at their line, with the fix. Nothing here is loaded until a cell
 * has an error, or a class that JShell accepts with unresolved references. Start at {@code Slips}.
 *
 * <ul>
 *   <li>{@code Brackets} finds an unmatched bracket or quote from the cell's indentation.
 *   <li>{@code SyntaxSlips} explains code that does not parse, from javac's diagnostic code and
 *       from patterns on the line where it gave up.
 *   <li>{@code MissingTypes} explains a missing supertype, as after a restart. The errors that
 *       follow from it are left out.
 *   <li>{@code NameSlips}, {@code TypeSlips} and {@code StructureSlips} explain code that parses
 *       but does not compile, from the diagnostic code and the trees of a {@code TypedSnippet}.
 *   <li>{@code RunTimeSlips} explains exceptions. Its advice never enters a trace.
 * </ul>
 *
 * <p>{@code ==} on objects compiles, so the kernel's {@code Watch} notes it at run time instead.
 */
package distsys.slips;
