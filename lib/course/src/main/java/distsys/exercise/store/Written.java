package distsys.exercise.store;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.store.OneValue.Read;
import distsys.algo.store.OneValue.ReadOk;
import distsys.algo.store.OneValue.Remove;
import distsys.algo.store.OneValue.Write;
import distsys.algo.store.OneValue.WriteOk;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Servers under test, of which a client asks to write, each time at a different one, and at the end what they show. */
final class Written {

    /** What happens in a run. */
    enum World {
        /** One write after the other; each has 15 s to get around. */ TURNS,
        /** The same, and at the end two at the same moment; one of them may be a removal. */ TOGETHER,
        /** One server is cut off for 20 s, while values are written on both sides. */ CUT,
        /** Writes, and 15 s later a removal, which a server that is cut off may miss. */ REMOVED,
        /** A single write, among so many servers that they cannot all tell each other every second. */ MANY,
        /** The same among a hundred, where news that moves on by a few servers a second is too slow. */ HUNDRED,
        /** Like {@link #CUT}, for five minutes: longer than a server repeats news, if it ever stops. */ LONG_CUT,
        /** Like {@link #REMOVED}, and the server is cut off for five minutes: longer than a removal is kept, if it expires. */
        LONG_REMOVED,
        /** Like {@link #CUT}, with one write on each side: afterwards, counting the writes does not tell the two apart. */ EVEN_CUT,
        /** A removal and, at the same moment, a write of the smallest int, which may be standing in for no value. */ SMALLEST,
        /** The same with the largest int. */ LARGEST
    }

    /** What a server shows, and when the client heard it. */
    record Shown(int node, Integer value, Event heard) {}

    /** How long news may take; and how long after the last write servers are asked. After a partition they have twice as long. */
    static final Duration PATIENCE = Duration.ofSeconds(15);
    /** So far apart are clocks: a write may be stamped with a time that is over, or far ahead. */
    static final Duration SKEW = Duration.ofSeconds(60);
    private static final Duration CUT_FROM = Duration.ofSeconds(5), CUT_FOR = Duration.ofSeconds(20);
    /** A server that has called in vain for minutes may call less often, so after a long partition they have more time. */
    private static final Duration LONG = Duration.ofMinutes(5), AFTER_LONG = Duration.ofMinutes(2);
    /** The last part of a run, when nothing is new. */
    private static final Duration LISTEN = Duration.ofSeconds(5);
    /** A message takes up to 20 ms. */
    static final Duration SLOWEST = Duration.ofMillis(20), AT_ONCE = SLOWEST.multipliedBy(5);
    private static final int MANY = 32, HUNDRED = 100;
    /** Enough for so many servers that all tell each other every second: then the report can say how much they send. */
    private static final int EVENTS_OF_MANY = 40_000;
    /** Enough for a hundred servers that use up their budget, and each tell all the others what is new. */
    static final int EVENTS_OF_HUNDRED = 90_000;
    /** So many events of a run that does not end are shown. */
    private static final int BEGINS = 60;
    /** The number of the request to read before anything is written. */
    private static final int BEGINNING = 1_000;
    /** Servers that all have the news so long after the write do not owe it to luck. The reads are numbered on from {@link #BEGINNING}. */
    private static final Duration EARLY = Duration.ofSeconds(11);

    private final int size;
    private final Interview interview;
    /** What is written, in order; null for a removal. */
    private final List<Integer> written = new ArrayList<>();
    private final List<Question> questions = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    /** When the last thing happened after which all have to agree, and when the client asks whether they do. */
    private final Duration last, asked;
    private final boolean isHealed;

