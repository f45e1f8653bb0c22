/**
 * Chapter: generals of whom some are traitors.
 *
 * <p>A commander sends an order to his lieutenants. He may be a traitor and send each another one; so may they, when they tell each other
 * what he said. All who are loyal shall do the same, and what he ordered if he is loyal, too. With words alone that takes more than three
 * generals for each traitor; with signatures that nobody can forge, any number will do.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.byzantine.Lieutenant}</td><td>hears letters and passes them on; {@link distsys.algo.byzantine.OralMessages}
 * does it as the paper says: OM(m)</td></tr>
 * <tr><td>{@link distsys.algo.byzantine.Council}</td><td>carries the letters, round by round, and asks a {@link
 * distsys.algo.byzantine.Council.Traitor} what a traitor writes</td></tr>
 * <tr><td>{@link distsys.algo.byzantine.Signer}, {@link distsys.algo.byzantine.SignedCouncil}</td>
 * <td>the same with signatures: SM(m)</td></tr>
 * </table>
 *
 * <p>Paper: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4(3), 1982, sections 3 and 4. Notebook:
 * {@code 17-byzantine-generals}.
 *
 * <p>Simplified: who says nothing has said "retreat": the messenger writes that letter himself. Rounds are in step, as the paper assumes.
 */
package distsys.algo.byzantine;
