/**
 * Chapter: how news reaches everybody though nobody is in charge.
 *
 * <p>A database with a thousand copies takes an update at one of them. To tell all the others directly needs a list that is always
 * right, and one node that stays up until it is done. Gossip needs neither: every cycle each node that knows the news tells it to
 * somebody drawn at random. The number of those who know doubles until half know, and from then on the number of those who do not
 * shrinks by the factor e a cycle: log₂ n + ln n cycles and a few. Who asks instead of telling is as fast in the beginning and faster
 * in the end, for then nearly everybody who is asked knows.
 *
 * <p>But when to stop? A node that never stops is sure and costs traffic for ever. A node that loses interest once its contacts are
 * wasted may leave some who never hear: a <em>residue</em> s. Whatever the rule, if every node pushes m messages on average, then a
 * node that they miss by pure chance is one of e^m: residue and traffic are traded against each other. So behind the rumour stands
 * <em>anti-entropy</em>: now and then two nodes compare all they have. To say what one has takes less than to send it: its versions, or
 * a tree of hashes, of which only the parts that differ are looked at.
 *
 * <table><caption>Cast</caption> <tr><td>{@link distsys.algo.gossip.Exchange}</td><td>push, pull, or both</td></tr>
 * <tr><td>{@link
 * distsys.algo.gossip.Rumour}</td><td>a node that passes on one piece of news, and may lose interest</td></tr>
 * <tr><td>{@link distsys.algo.gossip.Database},
 * {@link distsys.algo.gossip.Item}</td><td>a copy of what all have, in which the newest wins</td></tr> <tr><td>{@link
 * distsys.algo.gossip.Reconciliation}, {@link distsys.algo.gossip.Merkle}</td><td>how two copies become equal, and what that
 * costs</td></tr>
 * <tr><td>{@link distsys.algo.gossip.PushSum}</td><td>a node that learns an average, or how many nodes there are</td></tr> </table>
 *
 * <p>Papers: A. Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987. B. Pittel, "On spreading a rumor",
 * SIAM J. Appl. Math. 47(1), 1987: the number of rounds. B. Doerr and M. Künnemann, "Tight analysis of randomized rumor spreading in
 * complete graphs", ANALCO 2014: its constant. D. Kempe, A. Dobra, J. Gehrke, "Gossip-based computation of aggregate information", FOCS
 * 2003.
 *
 * <p>Simplified: everybody knows everybody; rumours go in cycles, by clocks that run alike; death certificates are kept for ever.
 * Notebook: {@code 30-epidemics}. Laws as tests: {@code distsys.laws.EpidemicLawsTest} and {@code GossipLawsTest}.
 */
package distsys.algo.gossip;
