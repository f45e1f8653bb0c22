package distsys.classroom.sandbox;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Subject;
import distsys.judge.source.Work;
import distsys.model.Disk;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.sim.Foreseeable;
import distsys.run.world.CrashedInside;
import distsys.run.world.MessageTypes;
import distsys.run.world.NodeDisk;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.records.RecordType;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A submission's class, in a process of its own. The simulation, its seeds, the properties and the points stay here; over there it is
 * only ever asked what it does next. A process that ended before it answered costs one property; the next one gets another process.
 */
final class RemoteSubject<T> implements Subject<T> {

    private static final Pattern FOREIGN = Pattern.compile("Foreign\\(number=(\\d{1,9})\\)");

    private static final String FOREIGN_START = "Foreign(number=";

    /** Bytes of an answer to an order (see {@link Hand}), and characters of the trace of a flood. */
    private static final int LONGEST = 1_000_000;

    private final Exercise exercise;
    private final Class<T> type;
    private final Method[] methods;
    private final String name;
    private final Work work;
    private final Allowance allowance;
    private Apart.Patience patience;
    private final List<String> notes = new ArrayList<>();
    /** Why a call was first ended from outside; empty if none was. */
    private String cut = "";
    private Apart apart;
    private Wire wire;
    /** The lists that methods of the answer returned: what the learner's code changes there is changed here. */
    private final List<Wire.Told> given = new ArrayList<>();
    private final Tools tools = new Tools();
    private boolean ended, defined;

    private RemoteSubject(Exercise exercise, Class<T> type, String name, Work work, Apart.Patience patience) {
        this.exercise = exercise;
        this.type = type;
        this.name = name;
        this.work = work;
        this.patience = patience;
        allowance = new Allowance(patience.whole());
        methods = Child.methods(type);
    }

    /** Starts a process; {@link #define} must follow, and {@link #end} at last. */
    static RemoteSubject<?> start(Exercise exercise, String name, Work work, Apart.Patience patience) throws IOException {
        Apart process = Apart.start(Child.class);       // first: if it fails, there is nothing to end
        var subject = new RemoteSubject<>(exercise, exercise.type(), name, work, patience);
        subject.begin(process);
        return subject;
    }

    private void begin(Apart fresh) {
        apart = fresh;
        apart.charge(allowance);
        wire = fresh.wire();
        given.clear();
        ended = false;
    }

