package distsys.serve.replay;

import distsys.serve.code.Program;
import distsys.serve.files.Journal;
import distsys.serve.files.Records;
import distsys.serve.files.ServiceFolder;
import distsys.serve.wire.Ids;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A service's journals and code as they were at one moment. The folder may change or vanish afterwards. */
public final class Journals {

    /** @param lives the content of each journal, by its number */
    record OfServer(TreeMap<Integer, ByteBuffer> lives, boolean isFull, boolean isRunning) {}

    final List<OfServer> servers = new ArrayList<>();
    final Map<String, Program> programs = new HashMap<>();

    /** @throws IOException if the folder has no journal at all */
    public Journals(ServiceFolder folder) throws IOException {
        for (int index = 0; index < Ids.MAX_SERVERS; index++) {
            boolean isRunning = folder.isRunning(index);
            var lives = new TreeMap<Integer, ByteBuffer>();
            for (var file : Journal.files(folder.server(index)).entrySet()) lives.put(file.getKey(), Records.map(file.getValue()));
            servers.add(new OfServer(lives, Journal.isFull(folder.server(index)), isRunning));
        }
        if (servers.stream().allMatch(server -> server.lives().isEmpty())) {
            throw new IOException("there is no recording in " + folder.path());
        }
        for (String id : ServiceFolder.namesIn(folder.programs())) {
            try {
                programs.put(id, Program.read(folder, id));
            } catch (IOException damaged) {
                // It becomes a gap if a journal names it.
            }
        }
    }

    public boolean isRunning() {
        return servers.stream().anyMatch(OfServer::isRunning);
    }
}
