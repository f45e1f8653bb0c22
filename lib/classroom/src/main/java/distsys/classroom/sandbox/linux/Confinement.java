package distsys.classroom.sandbox.linux;

import static distsys.classroom.sandbox.linux.NativeLibrary.C;
import static distsys.classroom.sandbox.linux.NativeLibrary.pair;
import static distsys.classroom.sandbox.linux.NativeLibrary.string;
import static distsys.classroom.sandbox.linux.NativeLibrary.words;

import java.util.List;
import java.util.stream.LongStream;

/**
 * Restricts its own thread, and then becomes the given command. A JVM cannot do this to itself,
 * because Landlock would miss the threads that are already running.
 */
public final class Confinement {

    /** Bytes of private, writable memory, including the heap and the threads' stacks. */
    public static final long MEMORY = 1L << 30;

    /** From linux/prctl.h, asm-generic/resource.h and linux/capability.h. */
    private static final int SET_NO_NEW_PRIVS = 38, RLIMIT_DATA = 2, RLIMIT_CORE = 4;
    private static final int SET_PDEATHSIG = 1, SIGKILL = 9, CAPABILITY_VERSION_3 = 0x20080522;

    private Confinement() {}

    /**
     * {@code [READABLE]… -- PROGRAM [ARGUMENT]…}. Without any readable place, files are not
     * restricted. If a restriction fails, the program is not started and the exit code is not 0.
     */
    public static void main(String[] args) {
        List<String> all = List.of(args);
        List<String> readable = all.subList(0, all.indexOf("--"));
        List<String> command = all.subList(readable.size() + 1, all.size());
        C.require("prctl", SET_NO_NEW_PRIVS, 1);
        C.require("setrlimit", RLIMIT_CORE, words(0, 0));
        // This fails only if the limit is lower already.
        C.call("setrlimit", RLIMIT_DATA, words(MEMORY, MEMORY));
        // For root. With no_new_privs, execve(2) does not give the capabilities back.
        C.require("capset", words(pair(CAPABILITY_VERSION_3, 0)), words(0, 0, 0));
        // The first process of a namespace must end with unshare(1). Its --kill-child has set this
        // only for the JVM's first thread, which is gone after execve(2) from another one.
        if (ProcessHandle.current().pid() == 1) C.require("prctl", SET_PDEATHSIG, SIGKILL);
        if (!readable.isEmpty()) Landlock.allowOnlyReading(readable);
        SyscallFilter.install();
        LongStream arguments = command.stream().mapToLong(NativeLibrary::string);
        long nullTerminated = words(LongStream.concat(arguments, LongStream.of(0)).toArray());
        C.require("execv", string(command.getFirst()), nullTerminated);
    }
}
