package distsys.outage.members;

import distsys.algo.oncall.MemberSoftware;
import distsys.algo.oncall.MemberSoftware.Row;
import distsys.algo.oncall.MemberSoftware.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A member's database as it was last saved. */
final class Disk {

    final List<Row> rows = new ArrayList<>(IntStream.range(0, Clients.COUNTERS).mapToObj(counter -> new Row(counter, 0, 0)).toList());
    int applied;

    /** Transactions come from the learner's code. */
    static boolean isValid(Transaction transaction) {
        return transaction != null && transaction.rows() != null
                && transaction.rows().stream().allMatch(row -> row != null && row.counter() >= 0 && row.counter() < Clients.COUNTERS);
    }

    void write(Transaction transaction) {
        transaction.rows().forEach(row -> rows.set(row.counter(), row));
        if (transaction.applied() != MemberSoftware.KEEP) applied = transaction.applied();
    }
}
