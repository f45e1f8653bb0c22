package distsys.kernel;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Where cells print under {@code ./course jshell FILE}: to the process's own streams, without a
 * limit. A script's output must be whole, and the kernel's socket drops what comes too fast.
 */
final class Terminal {

    static final boolean IS_USED = Boolean.getBoolean("distsys.terminal");

    private Terminal() {}

    static PrintStream out() {
        return to(FileDescriptor.out);
    }

    static PrintStream err() {
        return to(FileDescriptor.err);
    }

    private static PrintStream to(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
    }
}
