package distsys.kernel;

import distsys.model.Steps;
import distsys.run.world.Frames;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Doors in the kernel's classes that its extension API lacks: around the evaluation of a cell, at the formatting of an error, at
 * the stop button, where requests must wait until the {@linkplain WarmUp warm-up} is over, before a picture is shown, where the kernel
 * listens, where a stack trace goes to JShell, and in the header of a message. They depend on JJava's private code, so each
 * must find its place: if one doesn't, {@link Agent} stops the kernel.
 */
final class KernelHooks implements ClassFileTransformer {

    static final String KERNEL = "org/dflib/jjava/kernel/JavaKernel";
    static final String PICTURES = "org/dflib/jjava/jupyter/kernel/DisplayStream";
    static final String CONNECTION = "org/dflib/jjava/jupyter/channels/JupyterConnection";
    static final String LOOP = "org/dflib/jjava/jupyter/channels/Loop";
    static final String HEADER = "org/dflib/jjava/jupyter/messages/Header";
    static final String EXECUTION = "org/dflib/jjava/kernel/execution/JJavaExecutionControl";
    /** Whether the doors of {@link #KERNEL} are in place. */
    static volatile boolean open;
    /** Whether those of {@link #PICTURES} are. */
    static volatile boolean showing;

    private static final ClassDesc EVALUATION = ClassDesc.of(Evaluation.class.getName());
    private static final ClassDesc REQUESTS = ClassDesc.of(Requests.class.getName());
    private static final ClassDesc POLLING = ClassDesc.of("distsys.kernel.speed.Polling");
    private static final ClassDesc LISTENS = ClassDesc.ofInternalName(CONNECTION);
    private static final ClassDesc STEPS = ClassDesc.of(Steps.class.getName());
    private static final MethodTypeDesc NOTHING = MethodTypeDesc.of(ConstantDescs.CD_void);
    private static final ClassDesc LIST = ClassDesc.of("java.util.List");
    private static final ClassDesc JSHELL = ClassDesc.of("jdk.jshell.JShell");
    private static final ClassDesc ANALYSIS = ClassDesc.of("jdk.jshell.SourceCodeAnalysis");
    private static final ClassDesc THROWABLE = ClassDesc.of("java.lang.Throwable");

    /** By class, the methods that get a hook. */
    static final Map<String, Set<String>> HOOKED = Map.of(
            KERNEL, Set.of("doEval", "formatError", "interrupt", "complete", "isComplete", "addToClasspath"),
            PICTURES, Set.of("display", "updateDisplay"),
            CONNECTION, Set.of("connect", "prepareReplyEnv"),
            LOOP, Set.of("run"),
            EXECUTION, Set.of("wrapInRunException"),
            HEADER, Set.of("getSessionId"));

    /** Kept for {@link #check}, because the JVM ignores what a transformer throws (see the Javadoc of {@link ClassFileTransformer}). */
    private volatile IllegalStateException failure;

    /** @throws IllegalStateException if a hook of this class has no place in it */
    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        if (name == null || !HOOKED.containsKey(name)) return null;
        var missing = new TreeSet<>(HOOKED.get(name));
        byte[] rewritten;
        try {
            rewritten = Rewriting.rewrite(bytes, (_, model) -> {
                String method = model.methodName().stringValue();
                return HOOKED.get(name).contains(method) ? doors(method, () -> missing.remove(method)) : CodeBuilder::with;
            });
        } catch (RuntimeException | LinkageError e) {
            throw failed(name + " cannot be rewritten (" + e + ")");
        }
        if (!missing.isEmpty()) throw failed(name + " has no place for " + String.join(", ", missing));
        if (KERNEL.equals(name)) open = true;
        if (PICTURES.equals(name)) showing = true;
        return rewritten;
    }

    /** Remembers that a hook doesn't fit, and returns the exception that says so. */
    IllegalStateException failed(String why) {
        failure = new IllegalStateException("The course's hooks don't fit this version of JJava: " + why.replace('/', '.')
                + "; install the version in tools/requirements/course.in, or adapt distsys.kernel.KernelHooks.");
        return failure;
    }

    /** @throws IllegalStateException if a hook has found no place so far */
    void check() {
        if (failure != null) throw failure;
    }

    /** @param placed called when the hook has been written into the method */
    private static CodeTransform doors(String method, Runnable placed) {
        return switch (method) {
            case "doEval" -> instead("eval", EVALUATION, "eval",
                    MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object, JSHELL, ConstantDescs.CD_String), placed);
            case "formatError" -> instead("formatError", EVALUATION, "format",
                    MethodTypeDesc.of(LIST, ConstantDescs.CD_Object, THROWABLE), placed);
            case "wrapInRunException" -> instead("getStackTrace", ClassDesc.of(Frames.class.getName()), "tagged",
                    MethodTypeDesc.of(ClassDesc.of("java.lang.StackTraceElement").arrayType(), THROWABLE), placed);
            case "interrupt" -> first(builder -> builder.invokestatic(STEPS, "stop", NOTHING), placed);
            case "complete" -> first(builder -> builder.invokestatic(EVALUATION, "await", NOTHING), () -> { })
                    .andThen(instead("completionSuggestions", REQUESTS, "complete", MethodTypeDesc.of(LIST, ANALYSIS,
                            ConstantDescs.CD_String, ConstantDescs.CD_int, ConstantDescs.CD_int.arrayType()), placed));
            case "isComplete" -> first(builder -> builder.invokestatic(EVALUATION, "await", NOTHING), placed);
            case "addToClasspath" -> first(builder -> builder.aload(1).invokestatic(EVALUATION, "awaitUnlessBlank",
                    MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String)), placed);
            case "connect" -> first(builder -> builder.aload(0)
                    .invokestatic(REQUESTS, "connected", MethodTypeDesc.of(ConstantDescs.CD_void, LISTENS)), placed);
            case "prepareReplyEnv" -> first(builder -> builder.invokestatic(POLLING, "received", NOTHING), placed);
            case "run" -> instead("sleep", POLLING, "sleep", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_long), placed);
            case "display", "updateDisplay" -> first(builder -> builder.invokestatic(EVALUATION, "beforePicture", NOTHING), placed);
            case "getSessionId" -> last(builder -> builder
                    .invokestatic(REQUESTS, "session", MethodTypeDesc.of(ConstantDescs.CD_String, ConstantDescs.CD_String)), placed);
            default -> throw new IllegalArgumentException("there is no hook for " + method);
        };
    }

    static CodeTransform first(Consumer<CodeBuilder> code, Runnable placed) {
        return new CodeTransform() {
            @Override
            public void atStart(CodeBuilder builder) {
                code.accept(builder);
                placed.run();
            }

            @Override
            public void accept(CodeBuilder builder, CodeElement element) {
                builder.with(element);
            }
        };
    }

    /** Inserts code before each return, where the result is on the stack. */
    private static CodeTransform last(Consumer<CodeBuilder> code, Runnable placed) {
        return (builder, element) -> {
            if (element instanceof ReturnInstruction) {
                code.accept(builder);
                placed.run();
            }
            builder.with(element);
        };
    }

    /** Calls a static method of {@code owner} with the same operands in place of {@code called}. */
    private static CodeTransform instead(String called, ClassDesc owner, String ours, MethodTypeDesc type, Runnable placed) {
        return (builder, element) -> {
            if (element instanceof InvokeInstruction call && call.name().equalsString(called)) {
                builder.invokestatic(owner, ours, type);
                placed.run();
            } else {
                builder.with(element);
            }
        };
    }
}
