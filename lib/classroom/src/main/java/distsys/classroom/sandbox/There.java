package distsys.classroom.sandbox;

import distsys.judge.source.Engine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControl.ClassBytecodes;
import jdk.jshell.spi.ExecutionControl.ClassInstallException;
import jdk.jshell.spi.ExecutionControl.EngineTerminationException;
import jdk.jshell.spi.ExecutionControl.InternalException;
import jdk.jshell.spi.ExecutionControl.NotImplementedException;
import jdk.jshell.spi.ExecutionControl.ResolutionException;
import jdk.jshell.spi.ExecutionControl.RunException;
import jdk.jshell.spi.ExecutionControl.StoppedException;
import jdk.jshell.spi.ExecutionControl.UserException;
import jdk.jshell.spi.ExecutionEnv;

/**
 * Has what is compiled here loaded and run by another process, where a {@link Hand} does it. An order and its answer are a few numbers,
 * strings and class files: whatever the other side answers, no object is made of it.
 */
final class There implements Engine {

    /** An order, and what came of it. */
    static final int BEGIN = 1, LOAD = 2, INVOKE = 3, VALUE = 4, ALLOW = 5, TAKEN = 6;
    static final int DONE = 10, THREW = 11, UNRESOLVED = 12, STOPPED = 13, ENDED = 14, NOT_LOADED = 15, FAILED = 16;

    /** The way to the other process. */
    interface Line {
        byte[] ask(byte[] order) throws IOException;
    }

    private interface Words {
        void write(DataOutputStream out) throws IOException;
    }

    private static final StackTraceElement[] NOWHERE = {};

    private final Line line;
    private boolean spent;

    There(Line line) {
        this.line = line;
    }

    @Override public String name() {
        return "there";
    }

    @Override public void allow(boolean trial) {
        spent = false;
        order(ALLOW, out -> out.writeBoolean(trial));
    }

    @Override public boolean isSpent() {
        return spent;
    }

    @Override public boolean hasTaken() {
        try {
            DataInputStream answer = order(TAKEN, _ -> { });
            return answer.readByte() == DONE && answer.readBoolean();
        } catch (IOException short_) {
            throw new UncheckedIOException(short_);
        }
    }

    @Override public ExecutionControl generate(ExecutionEnv env, Map<String, String> parameters) {
        order(BEGIN, _ -> { });
        return new Control();
    }

    private DataInputStream order(int kind, Words words) {
        try {
            var order = new ByteArrayOutputStream();
            var out = new DataOutputStream(order);
            out.writeByte(kind);
            words.write(out);
            return new DataInputStream(new ByteArrayInputStream(line.ask(order.toByteArray())));
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private final class Control implements ExecutionControl {

        @Override public void load(ClassBytecodes[] classes) throws ClassInstallException, EngineTerminationException {
            try {
                DataInputStream answer = order(LOAD, out -> {
                    out.writeInt(classes.length);
                    for (ClassBytecodes each : classes) {
                        out.writeUTF(each.name());
                        out.writeInt(each.bytecodes().length);
                        out.write(each.bytecodes());
                    }
                });
                int result = answer.readByte();
                if (result == DONE) return;
                String why = answer.readUTF();
                if (result != NOT_LOADED) throw new EngineTerminationException(why);
                var loaded = new boolean[classes.length];
                for (int i = 0; i < loaded.length; i++) loaded[i] = answer.readBoolean();
                throw new ClassInstallException(why, loaded);
            } catch (IOException garbled) {
                throw new EngineTerminationException(garbled.toString());
            }
        }

        /** As in {@link Here}: JShell then gives the class another name. */
        @Override public void redefine(ClassBytecodes[] classes) throws NotImplementedException {
            throw new NotImplementedException("redefine");
        }

        @Override public String invoke(String type, String method) throws RunException, EngineTerminationException, InternalException {
            return ran(INVOKE, type, method);
        }

        @Override public String varValue(String type, String variable) throws RunException, EngineTerminationException, InternalException {
            return ran(VALUE, type, variable);
        }

        private String ran(int kind, String type, String member) throws RunException, EngineTerminationException, InternalException {
            try {
                DataInputStream answer = order(kind, out -> {
                    out.writeUTF(type);
                    out.writeUTF(member);
                });
                int result = answer.readByte();
                spent = answer.readBoolean();
                String text = answer.readUTF();
                switch (result) {
                    case DONE -> {
                        return text;
                    }
                    case THREW -> throw new UserException(text, answer.readUTF(), NOWHERE);
                    case UNRESOLVED -> throw new ResolutionException(answer.readInt(), NOWHERE);
                    case STOPPED -> throw new StoppedException();
                    case ENDED -> throw new EngineTerminationException(text);
                    default -> throw new InternalException(text);
                }
            } catch (IOException garbled) {
                throw new EngineTerminationException(garbled.toString());
            }
        }

        @Override public void addToClasspath(String path) throws InternalException {
            throw new InternalException("the class path is the grader's");
        }

        @Override public void stop() {
            // a statement that takes too long is ended over there
        }

        @Override public Object extensionCommand(String command, Object argument) throws InternalException {
            throw new NotImplementedException(command);
        }

        @Override public void close() {
            // the next one begins anew
        }
    }
}
