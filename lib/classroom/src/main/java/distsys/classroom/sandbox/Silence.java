package distsys.classroom.sandbox;

import distsys.judge.grade.LearnersFault;
import java.io.OutputStream;
import java.io.PrintStream;

/** Where a submission prints. Text is dropped before it is encoded, so that a print in a loop costs next to nothing. */
final class Silence extends PrintStream {

    /** Characters in one call. Making that much text takes long and takes few steps. */
    private static final long MOST = 50_000_000;

    /** No limit before the first call: a notebook's cells may print what they like. */
    private long left = Long.MAX_VALUE;

    private Silence() {
        super(OutputStream.nullOutputStream());
    }

    /** From now on nothing that is printed leaves this process. */
    static Silence install() {
        var silence = new Silence();
        System.setOut(silence);
        System.setErr(silence);
        return silence;
    }

    /** The next call of the learner's code begins. */
    void call() {
        left = MOST;
    }

    @Override public void print(String text) {
        count(String.valueOf(text).length());
    }

    @Override public void print(Object value) {
        print(String.valueOf(value));
    }

    @Override public void print(int value) {
        print(String.valueOf(value));
    }

    @Override public void print(long value) {
        print(String.valueOf(value));
    }

    /** The inherited {@code println(…)} methods send the line separator through the encoder, so the common ones are replaced too. */
    @Override public void println() {
        print(System.lineSeparator());
    }

    @Override public void println(String value) {
        print(value);
        println();
    }

    @Override public void println(Object value) {
        print(value);
        println();
    }

    @Override public void println(int value) {
        print(value);
        println();
    }

    @Override public void println(long value) {
        print(value);
        println();
    }

    @Override public void write(byte[] bytes, int from, int length) {
        count(length);
    }

    private void count(int length) {
        left -= length;
        if (left < 0) throw LearnersFault.told(LearnersFault.Reason.ENDLESS, "One call printed more than " + MOST / 1_000_000 + " MB.");
    }
}
