/**
 * The exercise on entities: {@link distsys.exercise.entity.StockExercise}, judged by what is left when several buyers have come to an end,
 * while messages are lost and doubled, and the entity moves to another machine.
 */
package distsys.exercise.entity;
