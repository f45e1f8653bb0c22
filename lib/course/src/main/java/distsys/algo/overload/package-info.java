/** Overload: {@link distsys.algo.overload.OverloadPolicy}, the decisions of a client that retries and of a server that sheds load. */
package distsys.algo.overload;
