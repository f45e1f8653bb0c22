package distsys.exercise;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;

import distsys.model.NodeId;
import distsys.trace.records.RecordType;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A learner's stub whose unwritten methods return instead of throwing. */
public final class FilledStub {

    private static final String UNWRITTEN = "not written yet";
    private static final ClassDesc SELF = ClassDesc.of(FilledStub.class.getName());

    private FilledStub() {}

    /** The one that returns 0, false and nothing, and, if it differs, the one with 1 and true. */
    static List<Class<?>> all(Class<?> stub) {
        boolean[] hasResult = {false};
        Class<?> empty = Mechanical.redefined(stub, code -> filled(code, false, hasResult));
        if (!hasResult[0]) return List.of(empty);
        return List.of(empty, Mechanical.redefined(stub, code -> filled(code, true, hasResult)));
    }

    private static byte[] filled(byte[] code, boolean isConstant, boolean[] hasResult) {
        ClassFile files = ClassFile.of();
        return files.transformClass(files.parse(code), (out, part) -> {
            if (!(part instanceof MethodModel method) || !isUnwritten(method)) {
                out.with(part);
                return;
            }
            ClassDesc type = method.methodTypeSymbol().returnType();
            hasResult[0] |= TypeKind.from(type) != TypeKind.VOID;
            out.withMethodBody(method.methodName(), method.methodType(), method.flags().flagsMask(),
                    body -> returns(body, type, isConstant));
        });
    }

    private static boolean isUnwritten(MethodModel method) {
        return !method.methodName().equalsString("<init>") && method.code().stream()
                .flatMap(code -> code.elementStream())
                .anyMatch(e -> e instanceof ConstantInstruction c
                        && c.constantValue() instanceof String text && text.startsWith(UNWRITTEN));
    }

    private static void returns(CodeBuilder body, ClassDesc type, boolean isConstant) {
        TypeKind kind = TypeKind.from(type);
        if (kind != TypeKind.VOID && kind != TypeKind.REFERENCE) {
            body.loadConstant(isConstant ? 1 : 0).conversion(TypeKind.INT, kind.asLoadable());
        } else if (kind == TypeKind.REFERENCE) {
            body.loadConstant(type).loadConstant(isConstant ? 1 : 0)
                    .invokestatic(SELF, "value", MethodTypeDesc.of(CD_Object, CD_Class, CD_boolean))
                    .checkcast(type);
        }
        body.return_(kind);
    }

    /** Called by the filled methods. Null if there is no obvious value of this type. */
    public static Object value(Class<?> type, boolean isConstant) throws InvocationTargetException {
        int number = isConstant ? 1 : 0;
        if (type.isEnum()) return type.getEnumConstants()[number % type.getEnumConstants().length];
        if (type == NodeId.class) return NodeId.of(number);
        if (type.isSealed()) {
            Class<?>[] kinds = type.getPermittedSubclasses();
            return value(kinds[number % kinds.length], isConstant);
        }
        if (type.isRecord()) {
            RecordType record = RecordType.of(type);
            var parts = new Object[record.size()];
            for (int i = 0; i < parts.length; i++) parts[i] = value(record.type(i), isConstant);
            return record.make(parts);
        }
        if (type == int.class || type == Integer.class) return number;
        if (type == long.class || type == Long.class) return (long) number;
        if (type == double.class || type == Double.class) return (double) number;
        if (type == boolean.class || type == Boolean.class) return isConstant;
        if (type == String.class || type == Object.class) return isConstant ? "x" : "";
        Map<Class<?>, Object> constants = Map.of(List.class, List.of(), Set.class, Set.of(),
                Map.class, Map.of(), Optional.class, Optional.empty(),
                Duration.class, Duration.ofSeconds(number));
        return constants.get(type);
    }
}
