package distsys.kernel;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a kernel whose server is gone, since a hub stops a server without letting it shut its
 * kernels down. Jupyter names the launcher for this: launch_kernel in jupyter_client/launcher.py.
 */
final class LauncherWatch {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    /** A cell that keeps taking and freeing the last file descriptor can fool one look. */
    private static final int LOOKS = 3;

    private LauncherWatch() {}

    /** Does nothing in a process that has only inherited the variable. */
    static void start() {
        String launcher = System.getenv("JPY_PARENT_PID");
        if (launcher == null || !isChildOf(launcher)) return;
        // Not ProcessHandle.onExit, for which a launcher that nobody has reaped is still alive.
        Thread.ofPlatform().daemon().name("watching the launcher").start(() -> {
            for (int inRow = 0; inRow < LOOKS; inRow = isOrphanOf(launcher) ? inRow + 1 : 0) {
                // After a cell has interrupted every thread, parking would return at once.
                Thread.interrupted();
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
            System.exit(1);
        });
    }

    /** False if we cannot tell, because a cell has used up the heap or the file descriptors. */
    private static boolean isOrphanOf(String pid) {
        try {
            // Without a free descriptor, /proc shows no process at all, not even this one.
            return !isChildOf(pid) && canSeeProcesses();
        } catch (OutOfMemoryError full) {
            return false;
        }
    }

    private static boolean canSeeProcesses() {
        return ProcessHandle.of(ProcessHandle.current().pid()).isPresent();
    }

    private static boolean isChildOf(String pid) {
        return ProcessHandle.current().parent()
                .filter(parent -> pid.equals(String.valueOf(parent.pid()))).isPresent();
    }
}
