/**
 * Runs a student's code where it cannot reach the grader: {@link
 * distsys.classroom.sandbox.Sandbox}.
 *
 * <p>The grader keeps everything that decides: seeds, simulation, properties and points. The
 * student's class lives in a process of its own, the {@code Child}, and is only ever asked what it
 * does when a message arrives. Its answers come back as data. So it can answer rightly, wrongly or
 * not at all. The last two cost the same as in a notebook, and steps are counted by the same rule.
 *
 * <p>A third process, the {@code Compiler}, makes classes of what was handed in. It runs none of
 * it, so it serves one submission after another and stays warm; {@code There} is its end of the way
 * to the child.
 *
 * <p>This protects the verdict (printing, reflection, {@code System.exit} and threads change
 * nothing), time (by steps, and by a watchdog where none are taken) and memory. On Linux, it also
 * protects files, the network and other processes: docs/isolation.md says what stays open.
 */
package distsys.classroom.sandbox;
