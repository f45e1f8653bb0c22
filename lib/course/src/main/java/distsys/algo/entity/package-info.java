/**
 * Chapter: what to do where no transaction reaches.
 *
 * <p>A system that grows is spread over more machines than one transaction should span. What stays together under one key is an
 * <em>entity</em>: it lives on one machine at a time, and may change its own data in one go. Entities send each other messages, which may
 * come late, twice, or in another order. So an entity remembers for each partner what they have agreed on so far: an <em>activity</em>. And
 * what concerns two of them is first promised, and later confirmed or taken back.
 *
 * <p>Cast: {@link distsys.algo.entity.Stock}, an entity with the pieces of one article; {@link distsys.algo.entity.Shelf}, which remembers;
 * {@link distsys.algo.entity.Buyer}, who orders, and repeats what was not answered.
 *
 * <p>Paper: P. Helland, "Life beyond distributed transactions: an apostate's opinion", CIDR 2007: entities, section 2; activities, section
 * 4; tentative operations, section 5. Notebook: {@code 54-life-beyond-distributed-transactions}.
 */
package distsys.algo.entity;
