/**
 * The exercise on leases: {@link distsys.exercise.memcache.LeaseExercise}, judged on what web servers get from a cache of the learner's
 * class while others change the database, and one of them crashes.
 */
package distsys.exercise.memcache;
