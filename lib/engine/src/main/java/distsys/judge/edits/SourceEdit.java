package distsys.judge.edits;

/**
 * One change to the text of an {@link AnswerCode}. The result need not compile.
 *
 * @param line        of the changed code, from 1
 * @param what        a description for a test's output
 * @param place       the characters that are replaced
 * @param body        those of the enclosing method's body, with its braces
 */
public record SourceEdit(Kind kind, int line, String what, Span place, String replacement,
                         String method, Span body) {

    /** The mistake that it imitates. */
    public enum Kind {
        /** Another variable of the same type. */ OTHER_VALUE,
        /** One argument of a minimum or a maximum. */ NO_BOUND,
        /** One operand of {@code &&} or {@code ||}. */ HALF_A_CONDITION,
        /** One operand of {@code +} or {@code -}. */ HALF_A_SUM,
        /** An order instead of {@code ==} or {@code !=}. */ LOOSER_TEST,
        /** The condition of an {@code if} is always true. */ ALWAYS,
        /** It is never true. */ NEVER,
        /** A statement comes later in its block. */ LATER,
        /** It comes earlier. */ EARLIER,
        /** A call, an assignment or an {@code if} that only leaves is left out. */ DELETED
    }

    /** Positions in the text: from the first character up to the one after the last. */
    public record Span(int from, int to) {

        /** Its characters. */
        public String of(AnswerCode code) {
            return code.text().substring(from, to);
        }
    }

    /** The changed code. */
    public AnswerCode appliedTo(AnswerCode code) {
        return code.replacing(place.from(), place.to(), replacement);
    }
}
