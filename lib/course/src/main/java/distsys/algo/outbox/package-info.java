/** What an answer to the exercise on the transactional outbox shares with its check: {@link distsys.algo.outbox.Store}. */
package distsys.algo.outbox;
