package distsys;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.register;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMultimap;
import distsys.hosting.Operations;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;
import distsys.trace.ClientCalls;
import distsys.trace.History;
import distsys.trace.Trace;
import distsys.trace.hidden.ContentMarks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import javax.naming.CompositeName;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A value whose content is in transient fields")
class HiddenStateTest {

    record Write(Object value) {}
    record Read() {}
    record Value(Object value) {}

    static final class Actor extends Node<Object> {
        final Date born = new Date(3);
        private final transient Consumer<Actor> body;

        Actor(Consumer<Actor> body) {
            this.body = body;
        }

        @Override protected void start() { body.accept(this); }

        @Override protected void receive(NodeId from, Object msg) {}

        void tell(Object value) { send(id(), new Write(value)); }

        void remind(Object value) { after(ms(1), new Write(value)); }
    }

    static final class Fixed extends Node<Object> {
        private final Object answer;

        Fixed(Object answer) {
            this.answer = answer;
        }

        @Override protected void receive(NodeId from, Object msg) { send(from, new Value(msg instanceof Read ? answer : null)); }
    }

    static final class Cached {
        transient int hash;
    }

    private static final List<IntFunction<Object>> READABLE = List.of(Date::new, java.sql.Date::new, java.sql.Time::new,
            n -> Locale.of("de", "AT", "v" + n), n -> InetAddress.ofLiteral("10.0.0." + n), n -> InetAddress.ofLiteral("::" + n),
            n -> new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), n), n -> InetSocketAddress.createUnresolved("host" + n, 1),
            n -> UnixDomainSocketAddress.of("a (\"|”), " + n), n -> new X500Principal("CN=ann" + n + ", O=x"), n -> Set.of(new Date(n)));

    private final AtomicInteger counter = new AtomicInteger();

    private static Cluster<Actor> doing(Consumer<Actor> body) {
        return cluster(1, () -> new Actor(body));
    }

    /** A write and a read, as recorded operations, as a script's calls, and from a saved trace. */
    private static List<Supplier<History>> histories(Object written, Object read) {
        var recorded = doing(node -> {
            Operations.invoke(node, new Write(written)).ok(null);
            Operations.invoke(node, new Read()).ok(read);
        }).run();
        var scripted = cluster(1, () -> new Fixed(read)).client("ann", c -> {
            c.call(c.node(0), new Write(written), ms(100));
            c.call(c.node(0), new Read(), ms(100));
        }).run();
        return List.of(recorded::history, scripted::history, () -> ClientCalls.of(Trace.parse(scripted.trace().toText()), Set.of()));
    }

    private static boolean isLinearizable(Supplier<History> history) {
        return check(history.get(), linearizable(register())).passes();
    }

    @Test void aHistoryComparesItsContent() {
        for (IntFunction<Object> kind : READABLE) {
            String name = Canon.text(kind.apply(1));
            assertTrue(histories(kind.apply(1), kind.apply(1)).stream().allMatch(HiddenStateTest::isLinearizable), name);
            assertTrue(histories(kind.apply(1), kind.apply(2)).stream().noneMatch(HiddenStateTest::isLinearizable), name);
        }
    }

    @Test void repeatableComparesItsContentBeyondTheKeptEventsToo() {
        assertTrue(doing(node -> node.tell(new Date(1))).seeds(1, 1).repeatable().passes());
        var varying = doing(node -> node.tell(new Date(counter.incrementAndGet())));
        String text = varying.seeds(1, 1).repeatable().text();
        assertTrue(text.startsWith("Not repeatable") && text.contains("00:00:00.002Z"), text);
        assertFalse(varying.keeping(1).seeds(1, 1).repeatable().passes());
        var recording = doing(node -> Operations.invoke(node, new Write(new Date(counter.incrementAndGet()))));
        assertFalse(recording.keeping(1).seeds(1, 1).repeatable().passes());
        assertFalse(doing(node -> node.remind(new Date(counter.incrementAndGet()))).seeds(1, 1).repeatable().passes());
    }

    @Test void aChangeAfterSendingFailsTheRun() {
        var changing = doing(node -> {
            var date = new Date(1);
            node.tell(date);
            date.setTime(2);
        });
        for (Run<?> run : List.of(changing.run(), changing.live())) assertTrue(run.failure().contains("was changed after it was sent"));
    }

    @Test void unreadableContentIsRefusedWhereverItWouldBeCompared() {
        for (Object value : List.of(ImmutableMultimap.of(1, 2), new CompositeName())) {
            var sending = doing(node -> node.tell(value));
            sending.run().orThrow();
            String refusal = assertThrows(IllegalArgumentException.class, sending.seeds(1, 1)::repeatable).getMessage();
            assertTrue(refusal.startsWith("values of type " + value.getClass().getSimpleName() + " cannot be compared"), refusal);
            histories(value, value).forEach(history -> assertThrows(IllegalArgumentException.class, history::get));
        }
    }

    @Test void theExplorerRefusesIt() {
        for (Object value : List.of(ImmutableMultimap.of(1, 2), new Date(1))) {
            var search = explore(1, () -> new Fixed(value)).always("anything", _ -> true);
            assertTrue(search.hasError() && search.failure().contains(value.getClass().getSimpleName()), search.toString());
        }
    }

    @Test void equalSetsHaveEqualTexts() {
        List<Date> dates = List.of(new Date(1), new Date(2));
        assertEquals(Canon.text(new LinkedHashSet<>(dates)), Canon.text(new LinkedHashSet<>(dates.reversed())));
    }

    @Test void usersTransientFieldsAndStringsThatLookLikeMarksAreLeftAlone() {
        assertEquals("Cached", Canon.text(new Cached()));
        String text = Canon.text(new Write("Map(“?”)"));
        ContentMarks.requireKnown(text);
    }

    @Test void aStrictDigestCoversTheirContent() {
        LongFunction<String> told = time -> doing(node -> node.tell(new Date(time))).strict().run().digest();
        assertEquals(told.apply(1), told.apply(1));
        assertNotEquals(told.apply(1), told.apply(2));
        LongFunction<String> recorded = time -> doing(node -> Operations.invoke(node, new Write(new Date(time)))).strict().run().digest();
        assertNotEquals(recorded.apply(1), recorded.apply(2));
    }

    /** With marks, the keys of these maps are written in another order. */
    private static Cluster<Actor> withDatesAsKeys() {
        return doing(node -> {
            var map = new LinkedHashMap<Date, Integer>();
            map.put(new Date(2), 2);
            map.put(new Date(1), 1);
            node.tell(map);
            node.remind(map);
            node.tell(new Date(1));
            node.remind(new Date(2));
            Operations.invoke(node, new Write(map)).ok(map);
        }).strict();
    }

    @Test void aTraceOfAnEarlierReleaseReplays() throws IOException {
        // Saved by release 12f43948. It cannot be made again with today's code.
        try (var file = HiddenStateTest.class.getResourceAsStream("dates-without-marks.trace")) {
            String saved = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            Run<Actor> replayed = withDatesAsKeys().replay(saved).orThrow();
            assertEquals(Trace.parse(saved).events().size(), replayed.events().size());
            assertEquals(withDatesAsKeys().run().digest(), replayed.digest());
        }
    }

    @Test void aTraceWithMarksReplays() {
        Run<Actor> run = withDatesAsKeys().run();
        assertEquals(run.digest(), withDatesAsKeys().replay(run.trace().toText()).orThrow().digest());
    }
}
