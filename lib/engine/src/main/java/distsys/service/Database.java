package distsys.service;

import distsys.service.Call.Kind;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Like one PostgreSQL server. Reads never wait, writers lock their rows, and a statement outside a
 * transaction commits immediately. See https://www.postgresql.org/docs/current/transaction-iso.html
 */
public final class Database extends ServicePart {

    /** What a handler knows of its open transaction. */
    static final class Open {
        private final boolean hasSnapshot;
        private boolean hasFailed;

        Open(boolean hasSnapshot) {
            this.hasSnapshot = hasSnapshot;
        }

        /** After an error, PostgreSQL accepts only a rollback (section 3.4, "Transactions"). */
        void requireAlive() {
            if (hasFailed) throw new Conflict("the transaction has been aborted");
        }
    }

    public Database(String name) {
        super(name);
    }

    /** @param <V> an immutable row: a record, a string or a number */
    public <V> Rows<V> table(String table) {
        return new Rows<>(this, table);
    }

    /**
     * Runs at READ COMMITTED, where each statement sees the latest committed rows. Commits when the
     * body returns, and rolls back if it throws.
     *
     * @throws Conflict if it is chosen to end a deadlock
     */
    public <T> T transaction(Supplier<T> body) {
        return run(new Open(false), body);
    }

    /** The same without a result. */
    public void transaction(Runnable body) {
        transaction(withoutResult(body));
    }

    /**
     * Runs with snapshot isolation, which PostgreSQL calls REPEATABLE READ. All statements see the
     * rows as they were at the first one.
     *
     * @throws Conflict also if it writes or locks a row that another has changed since then
     */
    public <T> T snapshotTransaction(Supplier<T> body) {
        return run(new Open(true), body);
    }

    /** The same without a result. */
    public void snapshotTransaction(Runnable body) {
        snapshotTransaction(withoutResult(body));
    }

    private static Supplier<Object> withoutResult(Runnable body) {
        return () -> {
            body.run();
            return null;
        };
    }

    private <T> T run(Open open, Supplier<T> body) {
        var transactions = Caller.current().transactions;
        if (transactions.putIfAbsent(name, open) != null) {
            throw new Refusal("transactions cannot be nested", "remove the inner one");
        }
        boolean isCommitting = false;
        try {
            T result = body.get();
            open.requireAlive();
            isCommitting = true;
            call("COMMIT", data -> new Statement(data, open.hasSnapshot).commit());
            return result;
        } catch (RuntimeException failure) {
            // A COMMIT that has timed out cannot be taken back. The client drops the connection.
            rollBack(isCommitting ? Kind.SILENT : Kind.SAFE);
            throw failure;
        } finally {
            transactions.remove(name);
        }
    }

    private void rollBack(Kind kind) {
        Caller.perform(name, "ROLLBACK", kind, data -> new Statement(data, false).rollBack());
    }

    <T> T execute(String text, boolean onlyReads, Function<Statement, T> effect) {
        Open open = Caller.current().transactions.get(name);
        if (open != null) open.requireAlive();
        try {
            if (open != null) {
                return read(text + " (in tx)",
                        data -> new Statement(data, open.hasSnapshot).run(effect));
            }
            if (onlyReads) return read(text, data -> effect.apply(new Statement(data, false)));
            return call(text, data -> {
                var statement = new Statement(data, false);
                T reply = statement.run(effect);
                statement.commit();
                return reply;
            });
        } catch (RuntimeException failure) {
            if (open != null) open.hasFailed = true;
            else rollBack(Kind.SILENT);
            throw failure;
        }
    }
}
