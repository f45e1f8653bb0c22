package distsys.judge.question;

import distsys.model.NodeId;
import distsys.see.Listing;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which message somebody means, who writes {@code #23}, {@code Hello(4) from n1} or {@code N1's hello(4)}.
 *
 * @param message its sending; null if that is not clear
 * @param why     it is not clear, in a sentence; else empty
 */
record Reading(Event message, String why) {

    /** As in the picture: a number, or the numbers of one point, {@code #76–79}. Words such as "message" may stand before it. */
    private static final String ONE_OR_MORE = "\\s*(\\d{1,9})(?:\\s*[-–]\\s*#?\\d{1,9})?";
    private static final Pattern MARKED = Pattern.compile("#" + ONE_OR_MORE);
    private static final Pattern NUMBER =
            Pattern.compile("(?i)(?:(?:the|message|event|number|no\\.?|nr\\.?)\\s+)*#?" + ONE_OR_MORE + "\\s*\\.?");
    private static final Pattern FILLER = Pattern.compile("['’‘`]s\\b|\\b(?:the|message|msg|event|from|of|by|sent|was|is|it)\\b");
    private static final int FEW = 5;

    private static Reading of(Event message) {
        return new Reading(message, "");
    }

    private static Reading unclear(String why) {
        return new Reading(null, why);
    }

    /** A message as people name it: {@code Hello(4) from n1 to n0}. */
    static String words(Event sending) {
        return Listing.message(sending) + " from " + sending.from() + " to " + sending.to();
    }

    /** The message that is meant. */
    static Reading message(Trace run, Question question, String given) {
        Reading numbered = numbered(run, question, given);
        if (numbered != null) return numbered;
        List<Event> found = named(question.among(), given);
        if (found.isEmpty()) found = named(Messages.sent(run), given);
        if (found.size() == 1) return of(found.getFirst());
        if (found.isEmpty()) {
            return unclear("No message of this run is called so. Give its number, as in “#" + other(run, question).seq()
                    + "”, or its text and its sender.");
        }
        String numbers = found.stream().limit(FEW).map(e -> "#" + e.seq()).collect(Collectors.joining(", "));
        return unclear(Plural.of(found.size(), "message") + " can be meant, " + numbers + (found.size() > FEW ? ", …" : "")
                + ": give the number.");
    }

    /** Some message by this node: which one is all the same. */
    static Reading node(Trace run, Question question, String given) {
        String plain = plain(given);
        var named = new TreeSet<NodeId>();
        for (NodeId id : run.nodes()) {
            var word = Pattern.compile("(?<![\\p{L}\\p{N}_>])" + Pattern.quote(plain(id.name())) + "(?![\\p{L}\\p{N}_])");
            if (word.matcher(plain).find()) named.add(id);
        }
        if (named.size() == 1) {
            for (Event e : Messages.sentBy(run, named.getFirst())) return of(e);
            return unclear(named.getFirst() + " sent nothing in this run.");
        }
        Reading numbered = named.isEmpty() ? numbered(run, question, given) : null;
        return numbered != null ? numbered : unclear(named.isEmpty() ? "No node is called so: there is " + run.nodes() + "."
                : "That names " + Plural.of(named.size(), "node") + "; one is asked for.");
    }

    /** An example that gives nothing away. */
    private static Event other(Trace run, Question question) {
        return Messages.sent(run).stream().filter(e -> !e.equals(question.answer())).findFirst().orElse(question.answer());
    }

    /** Null if it is no number. */
    private static Reading numbered(Trace run, Question question, String given) {
        Matcher whole = NUMBER.matcher(given.strip()), marked = MARKED.matcher(given);
        var numbers = new TreeSet<Long>();
        if (whole.matches()) numbers.add(Long.parseLong(whole.group(1)));
        else while (marked.find()) numbers.add(Long.parseLong(marked.group(1)));
        if (numbers.isEmpty()) return null;
        if (numbers.size() > 1) return unclear("That is more than one message; one is asked for.");
        long number = numbers.getFirst();
        if (!run.has(number)) return unclear("There is no #" + number + ": the run has events #0 to #" + (run.total() - 1) + ".");
        Event e = run.event(number);
        Event message = e.kind() == Kind.SEND ? e : e.isMessage() && run.has(e.cause()) ? run.event(e.cause()) : atPoint(run, question, e);
        return message != null ? of(asked(question, message)) : unclear("#" + number
                + " is not a message. Each message has two numbers, one for its sending and one for its arrival; either will do.");
    }

    /** Of a broadcast the one that comes into question: in the picture all of it leaves at one point. */
    private static Event asked(Question question, Event message) {
        List<Event> same = question.among().stream().filter(e -> e.from().equals(message.from()) && e.time() == message.time()
                && e.payload().equals(message.payload())).toList();
        return same.size() == 1 ? same.getFirst() : message;
    }

    /**
     * One point of the picture is all that one handler did, and it may bear the number of a timer: then the one message that left there is
     * meant.
     */
    private static Event atPoint(Trace run, Question question, Event e) {
        if (e.node() == null) return null;
        int first = run.position(e.seq());
        while (first > 0 && !(run.events().get(first).kind().runsHandler() && e.node().equals(run.events().get(first).node()))) first--;
        Event handler = run.events().get(first);
        var sent = new ArrayList<Event>();
        for (Event next : run.events().subList(first + 1, run.events().size())) {
            if (!e.node().equals(next.node())) continue;
            if (next.kind().runsHandler()) break;
            if (next.kind() == Kind.SEND) sent.add(next);
        }
        if (handler.kind() == Kind.DELIVER) return sent.isEmpty() && run.has(handler.cause()) ? run.event(handler.cause()) : null;
        if (sent.size() > 1) sent.retainAll(question.among());
        return sent.size() == 1 ? sent.getFirst() : null;
    }

    private static List<Event> named(List<Event> among, String given) {
        String plain = squeezed(given);
        return among.stream().filter(e -> names(e).contains(plain)).toList();
    }

    /** All that this message can be called, squeezed. */
    private static TreeSet<String> names(Event e) {
        String from = squeezed(e.from().name()), to = ">" + squeezed(e.to().name());
        var all = new TreeSet<String>();
        for (String text : List.of(squeezed(e.payload()), squeezed(Listing.message(e)))) {
            all.addAll(List.of(text, text + from, from + text, text + to, text + from + to, from + text + to, from + to + text));
        }
        return all;
    }

    /** Without what does not matter: case, filling words, how an arrow is written. */
    private static String plain(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT)
                .replaceAll("\\s*(?:-+>|=>|→|\\bto\\b)\\s*", " >");
        return FILLER.matcher(plain).replaceAll(" ");
    }

    private static String squeezed(String text) {
        return plain(text).replaceAll("[\\s.:;'’‘`“”\"]+", "").replaceAll(",$|(?<=\\)),", "");
    }
}
