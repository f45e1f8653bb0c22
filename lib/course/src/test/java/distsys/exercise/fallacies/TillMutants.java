package distsys.exercise.fallacies;

import distsys.algo.fallacies.Report.Alarm;
import distsys.algo.fallacies.Report.Book;
import distsys.algo.fallacies.Report.Booked;
import distsys.algo.fallacies.Report.Reply;
import distsys.algo.fallacies.Report.Sale;
import distsys.algo.fallacies.Report.Speak;
import distsys.algo.fallacies.Report.There;
import distsys.algo.fallacies.Report.Where;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeMap;

/** Wrong tills. */
@Mutants(value = "12-till", shows = {"a lost answer", "a version refused", "a large amount", "a forged letter in time", "a move in time",
        "a second move in time"})
final class TillMutants {

    private TillMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends Node<Reply> {
        final String secret;
        final TreeMap<Integer, Integer> open = new TreeMap<>();
        NodeId gate;
        int most, version = 1;

        Base(String secret, List<Integer> euros) {
            this.secret = secret;
            for (int amount : euros) open.put(open.size() + 1, amount);
        }

        @Override protected void start() {
            ask();
        }

        void ask() {
            send(members().getFirst(), new Where());
            after(ms(patience()), new Alarm());
        }

        int patience() {
            return 100;
        }

        long amount(int euros) {
            return version == 1 ? euros : 100L * euros;
        }

        int most() {
            return most;
        }

        void report() {
            if (open.isEmpty()) return;
            var next = open.entrySet().stream().limit(most()).map(e -> new Sale(e.getKey(), amount(e.getValue()))).toList();
            send(gate, new Book(version, next));
            after(ms(patience()), new Alarm());
        }

        @Override protected void receive(NodeId from, Reply reply) {
            switch (reply) {
                case There(NodeId where, int limit) -> there(where, limit);
                case Speak(int wanted) -> speak(wanted);
                case Booked letter -> booked(letter);
                case Alarm() -> alarm();
            }
        }

        void there(NodeId where, int limit) {
            gate = where;
            most = limit;
            report();
        }

        void speak(int wanted) {
            version = wanted;
            report();
        }

        boolean believes(Booked letter) {
            return letter.isSealedWith(secret);
        }

        void booked(Booked letter) {
            if (believes(letter) && open.keySet().removeAll(letter.numbers())) next();
        }

        void next() {
            if (open.isEmpty()) done(); else report();
        }

        void done() {
            cancel(new Alarm());
        }

        void alarm() {
            ask();
        }
    }

    @Mutant(value = "asks again without the number of the sale: each attempt has new ones", fails = "onceAndRight", hints = {
            "Which number did the sale have the first time, and which one the second time?",
            "The office recognizes a sale by its number. Send it again under the same one."})
    static final class NewNumbers extends Base {
        private int used;

        NewNumbers(String secret, List<Integer> euros) {
            super(secret, euros);
            used = euros.size();
        }

        @Override void alarm() {
            var renumbered = new TreeMap<Integer, Integer>();
            for (int amount : open.values()) renumbered.put(++used, amount);
            open.clear();
            open.putAll(renumbered);
            ask();
        }
    }

    @Mutant(value = "writes the version into the message and leaves the amounts as they were", fails = "onceAndRight", hints = {
            "Compare the two amounts. By what factor do they differ?",
            "In version 2 amounts are in cents: multiply the euros by 100L."})
    static final class VersionInNameOnly extends Base {
        VersionInNameOnly(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override long amount(int euros) {
            return euros;
        }
    }

    @Mutant(value = "converts its sales whenever a gate asks for cents", fails = "onceAndRight", hints = {
            "Two Speak(2) arrived. What happened to the amounts each time?",
            "Keep the euros in open, and compute the cents only for the message."})
    static final class ConvertsAgain extends Base {
        private long factor = 1;

        ConvertsAgain(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override long amount(int euros) {
            return factor * euros;
        }

        @Override void speak(int wanted) {
            factor = wanted == 1 ? 1 : 100 * factor;
            super.speak(wanted);
        }
    }

    @Mutant(value = "counts cents in 32 bits", fails = "onceAndRight", hints = {
            "Only large amounts are wrong. In which type does your till compute the cents, and can it hold them exactly?",
            "Compute with long: 100L * euros. An int overflows, and a float loses digits."})
    static final class IntCents extends Base {
        IntCents(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override long amount(int euros) {
            return version == 1 ? euros : 100 * euros;
        }
    }

    @Mutant(value = "believes every letter", fails = "notFooled", hints = {
            "Who wrote the letter that your till believed? Anyone can send a Booked.",
            "Look at the numbers in a letter only if letter.isSealedWith(secret)."})
    static final class BelievesAll extends Base {
        BelievesAll(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override boolean believes(Booked letter) {
            return true;
        }
    }

    @Mutant(value = "believes the node that is the office in the lesson", fails = "allBooked", hints = {
            "How does your till know that a letter is from the office? Nobody has told it the office's address.",
            "letter.isSealedWith(secret) tells you whether a letter is genuine, whoever sent it."})
    static final class BelievesTheSender extends Base {
        BelievesTheSender(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override protected void receive(NodeId from, Reply reply) {
            if (!(reply instanceof Booked) || from.equals(members().get(1))) super.receive(from, reply);
        }

        @Override boolean believes(Booked letter) {
            return true;
        }
    }

