/**
 * The course's kernel in a browser tab. It runs on the JVM in {@code web/jvm/}; docs/tab.md explains the whole.
 *
 * <p>{@link distsys.tab.Kernel} starts the same kernel as an installation does. {@link distsys.tab.Loader} and
 * {@link distsys.tab.Signatures} serve classes from the packs to the JVM and to javac. {@link distsys.tab.Jdk} and
 * {@link distsys.tab.Library} {@linkplain distsys.tab.Replaces replace} the few methods that need an operating system.
 */
package distsys.tab;
