package distsys.desk;

import distsys.progress.Progress;
import distsys.see.Shown;
import distsys.see.touch.Poll;
import java.util.List;

/** The reader's guesses: committed before the experiment runs, locked, and told afterwards, also by another kernel on another day. */
public final class Predictions {

    /** Saved in place of a guess if the reader has looked at the answer first: web/shared/guess.js. */
    private static final String PEEKED = "(saw the answer first)";

    private Predictions() {}

    /** A question about to be answered by an experiment. @param isSecond whether another guess came later, and does not count */
    public record Prediction(String question, List<String> options, String guess, boolean isSecond, Progress progress) implements Shown {

        @Override public String text() {
            if (guess.equals(PEEKED)) return question + "\nYou looked first, so a guess no longer counts.";
            if (!options.contains(guess) && !guess.isEmpty()) return "\"" + guess + "\" is none of the answers: " + String.join("  ·  ", options);
            if (guess.isEmpty()) return question + "\n  " + String.join("  ·  ", options) + "\nPut your guess between the quotes and run this cell again.";
            return question + "\nLocked: " + guess + "." + (isSecond ? " The first guess counts." : "") + " Now run the next cell.";
        }

        /** Null for a guess that is not among the options: the text says so. */
        @Override public String html() {
            if (!options.contains(guess) && !guess.isEmpty()) return null;
            String text = text();
            return Poll.html(question, options, guess, text.substring(text.lastIndexOf('\n') + 1),
                    clicked -> lock(progress, question, clicked, options).guess());
        }

        @Override public String toString() {
            return text();
        }
    }

    /** The first guess counts, unless the lesson has new answers since and it is none of them. */
    public static Prediction lock(Progress progress, String question, String guess, List<String> options) {
        Reworded kept = Reworded.of(question);
        String earlier = kept.present(progress.guess(kept.question()));
        boolean isSecond = !guess.isEmpty() && !guess.equals(earlier);
        if (options.contains(earlier) || earlier.equals(PEEKED)) return new Prediction(question, options, earlier, isSecond, progress);
        if (options.contains(guess)) progress.guessed(kept.question(), kept.first(guess));
        return new Prediction(question, options, guess, false, progress);
    }

    /** The answer, and whether the reader guessed it. */
    public static String tell(Progress progress, String question, String answer) {
        Reworded kept = Reworded.of(question);
        String guess = kept.present(progress.guess(kept.question()));
        if (guess.isEmpty() || guess.equals(PEEKED)) return "The answer: " + answer + ".";
        return guess.equals(answer) ? "You said " + guess + ", and that is right." : "You said " + guess + ". The answer: " + answer + ".";
    }
}
