/**
 * Chapter: a sorted table too large for one machine, in files that never change.
 *
 * <p>A table is cut into <em>tablets</em>, ranges of neighbouring rows, and each is served by one machine. A write goes to the end of a log
 * and into memory. When memory is full, it is written out as a sorted file that nobody changes any more. So a value may be in several
 * files, and the newest version counts; a deletion is a version, too. <em>Compactions</em> make one file of many, and drop what is hidden.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.bigtable.Version}</td><td>what a key was from some time on; without a value, it was deleted</td></tr>
 * <tr><td>{@link distsys.algo.bigtable.Tablet}</td><td>a server of one tablet, but for how it stores; its power
 *     may fail at any point</td></tr>
 * </table>
 *
 * <p>Paper: Chang, Dean, Ghemawat, Hsieh, Wallach, Burrows, Chandra, Fikes and Gruber, "Bigtable: A Distributed Storage System for
 * Structured Data", OSDI 2006. Notebook: {@code 23-bigtable}.
 *
 * <p>Simplified: row and column are one string. A read gives the newest version only. Files lie on the server's own disk, not in a
 * distributed file system, so nobody else can take over the tablet. Each write is synced by itself, not in groups. Tablets are not split.
 */
package distsys.algo.bigtable;
