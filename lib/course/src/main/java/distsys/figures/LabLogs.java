package distsys.figures;

import distsys.Run;
import distsys.figures.Handlers.Step;
import distsys.see.blocks.Copies;
import distsys.see.blocks.Copies.Block;
import distsys.see.blocks.Copies.Message;
import distsys.see.blocks.Marker;
import distsys.see.blocks.Row;
import distsys.see.blocks.Row.Status;
import distsys.see.canvas.Tone;
import distsys.see.interactive.LogSteps;
import distsys.see.scene.Caption;
import distsys.see.text.Log;
import distsys.see.text.Value;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The logs of the labs' Raft, with their markers and the messages that move them. It reads only a
 * run's trace, so it shows what the servers do without showing their code.
 */
class LabLogs {

    private final Map<String, Server> servers = new TreeMap<>();
    private final Set<String> crashed = new HashSet<>();
    private final List<Copies> frames = new ArrayList<>();
    private Event framed;

    /** One server's fields at one moment. */
    record Server(String name, Map<String, String> fields) {

        int number(String field) {
            return (int) Math.max(0, Log.index(fields, field, null));
        }

        boolean leads() {
            return fields.getOrDefault("role", "").contains("LEADER");
        }

        /** Our Raft applies an entry in the step in which it commits it. */
        int applied() {
            return number("commitIndex");
        }

        List<MessageText> log() {
            return Value.of(fields.getOrDefault("log", "[]")).parts().stream()
                    .map(entry -> MessageText.of(entry.value().text())).toList();
        }
    }

    /** What an entry shows beside its term. */
    String words(MessageText entry) {
        return "";
    }

    /** The names of the clients that get a row. */
    List<String> clients() {
        return List.of();
    }

    /** The words for a message from or to a client; null to leave it out. */
    String clientWords(Event arrival) {
        return null;
    }

    /** Adds what the service on this server has made of its log. */
    Row annotated(Row row, Server server) {
        return row;
    }

    final Server server(String name) {
        return servers.get(name);
    }

    /** Keeps a frame for each visible step of the run that this test lets through. */
    final void replay(Run<?> run, Predicate<Event> isShown) {
        replayUntil(run, Long.MAX_VALUE, isShown);
    }

    /** The same, but it stops after the event with this number. */
    final void replayUntil(Run<?> run, long last, Predicate<Event> isShown) {
        for (Step step : Handlers.of(run.orThrow().trace())) {
            Event e = step.cause();
            if (e.seq() > last) return;
            Server was = servers.get(step.node());
            if (step.fields().containsKey("log")) {
                servers.put(step.node(), new Server(step.node(), step.fields()));
            }
            if (e.kind() == Kind.CRASH) crashed.add(step.node());
            if (e.kind() == Kind.RESTART) crashed.remove(step.node());
            if (isShown.test(e)) narrate(e, was, servers.get(step.node()));
        }
    }

    /** The steps so far, opening at a last one that says how the run has turned out. */
    final LogSteps ending(Caption caption, List<Row> rows) {
        return ending(caption, rows, frames.size());
    }

    /** The same, opening at the step with this index. */
    final LogSteps ending(Caption caption, List<Row> rows, int still) {
        frames.add(new Copies("the end", rows, caption));
        return new LogSteps("The servers’ logs", "", frames, still);
    }

    private void narrate(Event e, Server was, Server now) {
        List<String> deeds = was == null ? new ArrayList<>() : deeds(e, was, now);
        String words = e.kind() == Kind.DELIVER ? messageWords(e, !deeds.isEmpty()) : null;
        if (words == null && deeds.isEmpty()) return;
        String node = e.node().name();
        var messages = new ArrayList<Message>();
        if (words != null) {
            deeds.addFirst("gets “" + words + "” from " + e.from().name());
            messages.add(new Message(e.from().name(), node, words, false));
        }
        String last = deeds.removeLast();
        String caption = node + " " + (deeds.isEmpty() ? "" : String.join(", ", deeds) + " and ")
                + last + ".";
        if (Handlers.areSimultaneous(framed, e)) {
            Copies shared = frames.removeLast();
            messages.addAll(shared.messages());
            caption = shared.caption().text() + " " + caption;
        }
        framed = e;
        frames.add(new Copies("step " + (frames.size() + 1), rows(), Caption.plain(caption),
                messages.toArray(Message[]::new)));
    }

