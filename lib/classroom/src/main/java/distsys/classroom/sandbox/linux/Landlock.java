package distsys.classroom.sandbox.linux;

import static distsys.classroom.sandbox.linux.NativeLibrary.C;
import static distsys.classroom.sandbox.linux.NativeLibrary.pair;
import static distsys.classroom.sandbox.linux.NativeLibrary.string;
import static distsys.classroom.sandbox.linux.NativeLibrary.words;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Restricts the calling thread to reading a few folders. The constants and structs are those of
 * linux/landlock.h; landlock(7) says which version of the ABI has which right.
 *
 * <p>These three system calls are made directly, because no tool for them comes with Ubuntu 22.04
 * or 24.04: setpriv(1) has Landlock only since util-linux 2.40.
 */
final class Landlock {

    /** System calls from 424 on have the same number on all of Java's architectures. */
    private static final long CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446;
    private static final long ASK_VERSION = 1, PATH_BENEATH = 1;
    private static final long EXECUTE = 1, READ_FILE = 1 << 2, READ_DIR = 1 << 3;
    /** How many rights on files the versions 1 to 5 of the ABI have; they are the lowest bits. */
    private static final int[] FILE_RIGHTS = {13, 14, 15, 15, 16};
    /** Since version 6: no signals or abstract sockets to processes outside. */
    private static final long SCOPES = 0b11;
    private static final int SCOPES_SINCE = 6;
    private static final long O_PATH = 010000000;

    private Landlock() {}

    /** @throws IllegalStateException if the kernel has no Landlock, or has it turned off */
    static void allowOnlyReading(List<String> places) {
        int version = C.require("syscall", CREATE_RULESET, 0, 0, ASK_VERSION);
        long files = (1L << FILE_RIGHTS[Math.min(version, FILE_RIGHTS.length) - 1]) - 1;
        // An older kernel accepts a longer struct if the fields that it doesn't know are zero.
        long handled = words(files, 0, version >= SCOPES_SINCE ? SCOPES : 0);
        int ruleset = C.require("syscall", CREATE_RULESET, handled, 3 * Long.BYTES, 0);
        for (String place : places) {
            int opened = C.require("open", string(place), O_PATH);
            long rights = EXECUTE | READ_FILE | (Files.isDirectory(Path.of(place)) ? READ_DIR : 0);
            C.require("syscall", ADD_RULE, ruleset, PATH_BENEATH, words(rights, pair(opened, 0)));
            C.require("close", opened);
        }
        C.require("syscall", RESTRICT_SELF, ruleset, 0);
        C.require("close", ruleset);
    }
}
