/**
 * One exercise of lesson 34: the cache that is spread over the members of a cluster.
 *
 * <p>{@link Filled} has a client put and get at several members while one of them crashes, comes back, or is cut off. What is judged is
 * made of the words of {@link distsys.algo.cache.Asked}.
 */
package distsys.exercise.cache;
