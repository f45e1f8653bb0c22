/**
 * The exercises on building blocks: a site's capacity, {@link distsys.exercise.proxy.BottleneckExercise}, and a proxy that asks once for
 * many, {@link distsys.exercise.proxy.ProxyExercise}, judged by what the store was asked and readers heard.
 */
package distsys.exercise.proxy;
