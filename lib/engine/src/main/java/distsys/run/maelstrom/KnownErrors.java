package distsys.run.maelstrom;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains crashes, and errors of node libraries whose own words do not point to the cause. */
final class KnownErrors {

    /** See ErrTooLong and MaxScanTokenSize (64 * 1024 bytes) in https://pkg.go.dev/bufio. */
    private static final String GO_LINE_TOO_LONG = "bufio.Scanner: token too long";
    /** The end of a report, whose heading may be too far back: "Report Format" in https://go.dev/doc/articles/race_detector. */
    private static final Pattern GO_RACE = Pattern.compile("^Goroutine \\d+ \\(\\w+\\) created at:");

    /** The standard packages that panic on their caller's behalf. */
    private static final String GO_LIBRARY = "(?:runtime|internal|sync|time|context|log|math|strings|bytes|slices|maps|sort|reflect)/";
    /** So does the helper from examples/go-echo. Both the function and the file must match, since users may reuse either name. */
    private static final String GO_HELPER = "(?<=(?:/node\\.(?:must|\\(\\*Node\\)\\.(?:Send|Call|Run))\\b|\\.Handle\\[).{0,200}\n)"
            + "\t.*/node/node\\.go:";
    /** The error and the innermost line of the user's code, in a stack trace of Go, Python and Node. */
    private static final List<Pattern> CRASHES = List.of(
            Pattern.compile("(?m)^(?<error>(?:panic|fatal error): .*)"
                    + "(?:(?s:.*?)^(?!" + GO_HELPER + ")\t(?!" + GO_LIBRARY + ")(?:.*/)?(?<file>.+\\.go):(?<line>\\d+))?"),
            Pattern.compile("(?m)\\A(?s:.*)^  File \"(?!.*(?:/lib/python|lockstep))(?:.*/)?(?<file>.+)\", line (?<line>\\d+)"
                    + "(?s:.*?)^(?<error>\\S.*)"),
            Pattern.compile("(?m)^(?<error>\\w*Error\\b.*)(?s:.*?)^ +at (?!.*(?:node:|lockstep)).*/(?<file>.+):(?<line>\\d+):\\d+"),
            Pattern.compile("(?m)^(?:(?:file:)?/(?:.*/)?(?<file>.+):(?<line>\\d+)$(?s:.*?)^)?" // Node, with no frame of the user's
                    + "(?<error>\\w*Error\\b.*|UnhandledPromiseRejection)(?s:.*)^Node\\.js v"));

    private KnownErrors() {}

    static String exit(int code) {
        if (code == 0) return "ended with exit code 0, before the run did; check whether main returns before stdin ends";
        return "ended with exit code " + code + ", before the run did" + (code > 128 ? " (signal " + (code - 128) + ")" : "");
    }

    /** Why a process ended, going by what it logged in its last step. */
    static String exit(int code, List<String> stderr) {
        for (Pattern pattern : CRASHES) {
            Matcher crash = pattern.matcher(String.join("\n", excerpt(stderr)));
            if (!crash.find()) continue;
            String place = crash.group("file") == null ? "" : " at " + crash.group("file") + ":" + crash.group("line");
            return "crashed" + place + ": " + crash.group("error");
        }
        return exit(code) + (stderr.isEmpty() ? "" : "; it last logged: " + Spoken.shown(stderr.getLast()));
    }

    /** Without Go's stack traces, whose addresses can differ from run to run. */
    static List<String> beforeGoroutines(List<String> stderr) {
        return stderr.stream().takeWhile(line -> !line.matches("goroutine \\d+ .*]:|runtime stack:|\\[signal .*")).toList();
    }

    /** The last lines; of a Go panic, its message and the top of the stack. */
    static List<String> excerpt(List<String> stderr) {
        int end = Math.min(stderr.size(), beforeGoroutines(stderr).size() + Child.LAST_LINES * 3 / 4);
        return stderr.subList(Math.max(0, end - Child.LAST_LINES), end).stream().map(Spoken::shown).toList();
    }

    /** What to append to the failure of a node that wrote these lines last; empty if they hold no known error. */
    static String explanation(List<String> lastLines) {
        if (lastLines.stream().anyMatch(line -> line.contains(GO_LINE_TOO_LONG))) { // always fatal, unlike a race
            return "; \"token too long\" means that it received a message longer than Go's bufio.Scanner accepts, 64 KB by default:"
                    + " keep messages between nodes and stored values smaller (in kafka, a poll may return just the next few messages),"
                    + " or raise the limit with Scanner.Buffer";
        }
        if (lastLines.stream().anyMatch(GO_RACE.asPredicate())) {
            return "; Go found a data race: two goroutines used the same variable without a common lock."
                    + " For both of their lines, search the run's node-logs/ for \"DATA RACE\"";
        }
        return "";
    }
}
