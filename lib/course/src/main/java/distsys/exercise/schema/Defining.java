package distsys.exercise.schema;

import distsys.algo.schema.SharedSchema;
import distsys.algo.schema.SharedSchema.Define;
import distsys.algo.schema.SharedSchema.Definition;
import distsys.algo.schema.SharedSchema.Known;
import distsys.algo.schema.SharedSchema.Look;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.exercise.crdt.DelegateStory;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Servers under test, and a client that has them define tables; what each server knows at the end. */
final class Defining {

    /** What goes wrong, each in its own world so that a failure has one reason. */
    enum World {
        /** Nothing. */ WHOLE,
        /** Nothing, but no push-pull arrives: there is gossip alone. */ GOSSIP,
        /** One server is cut off or down while tables change on both sides. Then all is whole. */ AWAY
    }

    /** Where no server is away: one that a server is asked for twice in a row, and one that two are asked for at the same moment. */
    static final String TWICE = "orders", BOTH = "users";
    /** One that is defined at the beginning, and again by another server when all know it. */
    static final String CHANGED = "stock";
    /** Where nothing goes wrong: one that two servers define alike at the same moment, and one that a server defines alike twice. */
    static final String ALIKE = "cities", REPEATED = "prices";
    static final String SECOND = "id, price";

    private static final Duration FIRST = Duration.ofSeconds(3), LULL = Duration.ofSeconds(2), SETTLED = Duration.ofSeconds(4);
    private static final Duration GONE = Duration.ofSeconds(6), BACK = Duration.ofSeconds(13), NEVER = Duration.ofHours(1);
    /** After the last wish gossip has this long to end, and needs a third of it. Then it is listened to. */
    private static final Duration QUIET = Duration.ofSeconds(6), LISTEN = Duration.ofSeconds(3);
    /** So long that each server has exchanged all it knows with another, four times. The last part of it is listened to. */
    private static final Duration EXCHANGES = Duration.ofSeconds(22), LATER = Duration.ofSeconds(14);
    /** So long after the network is whole again, answers that tell each other only by push-pull have told all, too. */
    static final Duration REPAIRED = Duration.ofSeconds(35);
    /** The client asks every server for its tables so long before the end, and the one that changes a table so long before that. */
    private static final Duration ASKED = Duration.ofMillis(500), BEFORE = Duration.ofMillis(100);

    private final Interview interview;
    /** Null until it is needed. */
    private Trace trace;
    private final List<Question> wishes = new ArrayList<>();
    private final World world;
    private final int size;
    /** When the last wish is sent, and when all servers are asked. */
    private final Duration last, asked;

