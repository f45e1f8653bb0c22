/**
 * The debugger's recorder. {@link distsys.run.tape.Probes} prepares a class when it is loaded, and a {@link distsys.run.tape.Replay}
 * repeats a run to make a {@link distsys.run.tape.Recording} of its lines. See {@code docs/debugger-inside.md}.
 */
package distsys.run.tape;
