package distsys.exercise.echo;

import distsys.exercise.echo.Echoing.Exchange;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Plural;
import java.util.List;

/** Gives a violation its run, and names the earlier requests that may have misled the server. */
record EchoStory(Echoing run) {

    Violation unanswered(Violation found, Exchange ignored) {
        List<Exchange> earlier = before(ignored);
        List<Exchange> sameNumber = earlier.stream().filter(x -> x.number() == ignored.number()).toList();
        List<Exchange> copies = sameNumber.stream().filter(x -> x.client().equals(ignored.client())).toList();
        List<Exchange> newer = earlier.stream()
                .filter(x -> x.client().equals(ignored.client()) && x.number() > ignored.number()).toList();
        Violation told = found.upTo(run.trace(), ignored.request())
                .because(last(newer), "A later request of the same client arrives first.")
                .because(ignored.request(), "This is arrival number " + (earlier.size() + 1) + " at the server, and it gets no response.");
        if (copies.isEmpty()) return told.because(last(sameNumber), "Another client uses the same number.");
        return told.because(last(copies), "Copy " + copies.size() + " of this request arrives.")
                .because(ignored.request(), "It is copy " + (copies.size() + 1) + " of the request.");
    }

    Violation misdirected(Violation found, Exchange asked, Event sent) {
        if (sent.to().equals(asked.client())) return wrong(found, asked, sent, "One request gets more than one response.");
        Event theirs = last(before(asked).stream().filter(x -> x.client().equals(sent.to())).toList());
        return wrong(found, asked, sent, "The request came from " + asked.client() + ", not from " + sent.to() + ".")
                .because(theirs, "This is the latest request from " + sent.to() + ".");
    }

    /** A story cuts long texts short, so their lengths may be all that shows the difference. */
    Violation altered(Violation found, Exchange asked, Event sent, String right) {
        int lost = right.length() - sent.payload().length();
        String length = lost > 0 ? " Printed in full, it is " + Plural.of(lost, "character") + " shorter." : "";
        return wrong(found, asked, sent, "The echo in this response differs from the one in the request." + length);
    }

    Violation wrong(Violation found, Exchange asked, Event sent, String remark) {
        return found.upTo(run.trace(), asked.request(), sent).because(asked.request(), "").because(sent, remark);
    }

    private List<Exchange> before(Exchange end) {
        return run.exchanges().stream().takeWhile(x -> x != end).toList();
    }

    private static Event last(List<Exchange> exchanges) {
        return exchanges.isEmpty() ? null : exchanges.getLast().request();
    }
}
