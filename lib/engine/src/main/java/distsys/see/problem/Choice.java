package distsys.see.problem;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A question that is answered by clicking options. A wrong answer gets the reason of the first option that it misjudges. */
public final class Choice extends Part {

    private record Option(String label, boolean isRight, String reason) {}

    private final boolean isSingle;
    private final List<Option> options = new ArrayList<>();

    private Choice(String question, boolean isSingle) {
        super(question);
        this.isSingle = isSingle;
    }

    /** Exactly one option is right. */
    public static Choice one(String question) {
        return new Choice(question, true);
    }

    /** Any number of options are right. The page adds "None of them". */
    public static Choice all(String question) {
        return new Choice(question, false);
    }

    /**
     * Adds an option below the others.
     *
     * @param reason why it is right or wrong, in sentences that make sense without the label
     * @throws IllegalArgumentException if the label is taken
     */
    public Choice option(String label, boolean isRight, String reason) {
        if (offered().contains(label)) throw new IllegalArgumentException("The option \"" + label + "\" is offered twice.");
        options.add(new Option(label, isRight, reason));
        return this;
    }

    @Override public List<String> answer() {
        List<String> right = options.stream().filter(Option::isRight).map(Option::label).toList();
        if (isSingle && right.size() != 1) throw new IllegalStateException("\"" + question() + "\" needs exactly one right option.");
        return right;
    }

    @Override String explanation() {
        return options.stream().filter(option -> !isSingle || option.isRight()).map(Option::reason).distinct()
                .collect(Collectors.joining("\n"));
    }

    @Override List<String> offered() {
        return options.stream().map(Option::label).toList();
    }

    @Override String instruction() {
        return isSingle ? "Choose one." : "Choose all that apply, if any.";
    }

    /** Otherwise a right answer could look like none at all. */
    @Override List<String> printed() {
        return isSingle ? offered() : Stream.concat(offered().stream(), Stream.of("None of them")).toList();
    }

    @Override public String partialCredit() {
        return isSingle ? "" : "If a part says “Choose all that apply”, you earn half if ticking or clearing one box makes your "
                + "answer right. But a wrong answer earns nothing if you tick no box, if you tick “None of them”, or if you tick every "
                + "box except “None of them”.";
    }

    @Override void describe(ObjectNode part) {
        options.stream().map(Option::reason).forEach(part.put("form", isSingle ? "one" : "all").putArray("reasons")::add);
    }
}
