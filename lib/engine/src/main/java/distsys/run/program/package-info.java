/**
 * Turns the source of a node in Go, Python, JavaScript or TypeScript into a command that runs it.
 * Internal; see docs/lock-step.md.
 *
 * <p>The resources hold the launchers in {@code python/} and {@code node/}, whose files
 * {@code NodeProgram} lists. {@code lockstep_threads.py} depends on private names in Python's
 * {@code threading}. Only the folder {@code go/} depends on Go's internals: to support a new
 * version, start with {@code edits.txt} there.
 *
 * <p>The other side is in {@code distsys.run.maelstrom}. {@code LockStep} owns a run's processes,
 * {@code SteppedProcess} speaks the protocol, and {@code Program} is the simulated node.
 * {@code distsys.judge.workload.SeedSweep} runs the seeds.
 */
package distsys.run.program;
