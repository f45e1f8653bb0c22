/**
 * The exercise on the transactional outbox: {@link distsys.exercise.outbox.OutboxExercise}, judged on what a shop and an index of the
 * learner's class say after crashes inside their handlers and trouble on the link between them.
 */
package distsys.exercise.outbox;
