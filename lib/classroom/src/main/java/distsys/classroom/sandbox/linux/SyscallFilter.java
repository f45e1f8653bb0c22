package distsys.classroom.sandbox.linux;

import static distsys.classroom.sandbox.linux.NativeLibrary.pair;
import static distsys.classroom.sandbox.linux.NativeLibrary.string;
import static distsys.classroom.sandbox.linux.NativeLibrary.words;

import java.util.List;

/**
 * Makes the system calls fail that reach beyond the process, and that {@link Landlock} leaves open
 * on some or all kernels. It uses libseccomp, which apt and systemd depend on. The constants are
 * those of seccomp.h; see seccomp_rule_add(3).
 */
final class SyscallFilter {

    private static final long ALLOW = 0x7fff0000L, ERRNO = 0x00050000L, EPERM = 1, ENOSYS = 38;
    private static final int NOT_EQUAL = 1, MASKED_EQUAL = 7;
    private static final long CLONE_THREAD = 0x10000, O_TRUNC = 01000;

    /** Landlock covers TCP at most. A socket of the desktop's message bus could start anything. */
    private static final String SOCKETS =
            "socket connect bind sendto sendmsg sendmmsg io_uring_setup";
    private static final String PROCESSES = "fork vfork unshare setns kill tkill rt_sigqueueinfo "
            + "rt_tgsigqueueinfo pidfd_open pidfd_send_signal ptrace process_vm_readv "
            + "process_vm_writev setpriority ioprio_set sched_setaffinity sched_setattr "
            + "sched_setparam sched_setscheduler";
    /** See "Current limitations" in https://docs.kernel.org/userspace-api/landlock.html. */
    private static final String ATTRIBUTES = "chmod fchmod fchmodat chown fchown lchown fchownat "
            + "utime utimes utimensat futimesat setxattr lsetxattr fsetxattr removexattr "
            + "lremovexattr fremovexattr truncate";
    /** Memory that the resource limit doesn't count, and what the user's programs share. */
    private static final String SHARED = "memfd_create shmget shmat shmctl msgget msgsnd msgrcv "
            + "msgctl semget semop semtimedop semctl mq_open mq_unlink keyctl add_key request_key";
    /**
     * Older versions of libseccomp have no names for fchmodat2, the xattrat calls and file_setattr.
     */
    private static final List<Integer> NEWER_ATTRIBUTES = List.of(452, 463, 466, 469);

    private final NativeLibrary seccomp = NativeLibrary.named("libseccomp.so.2");
    private final long filter = seccomp.call("seccomp_init", ALLOW);

    private SyscallFilter() {}

    /** For the calling thread and what it starts. @throws RuntimeException if that fails */
    static void install() {
        new SyscallFilter().load();
    }

    private void load() {
        for (String name : String.join(" ", SOCKETS, PROCESSES, ATTRIBUTES, SHARED).split(" ")) {
            refuse(number(name), EPERM);
        }
        NEWER_ATTRIBUTES.forEach(number -> refuse(number, ENOSYS));
        // A filter cannot read their flags. If they seem to be missing, libc uses the older calls.
        refuse(number("clone3"), ENOSYS);
        refuse(number("openat2"), ENOSYS);
        refuseIf("clone", 0, MASKED_EQUAL, CLONE_THREAD, 0);
        refuseIf("tgkill", 0, NOT_EQUAL, ProcessHandle.current().pid(), 0);
        refuseIf("prlimit64", 0, NOT_EQUAL, 0, 0);
        // Before Linux 6.2, Landlock lets a process empty any file that it may read.
        refuseIf("open", 1, MASKED_EQUAL, O_TRUNC, O_TRUNC);
        refuseIf("openat", 2, MASKED_EQUAL, O_TRUNC, O_TRUNC);
        seccomp.require("seccomp_load", filter);
    }

    /** libseccomp ignores rules for the calls that this architecture lacks. */
    private int number(String call) {
        return (int) seccomp.call("seccomp_syscall_resolve_name", string(call));
    }

    private void refuse(int call, long error) {
        seccomp.require("seccomp_rule_add_array", filter, ERRNO | error, call, 0, 0);
    }

    private void refuseIf(String call, int argument, int comparison, long first, long second) {
        long condition = words(pair(argument, comparison), first, second);
        seccomp.require(
                "seccomp_rule_add_array", filter, ERRNO | EPERM, number(call), 1, condition);
    }
}