    /** @throws LearnersFault if the cells hold no usable class of this name */
    RemoteSubject<T> define() {
        Compiler.Compiled compiled;
        try {
            wire.string(exercise.getClass().getName());
            compiled = Compiler.compile(exercise.id(), name, work, this::order, allowance);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);                     // a grader's fault, not the submission's
        }
        notes.clear();
        notes.addAll(compiled.notes());
        ask("The class", () -> {
            wire.out().writeByte(Child.DEFINED);
            Compiler.tell(wire, compiled.origins());
        }, null);
        apart.be(patience);
        defined = true;
        return this;
    }

    /** Has what was compiled loaded, or run, over there. */
    private byte[] order(byte[] order) {
        try {
            wire.out().writeByte(Child.ORDER);
            wire.out().writeInt(order.length);
            wire.out().write(order);
            wire.flush();
            int length = wire.in().readInt();
            if (length < 0 || length > LONGEST) throw new IOException("an answer of " + length + " bytes");
            return wire.in().readNBytes(length);
        } catch (IOException broken) {
            throw isClosed(broken) ? gone("The class") : garbled(broken);
        }
    }

    /** Whether there is a class to call. */
    boolean isDefined() {
        return defined;
    }

    void end() {
        apart.close();
        allowance.close();
    }

    @Override public void open(long steps) {
        resume(steps, steps);
    }

    @Override public void resume(long steps, long left) {
        allowance.forgiveBytes();
        if (!allowance.spent().isEmpty()) {
            throw LearnersFault.told(LearnersFault.Reason.ENDLESS, "This was not checked: the submission " + allowance.spent() + ".");
        }
        if (ended) restart();
        try {
            wire.out().writeByte(Child.PROPERTY);
            wire.out().writeLong(steps);
            wire.out().writeLong(left);
        } catch (IOException e) {
            throw gone("The class");
        }
    }

    private void restart() {
        apart.close();
        try {
            begin(Apart.start(Child.class));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);                     // a grader's fault, not the submission's
        }
        define();
    }

    @Override public long stepsLeft() {
        if (ask("The class", () -> wire.out().writeByte(Child.STEPS_LEFT), null) instanceof Long left) return left;
        throw garbled(new IOException("no number"));
    }

    /** What an instructor should know about how the class was found. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Null unless it has exceeded its {@link Allowance}. */
    Allowance.Cause cause() {
        return allowance.cause();
    }

    /** Why it had to be ended, as the words after "it"; empty if it did not. */
    String whyEnded() {
        return allowance.spent().isEmpty() ? cut : allowance.spent();
    }

    private interface Question {
        void write() throws IOException;
    }

    @Override public void begin() {
        allowance.beginTrial();
        try {
            wire.out().writeByte(Child.RESET);
            wire.forget();
            given.clear();
            tools.clear();
        } catch (IOException e) {
            throw gone("The class");
        }
    }

    @Override public void simulationEnded() {
        allowance.beginRun();
    }

    @Override public T make(Object... arguments) {
        int number = number("The constructor", () -> {
            wire.out().writeByte(Child.MAKE);
            wire.write(tools.numbered(exercise.constructor(), arguments));
        }, null);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (_, method, args) -> call(number, method, args)));
    }

    private Object call(int object, Method method, Object[] arguments) {
        int index = Arrays.asList(methods).indexOf(method);
        if (index < 0) throw new IllegalStateException("a check calls " + method + ", which the exercise does not ask for");
        Object value = ask(Child.called(method), () -> {
            wire.out().writeByte(Child.CALL);
            wire.out().writeInt(object);
            wire.out().writeInt(index);
            wire.write(arguments == null ? List.of() : tools.numbered(List.of(method.getParameterTypes()), arguments));
        }, null);
        if (value instanceof Wire.Told list) given.add(list);
        Class<?> result = java.lang.invoke.MethodType.methodType(method.getReturnType()).wrap().returnType();
        if (result == Void.class) return null;
        if (value == null && !method.getReturnType().isPrimitive()) return null;
        boolean large = value instanceof Wire.Foreign && Collection.class.isAssignableFrom(result);
        if (!result.isInstance(value)) throw LearnersFault.told(LearnersFault.Reason.THROWN, method.getName() + "(…) returned no "
                + result.getSimpleName() + (large ? " of at most 10,000 values." : "."));
        return value;
    }

    @Override public Node<?> node(Object... arguments) {
        return new Remote(arguments);
    }

    @Override public String shared() {
        if (ended || !allowance.spent().isEmpty()) return "";
        if (ask("The class", () -> wire.out().writeByte(Child.SHARED), null) instanceof String sentence) return sentence;
        throw garbled(new IOException("an answer was no sentence"));            // what it wrote itself was read before this answer
    }

    @Override public boolean isNode() {
        return Node.class.isAssignableFrom(exercise.type());
    }

    @Override public boolean isLearners(Node<?> node) {
        return node instanceof RemoteSubject<?>.Remote;
    }

    /** A node whose handlers run over there. */
    private final class Remote extends Node<Object> {
        private final int number;
        private final transient List<Object> sent = new ArrayList<>();
        /** It has crashed inside the handler that still runs over there. */
        private transient boolean crashed;
        /** Null until the node has used it. */
        private transient Disk used;

        Remote(Object[] arguments) {
            number = number(id().name(), () -> {
                wire.out().writeByte(Child.NODE);
                wire.write(id());
                wire.write(members());
                wire.write(group());
                wire.out().writeLong(now().toNanos());
                wire.write(tools.numbered(exercise.constructor(), arguments));
            }, this);
        }

        @Override protected void start() {
            ask(id().name(), () -> {
                begin(Child.START);
            }, this);
        }

        @Override protected void receive(NodeId from, Object msg) {
            ask(id().name(), () -> {
                begin(Child.RECEIVE);
                wire.write(from);
                wire.write(msg);
            }, this);
        }

        /** Says beforehand what most handlers would ask: waiting for the other process takes far longer than a handler does. */
        private void begin(int call) throws IOException {
            wire.out().writeByte(call);
            wire.out().writeInt(number);
            wire.out().writeLong(now().toNanos());
            wire.write(random() instanceof Foreseeable draws ? (Object) draws.peek() : null);
            wire.out().writeBoolean(used instanceof NodeDisk disk && !disk.isFull());
        }

        /** Does here what the learner's node does there. */
        void effect(int kind) throws IOException {
            switch (kind) {
                case Child.SEND -> {
                    NodeId to = (NodeId) wire.read();
                    sent.add(wire.read());
                    send(to, sent.getLast());
                }
                case Child.CHANGED -> change(sent.get((Integer) wire.read()), wire.read());
                case Child.WRITE -> answer(isWritten((String) wire.read(), wire.read()));
                case Child.WRITE_AHEAD -> {
                    if (!isWritten((String) wire.read(), wire.read())) throw new IOException("a write to a full disk");
                }
                case Child.LOOK -> answer(usedDisk().read((String) wire.read(), null));
                case Child.KEYS -> answer(usedDisk().keys());
                case Child.DELETE -> usedDisk().delete((String) wire.read());
                case Child.SYNC -> usedDisk().sync();
                case Child.DRAWN -> random().nextLong();
                case Child.AFTER -> after(Duration.ofNanos((Long) wire.read()), wire.read());
                case Child.CANCEL -> cancel(wire.read());
                case Child.LOG -> {
                    String text = (String) wire.read();
                    if (!crashed) log(text);
                }
                case Child.DRAW -> answer(random().nextLong());
                case Child.TRUE_TIME -> answer(List.of(trueTime().earliest(), trueTime().latest()));
                default -> throw new IOException("no answer begins with " + kind);
            }
        }

        private void answer(Object value) throws IOException {
            wire.write(value);
            wire.flush();
        }

        private boolean isWritten(String key, Object value) {
            try {
                usedDisk().write(key, value);
                return true;
            } catch (Disk.Full full) {
                return false;
            }
        }

        private Disk usedDisk() {
            used = disk();
            return used;
        }
    }

    /** A list that the learner has sent and then changed is changed here, too, if the message is still on its way. */
    private static void change(Object message, Object now) throws IOException {
        if (message.getClass() != now.getClass() || !(message instanceof Record)) return;
        var type = RecordType.of(message.getClass());
        for (int i = 0; i < type.size(); i++) {
            if (type.get(message, i) instanceof Wire.Told told && type.get(now, i) instanceof List<?> others) told.become(others);
        }
    }

    private int number(String call, Question question, Remote node) {
        Object answer = ask(call, question, node);
        if (answer instanceof Integer number) return number;
        throw garbled(new IOException("no number"));
    }

    /** Asks, does what the answer says on the way, and returns its value. */
    private Object ask(String call, Question question, Remote node) {
        RuntimeException refused = null;
        LearnersFault misused = null;
        CrashedInside crashed = null;                       // the handler runs on over there, but nothing of it happens here any more
        try {
            wire.send(question::write);
            wire.flush();
            while (true) {
                int kind = wire.in().readByte();
                if (kind == Child.VALUE) {
                    Object value = wire.read();
                    if (misused != null) throw misused;
                    if (refused != null) throw refused;
                    if (crashed != null) throw crashed;
                    return value;
                }
                if (kind == Child.FAULT) {
                    LearnersFault.Reason[] reasons = LearnersFault.Reason.values();
                    int reason = wire.in().readByte();
                    boolean placeless = wire.in().readBoolean();
                    String sentence = wire.string();
                    if (misused != null) throw misused;
                    if (refused != null) throw refused;
                    if (crashed != null) throw crashed;
                    throw LearnersFault.told(reasons[Math.floorMod(reason, reasons.length)],
                            sentence.length() > 500 ? sentence.substring(0, 500) : sentence, placeless);
                }
                if (kind == Child.GIVEN_CHANGED) {
                    given.get((Integer) wire.read()).become((List<?>) wire.read());
                    continue;
                }
                if (kind == Child.USE) {
                    LearnersFault fault = tools.use(call, wire);
                    if (misused == null) misused = fault;
                    continue;
                }
                if (node == null) throw new IOException("no answer begins with " + kind);
                try {
                    node.effect(kind);
                } catch (IllegalArgumentException | NullPointerException notAllowed) {
                    if (crashed == null) refused = notAllowed;      // a message to nobody, say: the rest of the answer is read all the same
                } catch (CrashedInside here) {
                    crashed = here;
                    node.crashed = true;
                }
            }
        } catch (IOException | ClassCastException | IndexOutOfBoundsException broken) {
            throw isClosed(broken) ? gone(call) : garbled(broken);
        }
    }

    private boolean isClosed(Exception broken) {
        return broken instanceof EOFException || apart.isUnreachable() || !apart.cut().isEmpty();
    }

    private LearnersFault gone(String call) {
        ended = true;
        String why = apart.whyEnded();
        if (cut.isEmpty() && !why.isEmpty()) {
            cut = allowance.spent().isEmpty() ? "was in " + (call + ", which " + why).replaceFirst("(?s)[:.] .*", "") : allowance.spent();
            patience = patience.worn();
        }
        return LearnersFault.told(LearnersFault.Reason.ENDLESS, !why.isEmpty() ? call + " " + why
                : "The submission ended its own process (System.exit, or all memory used).");
    }

    /** What comes after it would be read out of step: the next property gets another process. */
    private LearnersFault garbled(Exception broken) {
        ended = true;
        return LearnersFault.told(LearnersFault.Reason.ENDLESS, "The submission wrote where only the course's own code may write ("
                + broken.getMessage() + ").");
    }

    /** The message that a failure mentions, for use inside the failure's quoted sentence. */
    private String escapedText(MatchResult foreign) {
        String quoted = Canon.text(Objects.requireNonNullElse(wire.text(Integer.parseInt(foreign.group(1))), "a message"));
        return quoted.substring(1, quoted.length() - 1);
    }

    /** Null unless the payload is a value of the learner's. It is asked of every event, which is too often for {@link #FOREIGN}. */
    private String foreignText(String payload) {
        if (!payload.startsWith(FOREIGN_START)) return null;
        return wire.text(Integer.parseInt(payload, FOREIGN_START.length(), payload.length() - 1, 10));
    }

    @Override public String typeOf(Object message) {
        if (!(message instanceof Wire.Foreign(int number))) return MessageTypes.of(message);
        return MessageTypes.ofText(Objects.requireNonNullElse(wire.text(number), ""));
    }

    @Override public Trace readable(Trace trace) {
        // Of a flood only the beginning is kept, because every property may run into one.
        boolean isFlood = allowance.cause() == Allowance.Cause.BYTES;
        if (!isNode() && !isFlood) return trace;
        var events = new ArrayList<Event>(trace.events().size());
        long characters = 0;
        for (Event e : trace.events()) {
            characters += events.isEmpty() ? 0 : events.getLast().payload().length();
            if (isFlood && characters > LONGEST) break;
            String text = e.kind() != Kind.FAIL ? foreignText(e.payload())
                    : FOREIGN.matcher(e.payload()).replaceAll(found -> Matcher.quoteReplacement(escapedText(found)));
            events.add(text == null ? e : e.withPayload(text));
        }
        return new Trace(trace.settings(), trace.nodes(), events, java.util.Map.of(), trace.digest(), trace.total());
    }
}
