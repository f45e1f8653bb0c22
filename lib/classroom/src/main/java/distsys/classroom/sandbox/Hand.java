package distsys.classroom.sandbox;

import distsys.judge.source.Here;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControl.ClassBytecodes;
import jdk.jshell.spi.ExecutionControl.ClassInstallException;
import jdk.jshell.spi.ExecutionControl.EngineTerminationException;
import jdk.jshell.spi.ExecutionControl.ExecutionControlException;
import jdk.jshell.spi.ExecutionControl.ResolutionException;
import jdk.jshell.spi.ExecutionControl.StoppedException;
import jdk.jshell.spi.ExecutionControl.UserException;

/** In the process of a submission: loads and runs what {@link There} has compiled. */
final class Hand {

    /** Of a result so many characters are told; nobody reads them. */
    private static final int LONGEST = 1_000;

    private Here here;
    private ExecutionControl control;

    /** Does what the order says and returns what came of it. */
    byte[] obey(byte[] order) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(order));
        var answer = new ByteArrayOutputStream();
        var out = new DataOutputStream(answer);
        int kind = in.readByte();
        switch (kind) {
            case There.BEGIN -> {
                here = new Here();
                control = here.generate(null, Map.of());
            }
            case There.LOAD -> load(classes(in), out);
            case There.INVOKE, There.VALUE -> run(kind, in.readUTF(), in.readUTF(), out);
            case There.ALLOW -> here.allow(in.readBoolean());
            case There.TAKEN -> {
                out.writeByte(There.DONE);
                out.writeBoolean(here.hasTaken());
            }
            default -> throw new IOException("no order " + kind);
        }
        return answer.toByteArray();
    }

    private static ClassBytecodes[] classes(DataInputStream in) throws IOException {
        var classes = new ClassBytecodes[in.readInt()];
        for (int i = 0; i < classes.length; i++) classes[i] = new ClassBytecodes(in.readUTF(), in.readNBytes(in.readInt()));
        return classes;
    }

    private void load(ClassBytecodes[] classes, DataOutputStream out) throws IOException {
        try {
            control.load(classes);
            out.writeByte(There.DONE);
        } catch (ClassInstallException refused) {
            out.writeByte(There.NOT_LOADED);
            out.writeUTF(text(refused.getMessage()));
            for (boolean each : refused.installed()) out.writeBoolean(each);
        } catch (ExecutionControlException | LinkageError failed) {
            out.writeByte(There.FAILED);
            out.writeUTF(text(failed.toString()));
        }
    }

    private void run(int kind, String type, String member, DataOutputStream out) throws IOException {
        try {
            String result = kind == There.INVOKE ? control.invoke(type, member) : control.varValue(type, member);
            told(There.DONE, result, out);
        } catch (UserException thrown) {
            told(There.THREW, thrown.getMessage(), out);
            out.writeUTF(text(thrown.causeExceptionClass()));
        } catch (ResolutionException unresolved) {
            told(There.UNRESOLVED, "", out);
            out.writeInt(unresolved.id());
        } catch (StoppedException stopped) {
            told(There.STOPPED, "", out);
        } catch (EngineTerminationException ended) {
            told(There.ENDED, ended.getMessage(), out);
        } catch (ExecutionControlException | RuntimeException | Error failed) {
            told(There.FAILED, failed.toString(), out);
        }
    }

    private void told(int result, String text, DataOutputStream out) throws IOException {
        out.writeByte(result);
        out.writeBoolean(here.isSpent());
        out.writeUTF(text(text));
    }

    private static String text(String any) {
        return any == null ? "" : any.length() <= LONGEST ? any : any.substring(0, LONGEST);
    }
}
