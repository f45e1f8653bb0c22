package distsys.stores;

import distsys.algo.dynamo.Server;
import distsys.algo.hat.Replica;
import distsys.algo.hat.Replica.Rule;
import distsys.algo.hat.Visitor;
import distsys.algo.store.Customer;
import distsys.algo.store.LastWriter;
import distsys.algo.store.Ordered;
import distsys.algo.store.PrimaryBackup;
import distsys.algo.store.Quorum;
import distsys.algo.store.SingleCopy;
import distsys.algo.store.Snapshots;
import distsys.model.Node;
import distsys.trace.History;
import java.util.Arrays;
import java.util.function.Supplier;

/** A store of the course, with three servers. */
public enum Store {
    SINGLE_COPY("single copy", "52", true, SingleCopy::new),
    QUORUM("quorum", "52", false, () -> new Quorum(3, true)),
    HASTY_QUORUM("quorum, reads store nothing", "50", false, () -> new Quorum(3, false)),
    RAFT("Raft", "60", true, OnRaft::new),
    ORDERED("ordered writes", "52", false, () -> new Ordered(3)),
    PRIMARY("primary and replicas", "52", false, () -> new PrimaryBackup(3)),
    SNAPSHOTS("snapshots", "50b", true, Snapshots::new),
    DYNAMO_2("Dynamo (3, 2, 2)", "56", false, OnDynamo::new, () -> new Server(3, 2, 2)),
    DYNAMO_1("Dynamo (3, 1, 1)", "56", false, OnDynamo::new, () -> new Server(3, 1, 1)),
    LAST_WRITER("last writer wins", "56", false, () -> new LastWriter(3)),
    WHAT_IT_HAS("what a server has", "53", true, () -> new Replica(3, Rule.WHAT_IT_HAS)),
    WHAT_ALL_HAVE("what all servers have", "53", true, () -> new Replica(3, Rule.WHAT_ALL_HAVE));

    private final String title, lesson;
    private final boolean transactions;
    private final Supplier<Node<?>> server, behind;

    Store(String title, String lesson, boolean transactions, Supplier<Node<?>> server) {
        this(title, lesson, transactions, server, null);
    }

    Store(String title, String lesson, boolean transactions, Supplier<Node<?>> server, Supplier<Node<?>> behind) {
        this.title = title;
        this.lesson = lesson;
        this.transactions = transactions;
        this.server = server;
        this.behind = behind;
    }

    /** The store with this title, such as {@code "quorum"}. */
    public static Store named(String title) {
        return Arrays.stream(values()).filter(store -> store.title.equals(title)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                "there is no store \"" + title + "\"; there is " + Arrays.stream(values()).map(Store::title).toList()));
    }

    /** What the table calls it. */
    public String title() {
        return title;
    }

    /** The number of the lesson that has it. */
    public String lesson() {
        return lesson;
    }

    /** Whether it does several steps as one. */
    boolean hasTransactions() {
        return transactions;
    }

    Supplier<Node<?>> server() {
        return server;
    }

    /** A second node for each region, which the first one asks; null if there is none. */
    Supplier<Node<?>> behind() {
        return behind;
    }

    /** A client that stays with the server of its region. */
    Supplier<Node<?>> client(History.Recorder recorder, boolean whole, int questions) {
        if (isHat()) {
            return () -> new Visitor(recorder, 3, true, whole ? Visitor.Habit.TRANSACTIONS : Visitor.Habit.SINGLE, questions,
                    Watch.PATIENCE);
        }
        return () -> new Customer(recorder, whole ? Customer.Habit.TRANSACTIONS : Customer.Habit.REGISTERS, 3, questions);
    }

    boolean isHat() {
        return this == WHAT_IT_HAS || this == WHAT_ALL_HAVE;
    }
}
