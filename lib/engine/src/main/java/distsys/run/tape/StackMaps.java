package distsys.run.tape;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.List;

/** The stack map frames of probed code (JVMS section 4.7.4), derived from the compiler's. */
final class StackMaps {

    private StackMaps() {}

    /** Call it before walking the code, so that every offset that a frame refers to has a label. */
    static List<StackMapFrameInfo> of(CodeAttribute code) {
        return code.findAttribute(Attributes.stackMapTable()).map(table -> table.entries()).orElse(List.of());
    }

    static StackMapFrameInfo atEntry(Label label, ClassModel type, MethodModel method) {
        var locals = new ArrayList<VerificationTypeInfo>();
        if (Probes.isConstructor(method)) locals.add(SimpleVerificationTypeInfo.UNINITIALIZED_THIS);
        else if (!Probes.isStatic(method)) locals.add(ObjectVerificationTypeInfo.of(type.thisClass()));
        for (ClassDesc parameter : method.methodTypeSymbol().parameterList()) {
            locals.add(switch (parameter.descriptorString().charAt(0)) {
                case 'L', '[' -> ObjectVerificationTypeInfo.of(parameter);
                case 'J' -> SimpleVerificationTypeInfo.LONG;
                case 'D' -> SimpleVerificationTypeInfo.DOUBLE;
                case 'F' -> SimpleVerificationTypeInfo.FLOAT;
                default -> SimpleVerificationTypeInfo.INTEGER;
            });
        }
        return StackMapFrameInfo.of(label, locals, List.of());
    }

    static StackMapFrameInfo atCatch(Label label) {
        return StackMapFrameInfo.of(label, List.of(), List.of(ObjectVerificationTypeInfo.of(ConstantDescs.CD_Throwable)));
    }

    /** Adds the variable that holds the {@link Call}. A constructor has none until it has called {@code super(…)}. */
    static StackMapFrameInfo withCall(StackMapFrameInfo frame, int slot) {
        if (frame.locals().contains(SimpleVerificationTypeInfo.UNINITIALIZED_THIS)) return frame;
        var locals = new ArrayList<>(frame.locals());
        int used = 0;
        for (var local : locals) used += local == SimpleVerificationTypeInfo.LONG || local == SimpleVerificationTypeInfo.DOUBLE ? 2 : 1;
        for (; used < slot; used++) locals.add(SimpleVerificationTypeInfo.TOP);
        locals.add(ObjectVerificationTypeInfo.of(ClassDesc.ofDescriptor(ProbedCopy.CALL)));
        return StackMapFrameInfo.of(frame.target(), locals, frame.stack());
    }
}
