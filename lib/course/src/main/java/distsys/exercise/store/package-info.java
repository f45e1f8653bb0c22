/**
 * The database with one value, of lesson 34, and the sorting of stores by what clients see, of lesson 52.
 *
 * <p>{@link Written} has a client write, remove and read at several servers, in a calm network and through a partition. What is judged is
 * made of the messages of {@link distsys.algo.store.OneValue}. {@link Watched} makes up what clients see of a store.
 */
package distsys.exercise.store;
