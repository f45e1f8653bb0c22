package distsys.run.explore.handlers;

import distsys.model.Context;
import distsys.model.Disk;
import distsys.model.Draws;
import distsys.model.Interval;
import distsys.model.Keyed;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Signed;
import distsys.model.Steps;
import distsys.model.Work;
import distsys.run.Script;
import distsys.run.explore.Scope;
import distsys.run.explore.values.Copier;
import distsys.run.explore.values.Encoder;
import distsys.run.tape.Tape;
import distsys.run.world.Blame;
import distsys.run.world.CaughtErrors;
import distsys.run.world.Deletion;
import distsys.trace.Canon;
import distsys.trace.Detail;
import distsys.trace.Immutable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/**
 * Where handlers run: on a copy of a node's state, with what they do written down instead of done. One handler at a time.
 */
public final class Stage {

    /** What one run of a handler left. @param received the message as it is now @param drawn in a trace's words @param sentence what went wrong, or null */
    public record Result(Object received, Node<?> node, boolean up, List<Local.Timer> timers, TreeMap<String, Object> durable, TreeMap<String, Object> unsynced,
                  int ticks, List<Object> heard, List<Sent> sent, int[] answers, String drawn, String sentence, Throwable thrown, List<Gap> gaps) {

        public Result with(List<Local.Timer> others) {
            return new Result(received, node, up, others, durable, unsynced, ticks, heard, sent, answers, drawn, sentence, thrown, gaps);
        }
    }

    /**
     * A place inside a handler at which its node may crash: after this many sends and syncs, of which {@code sent} were sends.
     *
     * @param node   as it is there
     * @param before what would have come next, as the text of a {@link Detail.Halt}
     */
    public record Gap(int effects, int sent, Node<?> node, TreeMap<String, Object> durable, String before) {}

    /** A message as it was when it was sent. @param text of a message that can change, else null */
    public record Sent(NodeId to, Object message, byte[] frozen, String text) {}

    /** An empty disk, never written: most programs have no other. */
    private static final TreeMap<String, Object> NOTHING = new TreeMap<>();

    private final Scope scope;
    private final List<NodeId> ids;
    private final List<? extends Supplier<? extends Node<?>>> factories;
    private final Face[] faces;
    private final Encoder encoder;
    private final Watchman watchman;
    /** Of the node and its message; of what is written and read: a disk holds what was written, not what becomes of it. */
    private final Copier copier, disks;
    private final Chances chances = new Chances();

    /** The run of now; null node between runs. */
    private Face running;
    private Node<?> node;
    private List<Local.Timer> timers;
    private TreeMap<String, Object> durable, unsynced;
    private int ticks;
    private List<Object> heard;
    private List<Sent> sent;
    /** Sends and syncs of the run of now, and the gaps between them; none are kept where nodes crash between handlers only. */
    private int effects;
    private List<Gap> gaps = List.of();
    private boolean isFirstStart;
    private Journal journal = Journal.NONE;

    public Stage(Scope scope, List<NodeId> ids, List<? extends Supplier<? extends Node<?>>> factories, Encoder encoder, Watchman watchman) {
        this.scope = scope;
        this.ids = ids;
        this.factories = factories;
        this.encoder = encoder;
        this.watchman = watchman;
        copier = new Copier(encoder);
        disks = new Copier(encoder);
        faces = new Face[ids.size()];
        for (int i = 0; i < faces.length; i++) faces[i] = new Face(ids.get(i));
    }

    public Copier copier() {
        return copier;
    }

    /**
     * Everything that can come of {@code cause} at a node in state {@code local} (null: before its start): each sequence of draws is
     * run twice, and both results handed to {@code each}.
     */
    public void run(int index, Local local, Cause cause, BiConsumer<Result, Result> each) {
        chances.first();
        do {
            Result one = once(index, local, cause);
            if (one.sentence() != null) {
                each.accept(one, one);
            } else {
                chances.again();
                each.accept(one, once(index, local, cause));
            }
        } while (chances.next());
    }

    /** The run with these draws, told to {@code journal}. */
    public Result rerun(int index, Local local, Cause cause, int[] answers, Journal journal) {
        chances.follow(answers);
        this.journal = journal;
        try {
            return once(index, local, cause);
        } finally {
            this.journal = Journal.NONE;
        }
    }

    /** How often the latest run has called {@code random().delay(…)}. */
    public int delaysDrawn() {
        return chances.delays;
    }

    /** The run with these draws, in which each delay, counted from 0, lies there between its shortest (0) and its longest (1). */
    public Result stretched(IntToDoubleFunction stretch, int index, Local local, Cause cause, int[] answers) {
        chances.stretch = stretch;
        try {
            return rerun(index, local, cause, answers, Journal.NONE);
        } finally {
            chances.stretch = _ -> 0;
        }
    }

