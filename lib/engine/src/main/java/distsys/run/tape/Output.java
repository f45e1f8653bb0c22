package distsys.run.tape;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Replaces {@code System.out} and {@code System.err} during replays. Threads that are not part of a replay print as before. */
final class Output extends PrintStream {

    private final PrintStream original;

    private Output(PrintStream original) {
        super(new OutputStream() {
            @Override public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override public void write(byte[] bytes, int from, int length) {
                if (!Tape.takes(bytes, from, length)) original.write(bytes, from, length);
            }

            @Override public void flush() {
                if (Session.current() == null) original.flush();
            }
        }, true, StandardCharsets.UTF_8);
        this.original = original;
    }

    static void divert() {
        if (!(System.out instanceof Output)) System.setOut(new Output(System.out));
        if (!(System.err instanceof Output)) System.setErr(new Output(System.err));
    }

    static void restore() {
        if (System.out instanceof Output output) System.setOut(output.original);
        if (System.err instanceof Output output) System.setErr(output.original);
    }
}
