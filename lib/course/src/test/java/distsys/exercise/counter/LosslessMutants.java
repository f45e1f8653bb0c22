package distsys.exercise.counter;

import distsys.algo.counter.Store.Alarm;
import distsys.algo.counter.Store.Cas;
import distsys.algo.counter.Store.CasDone;
import distsys.algo.counter.Store.Read;
import distsys.algo.counter.Store.Reply;
import distsys.algo.counter.Store.Value;
import distsys.algo.counter.Store.Write;
import distsys.algo.counter.Store.Written;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** Wrong clients of a counter. */
@Mutants(value = "00-lossless", shows = {"a refused compare-and-set", "a message that comes twice", "a lost response"})
final class LosslessMutants {

    private LosslessMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    static class Base extends Node<Reply> {
        int left;
        Cas attempt;

        Base(int additions) {
            left = additions;
        }

        void attempt(int seen) {
            attempt = new Cas(attempt == null ? 1 : attempt.ticket() + 1, seen, seen + 1);
            ask();
        }

        void ask() {
            send(members().getFirst(), attempt);
            after(ms(100), new Alarm());
        }

        @Override protected void start() {
            attempt(0);
        }

        @Override protected void receive(NodeId from, Reply reply) {
            switch (reply) {
                case CasDone done -> done(done);
                case Alarm() -> alarm();
                case Value _, Written _ -> { }
            }
        }

        void done(CasDone done) {
            if (done.ticket() != attempt.ticket() || left == 0) return;
            counted(done);
        }

        void counted(CasDone done) {
            if (done.set()) left--;
            if (left > 0) attempt(done.value());
            else cancel(new Alarm());
        }

        void alarm() {
            ask();
        }
    }

    @Mutant(value = "reads, then writes without compare-and-set", fails = "nothingLost", hints = {
            "Between reading the number and writing it, another client added one. Which request notices that?",
            "Send a Cas instead of a Write: attempt(seen) does that."})
    static final class ReadThenWrite extends Base {
        ReadThenWrite(int additions) {
            super(additions);
        }

        @Override protected void start() {
            send(members().getFirst(), new Read());
        }

        @Override protected void receive(NodeId from, Reply reply) {
            switch (reply) {
                case Value(int seen) -> send(from, new Write(seen + 1));
                case Written() -> {
                    if (--left > 0) send(from, new Read());
                }
                case CasDone _, Alarm _ -> { }
            }
        }
    }

    @Mutant(value = "takes a refusal for success", fails = "nothingLost", hints = {
            "The store refused a request, and your client counted it as an addition. Which field of CasDone tells the two apart?",
            "Subtract one from left only if set is true. Otherwise just call attempt(value)."})
    static final class RefusalIsDone extends Base {
        RefusalIsDone(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            super.counted(new CasDone(done.ticket(), true, done.value()));
        }
    }

    @Mutant(value = "gives up when refused", fails = "nothingLost", hints = {
            "A request was refused, and its client did nothing more. How many additions does it still have to make?",
            "A refusal tells you what the number is now: call attempt(value)."})
    static final class StopsWhenRefused extends Base {
        StopsWhenRefused(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            if (done.set()) super.counted(done);
            else cancel(new Alarm());
        }
    }

    @Mutant(value = "counts a duplicate response again", fails = "nothingLost", hints = {
            "Find a response that arrives twice, or after a later request. Which request does it belong to?",
            "Compare ticket with attempt.ticket(), and ignore the response if they differ."})
    static final class HearsTwice extends Base {
        HearsTwice(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (left > 0) counted(done);
        }
    }

    /** Its run never ends, and that must hide nothing. */
    @Mutant(value = "takes every response for its own, and its alarm goes off forever", fails = "nothingLost", hints = {
            "Find a response that arrives twice, or after a later request. Which request does it belong to?",
            "Compare ticket with attempt.ticket(), and ignore the response if they differ."})
    static final class HearsTwiceAndRings extends Base {
        HearsTwiceAndRings(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (done.set()) left--;
            if (left > 0) attempt(done.value());
        }
    }

    /** The retry that re-applies: it asks again, but as a new request. */
    @Mutant(value = "asks again under a new ticket", fails = "nothingTwice", hints = {
            "No response came, so your client made a new attempt. What if only the response was lost?",
            "Then the addition has been made. Call ask(): it sends the same ticket, and the store only repeats its response."})
    static final class NewTicketOnAlarm extends Base {
        NewTicketOnAlarm(int additions) {
            super(additions);
        }

        @Override void alarm() {
            attempt(attempt.expected());
        }
    }

