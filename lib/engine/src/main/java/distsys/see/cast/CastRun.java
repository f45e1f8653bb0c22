package distsys.see.cast;

import distsys.model.NodeId;
import distsys.see.canvas.Tone;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A run with its {@link Casting}. It keeps the run as it was before its picture left out events or
 * reworded messages, because that hides what a message carries and what it answers.
 */
public final class CastRun {

    /** A node receives a followed value that it has neither received nor sent before. */
    public record Receipt(Event delivery, String value) {}

    public final Casting casting;
    private final Trace original;
    private Set<String> replies;
    /** By the number of the send. */
    private Map<Long, Tone> onBehalf;

    public CastRun(Trace original, Casting casting) {
        this.original = original;
        this.casting = casting;
    }

    private Event original(Event e) {
        return original.has(e.seq()) ? original.event(e.seq()) : e;
    }

    /** @param message its sending, its delivery or its loss, as for {@link #isReply} */
    public Tone tone(Event message) {
        Tone own = casting.message(name(message.from()), name(message.to()), text(message));
        if (own != Tone.REST || !casting.followed().isEmpty()) return own;
        if (onBehalf == null) onBehalf = onBehalf();
        long send = message.kind() == Kind.SEND ? message.seq() : message.cause();
        return onBehalf.getOrDefault(send, own);
    }

    /** What a server sends while it handles a person's message has that person's colour too. */
    private Map<Long, Tone> onBehalf() {
        var tones = new HashMap<Long, Tone>();
        if (casting.identities().isEmpty()) return tones;
        Tone handled = null;
        for (Event e : original.events()) {
            if (e.kind().runsHandler()) {
                handled = e.kind() == Kind.DELIVER ? tones.get(e.cause()) : null;
            }
            if (e.kind() != Kind.SEND) continue;
            Tone own = casting.message(name(e.from()), name(e.to()), "");
            if (own != Tone.REST) tones.put(e.seq(), own);
            else if (handled != null) tones.put(e.seq(), handled);
        }
        return tones;
    }

    private static String name(NodeId node) {
        return node == null ? "" : node.name();
    }

    /** In the run's words and in the author's. */
    private String text(Event message) {
        return casting.followed().isEmpty() ? ""
                : original(message).payload() + "\n" + message.payload();
    }

    public boolean isReply(Event message) {
        if (replies == null) replies = Replies.typesIn(original);
        return replies.contains(original(message).type());
    }

    /**
     * What {@code live/cast.js} needs to draw these nodes and events as the still picture does.
     * Other events take their colours from their own words.
     */
    public Map<String, Object> json(List<NodeId> nodes, List<Event> events) {
        var replyTypes = new TreeSet<String>();
        var sends = new TreeMap<String, List<Long>>();
        for (Event e : events) {
            if (e.kind() != Kind.SEND) continue;
            if (isReply(e)) replyTypes.add(e.type());
            if (tone(e) == Tone.REST) continue;
            sends.computeIfAbsent(tone(e).key(), _ -> new ArrayList<>()).add(e.seq());
        }
        var json = new LinkedHashMap<String, Object>();
        json.put("bodies", nodes.stream().map(node -> casting.body(node.name()).key()).toList());
        json.put("colours", casting.colours());
        json.put("followed", casting.followed());
        json.put("sends", sends);
        json.put("replies", List.copyOf(replyTypes));
        return json;
    }

    /** Those of the whole run up to this event, also where the picture leaves them out. */
    public List<Receipt> receipts(Trace shown, long last) {
        return receipts(original.events().stream().takeWhile(e -> e.seq() <= last)
                .map(e -> shown.has(e.seq()) ? shown.event(e.seq()) : e).toList());
    }

    /** Those among these events, in their order. */
    public List<Receipt> receipts(List<Event> events) {
        var receipts = new ArrayList<Receipt>();
        if (casting.followed().isEmpty()) return receipts;
        var known = new HashSet<List<String>>();
        for (Event e : events) {
            if (e.kind() != Kind.SEND && e.kind() != Kind.DELIVER) continue;
            for (String value : casting.valuesIn(text(e))) {
                boolean isNew = known.add(List.of(e.node().name(), value));
                if (isNew && e.kind() == Kind.DELIVER) receipts.add(new Receipt(e, value));
            }
        }
        return receipts;
    }
}
