package distsys.run.tape;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Prepares a class for recording. Each method keeps its code, behind one test that leads to a {@link ProbedCopy} during a recording.
 * So loops cost what they did, and methods stay small enough to be inlined.
 *
 * <p>A constructor holds its copy inside itself, and is recorded from the moment {@code super(…)}
 * returns. The class also carries its own {@link ProbeTable}, so no table outlives it.
 *
 * <p>These get no probes, and their lines are never marked as not run: static initializers,
 * {@code equals}, {@code hashCode}, {@code toString}, a record's accessors and one-line
 * constructors, and a method whose copy would exceed the JVM's limits.
 *
 * <p>The kernel adds probes last, after {@code ClassFiles} has kept the class file. So node
 * processes, Spark and everything that inspects bytecode see the class without them.
 */
public final class Probes {

    static final ClassDesc HOOKS = ClassDesc.of("distsys.run.tape.Hooks");
    /** The method that returns the class's {@link ProbeTable} as text. */
    static final String TABLE = "$probes";

    private static final int HIDDEN = ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC;
    /** The bytes of a constructor that only counts a step and calls {@code super()}. */
    private static final int EMPTY_CONSTRUCTOR = 8;
    /** JShell puts a statement into {@code do_it$}, and a var's value into {@code do_itAux}. */
    private static final Set<String> SKIPPED =
            Set.of("<clinit>", "do_it$", "do_itAux", "equals", "hashCode", "toString");
    /** Widening a jump would need a new stack map frame, and computing frames would load classes. */
    private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.ShortJumpsOption.FAIL_ON_SHORT_JUMPS);

    private final ClassModel type;
    /** The same methods with labels of their own, so that a constructor can hold its code twice. */
    private final List<MethodModel> copies;
    private final StringBuilder table = new StringBuilder();

    private Probes(ClassModel type, byte[] bytes) {
        this.type = type;
        copies = FILES.parse(bytes).methods();
    }

    /** The class file with probes, or the same array if it needs none. A method that would grow too large is left as it is. */
    public static byte[] insert(byte[] bytes) {
        ClassModel type = FILES.parse(bytes);
        var wanted = new ArrayList<MethodModel>();
        for (MethodModel method : type.methods()) {
            if (method.methodName().equalsString(TABLE)) return bytes;
            if (isWanted(type, method)) wanted.add(method);
        }
        while (!wanted.isEmpty()) {
            try {
                return new Probes(type, bytes).write(wanted);
            } catch (IllegalArgumentException tooLarge) {
                wanted.remove(Collections.max(wanted, Comparator.comparingInt(method -> code(method).codeLength())));
            }
        }
        return bytes;
    }

    /** Leaves out what the compiler or JShell wrote, and what collections and engines call to compare or print a value. */
    private static boolean isWanted(ClassModel type, MethodModel method) {
        String name = method.methodName().stringValue();
        if (SKIPPED.contains(name) || lines(method).isEmpty()) return false;
        if ((method.flags().flagsMask() & ClassFile.ACC_SYNTHETIC) != 0) return name.startsWith("lambda$");
        if ((type.flags().flagsMask() & ClassFile.ACC_ENUM) != 0) return !Set.of("<init>", "values", "valueOf").contains(name);
        var record = type.findAttribute(Attributes.record());
        if (name.equals("<init>")) return record.isPresent() ? lines(method).size() > 1 : code(method).codeLength() > EMPTY_CONSTRUCTOR;
        return record.isEmpty() || method.methodTypeSymbol().parameterCount() > 0
                || record.get().components().stream().noneMatch(component -> component.name().equalsString(name));
    }

    private byte[] write(List<MethodModel> wanted) {
        return FILES.build(type.thisClass(), ConstantPoolBuilder.of(type), out -> {
            for (var part : type) {
                if (part instanceof MethodModel method && wanted.contains(method)) {
                    probe(out, method);
                    continue;
                }
                out.with(part);
                if (part instanceof MethodModel method && (method.flags().flagsMask() & ClassFile.ACC_BRIDGE) == 0) {
                    for (LineNumberInfo line : lines(method)) table.append(ProbeTable.UNPROBED).append(line.lineNumber()).append(' ');
                }
            }
            out.withMethodBody(TABLE, MethodTypeDesc.of(CD_String), HIDDEN | ClassFile.ACC_STATIC,
                    code -> code.loadConstant(table.toString()).areturn());
        });
    }

    private void probe(ClassBuilder out, MethodModel method) {
        var copy = new ProbedCopy(type, copies.get(type.methods().indexOf(method)), table);
        out.transformMethod(method, (builder, part) -> {
            if (part instanceof CodeModel) builder.withCode(code -> fork(code, method, copy));
            else builder.with(part);
        });
        if (isConstructor(method)) return;
        out.withMethodBody(nameOfCopy(method), method.methodTypeSymbol(), HIDDEN | method.flags().flagsMask() & ClassFile.ACC_STATIC,
                code -> code.with(StackMapTableAttribute.of(copy.write(code))));
    }

    /** Only a constructor may assign final fields, and a second one would confuse reflection. So its copy is inside it. */
    private void fork(CodeBuilder out, MethodModel method, ProbedCopy copy) {
        Label plain = out.newLabel(), probed = out.newLabel();
        var frames = new ArrayList<StackMapFrameInfo>();
        frames.add(StackMaps.atEntry(plain, type, method));
        frames.addAll(StackMaps.of(code(method)));
        frames.add(StackMaps.atEntry(probed, type, method));
        out.getstatic(HOOKS, "on", CD_boolean).ifeq(plain).invokestatic(HOOKS, "isWanted", MethodTypeDesc.of(CD_boolean)).ifne(probed);
        out.labelBinding(plain).nop();                  // the code may begin with a frame, and two cannot share an offset
        code(method).forEach(out);
        out.labelBinding(probed);
        if (isConstructor(method)) frames.addAll(copy.write(out.nop()));
        else callCopy(out, method);
        out.with(StackMapTableAttribute.of(frames));
    }

    private void callCopy(CodeBuilder out, MethodModel method) {
        MethodTypeDesc signature = method.methodTypeSymbol();
        if (!isStatic(method)) out.aload(0);
        for (int i = 0; i < signature.parameterCount(); i++) out.loadLocal(TypeKind.from(signature.parameterType(i)), out.parameterSlot(i));
        out.invoke(isStatic(method) ? Opcode.INVOKESTATIC : Opcode.INVOKESPECIAL, type.thisClass().asSymbol(), nameOfCopy(method),
                signature, isInterface(type));
        out.return_(TypeKind.from(signature.returnType()));
    }

    private static String nameOfCopy(MethodModel method) {
        return method.methodName().stringValue() + "$probed";
    }

    static List<LineNumberInfo> lines(MethodModel method) {
        if (method.code().isEmpty()) return List.of();
        return code(method).findAttribute(Attributes.lineNumberTable()).map(lines -> lines.lineNumbers()).orElse(List.of());
    }

    static CodeAttribute code(MethodModel method) {
        return method.findAttribute(Attributes.code()).orElseThrow();
    }

    static boolean isConstructor(MethodModel method) {
        return method.methodName().equalsString("<init>");
    }

    static boolean isStatic(MethodModel method) {
        return (method.flags().flagsMask() & ClassFile.ACC_STATIC) != 0;
    }

    static boolean isInterface(ClassModel type) {
        return (type.flags().flagsMask() & ClassFile.ACC_INTERFACE) != 0;
    }
}
