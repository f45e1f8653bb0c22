package distsys.classroom.interview;

import distsys.judge.edits.AnswerCode;
import distsys.judge.edits.SourceEdit;
import distsys.judge.edits.SourceEdits;
import java.util.List;
import java.util.regex.Pattern;

/** The edits that a person can take in at a glance, and that tend to break safety. */
final class AskableEdits {

    private static final int MOST_LINES = 8;
    /** Leaving out a message or a timer only stalls a protocol. */
    private static final Pattern ONLY_ACTS = Pattern.compile(
            "^(send|tell|after|cancel|patience|log|System\\.\\w+\\.\\w+)\\(");
    /** A statement that is worth moving makes something durable. */
    private static final Pattern SAVES = Pattern.compile("(?i)sync|save|persist|store|finish");
    private static final Pattern SENDS = Pattern.compile("(?i)send|tell|reply|respond");

    private AskableEdits() {}

    static List<SourceEdit> of(AnswerCode code) {
        return SourceEdits.of(code, true).stream().filter(edit -> isAskable(edit, code)).distinct()
                .toList();
    }

    private static boolean isAskable(SourceEdit edit, AnswerCode code) {
        String old = edit.place().of(code);
        if (old.lines().count() > MOST_LINES) return false;
        return switch (edit.kind()) {
            case HALF_A_CONDITION, NO_BOUND, LOOSER_TEST, ALWAYS -> true;
            case DELETED -> !ONLY_ACTS.matcher(old).find();
            case LATER -> {
                List<String> lines = edit.replacement().lines().toList();
                yield SAVES.matcher(lines.getLast()).find()
                        && SENDS.matcher(lines.get(lines.size() - 2)).find();
            }
            case OTHER_VALUE, HALF_A_SUM, NEVER, EARLIER -> false;
        };
    }
}
