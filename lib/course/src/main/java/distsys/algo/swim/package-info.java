/**
 * Chapter: who is there? Each of a thousand machines must know which of the others are alive.
 *
 * <p>If everybody tells everybody "I am here", each sends a thousand messages a second. SWIM has each ask <em>one</em> other a second,
 * so the load of a member is the same in any cluster; and as all ask, somebody asks a dead one within two periods or so. What that
 * member finds out rides on the questions and answers that are sent anyway. Nobody is dead at once: whoever does not answer is a
 * <em>suspect</em>, and may object by beginning a new <em>incarnation</em>, a number that only the member itself may raise.
 *
 * <p>Cast: {@link distsys.algo.swim.Swim}, the bare protocol; {@link distsys.algo.swim.Memberlist}, the same with an application on
 * top; {@link distsys.algo.swim.Rules}, which of two beliefs wins, each rule a method to override; {@link distsys.algo.swim.Belief} and
 * {@link distsys.algo.swim.Status}; {@link distsys.algo.swim.Messages}; {@link distsys.algo.swim.Options}, what is switched on beyond
 * the paper; {@link distsys.algo.swim.Formulas}.
 *
 * <pre>{@code
 * import distsys.algo.swim.*; cluster(10, Swim::new).crash(3, seconds(3)).run(seconds(20)).spaceTime() cluster(10, () -> new
 * Swim(Options.MEMBERLIST)).crash(3, seconds(3)).run(seconds(60)).node(0).beliefs() }</pre>
 *
 * <p>Papers: A. Das, I. Gupta and A. Motivala, "SWIM: Scalable weakly-consistent infection-style process group membership protocol",
 * DSN 2002. A. Dadgar, J. Phillips and J. Currey, "Lifeguard: Local health awareness for more accurate failure detection", 2018. Beyond
 * them, the source of hashicorp/memberlist and hashicorp/serf.
 *
 * <p>Simplified: at the start all members know each other. Whoever speaks though it is held for dead is told so in the answer, and may come
 * back in a later incarnation, as in memberlist; the paper lets nothing override a death. A name belongs to one machine for ever.
 */
package distsys.algo.swim;
