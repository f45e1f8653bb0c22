package distsys.exercise.broadcast;

import distsys.judge.grade.Violation;
import distsys.trace.Detail;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;

/**
 * Names what one node did with a value. It looks at the node's own steps, not the clients', because
 * those lead to the learner's code. A {@code read} is the event at which the node sent a ReadOk.
 */
record KeeperStory(Trace trace) {

    Violation gone(Violation found, int value, Event read) {
        Events before = Events.of(trace).before(read);
        Events arrivals = arrivals(value, read);
        Event acknowledged = before.sent("BroadcastOk")
                .where(ok -> arrivals.list().stream().anyMatch(request -> answers(ok, request))).first();
        Violation told = found.upTo(trace, read).because(arrivals.first(), "")
                .because(acknowledged, "The node acknowledges " + value + ".")
                .because(read, "The acknowledged value " + value + " is missing.");
        if (acknowledged == null) return told;

        Event lastSeen = before.after(acknowledged).sent("ReadOk").carrying(String.valueOf(value)).last();
        told = told.because(lastSeen, "This read still has " + value + ".");
        Events crashes = before.after(lastSeen == null ? acknowledged : lastSeen).ofKind(Kind.CRASH);
        if (crashes.count() == 0) return told;

        boolean isSynced = before.after(arrivals.first()).before(crashes.first()).ofKind(Kind.SYNC).count() > 0;
        told = told.because(crashes.first(), (isSynced ? "It has" : "It has not") + " synced since " + value + " arrived.")
                .because(before.ofKind(Kind.RESTART).last(), "");
        if (crashes.count() == 1) return told;

        // Any of the crashes may be to blame. The likeliest follows an overwrite, or interrupts a write.
        Event interrupted = crashes.where(e -> e.detail() instanceof Detail.BeforeSync).first();
        Event overwrite = before.after(crashes.first()).before(crashes.last()).ofKind(Kind.SYNC).first();
        return told.because(interrupted, "This crash interrupts a change to the disk.")
                .because(interrupted == null ? overwrite : null, "This is the first sync after that crash.")
                .because(crashes.last(), "This is the last of " + crashes.count() + " crashes since " + value + " was last seen.");
    }

    Violation twice(Violation found, int value, Event read) {
        Events arrivals = arrivals(value, read);
        return withLastCrash(found.upTo(trace, read), read).because(arrivals.first(), value + " arrives.")
                .because(arrivals.count() > 1 ? arrivals.last() : null, value + " arrives again.")
                .because(read, "This response repeats " + value + ".");
    }

    Violation madeUp(Violation found, int value, Event read) {
        Events before = Events.of(trace).before(read);
        Event crash = before.ofKind(Kind.CRASH).last();
        return withLastCrash(found.upTo(trace, read), read)
                .because((crash == null ? before : before.before(crash)).delivered("Broadcast").last(), "")
                .because(read, "No client has sent " + value + ".");
    }

    /** @param later what the list in the response turned into */
    Violation changed(Violation found, Event read, Event heard, String later) {
        var said = Events.values(read);
        Event news = Events.of(trace).after(read).delivered("Broadcast")
                .where(e -> !said.containsAll(Events.values(e))).first();
        Event end = news != null && news.seq() > heard.seq() ? news : heard;
        return found.upTo(trace, read, end).because(read, "The list in this response later becomes " + later + ".")
                .because(news, "This value arrives after the response was sent.");
    }

    /** @param request the event at which a client sent it */
    Violation unanswered(Violation found, Event request) {
        Event arrival = Events.of(trace).ofKind(Kind.DELIVER).where(e -> e.cause() == request.seq()).first();
        if (arrival == null) return found.upTo(trace, request);
        Violation told = withLastCrash(found.upTo(trace, arrival), arrival)
                .because(arrival, "The client gets no " + request.type() + "Ok with this request's number.");
        for (String value : Events.values(request)) {
            Event earlier = Events.of(trace).before(arrival).delivered("Broadcast").carrying(value).first();
            told = told.because(earlier, value + " arrives for the first time.");
        }
        return told;
    }

    private Violation withLastCrash(Violation told, Event end) {
        Events before = Events.of(trace).before(end);
        return told.because(before.ofKind(Kind.CRASH).last(), "").because(before.ofKind(Kind.RESTART).last(), "");
    }

    private Events arrivals(int value, Event end) {
        return Events.of(trace).before(end).delivered("Broadcast").carrying(String.valueOf(value));
    }

    private static boolean answers(Event ok, Event request) {
        return ok.to().equals(request.from()) && request.message().has("msgId")
                && ok.payload().equals("BroadcastOk(inReplyTo=" + request.message().text("msgId") + ")");
    }
}
