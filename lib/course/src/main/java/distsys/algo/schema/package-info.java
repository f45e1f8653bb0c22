/**
 * Chapter: what an application does with membership. All servers of a database are to know its tables, and any of them may be asked to
 * change one.
 *
 * <p>memberlist says who is there, and carries an application’s words along: news by gossip, which is fast, ends after a few messages,
 * and may miss somebody; and now and then all that two members know, which is slow and misses nobody. So an application has to say
 * three things: what it does with news, what it tells another, and how it merges what it is told. What makes it right is that merging
 * does not depend on the order in which things are heard.
 *
 * <p>Cast: {@link distsys.algo.schema.SharedSchema}, a server with those three methods left open. To write them is the exercise of the
 * notebook {@code 32-memberlist-and-serf}.
 *
 * <p>Source: hashicorp/memberlist, delegate.go; Pilosa, gossip/gossip.go, which shares its schema in this way.
 *
 * <p>Simplified: tables are defined and changed, and never dropped; what it takes to forget something is the matter of lesson 34.
 */
package distsys.algo.schema;
