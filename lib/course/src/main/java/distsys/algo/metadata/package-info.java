/**
 * Chapter: what a single master can do, and what becomes of it when files get smaller.
 *
 * <p>In the Google File System one master knows all files. It never sees their data, so it has little to do as long as files are large.
 * With the same data in smaller files it has more to remember, more to answer, and more to read when it starts again. Several masters that
 * divide the names among them can do more, if the names that are wanted at one time do not belong to one of them.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.metadata.MetadataMaster}</td><td>says where the chunks of a file are, one question after the other</td></tr>
 * <tr><td>{@link distsys.algo.metadata.Division}</td><td>which master knows which name</td></tr>
 * </table>
 *
 * <p>Source: McKusick, Quinlan, "GFS: Evolution on Fast-forward", ACM Queue 7(7), 2009. Notebook: {@code 24-after-gfs}.
 *
 * <p>Simplified: chunkservers are not there, and a file comes as fast as the reader's card allows. A reader opens each file once, and asks
 * nothing else. A master that starts reads its files from nowhere; only the time passes.
 */
package distsys.algo.metadata;