    /** The same with a fresh look at the number first. */
    @Mutant(value = "starts again when no response comes", fails = "nothingTwice", hints = {
            "No response came, so your client made a new attempt. What if only the response was lost?",
            "Then the addition has been made. Call ask(): it sends the same ticket, and the store only repeats its response."})
    static final class StartsAnewOnAlarm extends Base {
        StartsAnewOnAlarm(int additions) {
            super(additions);
        }

        @Override protected void receive(NodeId from, Reply reply) {
            if (reply instanceof Value(int seen)) attempt(seen);
            else super.receive(from, reply);
        }

        @Override void alarm() {
            send(members().getFirst(), new Read());
            after(ms(100), new Alarm());
        }
    }

    @Mutant(value = "makes one addition more than it was given", fails = "nothingTwice", hints = {
            "How many additions has the client made when left is 0?",
            "Call attempt(value) only if left is greater than 0."})
    static final class OneTooMany extends Base {
        OneTooMany(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (done.ticket() != attempt.ticket() || left < 0) return;
            if (done.set()) left--;
            if (left >= 0) attempt(done.value());
            else cancel(new Alarm());
        }
    }

    @Mutant(value = "never stops adding", fails = "nothingTwice", hints = {
            "How many additions has the client made when left is 0?",
            "Call attempt(value) only if left is greater than 0."})
    static final class AddsForever extends Base {
        AddsForever(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (done.ticket() == attempt.ticket()) attempt(done.value());
        }
    }

    @Mutant(value = "does not count a late response, but starts a new attempt because of it", fails = "nothingTwice", hints = {
            "A late response made your client start a new attempt. What became of the attempt that was still on its way?",
            "If ticket is not attempt.ticket(), do nothing at all: no new attempt either."})
    static final class LateResponseStartsAnew extends Base {
        LateResponseStartsAnew(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (left == 0) return;
            if (done.ticket() == attempt.ticket()) counted(done);
            else attempt(done.value());
        }
    }

    @Mutant(value = "never asks again", fails = "allDone", hints = {
            "A message was lost, and every client waits. Which node should send the next message?",
            "The alarm goes off when no response has come for 100 ms. Call ask() there."})
    static final class NeverAsksAgain extends Base {
        NeverAsksAgain(int additions) {
            super(additions);
        }

        @Override void alarm() { }
    }

    @Mutant(value = "sends a request again once, and sets no alarm then", fails = "allDone", hints = {
            "Your client sent its request again, and that message was lost, too. What will wake the client now?",
            "Call ask() instead of send(…): it sets the next alarm as well."})
    static final class AsksAgainOnce extends Base {
        AsksAgainOnce(int additions) {
            super(additions);
        }

        @Override void alarm() {
            send(members().getFirst(), attempt);
        }
    }

    @Mutant(value = "tries the same number again when refused", fails = "allDone", hints = {
            "The store refuses the same expected number again and again. Where does it say what the number is now?",
            "A refusal contains the current number: call attempt(value)."})
    static final class RefusedForever extends Base {
        RefusedForever(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            if (done.set()) super.counted(done);
            else attempt(attempt.expected());
        }
    }

    @Mutant(value = "sends the refused request again", fails = "allDone", hints = {
            "The store refuses the same ticket again and again. What does it do with a ticket that it has seen?",
            "A refused ticket stays refused. Call attempt(value): it takes a new ticket, and the current number."})
    static final class RefusedTicketAgain extends Base {
        RefusedTicketAgain(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            if (done.set()) super.counted(done);
            else ask();
        }
    }

    @Mutant(value = "retries for a second, then considers the store dead", fails = "allDone", hints = {
            "How often did your client send its request before it gave up? Any loss rate below 100% is possible.",
            "Do not count the alarms: call ask() at each one, until the response is there."})
    static final class LosesHope extends Base {
        private int inVain;

        LosesHope(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            inVain = 0;
            super.counted(done);
        }

        @Override void alarm() {
            if (++inVain < 10) super.alarm();
        }
    }

    @Mutant(value = "leaves its alarm on when done", fails = "allDone", hints = {
            "All additions are made, and the alarm still goes off. What is it waiting for?",
            "When left is 0, call cancel(new Alarm())."})
    static final class NeverSilent extends Base {
        NeverSilent(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            if (done.set()) left--;
            if (left > 0) attempt(done.value());
        }
    }

    @Mutant(value = "gives up after twenty refusals in a row", fails = "allDone", hints = {
            "With few clients yours finishes, with many it does not. What does it do when it is refused again and again?",
            "A refusal means that another client has made progress. Do not count refusals: always call attempt(value)."})
    static final class TiresOfRefusals extends Base {
        private int refusals;

        TiresOfRefusals(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            refusals = done.set() ? 0 : refusals + 1;
            if (refusals > 20) left = 0;
            super.counted(done);
        }
    }