    private Written(Trial<Node<?>> trial, World world) {
        size = world == World.MANY ? MANY : world == World.HUNDRED ? HUNDRED : trial.size();
        boolean isLong = world == World.LONG_CUT || world == World.LONG_REMOVED;
        Duration apart = isLong ? LONG : CUT_FOR;
        Draws draws = trial.draws(1 + world.ordinal());
        int chosen = draws.nextInt(size), other = (chosen + 1 + draws.nextInt(size - 1)) % size;
        last = switch (world) {
            case TURNS -> {
                Duration time = turns(trial.length(), true, draws);
                write(time, chosen, value(draws));
                yield time;
            }
            case TOGETHER -> {
                Duration time = turns(trial.length(), false, draws);
                boolean isRemoval = draws.chance(0.5);
                // A comparison that lets 0 or -1 stand for no value cannot tell these from a removal.
                write(time, chosen, isRemoval && draws.chance(0.7) ? Integer.valueOf(-draws.nextInt(3) / 2) : value(draws));
                write(time, other, isRemoval ? null : value(draws));
                yield time;
            }
            case REMOVED, LONG_REMOVED -> {
                Duration time = turns(trial.length(), false, draws);
                write(time, other, null);
                yield !isLong && draws.chance(0.5) ? time : cut(time.minusSeconds(1), apart, chosen);
            }
            case SMALLEST, LARGEST -> {
                Duration time = turns(1, false, draws);
                write(time, chosen, world == World.SMALLEST ? Integer.MIN_VALUE : Integer.MAX_VALUE);
                write(time, other, null);
                yield time;
            }
            case EVEN_CUT -> {
                write(CUT_FROM.plusSeconds(1), chosen, 1);
                write(CUT_FROM.plusSeconds(1), other, 2);
                yield cut(CUT_FROM, apart, chosen);
            }
            case MANY, HUNDRED -> {
                write(Duration.ofSeconds(1), chosen, value(draws));
                yield Duration.ofSeconds(1);
            }
            case CUT, LONG_CUT -> {
                Duration time = CUT_FROM.plusSeconds(8);
                write(time, chosen, value(draws));
                for (int i = 0; i < trial.length(); i++) {
                    time = time.plusMillis(100 + draws.nextInt(1_500));
                    write(time, other, value(draws));
                }
                yield cut(CUT_FROM, apart, chosen);
            }
        };
        isHealed = !faults.isEmpty();
        asked = last.plus(isLong ? AFTER_LONG : isHealed ? PATIENCE.multipliedBy(2) : PATIENCE);
        var all = new ArrayList<>(questions);
        all.add(new Question(Duration.ofMillis(500), chosen, new Read(BEGINNING)));
        for (int i = 0; i < size; i++) all.add(new Question(asked, i, new Read(-i - 1)));
        if (world == World.HUNDRED) for (int i = 0; i < size; i++) all.add(new Question(last.plus(EARLY), i, new Read(BEGINNING + 1 + i)));
        var settings = trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(1), SLOWEST)).withSkew(SKEW).withFaults(faults)
                .withUntil(asked.plusSeconds(1));
        if (world == World.MANY || isLong) settings = settings.withEvents(EVENTS_OF_MANY);
        if (world == World.HUNDRED) settings = settings.withEvents(EVENTS_OF_HUNDRED);
        interview = new Interview(trial, size, settings, all);
    }

    static Written of(Trial<Node<?>> trial, World world) {
        return trial.once(world, () -> new Written(trial, world));
    }

    /** So many writes, and perhaps a removal among them. Gives the time of the next one. */
    private Duration turns(int length, boolean isRemoved, Draws draws) {
        Duration time = Duration.ofSeconds(1);
        for (int i = 0; i < length; i++) {
            write(time, draws.nextInt(size), isRemoved && draws.chance(0.3) ? null : value(draws));
            time = time.plus(PATIENCE);
        }
        return time;
    }

    /** Gives the time at which the network is whole again. */
    private Duration cut(Duration from, Duration apart, int one) {
        faults.add(new Fault.Cut(from, from.plus(apart), List.of(one), Interview.others(size, one), false));
        return from.plus(apart);
    }

    /** Now and then 0, and now and then a value that has been written before. */
    private Integer value(Draws draws) {
        if (draws.chance(0.15)) return 0;
        if (draws.chance(0.15) && !written.isEmpty() && written.getFirst() != null) return written.getFirst();
        return draws.nextInt(2_000) - 1_000;
    }

    private void write(Duration at, int node, Integer value) {
        int number = questions.size() + 1;
        questions.add(new Question(at, node, value == null ? new Remove(number) : new Write(number, value)));
        written.add(value);
    }

    /** By server, the messages that it sends to the others, a second, when nothing has been new for long. */
    long[] rates() {
        long[] sent = new long[size];
        for (Event e : interview.sent(asked.minus(LISTEN))) if (e.time() < asked.toNanos()) sent[e.from().index()]++;
        return Arrays.stream(sent).map(count -> count / LISTEN.toSeconds()).toArray();
    }

    /** Ends the trial if the servers sent so much that the run was ended early. */
    void ends() {
        if (!interview.isEndless()) return;
        throw broken("servers-never-stop-sending", "The servers never stop sending.",
                String.format(Locale.ROOT, "The run was ended after %,d events, at %s. "
                + "This is how it begins.", trace().total(), Times.text(trace().end()))).beginning(trace(), BEGINS);
    }

    int size() {
        return size;
    }

    /** Whether servers sent each other anything. */
    boolean isShared() {
        return interview.isShared();
    }

    /** Whether one server was cut off. */
    boolean isHealed() {
        return isHealed;
    }

    Trace trace() {
        return interview.trace();
    }

    /** What all servers show at the end. @throws Violation if a client was not answered immediately, or found a value before the first */
    private List<Shown> shown() {
        ends();
        for (Question asked : questions) {
            int number = asked.said() instanceof Write(int n, _) ? n : ((Remove) asked.said()).number();
            answer(asked, new WriteOk(number));
        }
        var shown = new ArrayList<Shown>();
        for (int i = 0; i < size; i++) shown.add(shown(i, -i - 1));
        for (Answer a : interview.answers()) {
            if (!(a.said() instanceof ReadOk(int number, Integer value)) || number != BEGINNING || value == null) continue;
            throw broken("value-before-first-write", "There is a value before the first write.",
                    "At 500 ms " + a.from() + " shows " + value + ".")
                    .expected("no value", value).upTo(trace(), a.heard());
        }
        return shown;
    }

    /** The client was told this, and without delay. */
    private void answer(Question asked, Object expected) {
        String what = "At " + Times.text(asked.at().toNanos()) + " it sent " + asked.said() + " to n" + asked.node() + ", and heard ";
        for (Answer a : interview.answers()) {
            if (!a.said().equals(expected)) continue;
            Duration took = Duration.ofNanos(a.heard().time()).minus(asked.at());
            if (took.compareTo(AT_ONCE) <= 0) return;
            throw broken("client-not-answered-immediately", "A client is not answered immediately.",
                    what + expected + " " + Times.text(took.toNanos()) + " later.")
                    .in(trace());
        }
        throw broken("client-not-answered", "A client is not answered.", what + "no " + expected + ".").in(trace());
    }

    private Shown shown(int node, int read) {
        for (Answer a : interview.answers()) {
            if (a.said() instanceof ReadOk(int number, Integer value) && number == read) return new Shown(node, value, a.heard());
        }
        throw broken("client-not-answered", "A client is not answered.",
                "At " + Times.text(asked.toNanos()) + " it sent Read(" + read + ") to n" + node
                + ", and heard no ReadOk with that number.").in(trace());
    }

    /** Every server shows what was written last. */
    void showLast(String id, String headline) {
        Integer expected = written.getLast();
        Question write = questions.getLast();
        for (Shown s : shown()) {
            if (Objects.equals(s.value(), expected)) continue;
            throw broken(id, headline,
                    "At " + Times.text(write.at().toNanos()) + " n" + write.node() + " was sent " + write.said() + ". At "
                    + Times.text(asked.toNanos()) + " n" + s.node() + " shows " + text(s.value()) + ".")
                    .expected(text(expected), text(s.value())).upTo(trace(), s.heard());
        }
    }

    /** Whether a hundred servers needed most of their time, so that one write cannot tell whether they are fast enough. */
    boolean isClose() {
        return !interview.isEndless() && interview.answers().stream().anyMatch(a -> a.said() instanceof ReadOk(int number, Integer value)
                && number > BEGINNING && !Objects.equals(value, written.getLast()));
    }

    /** Most servers show what was written last. Not all: among so many, gossip may miss a few by bad luck. */
    void mostShowLast() {
        if (interview.isEndless()) return;                                  // that is for the budget to judge
        long reached = shown().stream().filter(s -> Objects.equals(s.value(), written.getLast())).count();
        if (4 * reached >= 3L * size) return;
        Question write = questions.getLast();
        throw broken("news-travels-too-slowly", "The news travels too slowly.",
                "At " + Times.text(write.at().toNanos()) + " n" + write.node() + " was sent "
                + write.said() + ". At " + Times.text(asked.toNanos()) + " the value has reached " + reached + " of " + size + " servers.")
                .expected(size + " servers", reached).in(trace());
    }

    /** All servers show the same: one of the two last writes, or after a partition the last one of either side. */
    void agree() {
        List<Shown> all = shown();
        Shown one = all.getFirst();
        for (Shown s : all) {
            if (Objects.equals(s.value(), one.value())) continue;
            throw broken("servers-keep-different-values", "Servers keep different values.",
                    "At " + Times.text(asked.toNanos()) + " n" + one.node() + " shows "
                    + text(one.value()) + " and n" + s.node() + " shows " + text(s.value()) + ", "
                    + asked.minus(last).toSeconds() + " s after " + (isHealed ? "the partition has healed." : "the last write."))
                    .expected("one value everywhere", all.stream().map(Shown::value).map(Written::text).distinct().toList())
                    .upTo(trace(), one.heard(), s.heard());
        }
        Integer first = isHealed ? written.getFirst() : written.get(written.size() - 2), second = written.getLast();
        if (Objects.equals(one.value(), first) || Objects.equals(one.value(), second)) return;
        throw broken("both-writes-lost", "Both writes are lost.",
                "All servers show " + text(one.value()) + ". " + (isHealed ? "On one side of the partition "
                + text(first) + " was written last, on the other " : "The last two writes were " + text(first) + " and ")
                + text(second) + ".")
                .expected(text(first) + " or " + text(second), text(one.value())).upTo(trace(), one.heard());
    }

    static String text(Integer value) {
        return value == null ? "no value" : value.toString();
    }
}