    private Result once(int index, Local local, Cause cause) {
        running = faces[index];
        sent = new ArrayList<>();
        effects = 0;
        isFirstStart = cause instanceof Cause.Start;
        gaps = scope.crashesInside() && scope.mayCrash(index) ? new ArrayList<>() : List.of();
        load(local);
        String sentence = null;
        Throwable thrown = null;
        Object msg = local == null ? null : copier.value(cause.message(local));      // a handler may spoil what it is given
        Steps.Meter meter = Steps.meter();
        meter.begin(Steps.HANDLER_BUDGET);
        journal.begins();
        try {
            act(index, cause, msg);
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (Throwable t) {
            CaughtErrors.report(t);
            thrown = t;
            sentence = Blame.sentence(running.id, node == null ? null : node.getClass(), msg, t);
        } finally {
            journal.ends(node);
            meter.end();
            running = null;
        }
        boolean up = cause instanceof Cause.Start || cause instanceof Cause.Restart || !(cause instanceof Cause.Crash) && local.up;
        return new Result(msg, node, up, timers, durable, unsynced, ticks, heard, sent, chances.answers(), chances.words(), sentence, thrown, gaps);
    }

    private void load(Local local) {
        node = local == null ? null : copier.node(local.node);
        timers = local == null ? new ArrayList<>() : new ArrayList<>(local.timers);
        durable = local == null ? NOTHING : copy(local.durable);
        unsynced = local == null ? NOTHING : copy(local.unsynced);
        ticks = local == null ? 0 : local.ticks;
        heard = local == null ? List.of() : local.heard;
    }

    private TreeMap<String, Object> copy(SortedMap<String, Object> disk) {
        if (disk.isEmpty()) return NOTHING;
        var copy = new TreeMap<String, Object>();
        disk.forEach((key, value) -> copy.put(key, copier.value(value)));
        return copy;
    }

    private static TreeMap<String, Object> writable(TreeMap<String, Object> disk) {
        return disk == NOTHING ? new TreeMap<>() : disk;
    }

    private void act(int index, Cause cause, Object msg) {
        if (cause instanceof Cause.Crash(var kept)) {
            if (!kept.isEmpty()) durable = writable(durable);
            for (String key : kept) Deletion.settle(durable, key, unsynced.get(key));
            unsynced = NOTHING;
            timers.clear();
        } else if (cause instanceof Cause.Tick) {
            ticks++;
        } else if (msg == null) {
            if (Playback.hasEnded(heard)) return;
            timers.clear();
            heard = List.of();
            node = Lifecycle.create(running, factories.get(index));
            if (node == null) throw new IllegalStateException("the supplier gave null instead of a node");
            watchman.meet(node);
            if (node instanceof Script script) heard = Playback.resume(script, running, heard); else Lifecycle.start(node);
        } else {
            if (cause instanceof Cause.Firing(int timer)) timers.remove(timer);
            NodeId from = cause.from(running.id);
            if (node instanceof Script script) hear(script, from, msg); else Lifecycle.receive(node, from, msg);
        }
    }

    private void hear(Script script, NodeId from, Object msg) {
        List<Object> more = Playback.hear(script, running, from, msg, heard);
        if (more != null) heard = Playback.resume(script, running, more);      // otherwise nobody waits for it
    }

    /** A send or a sync is about to come. Before the first one a crash is the same as one before the handler, if the node was there then. */
    private void effect(Supplier<Detail.Halt> before) {
        if ((effects++ > 0 || isFirstStart) && gaps instanceof ArrayList<Gap> && node != null) {
            gaps.add(new Gap(effects - 1, sent.size(), copier.node(node), new TreeMap<>(durable), before.get().text()));
        }
    }

    /** What the nodes see. They keep it for ever, so a property may ask a node for its id; what acts works only while a handler runs. */
    final class Face implements Context, Disk {

        final NodeId id;
        private final List<NodeId> peers, group;

        Face(NodeId id) {
            this.id = id;
            group = Context.group(ids, factories, id.index());
            var others = new ArrayList<>(ids);
            others.remove(id);
            peers = List.copyOf(others);
        }

        private void mustRun(String call) {
            if (running != this) throw new IllegalStateException(call + " works only in a handler; a property of an explored state only looks");
        }

        @Override public NodeId id() {
            return id;
        }

        @Override public List<NodeId> members() {
            return ids;
        }

        @Override public List<NodeId> peers() {
            return peers;
        }

        @Override public List<NodeId> group() {
            return group;
        }

        @Override public Duration now() {
            mustRun("now()");
            if (scope.clock() == Scope.ANY) throw new IllegalStateException("now() makes time part of the state: explore with .clock(steps), or keep to timers");
            return Duration.ofMillis(ticks);
        }

        @Override public Draws random() {
            mustRun("random()");
            return chances;
        }

        @Override public Disk disk() {
            mustRun("disk()");
            return this;
        }

        @Override public void send(NodeId to, Object msg) {
            mustRun("send(…)");
            if (to == null || to.index() >= ids.size()) throw new IllegalArgumentException("there is no node " + to + " to send " + Canon.text(msg) + " to");
            try (var _ = Tape.mute()) {
                effect(() -> Detail.BeforeSending.of(msg, to));
                journal.sent(id, ids.get(to.index()), msg);
                byte[] frozen = encoder.clear().put(msg.getClass(), msg).bytes();
                sent.add(new Sent(ids.get(to.index()), msg, frozen, Immutable.is(msg) ? null : Canon.text(msg)));
            }
        }

        @Override public void after(Duration delay, Object msg) {
            mustRun("after(…)");
            try (var _ = Tape.mute()) {
                byte[] frozen = encoder.clear().put("the timer " + Canon.name(msg.getClass()), msg).bytes();
                timers.removeIf(t -> same(t, msg, frozen));
                timers.add(new Local.Timer(copier.value(msg), delay.toNanos(), frozen));
                journal.set(id, msg);
            }
        }

        /** Of how long it takes only the order remains in which each part of the machine does it. */
        @Override public void after(Work work, Object msg) {
            mustRun("after(…)");
            try (var _ = Tape.mute()) {
                byte[] frozen = encoder.clear().put("the end of work " + Canon.name(msg.getClass()), msg).bytes();
                if (timers.stream().anyMatch(t -> same(t, msg, frozen))) throw new IllegalStateException(Work.twice(Canon.text(msg)));
                timers.add(new Local.Timer(copier.value(msg), Local.Timer.of(work.part()), frozen));
                journal.set(id, msg);
            }
        }

        @Override public void cancel(Object msg) {
            mustRun("cancel(…)");
            try (var _ = Tape.mute()) {
                byte[] frozen = encoder.clear().put(msg).bytes();
                if (timers.removeIf(t -> same(t, msg, frozen))) journal.cancelled(id, msg);
            }
        }

        /** Timers are known by value, as equals sees it: a list equals another of the same elements, whatever kind of list it is. */
        private static boolean same(Local.Timer pending, Object msg, byte[] frozen) {
            return Arrays.equals(pending.frozen(), frozen) || pending.message().equals(msg);
        }

        @Override public void log(String text) {
            mustRun("log(…)");
            journal.logged(id, text);
        }

        @Override public Interval trueTime() {
            mustRun("trueTime()");
            throw new IllegalStateException("trueTime() has no meaning when every order of events is explored: there is no true time to be close to");
        }

        /** Unforgeable by agreement: nobody but this method makes such a text. */
        @Override public <T> Signed<T> sign(T content) {
            mustRun("sign(…)");
            return new Signed<>(content, id, seal(id, content));
        }

        @Override public boolean genuine(Signed<?> signed) {
            return seal(signed.signer(), signed.content()).equals(signed.signature());
        }

        private static String seal(NodeId signer, Object content) {
            return java.util.HexFormat.of().toHexDigits(Keyed.mix(signer.index() + 0x5EA1L * Canon.text(content).hashCode()));
        }

        @Override public void write(String key, Object value) {
            mustRun("disk()");
            Disk.value(key, value);
            unsynced = writable(unsynced);
            try (var _ = Tape.mute()) {
                unsynced.put(key, disks.value(value));
            }
        }

        @Override public void delete(String key) {
            mustRun("disk()");
            unsynced = writable(unsynced);
            Deletion.delete(unsynced, durable, key);
        }

        @SuppressWarnings("unchecked")
        @Override public <T> T read(String key, T otherwise) {
            mustRun("disk()");
            Object value = Deletion.look(unsynced, durable, key);
            try (var _ = Tape.mute()) {
                return value == null ? otherwise : (T) disks.value(value);
            }
        }

        @Override public void sync() {
            mustRun("disk()");
            try (var _ = Tape.mute()) {
                effect(Detail.BeforeSync::new);
            }
            durable = writable(durable);
            unsynced.forEach((key, value) -> Deletion.settle(durable, key, value));
            unsynced = NOTHING;
            journal.synced(id);
        }

        @Override public List<String> keys() {
            mustRun("disk()");
            var all = new TreeMap<>(durable);
            unsynced.forEach((key, value) -> Deletion.settle(all, key, value));
            return List.copyOf(all.keySet());
        }
    }
}
