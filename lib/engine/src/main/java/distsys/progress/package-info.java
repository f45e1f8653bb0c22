/**
 * What a learner has done, so that it outlives the kernel and the machine.
 *
 * <p>{@link distsys.progress.Progress} knows the guesses, the points, the uncovered hints and the last cell of each lesson. On a
 * learner's desk it keeps them in one file, {@code desk/progress.json}, which all kernels and {@code ./course progress} share. Elsewhere,
 * and whenever lessons are built, it remembers them as long as the kernel lives, and touches no file.
 */
package distsys.progress;
