package distsys.serve.replay;

import distsys.model.Steps;
import distsys.serve.code.LoadedProgram;
import distsys.serve.files.Input;
import distsys.serve.files.JournalReader;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Packet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The entries of all journals in the order of their stamps, up to the first gap. It holds one entry per server. */
final class Merge {

    /** One process, from its start to its end. */
    record Life(int server, int number) {
        static Life ofSender(Packet packet) {
            return new Life(Ids.home(packet.from()), packet.life());
        }

        @Override public String toString() {
            return "n" + server + "/" + number + ".journal";
        }
    }

    /**
     * @param time  in nanoseconds since the first server started
     * @param input null for the end of a life. A journal cannot know when the kill came, only what preceded it
     */
    record Step(Life life, long time, long clock, Input input, JournalReader reader) {}

    private static final long MAX_LAG = Duration.ofSeconds(2).toNanos();

    private final Journals journals;
    private final boolean hasProbes;
    private final Map<String, LoadedProgram> loaded = new HashMap<>();
    private final List<Cursor> cursors = new ArrayList<>();
    private final Map<Life, Long> reached = new HashMap<>();
    private long origin = -1;
    private String gap = "";

    Merge(Journals journals, boolean hasProbes) {
        this.journals = journals;
        this.hasProbes = hasProbes;
        for (int index = 0; index < journals.servers.size(); index++) {
            var cursor = new Cursor(index);
            if (cursor.advance()) cursors.add(cursor);
        }
    }

    LoadedProgram program(String id) {
        if (!journals.programs.containsKey(id)) throw new IllegalArgumentException("the code that it ran is missing or damaged");
        return loaded.computeIfAbsent(id, _ -> new LoadedProgram(journals.programs.get(id), hasProbes));
    }

    /** Why the steps ended early; empty if they did not. */
    String gap() {
        return gap;
    }

    /** Null at the end. */
    Step next() {
        Steps.poll();
        Cursor first = null;
        for (Cursor cursor : cursors) {
            if (first == null || cursor.stamp < first.stamp) first = cursor;
        }
        if (first == null) return null;
        if (first.stop != null) return stop(first.stop.isEmpty() ? stall(first) : first.stop);
        if (origin < 0) origin = first.stamp;
        Input input = first.entry == null ? null : first.entry.input();
        reached.put(first.life, first.stamp);
        if (input instanceof Input.Received(Packet packet) && reached.getOrDefault(Life.ofSender(packet), 0L) < packet.stamp()) {
            return stop(Life.ofSender(packet) + " is missing or ends too early");
        }
        var step = new Step(first.life, first.stamp - origin, input == null ? 0 : first.entry.clock(), input, first.reader);
        if (!first.advance()) cursors.remove(first);
        return step;
    }

    /** The journals of running servers end at slightly different times. That is a gap only if one lags far behind. */
    private String stall(Cursor ended) {
        for (Cursor other : cursors) {
            while (other.stop == null && other.advance()) {
                if (other.stamp > ended.stamp + MAX_LAG) return "n" + ended.life.server() + " is paused or stuck; stop the service first";
            }
        }
        return "";
    }

    private Step stop(String why) {
        gap = why;
        cursors.clear();
        return null;
    }

    /** The position in one server's journals. */
    private final class Cursor {
        final Journals.OfServer server;
        Life life;
        JournalReader reader;
        /** Null at the end of a life. */
        JournalReader.Entry entry;
        long stamp;
        /** Not null if nothing is known beyond this point: the gap, or empty if the server is simply still running. */
        String stop;

        Cursor(int index) {
            server = journals.servers.get(index);
            life = new Life(index, -1);
        }

        /** Returns false if this server has nothing more to tell. */
        boolean advance() {
            boolean wasAlive = entry != null;
            try {
                if (wasAlive) entry = reader.next();
                while (!wasAlive && entry == null && hasLaterLife()) openNextLife();
            } catch (IOException problem) {
                stop = life + " is " + problem.getMessage();
                return true;
            }
            if (entry != null) {
                stamp = Math.max(stamp, entry.stamp());
            } else if (!hasLaterLife() && server.isFull()) {
                stop = "n" + life.server() + "'s journals reached their limit of 64 MB";
            } else if (!hasLaterLife() && wasAlive && server.isRunning()) {
                stop = "";
            }
            return wasAlive || entry != null || stop != null;
        }

        private boolean hasLaterLife() {
            return server.lives().higherKey(life.number()) != null;
        }

        private void openNextLife() throws IOException {
            life = new Life(life.server(), life.number() + 1);
            ByteBuffer file = server.lives().get(life.number());
            if (file == null) throw new IOException("missing");
            reader = new JournalReader(file, id -> program(id).types());
            entry = reader.next();
            if (stamp == 0 && entry != null && !((Input.Started) entry.input()).disk().isEmpty()) {
                throw new IOException("not from the server's first start, and the earlier journals are missing");
            }
        }
    }
}