    /** Its run never ends, and that must hide nothing. */
    @Mutant(value = "believes every letter, and its alarm rings for ever", fails = "notFooled", hints = {
            "Who wrote the letter that your till believed? Anyone can send a Booked.",
            "Look at the numbers in a letter only if letter.isSealedWith(secret)."})
    static final class BelievesAllAndRings extends Base {
        BelievesAllAndRings(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override boolean believes(Booked letter) {
            return true;
        }

        @Override void done() { }

        @Override void alarm() {
            if (open.isEmpty()) after(ms(patience()), new Alarm()); else ask();
        }
    }

    @Mutant(value = "takes any sealed letter for an answer to its last message", fails = "notFooled", hints = {
            "The letter is genuine, but it can be late or a duplicate. Which sales does it name?",
            "Remove letter.numbers() from open, not what you sent last."})
    static final class NumbersNotRead extends Base {
        private List<Integer> sent = List.of();

        NumbersNotRead(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void report() {
            super.report();
            sent = open.keySet().stream().limit(most).toList();
        }

        @Override void booked(Booked letter) {
            if (believes(letter) && open.keySet().removeAll(sent)) next();
        }
    }

    @Mutant(value = "waits without an alarm", fails = "allBooked", hints = {
            "A message was lost, or the gate was gone. Which node should do something next?",
            "When the alarm rings, start again: ask the registry where the gate is."})
    static final class UnboundedTimeout extends Base {
        UnboundedTimeout(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void alarm() { }
    }

    @Mutant(value = "gives up after a dozen alarms", fails = "allBooked", hints = {
            "How many times does your till try? How many messages can the network lose in a row?",
            "Do not limit the number of attempts. Only an empty open ends them."})
    static final class GivesUp extends Base {
        private int left = 12;

        GivesUp(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void alarm() {
            if (left-- > 0) ask();
        }
    }

    @Mutant(value = "knows the lesson's secret instead of its own", fails = "allBooked", hints = {
            "The office's letters arrive, and your till does not believe them. Which secret does it compare them with?",
            "Use the secret that the constructor was given."})
    static final class OneSecret extends Base {
        OneSecret(String secret, List<Integer> euros) {
            super("pepper", euros);
        }
    }

    @Mutant(value = "keeps the first address for ever", fails = "allBooked", hints = {
            "Which gate does your till write to after the alarm? Is it still there?",
            "When the alarm rings, ask the registry again: ask()."})
    static final class CachesAddress extends Base {
        CachesAddress(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void alarm() {
            if (gate == null) ask(); else report();
        }
    }

    @Mutant(value = "passes over the version a gate asks for", fails = "allBooked", hints = {
            "What does the gate reply to each message of your till?",
            "On Speak(wanted), set version = wanted and report again."})
    static final class VersionIgnored extends Base {
        VersionIgnored(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void speak(int wanted) { }
    }

    @Mutant(value = "only ever changes to a newer version", fails = "allBooked", hints = {
            "The gate asks for a version. Which one does your till send next?",
            "The next gate may speak an older version than the last one: set version = wanted, whatever it is."})
    static final class OnlyUp extends Base {
        OnlyUp(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void speak(int wanted) {
            super.speak(Math.max(version, wanted));
        }
    }

    @Mutant(value = "believes that a message is as long as it likes", fails = "allBooked", hints = {
            "How many sales are in the message, and how many can the gate take?",
            "Put at most most sales into a Book, and the others into the next one."})
    static final class NoLimit extends Base {
        NoLimit(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override int most() {
            return Integer.MAX_VALUE;
        }
    }

    @Mutant(value = "learns the limit of the first gate only", fails = "allBooked", hints = {
            "The gate has changed. How many sales can the new one take at a time?",
            "Take both from each There: the address and the limit."})
    static final class FirstLimit extends Base {
        FirstLimit(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void there(NodeId where, int limit) {
            super.there(where, most == 0 ? limit : most);
        }
    }

    @Mutant(value = "leaves its alarm on when all is booked", fails = "allBooked", hints = {
            "Every sale is booked. What wakes your till up again?",
            "When open is empty, cancel(new Alarm())."})
    static final class NeverSilent extends Base {
        NeverSilent(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void done() { }
    }

    @Mutant(value = "sends an empty message when a late answer comes", fails = "allBooked", hints = {
            "A reply arrived when every sale was booked already. What did your till do then?",
            "If open is empty, do nothing: send no message and set no alarm."})
    static final class ReportsNothing extends Base {
        ReportsNothing(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void report() {
            if (!open.isEmpty()) {
                super.report();
                return;
            }
            send(gate, new Book(version, List.of()));
            after(ms(patience()), new Alarm());
        }
    }