    /** Null for a heartbeat or an acknowledgement that changes nothing, and for votes. */
    private String messageWords(Event e, boolean hasEffect) {
        MessageText message = e.message();
        return switch (e.type()) {
            case "AppendEntries" -> {
                int before = (int) message.number("prevLogIndex");
                int sent = message.list("entries").size();
                yield sent > 0 ? entries(before, before + sent) : hasEffect ? "heartbeat" : null;
            }
            case "Appended" -> message.text("success").equals("false")
                    ? "refused, index " + message.number("index")
                    : hasEffect ? "stored up to " + message.number("index") : null;
            default -> clientWords(e);
        };
    }

    private static List<String> deeds(Event e, Server was, Server now) {
        var deeds = new ArrayList<String>();
        if (e.kind() == Kind.CRASH) deeds.add("crashes");
        if (e.kind() == Kind.RESTART) deeds.add("restarts");
        if (!deeds.isEmpty()) return deeds;
        if (now.leads() != was.leads()) {
            deeds.add(now.leads() ? "wins term " + now.number("currentTerm") : "steps down");
        }
        deeds.addAll(logChanges(e, was, now));
        if (e.is(Kind.DELIVER, "Appended") && now.leads()) {
            String field = e.message().text("success").equals("true") ? "matchIndex" : "nextIndex";
            long index = Log.index(now.fields, field, e.from().name());
            if (index != Log.index(was.fields, field, e.from().name())) {
                deeds.add("sets its " + field + " to " + index);
            }
        }
        if (now.applied() > was.applied()) {
            deeds.add("commits and applies " + entries(was.applied(), now.applied()));
        }
        return deeds;
    }

    private static List<String> logChanges(Event e, Server was, Server now) {
        List<String> before = was.log().stream().map(String::valueOf).toList();
        List<String> after = now.log().stream().map(String::valueOf).toList();
        int kept = 0;
        while (kept < Math.min(before.size(), after.size())
                && before.get(kept).equals(after.get(kept))) {
            kept++;
        }
        var deeds = new ArrayList<String>();
        if (kept < before.size()) deeds.add("deletes its " + entries(kept, before.size()));
        if (kept < after.size()) deeds.add("appends " + entries(kept, after.size()));
        if (deeds.isEmpty() && e.is(Kind.DELIVER, "AppendEntries")
                && !e.message().list("entries").isEmpty()) {
            int index = (int) e.message().number("prevLogIndex");
            long term = e.message().number("prevLogTerm");
            boolean fits = index == 0
                    || index <= after.size() && now.log().get(index - 1).number("term") == term;
            deeds.add(fits ? "has nothing to change"
                    : "refuses, since it has no entry " + index + " of term " + term);
        }
        return deeds;
    }

    private static String entries(int before, int last) {
        return last == before + 1 ? "entry " + last : "entries " + (before + 1) + "–" + last;
    }

    /** The clients' rows, and then the servers'. */
    final List<Row> rows() {
        Server leader = servers.values().stream()
                .filter(server -> server.leads() && !crashed.contains(server.name))
                .max(Comparator.comparingInt(server -> server.number("currentTerm"))).orElse(null);
        var rows = new ArrayList<>(clients().stream().map(Row::client).toList());
        for (Server server : servers.values()) rows.add(annotated(row(server, leader), server));
        return rows;
    }

    private Row row(Server server, Server leader) {
        Row row = Row.replica(server.name, server.log().stream()
                .map(entry -> Block.of(entry.number("term"), words(entry))).toList())
                .as(crashed.contains(server.name) ? Status.CRASHED
                        : server == leader ? Status.LEADS : Status.UP,
                        server == leader ? "leader" : server.leads() ? "old leader" : "follower")
                .committing(server.number("commitIndex"));
        int match = leader == null ? 0 : (int) Log.index(leader.fields, "matchIndex", server.name);
        if (match > 0) {
            String words = match == server.applied() ? "applied, match" : "match";
            row = row.marking(Marker.after(match, words, Tone.LEAD));
        }
        return server.applied() == 0 || match == server.applied() ? row
                : row.marking(Marker.after(server.applied(), "applied", Tone.INK));
    }
}
