/**
 * Chapter: a call that goes over a wire.
 *
 * <p>A remote procedure call looks like any other. But if no answer comes, nobody knows whether the other side has done it. Who asks again
 * may have it done twice; who does not may have it done never. So the side that does the work has to know an old request when it sees one,
 * and may not remember all of them for ever.
 *
 * <p>Cast: {@link distsys.algo.rpc.Stub}, the server's part of a call; {@link distsys.algo.rpc.Remembering} does each request once.
 *
 * <p>Sources: B. Nelson, "Remote procedure call", PhD thesis, 1981; MIT 6.824, lecture 2, "Infrastructure: RPC and threads". Notebook:
 * {@code 13-rpc-and-threads}.
 */
package distsys.algo.rpc;
