package distsys.serve.code;

import distsys.run.tape.Source;
import distsys.serve.files.Records;
import distsys.serve.files.ServiceFolder;
import distsys.serve.wire.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A compiled store with its source.
 *
 * @param id      a digest of the source
 * @param main    the binary name of the node's class
 * @param classes the class files, by binary name
 */
public record Program(String id, String main, List<Source> sources, Map<String, byte[]> classes) {

    public void save(ServiceFolder folder) throws IOException {
        var out = new Buffer().text(main).number(sources.size());
        for (Source source : sources) {
            out.text(source.name()).text(source.text()).number(source.firstLine()).number(source.linesAbove());
        }
        classes.forEach((name, file) -> out.text(name).number(file.length).put(ByteBuffer.wrap(file)));
        ServiceFolder.replace(folder.programs().resolve(id), Records.frame(out.view()).array());
    }

    /** @throws IOException if it is missing or damaged */
    public static Program read(ServiceFolder folder, String id) throws IOException {
        Path path = folder.programs().resolve(id);
        try {
            ByteBuffer in = new Records(Records.map(path)).next();
            if (in == null) throw new EOFException();
            String main = Buffer.readText(in);
            var sources = new ArrayList<Source>();
            for (int left = Buffer.readUpTo(in, in.remaining()); left > 0; left--) {
                sources.add(new Source(Buffer.readText(in), Buffer.readText(in), (int) Buffer.readNumber(in),
                        (int) Buffer.readNumber(in)));
            }
            var classes = new TreeMap<String, byte[]>();
            while (in.hasRemaining()) {
                String name = Buffer.readText(in);
                var file = new byte[Buffer.readUpTo(in, in.remaining())];
                in.get(file);
                classes.put(name, file);
            }
            return new Program(id, main, sources, classes);
        } catch (IOException | IllegalArgumentException | BufferUnderflowException cause) {
            throw new IOException("the saved code " + path + " is missing or damaged", cause);
        }
    }

    /** Such as "MyRaft, line 3: return 1 / n;", or empty if the frame is not in this program. */
    public String line(StackTraceElement frame) {
        if (!classes.containsKey(frame.getClassName())) return "";
        for (Source source : sources.reversed()) {
            int offset = frame.getLineNumber() - source.linesAbove() - 1;
            if (offset < 0) continue;
            String text = source.text().lines().skip(offset).findFirst().orElse("").strip();
            return source.name() + ", line " + (source.firstLine() + offset) + ": " + text;
        }
        return "";
    }
}
