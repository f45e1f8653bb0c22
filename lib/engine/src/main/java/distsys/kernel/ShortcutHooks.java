package distsys.kernel;

import static java.lang.constant.ConstantDescs.CD_Collection;
import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Set;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;

import distsys.kernel.speed.Shortcuts;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import jdk.jshell.JShell;

/** Rewrites JShell so that it takes our {@link Shortcuts}. They only save time, so a JDK that they don't fit runs without them. */
final class ShortcutHooks implements ClassFileTransformer {

    /** The release whose JShell the shortcuts were checked against. */
    private static final int JDK = 25;
    private static final ClassDesc SHORTCUTS = ClassDesc.of(Shortcuts.class.getName());

    private final List<Class<?>> hooked;

    private ShortcutHooks(List<Class<?>> hooked) {
        this.hooked = hooked;
    }

    static void install(Instrumentation instrumentation) {
        if (Runtime.version().feature() != JDK || "off".equals(System.getenv("DISTSYS_SHORTCUTS"))) return;
        Set<Module> ours = Set.of(Shortcuts.class.getModule());
        instrumentation.redefineModule(JShell.class.getModule(), ours, Map.of(), Map.of("jdk.jshell", ours), Set.of(), Map.of());
        try {
            var hooked = new ArrayList<>(List.of(Shortcuts.type("Eval"), Shortcuts.type("OuterWrapMap")));
            if (Boolean.getBoolean("distsys.batch")) hooked.add(Shortcuts.type("MemoryFileManager"));
            instrumentation.addTransformer(new ShortcutHooks(hooked), true);
            instrumentation.retransformClasses(hooked.toArray(Class<?>[]::new)); // all or none, says its Javadoc
        } catch (ClassNotFoundException | UnmodifiableClassException | LinkageError e) {
            System.err.println("Cells will compile more slowly, because the kernel's shortcuts don't fit this JDK: " + e);
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        if (!hooked.contains(redefined)) return null;
        return Rewriting.rewrite(bytes, (_, method) -> switch (method.methodName().stringValue()) {
            case "compileAndLoad" -> instead("analyze", code -> code.aload(1)
                    .invokestatic(SHORTCUTS, "analyze", MethodTypeDesc.of(CD_Object, CD_Object, CD_Collection, CD_Object, CD_Set)));
            case "wrappedInClass" -> KernelHooks.first(code -> code.aload(0).aload(2).aload(3)
                    .invokestatic(SHORTCUTS, "imports", MethodTypeDesc.of(CD_String, CD_Object, CD_String, CD_List)).astore(2), () -> {});
            // JShell indexes every class on these paths to complete package names, which nobody asks for in a batch run.
            case "getLocationAsPaths" -> instead("getLocationAsPaths", code -> code.pop2()
                    .invokestatic(CD_List, "of", MethodTypeDesc.of(CD_List), true));
            // This call is in a lambda, whose name is up to the compiler.
            default -> instead("smashingErrorDiagnostics", code -> code
                    .invokestatic(SHORTCUTS, "failed", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object)));
        });
    }

    private static CodeTransform instead(String called, Consumer<CodeBuilder> replacement) {
        return (code, element) -> {
            if (element instanceof InvokeInstruction call && call.name().equalsString(called)) {
                replacement.accept(code);
            } else {
                code.with(element);
            }
        };
    }
}
