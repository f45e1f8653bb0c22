package distsys.classroom.interview;

import distsys.judge.edits.AnswerCode;
import distsys.judge.edits.SourceEdit;
import java.util.function.BooleanSupplier;

/**
 * Switches between a changed method and the original in the middle of a run, which shows at which
 * step the change matters. It is public for the code that it generates.
 */
public final class ChangeGate {

    private static BooleanSupplier isOpen = () -> true;

    private ChangeGate() {}

    /** Whether the changed method runs this time. */
    public static boolean isOpen() {
        return isOpen.getAsBoolean();
    }

    /** The code with both versions of the edited method. */
    static AnswerCode around(SourceEdit edit, AnswerCode code) {
        SourceEdit.Span body = edit.body(), place = edit.place();
        String changed = code.text().substring(body.from(), place.from()) + edit.replacement()
                + code.text().substring(place.to(), body.to());
        return code.replacing(body.from(), body.to(), "{ if (" + ChangeGate.class.getName()
                + ".isOpen()) " + changed + " else " + body.of(code) + " }");
    }

    /** Outside of this call, the gate is always open. */
    static void whileOpenIf(BooleanSupplier condition, Runnable work) {
        isOpen = condition;
        try {
            work.run();
        } finally {
            isOpen = () -> true;
        }
    }
}
