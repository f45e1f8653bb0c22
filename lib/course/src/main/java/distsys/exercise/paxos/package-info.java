/**
 * The exercises on Paxos: {@link distsys.exercise.paxos.PaxosExercise}, judged by what acceptors have really accepted, and
 * {@link distsys.exercise.paxos.LeaseExercise}, judged by what a master can know.
 */
package distsys.exercise.paxos;
