package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Lesson 13's duplicate filter (Birrell and Nelson, 1984, section 3.2), and what it may forget. */
final class RequestFilter {

    record Pay(int number) {}
    record Paid(int number) {}
    record Timeout() {}

    private static final Baseline FILTER = new Baseline(
            "A client asks a bank to make payments, one after another.",
            List.of("The client numbers its requests 1, 2, 3 and so on. It resends a request, "
                            + "with the same number, until the reply to it arrives. Only then does "
                            + "it send the next one.",
                    "The bank remembers the number of every request that it has executed. It "
                            + "executes a request unless it remembers its number, and it replies, "
                            + "with that number, in either case."),
            "Messages may be delayed, reordered, duplicated or lost. No node crashes.",
            "No request is executed twice.");

    static final class Payer extends Node<Object> {
        private static final int REQUESTS = 2;
        int current = 1;

        @Override protected void start() {
            ask();
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Timeout) ask();
            if (message instanceof Paid(int number) && number == current) onReply(from);
        }

        private void onReply(NodeId bank) {
            cancel(new Timeout());
            current++;
            if (current <= REQUESTS) ask();
        }

        private void ask() {
            broadcast(new Pay(current));
            after(ms(50), new Timeout());
        }
    }

    static class Teller extends Node<Object> {
        final TreeSet<Integer> remembered = new TreeSet<>();
        /** Only the claim reads it. */
        final List<Integer> executed = new ArrayList<>();

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Pay(int number))) return;
            if (isNew(number)) {
                executed.add(number);
                remember(number);
            }
            send(from, new Paid(number));
        }

        boolean isNew(int number) {
            return !remembered.contains(number);
        }

        void remember(int number) {
            remembered.add(number);
        }
    }

    static class LatestOnly extends Teller {
        @Override void remember(int number) {
            remembered.clear();
            remembered.add(number);
        }
    }

    static final class HighestOnly extends LatestOnly {
        @Override boolean isNew(int number) {
            return remembered.isEmpty() || number > remembered.first();
        }
    }

    private RequestFilter() {}

    static Variant latestOnly() {
        return Variant.unsafe("latest-request", FILTER,
                "The bank's table keeps growing. Since the client has only one request open at a "
                        + "time, a colleague has the bank remember only the number of the request "
                        + "that it executed last. The rest of rule 2 stays.",
                "Request 1 has been executed twice.",
                "The client has only one request open, but the network may still hold copies of "
                        + "older ones. Once the bank has executed request 2, it takes a late copy "
                        + "of request 1 for a new request.",
                List.of("The network holds a second copy of a request, from a retry or a "
                                + "duplication.",
                        "The bank executes that request, and then the client's next one.",
                        "The copy arrives after that, and is executed again."),
                search(LatestOnly::new), search(Teller::new));
    }

    static Variant highestOnly() {
        return Variant.safe("highest-request", FILTER,
                "The bank's table keeps growing. A colleague has the bank remember only one "
                        + "number, that of the request that it executed last, or 0 at first. It "
                        + "executes a request only if the request's number is higher, and it "
                        + "still replies in either case.",
                "Executing a request raises the bank's number to that request's, and nothing ever "
                        + "lowers it. So any later copy of the request has a number that is not "
                        + "higher, and is not executed. This holds for any order of arrival.",
                List.of("The bank's number never falls.",
                        "From the moment a request is executed, the bank's number is at least "
                                + "that request's.",
                        "So every later copy fails the test, however late it arrives."),
                search(HighestOnly::new), search(LatestOnly::new));
    }

    private static VariantSearch search(Supplier<Teller> bank) {
        return VariantSearch.explored(() -> explore(1, Payer::new).with(1, bank)
                .names("client", "bank").timeouts(2).duplicates(1)
                .always("at most once", s -> {
                    List<Integer> executed = ((Teller) s.node(1)).executed;
                    return executed.stream().distinct().count() == executed.size();
                }));
    }
}
