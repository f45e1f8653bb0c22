package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.see.busy.Requests;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class QueuesTest {

    record Order(int number, Duration due) {}

    /** Serves an order every 10 ms, from its own queue or on its processor. Its own queue drops order 2. */
    static class Bakery extends Node<Order> {
        final Deque<Order> orders = new ArrayDeque<>();
        final int count;
        final boolean machine;

        Bakery(int count, boolean machine) {
            this.count = count;
            this.machine = machine;
        }

        @Override protected void start() {
            for (int i = 0; i < count; i++) {
                if (machine) after(Work.compute(ms(10)), new Order(i, ms(4 * i)));
                else orders.add(new Order(i, ms(4 * i)));
            }
            receive(id(), null);
        }

        @Override protected void receive(NodeId from, Order done) {
            if (!orders.isEmpty() && orders.peek().number() == 2) orders.poll();
            if (!orders.isEmpty()) after(ms(10), orders.poll());
        }
    }

    private static Run<Bakery> run(int servers, int orders, boolean machine) {
        return cluster(servers, () -> new Bakery(orders, machine)).run(ms(600));
    }

    private static void says(String expected, Object actual) {
        assertTrue(actual.toString().contains(expected), actual::toString);
    }

    private static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    @Test void requestsWaitAndExpireInAFieldOrOnAMachine() {
        for (Queues queues : List.of(run(1, 6, false).queues("orders"), run(1, 6, true).queues())) {
            says("4 requests waiting at n0, 2 of them expired", queues.expires("{due}").at(ms(15)));
            says("4 of them expired", queues.expires(ms(12)).at(ms(15)));
            says("5 requests waiting", queues);
        }
        says("10 at the others combined", run(3, 6, true).queues());
    }

    @Test void droppedAndLostRequestsAreNotServed() {
        var trace = cluster(1, () -> new Bakery(5, false)).fault(new Fault.Crash(ms(25), null, 0)).run(ms(60)).trace();
        var requests = new Requests(trace).ofField("orders").get(trace.nodes().getFirst());
        assertEquals(List.of("10 true", "20 false", "20 true", "25 false", "25 false"),
                requests.stream().map(r -> r.leaves() / 1_000_000 + " " + r.served()).sorted().toList());
    }

    @Test void anEmptyRunSaysSo() {
        says("No request is waiting", run(1, 0, true).queues().html());
        says("No request is waiting", run(1, 0, false).queues("orders").expires("{due}").html());
    }

    @Test void mistakesAndLimitsGetOneSentence() {
        says("named order; the fields are", refusal(() -> run(1, 3, false).queues("order")));
        says("no request has {dew}; one is Order(", refusal(() -> run(1, 3, true).queues().expires("{dew}")));
        says("room for 32 queues, not 33", refusal(() -> run(33, 1, true).queues()));
    }

    @Tag("slow")
    @Test void largePicturesFitAndTitlesStayText() {
        for (Queues queues : List.of(run(1, 500, true).queues().expires("{due}").retry("{number}"), run(32, 100, true).queues())) {
            String html = queues.title("<img onerror=x>").html();
            DecodedHtml.of(html).assertNowhere("<img onerror");
            int bytes = html.getBytes(StandardCharsets.UTF_8).length + queues.png().length * 4 / 3;
            assertTrue(bytes < 200_000, bytes + " bytes");
        }
    }
}
