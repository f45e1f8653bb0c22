package distsys.run.tape;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.LocalVariableInfo;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;

/** Writes a method's code with calls to {@link Hooks}, and its part of the {@link ProbeTable}. */
final class ProbedCopy {

    static final String CALL = "Ldistsys/run/tape/Call;";
    private static final String OBJECT = "Ljava/lang/Object;", STRING = "Ljava/lang/String;", THROWABLE = "Ljava/lang/Throwable;";

    private final ClassModel type;
    private final MethodModel method;
    private final CodeAttribute code;
    private final StringBuilder table;
    private final List<LocalVariableInfo> variables;
    private final List<Instruction> instructions = new ArrayList<>();
    private final int callSlot, spareSlot;
    private CodeBuilder out;
    /** Null until the call has been reported, which in a constructor is after {@code super(…)}. */
    private Label entered;
    /** Of the current instruction: its line, its index, and the offset of the next one. */
    private int line, index, end;
    private int unfinishedObjects;
    /** The hook that is due before the next instruction, or null. */
    private String arrival;

    ProbedCopy(ClassModel type, MethodModel method, StringBuilder table) {
        this.type = type;
        this.method = method;
        this.table = table;
        code = Probes.code(method);
        variables = code.findAttribute(Attributes.localVariableTable()).map(all -> all.localVariables()).orElse(List.of());
        callSlot = code.maxLocals();
        spareSlot = callSlot + 1;
        line = Probes.lines(method).getFirst().lineNumber();
    }

    /** Returns the frames of what it wrote. */
    List<StackMapFrameInfo> write(CodeBuilder builder) {
        out = builder;
        var frames = new LinkedHashMap<Label, StackMapFrameInfo>();
        for (StackMapFrameInfo frame : StackMaps.of(code)) frames.put(frame.target(), StackMaps.withCall(frame, callSlot));
        var catches = new HashSet<Label>();
        for (var handler : code.exceptionHandlers()) catches.add(handler.handler());
        List<CodeElement> elements = code.elementList();
        for (CodeElement element : elements) if (element instanceof Instruction instruction) instructions.add(instruction);
        table.append(Probes.isStatic(method) ? ProbeTable.STATIC_METHOD : ProbeTable.METHOD)
                .append(method.methodName().stringValue()).append(' ');
        if (!Probes.isConstructor(method)) enter();
        for (CodeElement element : elements) {
            if (element instanceof Instruction instruction) {
                copy(instruction);
                continue;
            }
            out.with(element);
            if (element instanceof LineNumber number) {
                line = number.line();
                arrival = "line";
                // javac lets other jumps bypass a goto, so a line such as `break;` may run unnoticed.
                if (entered != null && !isGoto()) table.append(ProbeTable.LINE).append(line).append(' ');
            } else if (element instanceof LabelTarget target && entered != null && frames.containsKey(target.label())) {
                if (catches.contains(target.label())) hook(out.dup(), "caught", THROWABLE);
                if (arrival == null) arrival = catches.contains(target.label()) || beginsCode(frames.get(target.label())) ? "line" : "join";
            }
        }
        if (entered != null) {
            Label thrown = out.newBoundLabel();
            hook(out.dup(), "threw", THROWABLE).athrow().exceptionCatchAll(entered, thrown, thrown);
            frames.put(thrown, StackMaps.withCall(StackMaps.atCatch(thrown), callSlot));
        }
        return new ArrayList<>(frames.values());
    }

    /** Whether a jump to here runs code of the current line. Where branches only meet, the line is just that of the last branch. */
    private boolean beginsCode(StackMapFrameInfo frame) {
        boolean followsGoto = opcode(-1) == Opcode.GOTO;
        boolean isResultOfCondition = opcode(0) == Opcode.ICONST_1 && opcode(1) == Opcode.GOTO
                || opcode(0) == Opcode.ICONST_0 && followsGoto && opcode(-2) == Opcode.ICONST_1;
        boolean takesResult = near(0) instanceof StoreInstruction || near(0) instanceof ReturnInstruction && !frame.stack().isEmpty();
        return (frame.stack().isEmpty() || followsGoto) && !isGoto() && !isResultOfCondition && !takesResult;
    }

    private boolean isGoto() {
        return opcode(isStep(near(0)) ? 1 : 0) == Opcode.GOTO;
    }

    private static boolean isStep(Instruction instruction) {
        return instruction instanceof InvokeInstruction call && call.owner().name().equalsString("distsys/model/Steps");
    }

