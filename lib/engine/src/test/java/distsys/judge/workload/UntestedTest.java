package distsys.judge.workload;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.check.Verdict;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.maelstrom.Nemesis;
import distsys.trace.Operation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What a run did not test has no verdict")
class UntestedTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static Object plain(String json) throws JsonProcessingException {
        return Plain.of(JSON.readTree(json.replace('\'', '"')));
    }

    /**
     * Judges operations that follow each other, separated by semicolons. Each is {@code NODE F INPUT OUTPUT} with JSON values; the
     * output {@code ?} is a timeout, and {@code last} in front marks one of the last requests.
     */
    private static Findings judge(Options options, String operations) throws JsonProcessingException {
        var load = new Load(options);
        int client = 0;
        for (String operation : operations == null ? new String[0] : operations.split("; ")) {
            String[] words = operation.replaceFirst("^last ", "").split(" ");
            String process = String.valueOf(client++);
            load.invoke(process, new Workload.Ask(words[1], plain(words[2])), words[0], operation.startsWith("last "), client);
            if (words[3].equals("?")) load.complete(process, Outcome.INFO, null, client);
            else load.complete(process, Outcome.OK, plain(words[3]), client);
        }
        return load.workload.judge(load);
    }

    @ParameterizedTest(name = "{0}: {1}") @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            echo       |                                                                       | UNKNOWN | nothing was echoed
            unique-ids | n0 generate null 7; n1 generate null ?                                | UNKNOWN | fewer than two ids
            unique-ids | n0 generate null 7; n1 generate null 8                                | PASS    | all 2 ids
            broadcast  | n0 broadcast 1 null; n0 read null [1]                                 | UNKNOWN | there was no last read
            broadcast  | n0 broadcast 1 null; last n0 read null [1]; last n1 read null ?       | UNKNOWN | the last read of n1
            g-set      | n0 add 1 null; last n0 read null [1]; last n1 read null ?             | UNKNOWN | the last read of n1
            g-set      | n0 add 1 null; last n0 read null [1]; last n0 read null ?             | PASS    | still there
            g-set      | n0 add 1 null; last n0 read null []; last n1 read null ?              | FAIL    | lost
            g-counter  | n0 add 2 null; last n0 read null 2; last n1 read null ?               | UNKNOWN | the last read of n1
            g-counter  | n0 add 0 null; n0 add 3 ?; last n0 read null 0                        | UNKNOWN | no acknowledged add changed
            pn-counter | n0 add 2 null; n0 add -2 null; last n0 read null 0                    | PASS    | show 0
            g-counter  | n0 add 2 null; n0 add 4 ?; last n0 read null 2                        | PASS    | show 2; adds with an unknown
            g-counter  | n0 add 2 null; n0 add 4 ?; last n0 read null 3                        | FAIL    | come to 2; adds with an unknown
            lin-kv     | n0 read [0,null] [0,null]; n0 write [0,1] [0,1]                       | UNKNOWN | nobody read what another wrote
            lin-kv     | n0 write [0,1] [0,1]; n1 cas [0,[1,2]] [0,[1,2]]                      | PASS    | linearizable
            """)
    void histories(String workload, String operations, Verdict verdict, String why) throws Exception {
        Findings found = judge(Options.of(workload), operations);
        assertEquals(verdict, found.verdict(), found.why());
        assertTrue(found.why().contains(why), found.why());
    }

    @ParameterizedTest(name = "{0}: {1}") @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            echo  | n0 echo 'a' ?                                             |
            echo  | n0 echo 'a' ?; n0 echo 'b' 'c'                            | was answered with
            g-set | n0 add 1 null; n1 read null []                            |
            g-set | n0 add 1 null; n1 read null [5]                           | which nobody has sent
            kafka | n0 send ['k',1] ['k',[0,1]]                               |
            kafka | n0 send ['k',1] ['k',[0,1]]; n1 send ['k',2] ['k',[0,2]]  | inconsistent-offsets
            """)
    @DisplayName("a wrong response is a violation however early the run ends, unlike a missing one")
    void violations(String workload, String operations, String violation) throws Exception {
        Findings found = judge(Options.of(workload), operations);
        assertEquals(Verdict.FAIL, found.verdict(), found.why());
        assertTrue(violation == null ? found.violation().isEmpty() : found.violation().contains(violation), found.violation());
    }

    @ParameterizedTest(name = "{0} under {2} reads {3} and {4}") @CsvSource(delimiter = '|', textBlock = """
            txn-rw-register | w      | read-committed   | null | null | UNKNOWN
            txn-rw-register | w      | read-committed   | 1    | null | UNKNOWN
            txn-rw-register | w      | read-uncommitted | 0    | 0    | UNKNOWN
            txn-rw-register | w      | read-committed   | 1    | 1    | PASS
            txn-rw-register | w      | serializable     | null | null | FAIL
            txn-list-append | append | read-committed   | [1]  | []   | UNKNOWN
            txn-list-append | append | read-committed   | [1]  | [1]  | PASS
            """)
    @DisplayName("transactions must read another's write")
    void transactions(String workload, String write, String model, String own, String others, Verdict verdict) throws Exception {
        String first = "[['" + write + "',0,1],['r',0,%s]]", second = "[['r',0,%s]]";
        Findings found = judge(Options.of(workload).withModels(model), String.join(" ", "n0 txn", first.formatted("null"),
                first.formatted(own) + "; n0 txn", second.formatted("null"), second.formatted(others)));
        assertEquals(verdict, found.verdict(), found.why());
        assertEquals(verdict == Verdict.UNKNOWN, found.why().startsWith(Consistency.NOTHING_READ), found.why());
    }

    @ParameterizedTest(name = "{0}") @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            last n0 poll null {'k':[[0,1]]}                                | UNKNOWN | the last polls were still returning
            last n0 poll null {'k':[[0,1]]}; last n0 poll null {}          | FAIL    | unseen
            last n0 poll null {'k':[[0,1],[1,2]]}; last n1 poll null ?     | UNKNOWN | the last poll of n1
            last n0 poll null {'k':[[0,1],[1,2]]}                          | PASS    | all 2 acknowledged
            """)
    @DisplayName("a log must be read to its end")
    void logs(String polls, Verdict verdict, String why) throws Exception {
        Findings found = judge(Options.of("kafka"), "n0 send ['k',1] ['k',[0,1]]; n0 send ['k',2] ['k',[1,2]]; " + polls);
        assertEquals(verdict, found.verdict(), found.why());
        assertTrue(found.why().startsWith(why), found.why());
    }

    /** A set on one node, which ignores its clients from a given time on. */
    private static final class Hangs extends Node<Hangs.Msg> {
        sealed interface Msg {}
        record Add(int msgId, int element) implements Msg {}
        record Read(int msgId) implements Msg {}
        record Heartbeat() implements Msg {}
        record AddOk(int inReplyTo) {}
        record ReadOk(int inReplyTo, List<Integer> value) {}

        private final Duration from;
        private final boolean talks;
        private final List<Integer> elements = new ArrayList<>();

        Hangs(Duration from, boolean talks) {
            this.from = from;
            this.talks = talks;
        }

        @Override protected void receive(NodeId client, Msg msg) {
            if (now().compareTo(from) > 0) {
                if (talks && !(msg instanceof Heartbeat)) send(id(), new Heartbeat());
            } else if (msg instanceof Add(int id, int element)) {
                elements.add(element);
                send(client, new AddOk(id));
            } else if (msg instanceof Read(int id)) {
                send(client, new ReadOk(id, List.copyOf(elements)));
            }
        }
    }

    private static final Options SET = Options.of("g-set").withNodes(1).withRate(10).withTime(ofSeconds(15));

    private static void assertVerdict(Verdict verdict, String why, Examination run) {
        assertEquals(verdict, run.verdict(), run.why());
        assertTrue(run.why().contains(why), run.why());
    }

    @Test @DisplayName("a deadlocked node fails in virtual time as in real time; one that still sends messages has no verdict")
    void deadlock() {
        assertVerdict(Verdict.FAIL, "n0 has not said a word for 10 s", InTheSimulator.run(SET, () -> new Hangs(ofSeconds(2), false)));
        assertVerdict(Verdict.UNKNOWN, "the last read of n0", InTheSimulator.run(SET, () -> new Hangs(ofSeconds(2), true)));
        assertVerdict(Verdict.UNKNOWN, "the last read of n0", InTheSimulator.run(SET, () -> new Hangs(ofSeconds(16), false)));
    }

    @Test @DisplayName("a node that is down for the whole load is not blamed, unless availability was demanded")
    void faultsThroughout() {
        Options down = Options.of("lin-kv").withNodes(1).withRate(20).withTime(ofSeconds(15))
                .withNemesis(List.of("kill"), ofSeconds(1_000), Nemesis.Rhythm.RANDOM);
        assertVerdict(Verdict.UNKNOWN, "a fault was in effect during each one",
                InTheSimulator.run(down, WrongNodes.RegistersOfItsOwn::new));
        assertVerdict(Verdict.FAIL, "were asked for", InTheSimulator.run(down.withAvailability(1), WrongNodes.RegistersOfItsOwn::new));
    }

    /** Acknowledges writes, and then knows no key. */
    private static final class StoresNothing extends Node<StoresNothing.Msg> {
        sealed interface Msg {}
        record Read(int msgId) implements Msg {}
        record Write(int msgId) implements Msg {}
        record Cas(int msgId) implements Msg {}
        record WriteOk(int inReplyTo) {}
        record Error(int inReplyTo, int code) {}

        @Override protected void receive(NodeId from, Msg msg) {
            send(from, switch (msg) {
                case Write(int id) -> new WriteOk(id);
                case Read(int id) -> new Error(id, 20);
                case Cas(int id) -> new Error(id, 20);
            });
        }
    }

    @Test @DisplayName("a register may deny that it has a key only if nobody has written it")
    void refusals() {
        Options kv = Options.of("lin-kv").withNodes(1).withRate(100).withTime(ofMillis(500));
        assertVerdict(Verdict.UNKNOWN, "nothing was tested", InTheSimulator.run(kv.withReads(1), StoresNothing::new));
        Options brief = kv.withReads(0).withTime(ofMillis(10));
        assertVerdict(Verdict.UNKNOWN, "each refusal may be correct", InTheSimulator.run(brief, StoresNothing::new));
        assertVerdict(Verdict.FAIL, "is not linearizable", InTheSimulator.run(kv, StoresNothing::new));
    }
}
