package distsys.kernel;

import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.Map;
import java.util.Set;

/**
 * The Java agent in the library's jar. The manifest names it as {@code Launcher-Agent-Class}, so the JVM calls it
 * before the kernel's main class, with no option on the command line; {@code -javaagent:distsys.jar} works as well.
 */
public final class Agent {

    private Agent() {}

    /**
     * Called when the jar is launched.
     *
     * @param options {@code no-kernel} where only steps are counted, which starts faster
     * @throws IllegalStateException if a hook doesn't fit this version of JJava; the JVM then ends with that message
     */
    public static void agentmain(String options, Instrumentation instrumentation) {
        instrumentation.addTransformer(new Instrumenter());
        if ("no-kernel".equals(options) || System.getProperty(Main.PROGRAM) != null) return;
        var hooks = new KernelHooks();
        instrumentation.addTransformer(hooks, true);
        for (String name : KernelHooks.HOOKED.keySet()) {
            try { // with a start-up cache the kernel's classes may be there before this agent is
                instrumentation.retransformClasses(Class.forName(name.replace('/', '.'), false, Agent.class.getClassLoader()));
            } catch (ClassNotFoundException | UnmodifiableClassException | UnsupportedOperationException e) {
                throw hooks.failed(name + " cannot be rewritten (" + e + ")");
            }
        }
        hooks.check();
        ShortcutHooks.install(instrumentation);
        LauncherWatch.start();
    }

    /** Called for {@code -javaagent}, also in JVMs that have no kernel, such as the grader's. */
    public static void premain(String options, Instrumentation instrumentation) {
        // For Order. The manifest's Add-Opens counts only if the jar is launched: "Main Attributes" in the JAR File Specification.
        instrumentation.redefineModule(Map.class.getModule(), Set.of(), Map.of(), Map.of("java.util", Set.of(Agent.class.getModule())),
                Set.of(), Map.of());
        boolean hasKernel = Agent.class.getClassLoader().getResource(KernelHooks.KERNEL + ".class") != null;
        agentmain(hasKernel ? options : "no-kernel", instrumentation);
    }
}
