/** The exercise on one order for all: {@link distsys.exercise.order.OrderExercise}, judged by what each server delivers. */
package distsys.exercise.order;
