/**
 * All stores of the course in one table: the same three clients watch each of them, and the same checkers judge what they saw.
 *
 * <p>{@link distsys.stores.Store} lists them, {@link distsys.stores.Watch} is one run with what its clients saw, {@link
 * distsys.stores.StoreTable} is the table. A store that speaks otherwise gets a small server in front of it ({@code OnDynamo}, {@code
 * OnRaft}). A new store is a line in {@link distsys.stores.Store}.
 */
package distsys.stores;
