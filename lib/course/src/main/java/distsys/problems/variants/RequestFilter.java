package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Lesson 13's duplicate filter (Birrell and Nelson, 1984, section 3.2): what it may forget, and
 * what a refusal proves.
 */
final class RequestFilter {

    record Pay(int number, String payee) {}
    record Paid(int number) {}
    record Busy(int number) {}
    record Timeout() {}

    private static final Baseline FILTER = new Baseline(
            "A client asks a bank to make payments, one after another.",
            List.of("The client sends one request per payment, and numbers its requests 1, 2, 3 "
                            + "and so on. It resends a request, with the same number, until a "
                            + "response with that number arrives. Only then does it send the next "
                            + "one. It ignores all other responses.",
                    "The bank remembers the number of every request that it has executed. It "
                            + "executes a request unless it remembers its number. In either case, "
                            + "it responds “paid”, with that number."),
            "Messages may be delayed, reordered, duplicated or lost. No node crashes.",
            "No payment is made twice.");

    static final class Payer extends Node<Object> implements ClientNode {
        final List<String> unpaid = new ArrayList<>(List.of("Ann", "Bob"));
        int current = 1;

        @Override protected void start() {
            ask();
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Timeout) ask();
            if (message instanceof Busy(int number) && number == current) nextRequest();
            if (message instanceof Paid(int number) && number == current) {
                unpaid.removeFirst();
                nextRequest();
            }
        }

        private void nextRequest() {
            cancel(new Timeout());
            current++;
            if (!unpaid.isEmpty()) ask();
        }

        private void ask() {
            broadcast(new Pay(current, unpaid.getFirst()));
            after(ms(50), new Timeout());
        }
    }

    static class Teller extends Node<Object> {
        final TreeSet<Integer> remembered = new TreeSet<>();
        /** Only the claim reads it. */
        final List<String> paid = new ArrayList<>();

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Pay(int number, String payee))) return;
            if (isNew(number)) {
                if (refuses()) {
                    send(from, new Busy(number));
                    return;
                }
                paid.add(payee);
                remember(number);
            }
            send(from, new Paid(number));
        }

        boolean refuses() {
            return false;
        }

        boolean isNew(int number) {
            return !remembered.contains(number);
        }

        void remember(int number) {
            remembered.add(number);
        }
    }

    static final class SometimesBusy extends Teller {
        private static final int MOST_REFUSALS = 2;
        int refusals;

        /** Without a limit, the client's numbers, and so the states, would never end. */
        @Override boolean refuses() {
            if (refusals == MOST_REFUSALS || random().nextInt(2) == 0) return false;
            refusals++;
            return true;
        }
    }

    /** The control of {@link HighestOnly}: it mistakes a late copy for a new request. */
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

    static Variant busyBank() {
        return Variant.unsafe("busy-bank", FILTER,
                "The bank is overloaded at times. A colleague lets it turn a request away, but "
                        + "only if it does not remember the request’s number. The bank then "
                        + "executes nothing, stores nothing, and responds “busy”, with that "
                        + "number. As after any response, the client stops resending that request. "
                        + "Since the payment was turned away, the client then submits it again as "
                        + "a new request, with the next number.",
                "Ann has been paid twice, by requests 1 and 2.",
                "“Busy” proves only that the request had not been executed when one copy of it "
                        + "arrived. The bank keeps no record of the refusal, so it can still "
                        + "execute another copy. The client submits the same payment under a new "
                        + "number, which the filter cannot connect with the old one.",
                List.of("Two copies of one request reach the bank, from a retry or a duplication.",
                        "The bank turns the first away, and executes the other.",
                        "The client acts on “busy”, and the bank executes the same payment under "
                                + "a new number as well."),
                search(SometimesBusy::new), search(Teller::new));
    }

    static Variant highestOnly() {
        return Variant.safe("highest-request", FILTER,
                "The bank’s table keeps growing. A colleague has the bank remember only one "
                        + "number, that of the request that it executed last, or 0 at first. It "
                        + "executes a request only if the request’s number is higher, and it "
                        + "still responds in either case.",
                "Executing a request raises the bank’s number to that request’s, and nothing ever "
                        + "lowers it. So any later copy of the request has a number that is not "
                        + "higher, and is not executed. This holds for any order of arrival, and "
                        + "each payment has only one request.",
                List.of("The bank’s number never falls.",
                        "From the moment a request is executed, the bank’s number is at least "
                                + "that request’s.",
                        "So every later copy fails the test, however late it arrives."),
                search(HighestOnly::new), search(LatestOnly::new));
    }

    private static VariantSearch search(Supplier<Teller> bank) {
        return VariantSearch.explored(() -> explore(1, Payer::new).with(1, bank)
                .names("client", "bank").timeouts(2).duplicates(1)
                .always("at most once", s -> {
                    List<String> paid = ((Teller) s.node(1)).paid;
                    return paid.stream().distinct().count() == paid.size();
                }));
    }
}