    private Instruction near(int distance) {
        return instructions.get(Math.clamp(index + distance, 0, instructions.size() - 1));
    }

    private Opcode opcode(int distance) {
        return near(distance).opcode();
    }

    private void enter() {
        if (Probes.isStatic(method)) out.aconst_null(); else out.aload(0);
        ClassDesc owner = type.thisClass().asSymbol();
        var signature = MethodTypeDesc.ofDescriptor("(" + OBJECT + "Ljava/lang/Class;" + STRING + STRING + "I)" + CALL);
        out.ldc(owner).invokestatic(owner, Probes.TABLE, MethodTypeDesc.of(ConstantDescs.CD_String), Probes.isInterface(type))
                .loadConstant(method.methodName().stringValue()).loadConstant(line)
                .invokestatic(Probes.HOOKS, "enter", signature).astore(callSlot);
        entered = out.newBoundLabel();
        arrival = null;
        for (int i = 0; i < method.methodTypeSymbol().parameterCount(); i++) report(variable(out.parameterSlot(i), code.codeLength()));
    }

    private void copy(Instruction instruction) {
        end += instruction.sizeInBytes();
        if (entered == null) {
            beforeSuper(instruction);
        } else {
            // A frame names an unfinished object by the label of its `new`, so nothing may come between the two.
            if (arrival != null && instruction.opcode() != Opcode.NEW) {
                hook(out.loadConstant(line).loadConstant(index), arrival, "II");
                arrival = null;
            }
            probe(instruction);
        }
        index++;
    }

    private void beforeSuper(Instruction instruction) {
        out.with(instruction);
        if (instruction.opcode() == Opcode.NEW) unfinishedObjects++;
        if (instruction instanceof InvokeInstruction call && call.name().equalsString("<init>")) unfinishedObjects--;
        if (unfinishedObjects < 0) enter();
    }

    /** Writes are reported afterward, since they may throw. Receivers stay on the stack, where NullPointerException finds their names. */
    private void probe(Instruction instruction) {
        if (instruction instanceof FieldInstruction field && isAssignment(field)) {
            assign(field);
        } else if (instruction instanceof ArrayStoreInstruction store) {
            out.storeLocal(store.typeKind(), spareSlot).dup2().loadLocal(store.typeKind(), spareSlot).with(store);
            hook(out.pop(), "element", OBJECT);
        } else if (instruction instanceof InvokeInstruction call && call.owner().name().equalsString("distsys/model/Disk")
                && call.name().equalsString("write")) {
            hook(out.dup2_x1().with(call), "disk", STRING + OBJECT);
        } else if (comparesDurations(instruction)) {
            // The operands wait below the result, so that a NullPointerException comes first.
            out.dup2().with(instruction).dup_x2().pop();
            hook(out, "durations", OBJECT + OBJECT);
        } else if (isComparison(instruction)) {
            String name = instruction.opcode().name(), operands = name.substring(0, 1).replace('L', 'J').repeat(2);
            if (instruction.opcode() != Opcode.LCMP) {
                out.loadConstant(name.endsWith("G") ? 1 : -1);
                operands += "I";
            }
            out.aload(callSlot).invokestatic(Probes.HOOKS, "compare", MethodTypeDesc.ofDescriptor("(" + operands + CALL + ")I"));
        } else {
            if (instruction instanceof ReturnInstruction exit) exit(exit.typeKind());
            if (instruction instanceof BranchInstruction && instruction.opcode().name().startsWith("IF")) jump(instruction.opcode().name());
            out.with(instruction);
            if (instruction instanceof StoreInstruction store) report(variable(store.slot(), end));
            if (instruction instanceof IncrementInstruction increment) report(variable(increment.slot(), end));
        }
    }

    private static boolean isAssignment(FieldInstruction field) {
        return (field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC) && !field.name().stringValue().contains("$");
    }

    /** Whether this is the call in {@code a.compareTo(b) > 0}, or in another comparison with zero. Its result means nothing to a reader. */
    private boolean comparesDurations(Instruction instruction) {
        return instruction instanceof InvokeInstruction call && call.owner().name().equalsString("java/time/Duration")
                && call.name().equalsString("compareTo") && opcode(isStep(near(1)) ? 2 : 1).name().matches("IF[A-Z]{2}");
    }

    private static boolean isComparison(Instruction instruction) {
        return instruction instanceof OperatorInstruction && instruction.opcode().name().contains("CMP");
    }

