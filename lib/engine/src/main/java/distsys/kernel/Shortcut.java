package distsys.kernel;

import static java.lang.constant.ConstantDescs.CD_Collection;
import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Set;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;

import distsys.kernel.speed.Shortcuts;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A change to one class of JShell, with the places that it changes in JDK 25. It applies to all of them or to none: for example,
 * an analysis that is skipped in one place and not made up for in another would lose a cell's errors.
 */
enum Shortcut {

    COMPILE_FIRST("Eval",
            "compileAndLoad(Set)Set calls TaskFactory.analyze(Collection,TaskFactory$Worker)Object",
            "compileAndLoad(Set)Set calls TaskFactory.analyze(Collection,TaskFactory$Worker)Object",
            "static lambda$compileAndLoad(TaskFactory$CompileTask,Unit)boolean"
                    + " calls Unit.smashingErrorDiagnostics(TaskFactory$CompileTask)boolean"),
    FEWER_IMPORTS("OuterWrapMap",
            "wrappedInClass(String,String,List)Wrap$CompoundWrap starts"),
    /** JShell indexes every class on its paths to complete package names, which a batch run never asks for. */
    NO_INDEX("MemoryFileManager",
            "getLocationAsPaths(JavaFileManager$Location)Iterable"
                    + " calls StandardJavaFileManager.getLocationAsPaths(JavaFileManager$Location)Iterable"),
    /** A repair, so it stays on when the shortcuts are switched off. */
    WRAPPERS("Unit",
            "dependents()Stream calls SnippetMaps.getDependents(Snippet)List",
            "setWrap(Collection,Collection)void starts");

    private static final ClassDesc SHORTCUTS = ClassDesc.of(Shortcuts.class.getName());

    /** The simple name of its class in {@code jdk.jshell}. */
    final String target;
    private final List<String> expected;

    Shortcut(String target, String... sortedPlaces) {
        this.target = target;
        this.expected = List.of(sortedPlaces);
    }

    /** The rewritten class file; empty if a place is missing, has another signature, or is new. */
    Optional<byte[]> appliedTo(byte[] original) {
        var changed = new ArrayList<String>();
        byte[] rewritten = Rewriting.rewrite(original,
                (_, method) -> change(method, place -> changed.add(signature(method) + " " + place)));
        return changed.stream().sorted().toList().equals(expected) ? Optional.of(rewritten) : Optional.empty();
    }

    private static CodeTransform change(MethodModel method, Consumer<String> changed) {
        return switch (method.methodName().stringValue()) {
            case "compileAndLoad" -> instead("analyze", changed, code -> code.aload(1)
                    .invokestatic(SHORTCUTS, "analyze", MethodTypeDesc.of(CD_Object, CD_Object, CD_Collection, CD_Object, CD_Set)));
            case "wrappedInClass" -> KernelHooks.first(code -> code.aload(0).aload(2).aload(3)
                    .invokestatic(SHORTCUTS, "imports", MethodTypeDesc.of(CD_String, CD_Object, CD_String, CD_List)).astore(2),
                    () -> changed.accept("starts"));
            case "getLocationAsPaths" -> instead("getLocationAsPaths", changed, code -> code.pop2()
                    .invokestatic(CD_List, "of", MethodTypeDesc.of(CD_List), true));
            case "setWrap" -> KernelHooks.first(code -> code.aload(0).aload(1).aload(2)
                    .invokestatic(SHORTCUTS, "wrapping", MethodTypeDesc.of(CD_void, CD_Object, CD_Collection, CD_Collection)),
                    () -> changed.accept("starts"));
            case "dependents" -> instead("getDependents", changed, code -> code
                    .invokestatic(SHORTCUTS, "dependents", MethodTypeDesc.of(CD_List, CD_Object, CD_Object)));
            default -> instead("smashingErrorDiagnostics", changed, code -> code
                    .invokestatic(SHORTCUTS, "failed", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object)));
        };
    }

    private static CodeTransform instead(String called, Consumer<String> changed, Consumer<CodeBuilder> replacement) {
        return (code, element) -> {
            if (element instanceof InvokeInstruction call && call.name().equalsString(called)) {
                changed.accept("calls " + call.owner().asSymbol().displayName() + "." + called + call.typeSymbol().displayDescriptor());
                replacement.accept(code);
            } else {
                code.with(element);
            }
        };
    }

    /** Without a lambda's number, which is up to the compiler. */
    private static String signature(MethodModel method) {
        return (method.flags().has(AccessFlag.STATIC) ? "static " : "") + method.methodName().stringValue().replaceFirst("\\$\\d+$", "")
                + method.methodTypeSymbol().displayDescriptor();
    }
}