    private Defining(Trial<SharedSchema> trial, World world) {
        this.world = world;
        size = trial.size();
        int away = trial.draws(2).nextInt(size);
        boolean crashes = trial.draws(3).nextInt(3) == 0;
        if (world == World.AWAY) planAway(trial.draws(1), trial.length(), away); else plan(trial.draws(1), trial.length());
        last = wishes.getLast().at();
        List<Fault> faults = switch (world) {
            case WHOLE -> List.of();
            case GOSSIP -> List.of(new Fault.Late(Duration.ZERO, null, "Exchange", NEVER));
            case AWAY -> List.of(crashes ? new Fault.Crash(GONE, BACK, away)
                    : new Fault.Cut(GONE, BACK, List.of(away), Interview.others(size, away), false));
        };
        Duration end = switch (world) {
            case WHOLE -> last.plus(EXCHANGES);
            case GOSSIP -> last.plus(QUIET).plus(LISTEN);
            case AWAY -> BACK.plus(REPAIRED);
        };
        asked = end.minus(ASKED);
        Settings settings = trial.settings().withFaults(faults).withUntil(end)
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)));
        var questions = new ArrayList<>(wishes);
        for (int server = 0; server < size; server++) questions.add(new Question(asked, server, new Look()));
        interview = new Interview(trial, size, settings, questions);
    }

    /** A run of the fault search, whose faults and wishes have ended at this time. */
    Defining(Interview interview, int size, Duration healed) {
        this.interview = interview;
        this.size = size;
        world = World.AWAY;
        last = healed;
        asked = healed;
    }

    static Defining of(Trial<SharedSchema> trial, World world) {
        return trial.once(world, () -> new Defining(trial, world));
    }

    private void plan(Draws draws, int length) {
        int first = draws.nextInt(size);
        wish(FIRST, first, CHANGED, "id");
        Duration at = some(draws, length, FIRST.plusMillis(50)).plus(LULL);
        int one = draws.nextInt(size), other = otherThan(one, draws);
        wish(at, one, BOTH, "id, name");
        wish(at, other, BOTH, "id, mail");
        if (world == World.WHOLE) {
            wish(at, one, ALIKE, "id");
            wish(at, other, ALIKE, "id");
            wish(at, other, REPEATED, "id");
            wish(at.plusMillis(90), other, REPEATED, "id");
        }
        wish(at.plusMillis(100), one, TWICE, "old");
        wish(at.plusMillis(150 + draws.nextInt(200)), one, TWICE, "new");
        change(at.plus(SETTLED), otherThan(first, draws));
    }

    /** All before the server that is away comes back: it is asked for a table of its own, too. */
    private void planAway(Draws draws, int length, int away) {
        wish(FIRST, draws.nextInt(size), CHANGED, "id");
        Duration at = some(draws, length, GONE.plusMillis(200));
        wish(at, away, "theirs", "v1");
        wish(at.plusMillis(50), otherThan(away, draws), "ours", "v1");
        change(at.plusMillis(200), otherThan(away, draws));
    }

    /** Few tables, so that they are changed. Gives the time after the last of these wishes. */
    private Duration some(Draws draws, int length, Duration first) {
        Duration at = first;
        for (int i = 1; i <= length; i++) {
            wish(at, draws.nextInt(size), draws.nextInt(2) == 0 ? TWICE : BOTH, "v" + i);
            at = at.plusMillis(50 + draws.nextInt(800));
        }
        return at;
    }

    private int otherThan(int server, Draws draws) {
        return (server + 1 + draws.nextInt(size - 1)) % size;
    }

    private void wish(Duration at, int server, String table, String columns) {
        wishes.add(new Question(at, server, new Define(table, columns)));
    }

    /** The server says first what it knows of the table. */
    private void change(Duration at, int server) {
        wishes.add(new Question(at.minus(BEFORE), server, new Look()));
        wish(at, server, CHANGED, SECOND);
    }

    Trace trace() {
        if (trace == null) trace = DelegateStory.withoutInternals(interview.trace());
        return trace;
    }

    NodeId server(int i) {
        return trace().nodes().get(i);
    }

    int size() {
        return size;
    }

    /** What a server knows of a table at the end; null for nothing. */
    Definition known(int server, String table) {
        Definition known = null;
        for (var answer : interview.answers()) {
            if (answer.heard().time() > asked.toNanos() && answer.from().index() == server) known = in(answer.said(), table);
        }
        return known;
    }

    /** What {@link #CHANGED} was to the server that was asked to change it, just before; null if it knew nothing of it. */
    Definition replaced() {
        for (var answer : interview.answers()) {
            if (answer.heard().time() < asked.toNanos() && answer.said() instanceof Known) return in(answer.said(), CHANGED);
        }
        return null;
    }

    private static Definition in(Object said, String table) {
        if (said instanceof Known(var tables)) {
            for (Definition d : tables) if (table.equals(d.table())) return d;
        }
        return null;
    }

    /** The tables for which a server was asked. */
    TreeSet<String> tables() {
        var all = new TreeSet<String>();
        for (Event e : trace().ofKind(Kind.DELIVER)) if (e.type().equals("Define")) all.add(e.message().text("table"));
        return all;
    }

    /** The event at which a server was last asked for this table. */
    Event asked(String table) {
        return trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("Define") && e.message().text("table").equals(table))
                .reduce((a, b) -> b).orElseThrow();
    }

    /** Whether a server came back with its fields gone. */
    boolean crashed() {
        return !trace().ofKind(Kind.CRASH).isEmpty();
    }

    /** Whether anything was said about a table by gossip. */
    boolean isGossip() {
        return trace().ofKind(Kind.SEND).stream().anyMatch(Defining::isNews);
    }

    /** Gossip about tables that is still sent long after all servers have heard of the last wish; null if there is none. */
    Event chatter() {
        return interview.sent(last.plus(world == World.GOSSIP ? QUIET : LATER)).stream().filter(Defining::isNews).findFirst().orElse(null);
    }

    /** How long ago the last wish was, at this event. */
    Duration since(Event e) {
        return Duration.ofNanos(e.time()).minus(last);
    }

    /** Whether a message carries a definition, other than in an exchange of all that two servers know. */
    static boolean isNews(Event sent) {
        MessageText said = sent.message();
        return said.type().equals("Definition") || said.has("news") && said.text("news").startsWith("[")
                && said.parts("news").stream().anyMatch(news -> news.type().equals("Definition"));
    }
}