    private void assign(FieldInstruction field) {
        TypeKind kind = TypeKind.from(field.typeSymbol());
        out.storeLocal(kind, spareSlot);
        if (field.opcode() == Opcode.PUTFIELD) out.dup(); else out.aconst_null();
        out.loadLocal(kind, spareSlot).with(field).loadLocal(kind, spareSlot);
        hook(box(field.typeSymbol()).loadConstant(field.name().stringValue()), "field", OBJECT + OBJECT + STRING);
    }

    private void exit(TypeKind kind) {
        if (kind != TypeKind.VOID) {
            if (kind.slotSize() == 2) out.dup2(); else out.dup();
            hook(box(method.methodTypeSymbol().returnType()), "result", OBJECT);
        }
        hook(out, "exit", "");
    }

    private void jump(String opcode) {
        Instruction previous = near(isStep(near(-1)) ? -2 : -1);
        boolean isBinary = opcode.startsWith("IF_"), isNull = opcode.endsWith("NULL");
        if (!isBinary && previous.opcode() == Opcode.ICONST_1 && opcode(-2) != Opcode.GOTO) return;        // part of a record pattern
        if (previous instanceof FieldInstruction field && field.name().equalsString("$assertionsDisabled")) return;
        boolean hasObjects = isNull || opcode.startsWith("IF_A");
        char operands = isNull ? ProbeTable.NULL : hasObjects ? ProbeTable.OBJECTS : typeOf(previous);
        boolean hasConstant = isBinary && (previous.opcode() == Opcode.ICONST_0 || previous.opcode() == Opcode.ICONST_1);
        if (hasConstant && typeOf(near(isStep(near(-1)) ? -3 : -2)) == 'Z') operands = 'Z';      // a named constant has lost its type
        if (isBinary) out.dup2(); else if (isNull) out.dup().aconst_null(); else out.dup().iconst_0();
        hook(out.loadConstant(table.length()), "jump", hasObjects ? OBJECT + OBJECT + "I" : "III");
        table.append(ProbeTable.JUMP).append(operands).append(isNull ? "EQ" : opcode.substring(opcode.length() - 2));
        table.append(line).append(' ');
    }

    /** The JVM compares chars and booleans as ints. The instruction that made the last operand often tells which they were. */
    private char typeOf(Instruction source) {
        if (source.opcode() == Opcode.INSTANCEOF) return ProbeTable.INSTANCE;
        if (source.opcode() == Opcode.BALOAD) return ProbeTable.BYTE_OR_BOOLEAN;
        if (source.opcode() == Opcode.CALOAD || source.opcode() == Opcode.I2C) return 'C';
        if (source instanceof FieldInstruction field) return field.type().charAt(0);
        if (source instanceof InvokeInstruction call) return call.typeSymbol().returnType().descriptorString().charAt(0);
        LocalVariableInfo variable = source instanceof LoadInstruction load ? variable(load.slot(), end - 1) : null;
        return variable == null ? 'I' : variable.type().charAt(0);
    }

    /** Null for the compiler's own variables. A scope begins after the first store, and may end with the last. */
    private LocalVariableInfo variable(int slot, int offset) {
        for (LocalVariableInfo v : variables) if (v.slot() == slot && v.startPc() <= offset && offset <= v.startPc() + v.length()) return v;
        return null;
    }

    private void report(LocalVariableInfo variable) {
        if (variable == null || variable.name().isEmpty() || variable.name().stringValue().contains("$")) return;
        out.loadLocal(TypeKind.from(variable.typeSymbol()), variable.slot());
        hook(box(variable.typeSymbol()).loadConstant(variable.name().stringValue()), "local", OBJECT + STRING);
    }

    private CodeBuilder box(ClassDesc value) {
        if (!value.isPrimitive()) return out;
        ClassDesc boxed = switch (value.descriptorString().charAt(0)) {
            case 'Z' -> ConstantDescs.CD_Boolean;
            case 'B' -> ConstantDescs.CD_Byte;
            case 'S' -> ConstantDescs.CD_Short;
            case 'C' -> ConstantDescs.CD_Character;
            case 'J' -> ConstantDescs.CD_Long;
            case 'F' -> ConstantDescs.CD_Float;
            case 'D' -> ConstantDescs.CD_Double;
            default -> ConstantDescs.CD_Integer;
        };
        return out.invokestatic(boxed, "valueOf", MethodTypeDesc.of(boxed, value));
    }

    private CodeBuilder hook(CodeBuilder loaded, String name, String operands) {
        return loaded.aload(callSlot).invokestatic(Probes.HOOKS, name, MethodTypeDesc.ofDescriptor("(" + operands + CALL + ")V"));
    }
}
