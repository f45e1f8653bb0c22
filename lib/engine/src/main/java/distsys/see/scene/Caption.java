package distsys.see.scene;

import distsys.see.canvas.Tone;

/**
 * What a picture says about the state that it shows: a verdict of a few words, and the reason.
 * Either may be empty.
 */
public record Caption(Tone tone, String verdict, String reason) {

    public static final Caption NONE = plain("");

    /** The promise is kept. */
    public static Caption good(String verdict, String reason) {
        return new Caption(Tone.DONE, "✓ " + verdict, reason);
    }

    /** The promise is broken. */
    public static Caption bad(String verdict, String reason) {
        return new Caption(Tone.HARM, "✗ " + verdict, reason);
    }

    /** Neither: something waits, or is undecided. */
    public static Caption open(String verdict, String reason) {
        return new Caption(Tone.WAIT, verdict, reason);
    }

    /** Only tells what happens. */
    public static Caption plain(String sentence) {
        return new Caption(Tone.INK, "", sentence);
    }

    public String text() {
        return (verdict + " " + reason).strip();
    }
}
