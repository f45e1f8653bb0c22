/**
 * The course's kernel in a browser tab. It runs on the JVM in {@code web/jvm/}; docs/tab.md explains the whole.
 *
 * <p>{@link distsys.tab.Kernel} starts the same kernel as an installation does. {@link distsys.tab.Loader} and
 * {@link distsys.tab.Signatures} serve classes from the packs to the JVM and to javac. {@link distsys.tab.Jdk} and
 * {@link distsys.tab.Library} {@linkplain distsys.tab.Replaces replace} the few methods that need an operating system.
 *
 * <p>{@code TabPlatform} has what our library does differently in a tab, and {@code Failures}
 * decides which errors are blamed on the tab. The file system is in the package {@code files}, and
 * {@code java.io} in {@code Descriptors} and {@code OldFiles}. {@code pack.Contents} decides which
 * classes can be loaded. The notebook's side of the kernel, and the saving, merging and importing
 * of work, are in {@code web/notebook/}.
 */
package distsys.tab;