    @Mutant(value = "compares tickets as Integer objects", fails = "allDone", hints = {
            "In short runs your client finishes. What changes when its tickets, or the number, grow beyond a hundred?",
            "== on two Integer objects is reliable only up to 127. Compare int values: ticket == attempt.ticket()."})
    static final class BoxedTickets extends Base {
        BoxedTickets(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            Integer heard = done.ticket(), asked = attempt.ticket();
            if (heard == asked) super.done(done);
        }
    }

    @Mutant(value = "takes the number it wanted for a sign of success", fails = "nothingLost", hints = {
            "Look at the last response that this client got. Did the store set the number for it, or for another client?",
            "Two clients can want the same number. Only set tells you whether the addition was yours."})
    static final class JudgesByNumber extends Base {
        JudgesByNumber(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            super.counted(new CasDone(done.ticket(), done.value() == attempt.value(), done.value()));
        }
    }

    @Mutant(value = "gives up after a thousand retries", fails = "allDone", hints = {
            "No response arrived for a long time. What does your client do when its alarm has gone off many times in a row?",
            "Any loss rate below 100% is possible, so no limit is high enough. Call ask() at each alarm, until the response is there."})
    static final class ThousandRetries extends Base {
        private int inVain;

        ThousandRetries(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            inVain = 0;
            super.counted(done);
        }

        @Override void alarm() {
            if (++inVain <= 1_000) super.alarm();
        }
    }

    @Mutant(value = "takes a new ticket after twenty retries", fails = "nothingTwice", hints = {
            "No response arrived for a long time. Which ticket did your client send in the end, and what had become of the first?",
            "However many responses are lost, the addition may have been made. Keep the ticket until its response is there."})
    static final class NewTicketAtLast extends Base {
        private int inVain;

        NewTicketAtLast(int additions) {
            super(additions);
        }

        @Override void attempt(int seen) {
            inVain = 0;
            super.attempt(seen);
        }

        @Override void alarm() {
            if (++inVain <= 20) super.alarm();
            else attempt(attempt.expected());
        }
    }

    @Mutant(value = "gives up after ten minutes without a response", fails = "allDone", hints = {
            "No response arrived for a long time. What does your client do when its alarm has gone off many times in a row?",
            "Any loss rate below 100% is possible, so no limit is high enough. Call ask() at each alarm, until the response is there."})
    static final class TenMinutes extends Base {
        private Duration since;

        TenMinutes(int additions) {
            super(additions);
        }

        @Override void attempt(int seen) {
            since = now();
            super.attempt(seen);
        }

        @Override void alarm() {
            if (now().minus(since).toMinutes() < 10) super.alarm();
        }
    }

    @Mutant(value = "gives up after a thousand refusals in a row", fails = "allDone", hints = {
            "Does your client count its refusals, or keep a list of old tickets? A long run exceeds any limit.",
            "Ignore every response whose ticket is not attempt.ticket(), and call attempt(value) after every refusal."})
    static final class ThousandRefusals extends Base {
        private int refusals;

        ThousandRefusals(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            refusals = done.set() ? 0 : refusals + 1;
            if (refusals > 1_000) left = 0;
            super.counted(done);
        }
    }

    @Mutant(value = "recognises only its last thousand tickets as old", fails = "allDone", hints = {
            "Does your client count its refusals, or keep a list of old tickets? A long run exceeds any limit.",
            "Ignore every response whose ticket is not attempt.ticket(), and call attempt(value) after every refusal."})
    static final class RecentTickets extends Base {
        RecentTickets(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (left > 0 && attempt.ticket() - done.ticket() > 1_000) counted(done);
            else super.done(done);
        }
    }

    @Right("waits longer after each retry, and pauses after a refusal")
    static final class BacksOff extends Base {
        private int retries;

        BacksOff(int additions) {
            super(additions);
        }

        @Override void counted(CasDone done) {
            retries = 0;
            if (done.set()) {
                super.counted(done);
                return;
            }
            attempt = new Cas(attempt.ticket() + 1, done.value(), done.value() + 1);
            after(ms(1 + random().nextInt(50)), new Alarm());
        }

        @Override void alarm() {
            send(members().getFirst(), attempt);
            after(ms(100L << Math.min(retries++, 6)), new Alarm());
        }
    }

    /** Breaks a rule of the second stage. */
    static final class CountsBelowZero extends Base {
        CountsBelowZero(int additions) {
            super(additions);
        }

        @Override void done(CasDone done) {
            if (done.ticket() != attempt.ticket()) return;
            if (done.set()) left--;
            if (left != 0) attempt(done.value());
            else cancel(new Alarm());
        }
    }
}
