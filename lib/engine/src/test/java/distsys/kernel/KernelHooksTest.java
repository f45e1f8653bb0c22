package distsys.kernel;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The hooks into JJava")
class KernelHooksTest {

    private final KernelHooks hooks = new KernelHooks();

    @Test @DisplayName("go into a class that has their methods, and leave other classes alone")
    void fit() {
        assertNotNull(transform(KernelHooks.CONNECTION, List.of("connect", "prepareReplyEnv", "close")));
        assertNull(transform("org/example/Other", List.of("connect")));
        hooks.check();
    }

    @Test @DisplayName("fail if a method has been renamed, even though the JVM ignores a transformer's exception")
    void renamed() {
        assertThrows(IllegalStateException.class, () -> transform(KernelHooks.PICTURES, List.of("display", "refresh")));
        String message = assertThrows(IllegalStateException.class, hooks::check).getMessage();
        assertTrue(message.contains("DisplayStream has no place for updateDisplay;"), message);
    }

    @Test @DisplayName("fail if a method no longer makes the call that they replace")
    void callIsGone() {
        String message = assertThrows(IllegalStateException.class,
                () -> transform(KernelHooks.KERNEL, KernelHooks.HOOKED.get(KernelHooks.KERNEL))).getMessage();
        assertTrue(message.contains("has no place for complete, doEval, formatError;"), message);
    }

    /** Transforms a class whose methods have these names and do nothing. */
    private byte[] transform(String name, Collection<String> methods) {
        byte[] file = ClassFile.of().build(ClassDesc.ofInternalName(name), type ->
                methods.forEach(method -> type.withMethodBody(method, ConstantDescs.MTD_void, ClassFile.ACC_PUBLIC, CodeBuilder::return_)));
        return hooks.transform(null, name, null, null, file);
    }
}