    @Mutant(value = "asks the registry when a gate wants another version, even if all is booked", fails = "allBooked", hints = {
            "A gate asked for another version. Which messages did your till send after that, and which of them were needed?",
            "A gate that sends Speak is still open: change the version and call report() immediately. If open is empty, send no "
                    + "message and set no alarm."})
    static final class WakesUp extends Base {
        WakesUp(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void speak(int wanted) {
            version = wanted;
            ask();
        }
    }

    @Mutant(value = "cancels its alarm for any letter", fails = "allBooked", hints = {
            "Which letter cancelled the alarm? Was it the answer that your till was waiting for?",
            "Cancel the alarm only when open is empty. A forged letter or a duplicate changes nothing."})
    static final class CancelsFirst extends Base {
        CancelsFirst(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void booked(Booked letter) {
            cancel(new Alarm());
            super.booked(letter);
        }
    }

    @Mutant(value = "sends each sale in a message of its own", fails = "fewMessages", hints = {
            "How many sales can one message hold, according to the registry?",
            "Fill each Book with up to most sales."})
    static final class Chatty extends Base {
        Chatty(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override int most() {
            return 1;
        }
    }

    @Mutant(value = "asks the registry before each message", fails = "fewMessages", hints = {
            "How many times does your till ask where the gate is, although nothing is lost?",
            "After a Booked, call report(). Ask the registry again only after an alarm."})
    static final class AsksEachTime extends Base {
        AsksEachTime(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void next() {
            if (open.isEmpty()) done(); else ask();
        }
    }

    @Mutant(value = "notes the gate's version and waits for its alarm, so it asks the registry again", fails = "fewMessages", hints = {
            "A gate asked for another version. Which messages did your till send after that, and which of them were needed?",
            "A gate that sends Speak is still open: change the version and call report() immediately. If open is empty, send no "
                    + "message and set no alarm."})
    static final class WaitsAfterRefusal extends Base {
        WaitsAfterRefusal(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void speak(int wanted) {
            version = wanted;
        }
    }

    @Mutant(value = "rings before an answer can have come", fails = "fewMessages", hints = {
            "The alarm rang, and the answer arrived after that. How long can an answer take?",
            "An answer takes up to 30 ms. Let the alarm wait longer: 100 ms."})
    static final class Impatient extends Base {
        Impatient(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override int patience() {
            return 12;
        }
    }

    @Mutant(value = "takes a letter with news for the answer to a full message of today's size", fails = "notFooled", hints = {
            "The letter is genuine, but it can be late or a duplicate. Which sales does it name?",
            "Remove letter.numbers() from open, not what you sent last."})
    static final class CountsOff extends Base {
        CountsOff(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void booked(Booked letter) {
            if (!believes(letter) || letter.numbers().stream().noneMatch(open::containsKey)) return;
            for (int i = 0; i < most; i++) open.pollFirstEntry();
            next();
        }
    }

    @Mutant(value = "gives up after two hundred alarms", fails = "allBooked", hints = {
            "How many times does your till try? How many messages can the network lose in a row?",
            "Do not limit the number of attempts. Only an empty open ends them."})
    static final class GivesUpLater extends Base {
        private int left = 200;

        GivesUpLater(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void alarm() {
            if (left-- > 0) ask();
        }
    }

    @Mutant(value = "keeps its amounts below 40 million euros", fails = "onceAndRight", hints = {
            "Look at the amount. Does your code treat the largest amounts differently?",
            "40 million euros is a valid amount. Send every amount as it is."})
    static final class BelowTheLimit extends Base {
        BelowTheLimit(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override long amount(int euros) {
            return super.amount(Math.min(euros, 39_999_999));
        }
    }

    @Mutant(value = "does not check the seal of a letter that names just the sales it has sent", fails = "notFooled", hints = {
            "The letter named exactly the sales that the till had sent. Who wrote it?",
            "A forger can guess the numbers. Check the seal of every letter."})
    static final class BelievesTheAwaited extends Base {
        BelievesTheAwaited(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override boolean believes(Booked letter) {
            return letter.numbers().equals(open.keySet().stream().limit(most).toList()) || super.believes(letter);
        }
    }

    @Mutant(value = "gives up after five minutes", fails = "allBooked", hints = {
            "How many times does your till try? How many messages can the network lose in a row?",
            "Do not limit the number of attempts. Only an empty open ends them."})
    static final class FiveMinutes extends Base {
        FiveMinutes(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void alarm() {
            if (now().toMinutes() < 5) ask();
        }
    }

    @Mutant(value = "follows only the first ten moves of the gate", fails = "allBooked", hints = {
            "How often had the gate moved? To which one did the till keep sending?",
            "The gate can move any number of times. Always use the one that the registry names."})
    static final class TenGates extends Base {
        private int moves;

        TenGates(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void there(NodeId where, int limit) {
            if (!where.equals(gate)) moves++;
            if (moves <= 11) super.there(where, limit);
        }
    }

    @Mutant(value = "never puts more than a hundred sales into a message", fails = "fewMessages", hints = {
            "How many sales could a message to this gate hold, and how many did yours?",
            "Fill each message up to the limit that the registry has named."})
    static final class SmallMessages extends Base {
        SmallMessages(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override int most() {
            return Math.min(100, most);
        }
    }
}
