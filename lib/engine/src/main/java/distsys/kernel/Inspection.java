package distsys.kernel;

import distsys.model.Node;
import distsys.run.ClassFiles;
import distsys.run.world.Inspector;
import distsys.run.world.Jars;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the {@link Calls} that make runs differ in a node class that is loaded already, and so cannot be instrumented. It reads the
 * node's methods, and those that they call in the same jar or folder. In other people's jars it looks only for the global
 * random generators: a clock or a {@code new Random()} there is usually a default that the user has replaced.
 *
 * <p>Instrumented code shows {@link Watch} each collection that it walks through. Here a sample takes its place: what a field of the node
 * holds, or what {@code Set.of} and the like make. A sample is followed through variables, fields, arguments and results, and is dropped at
 * any other instruction, because a missed warning does less harm than a false one.
 */
final class Inspection {

    /** Public for the service loader only. */
    public static final class Service extends Inspector {
        @Override protected void inspect(Node<?> node) {
            try {
                new Inspection(node.getClass()).of(node);
            } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
                // a warning is not worth breaking a run for
            }
        }

        @Override protected List<Call> calls(Class<?> node) {
            var inspection = new Inspection(node);
            try {
                inspection.read(null);
            } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
                // what was found up to there still counts
            }
            return List.copyOf(inspection.uncontrolled.values());
        }

        @Override protected List<Call> calls(Class<?> type, String method) {
            var inspection = new Inspection(type);
            try {
                inspection.readFrom(method);
            } catch (IOException | RuntimeException | LinkageError unreadable) {
                // what was found up to there still counts
            }
            return List.copyOf(inspection.uncontrolled.values());
        }
    }

    private static final Map<String, Object> SALTED = Map.of("java/util/Set", Set.of(1, 2), "java/util/Map", Map.of(1, 1, 2, 2));
    private static final Set<String> VIEWS = Set.of("keySet", "values", "entrySet");
    private static final Set<String> GLOBAL_RANDOM = Set.of("java/lang/Math.random", "java/lang/StrictMath.random",
            "java/util/concurrent/ThreadLocalRandom.current");

    /** A method to be read, and its name in {@link #samples}. */
    private record Reached(Class<?> type, MethodModel method, String key) {}

    private final Class<?> start;
    private final Map<Class<?>, List<MethodModel>> files = new HashMap<>();
    private final List<Reached> reached = new ArrayList<>();
    private final Set<String> keys = new HashSet<>();
    /** By field, method or parameter: a collection without a stable order that it may hold or return. */
    private final Map<String, Object> samples = new HashMap<>();
    /** One note of each kind, as in a cell. */
    private final Map<String, Runnable> notes = new TreeMap<>();
    private final Map<String, Inspector.Call> uncontrolled = new TreeMap<>();
    /** By class in somebody else's jar: the first place that calls it. */
    private final Map<Class<?>, String> libraries = new LinkedHashMap<>();

    private Inspection(Class<?> start) {
        this.start = start;
    }

    private void of(Node<?> node) throws IOException, IllegalAccessException {
        read(node);
        notes.values().forEach(Runnable::run);
        searchLibraries();
    }

    /** @param node gives the samples; null for none */
    private void read(Node<?> node) throws IOException, IllegalAccessException {
        for (Class<?> type = start; isOwn(type); type = type.getSuperclass()) {
            // A static method counts only if it is called: a main method may well read the clock.
            for (MethodModel method : methods(type)) {
                if (!method.flags().has(AccessFlag.STATIC)) reachOverride(type, method);
            }
            for (Field field : type.getDeclaredFields()) {
                if (node == null || field.accessFlags().contains(AccessFlag.STATIC) || !field.trySetAccessible()) continue;
                if (Order.unstable(field.get(node)) != null) samples.put(type.getName() + "." + field.getName(), field.get(node));
            }
        }
        readReached();
    }

    private void readFrom(String name) throws IOException {
        for (MethodModel method : methods(start)) if (method.methodName().equalsString(name)) reach(start, method);
        readReached();
    }

    private void readReached() throws IOException {
        for (int known = -1; known < samples.size(); ) {                    // a method may be read before the one that gives it a sample
            known = samples.size();
            for (int i = 0; i < reached.size(); i++) new Reading(reached.get(i)).read();
        }
    }

    private void searchLibraries() {
        var searched = new HashSet<Class<?>>();
        for (var called : libraries.entrySet()) {
            Class<?> drawing = Jars.firstUser(called.getKey(), type -> Jars.areTogether(type, called.getKey()) && searched.add(type),
                    member -> GLOBAL_RANDOM.contains(member.owner().asInternalName() + "." + member.name()));
            if (drawing != null) {
                Watch.library(Names.type(drawing.getName()), called.getValue());
                return;
            }
        }
    }

    private boolean isOwn(Class<?> type) {
        return type != null && type != Node.class && type.getClassLoader() == start.getClassLoader() && !Jars.isForeign(type, start)
                && Objects.equals(type.getProtectionDomain().getCodeSource(), start.getProtectionDomain().getCodeSource());
    }

    private List<MethodModel> methods(Class<?> type) throws IOException {
        if (!files.containsKey(type)) {
            byte[] file = ClassFiles.of(type.getName(), type.getClassLoader());
            files.put(type, file == null ? List.of() : ClassFile.of().parse(file).methods());
        }
        return files.get(type);
    }

    private String reach(Class<?> type, MethodModel method) {
        var found = new Reached(type, method, type.getName() + "." + method.methodName() + method.methodType());
        if (method.code().isPresent() && keys.add(found.key)) reached.add(found);
        return found.key;
    }

    /** Has the method read, or the one that overrides it in the node's class. */
    private String reachOverride(Class<?> type, MethodModel method) throws IOException {
        boolean virtual = !method.flags().has(AccessFlag.PRIVATE) && !method.flags().has(AccessFlag.STATIC)
                && !method.methodName().equalsString("<init>");
        for (Class<?> sub = start; virtual && sub != type && isOwn(sub) && type.isAssignableFrom(sub); sub = sub.getSuperclass()) {
            MethodModel override = declared(sub, method.methodName().stringValue(), method.methodType().stringValue());
            if (override != null) return reach(sub, override);
        }
        return reach(type, method);
    }

    private MethodModel declared(Class<?> type, String name, String descriptor) throws IOException {
        return methods(type).stream().filter(m -> m.methodName().equalsString(name) && m.methodType().equalsString(descriptor))
                .findFirst().orElse(null);
    }

    /** Null if it is the JDK's, or missing. */
    private Class<?> load(ClassDesc owner) {
        try {
            String text = owner.descriptorString();
            if (owner.isArray() || text.startsWith("Ljava/")) return null;
            return Class.forName(text.substring(1, text.length() - 1).replace('/', '.'), false, start.getClassLoader());
        } catch (ClassNotFoundException | LinkageError absent) {
            return null;
        }
    }

    /** Has a method read, and returns its name with the class that declares it; null if it is not the user's. */
    private String key(ClassDesc owner, String name, String descriptor, boolean virtual) throws IOException {
        for (Class<?> type = load(owner); isOwn(type); type = type.getSuperclass()) {
            MethodModel method = declared(type, name, descriptor);
            if (method != null) return virtual ? reachOverride(type, method) : reach(type, method);
        }
        return null;
    }

    /** A field's name with the class that declares it; null if it is not the user's. */
    private String key(FieldInstruction access) {
        for (Class<?> type = load(access.owner().asSymbol()); isOwn(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (access.name().equalsString(field.getName())) return type.getName() + "." + field.getName();
            }
        }
        return null;
    }

    private void remember(String key, Object sample) {
        if (key != null && sample != null) samples.putIfAbsent(key, sample);
    }

    /** One pass through one method, from top to bottom. */
    private final class Reading {
        private final Reached at;
        private final String place;
        /** The top of the operand stack, one entry per value; null for a value that is no sample. */
        private final List<Object> stack = new ArrayList<>();
        private final Map<Integer, Object> variables = new HashMap<>();

        Reading(Reached at) {
            this.at = at;
            place = Names.place(at.type.getName(), at.method.methodName().stringValue());
            int slot = at.method.flags().has(AccessFlag.STATIC) ? 0 : 1, index = 0;
            for (ClassDesc parameter : at.method.methodTypeSymbol().parameterList()) {
                variables.put(slot, samples.get(at.key + index++));
                slot += TypeKind.from(parameter).slotSize();
            }
        }

        void read() throws IOException {
            for (CodeElement element : at.method.code().orElseThrow()) {
                switch (element) {
                    case LoadInstruction load -> stack.add(variables.get(load.slot()));
                    case StoreInstruction store -> variables.put(store.slot(), pop());
                    case ConstantInstruction _, NewObjectInstruction _ -> stack.add(null);
                    case FieldInstruction access -> field(access);
                    case InvokeInstruction call -> call(call);
                    case InvokeDynamicInstruction lambda -> lambda(lambda);
                    case Instruction other -> {
                        switch (other.opcode()) {
                            case DUP -> stack.add(peek(0));
                            case ARETURN -> remember(at.key, pop());
                            case CHECKCAST -> { }
                            default -> stack.clear();
                        }
                    }
                    default -> { }
                }
            }
        }

        private void field(FieldInstruction access) throws IOException {
            Opcode opcode = access.opcode();
            boolean writes = opcode == Opcode.PUTFIELD || opcode == Opcode.PUTSTATIC;
            if (writes) remember(key(access), pop());
            if (opcode == Opcode.GETFIELD || opcode == Opcode.PUTFIELD) pop();
            else key(access.owner().asSymbol(), "<clinit>", "()V", false);
            if (!writes) stack.add(samples.get(key(access)));
        }

        private void call(InvokeInstruction call) throws IOException {
            String owner = call.owner().asInternalName(), name = call.name().stringValue(), type = call.type().stringValue();
            check(call.owner().asSymbol(), name, type);
            Object walked = Calls.walked(call) < 0 ? null : peek(Calls.walked(call));
            if (walked != null) notes.putIfAbsent("order " + Order.unstable(walked), () -> Watch.order(walked, place));

            String callee = key(call.owner().asSymbol(), name, type, call.opcode() != Opcode.INVOKESPECIAL);
            pass(callee, call.typeSymbol().parameterCount());
            Object receiver = call.opcode() == Opcode.INVOKESTATIC ? null : pop();
            if (call.typeSymbol().returnType().equals(ConstantDescs.CD_void)) return;
            // One element has only one order, and a map's entry takes two arguments.
            boolean several = call.typeSymbol().parameterCount() > (owner.endsWith("Map") ? 2 : 1) || type.startsWith("([");
            boolean makes = name.equals("copyOf") || (name.equals("of") || name.equals("ofEntries")) && several;
            stack.add(callee != null ? samples.get(callee) : makes ? SALTED.get(owner) : VIEWS.contains(name) ? receiver : null);
        }

        /** What a lambda captures comes first among the arguments of its method, after {@code this} if it needs that. */
        private void lambda(InvokeDynamicInstruction lambda) throws IOException {
            int left = lambda.typeSymbol().parameterCount();
            for (var argument : lambda.bootstrapArgs()) {
                if (!(argument instanceof DirectMethodHandleDesc body)) continue;
                int passed = Math.max(0, body.kind() == DirectMethodHandleDesc.Kind.STATIC ? left : left - 1);
                check(body.owner(), body.methodName(), body.lookupDescriptor());
                pass(key(body.owner(), body.methodName(), body.lookupDescriptor(), true), passed);
                left -= passed;
            }
            pass(null, left);
            stack.add(null);
        }

        /** Looks at the target of a call or of a method reference. */
        private void check(ClassDesc target, String name, String type) {
            if (target.isArray()) return;
            String text = target.descriptorString(), owner = text.substring(1, text.length() - 1), kind = Calls.kind(owner, name, type);
            if (kind != null && !Calls.hasExecutor(name, type)) found(kind, Calls.what(owner, name));
            Class<?> called = owner.startsWith("distsys/") ? null : load(target);
            if (called != null && Jars.isForeign(called, start)) libraries.putIfAbsent(called, place);
        }

        private void pass(String callee, int arguments) {
            for (int i = arguments - 1; i >= 0; i--) remember(callee == null ? null : callee + i, pop());
        }

        private void found(String kind, String what) {
            notes.putIfAbsent(kind, () -> note(kind, what));
            String instead = switch (kind) {
                case "clock" -> "now()";
                case "random" -> "random()";
                case "identity" -> null;
                default -> "after(…)";
            };
            if (instead == null) return;
            String sentence = place + " calls " + what + ", which no engine controls; use " + instead + " instead.";
            uncontrolled.putIfAbsent(kind, new Inspector.Call(kind.equals("random"), sentence));
        }

        private void note(String kind, String what) {
            switch (kind) {
                case "clock" -> Watch.clock(what, place);
                case "random" -> Watch.random(what, place);
                case "thread" -> Watch.thread(what, place);
                case "sleep" -> Watch.sleep(what, place);
                case "timer" -> Watch.timer(what, place);
                default -> Watch.identity(what, place);
            }
        }

        private Object peek(int depth) {
            return depth < stack.size() ? stack.get(stack.size() - 1 - depth) : null;
        }

        private Object pop() {
            return stack.isEmpty() ? null : stack.removeLast();
        }
    }
}
