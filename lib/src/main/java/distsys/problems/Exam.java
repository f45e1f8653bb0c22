package distsys.problems;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.model.Keyed;
import distsys.problems.Catalog.Kind;
import distsys.problems.kinds.Generator;
import distsys.problems.variants.Variants;
import distsys.see.problem.Problem;
import distsys.see.problem.ProblemSheet;
import distsys.see.problem.ProblemSheet.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An exam in several versions: tools/course/teaching/exam.py. All versions have the same kinds of
 * problem, in the same order and for the same points. A point is a minute, by our estimate.
 */
final class Exam {

    /** Of the time, for problems that are answered in the student's own words. */
    private static final double ARGUED_SHARE = 0.4;
    /** No kind takes fewer minutes, so an exam may be up to this much shorter than was asked. */
    private static final int SHORTEST = 6;
    /** For an instance that no other version has. Some kinds have only a few. */
    private static final int MOST_DRAWS = 20;
    private static final int WRONG_USE = 64;

    /** A place on the paper. The versions take its forms in turn. */
    record Slot(Kind kind, List<Generator<?>> forms) {}

    final List<Slot> slots = new ArrayList<>();
    private final Keyed draws;

    /**
     * @param required ids of kinds that it must have, and {@code excluded} those that it must not
     * @throws IllegalArgumentException with a sentence, if there is no such exam
     */
    Exam(List<Integer> units, int minutes, List<String> required, List<String> excluded,
            long seed) {
        Stream.concat(required.stream(), excluded.stream()).forEach(Catalog::named);
        draws = Keyed.stream(seed, 0, 0);
        List<Kind> kinds = Catalog.ALL.stream().filter(kind -> !excluded.contains(kind.id()))
                .filter(kind -> units.contains(kind.unit()) || required.contains(kind.id()))
                .toList();
        List<Slot> argued = inTurn(kinds.stream().filter(Kind::isArgued).toList());
        List<Slot> closed = inTurn(kinds.stream().filter(kind -> !kind.isArgued()).toList());
        for (String id : required) {
            Stream.concat(argued.stream(), closed.stream())
                    .filter(slot -> slot.kind().id().equals(id)).findFirst().ifPresent(slots::add);
        }
        if (minutes() > minutes) {
            throw new IllegalArgumentException("the problems that you ask for take " + minutes()
                    + " minutes; allow more time, or ask for fewer.");
        }
        long share = Math.max(Catalog.ARGUED_MINUTES, Math.round(ARGUED_SHARE * minutes));
        fill(argued, (int) Math.min(minutes, minutes() + share));
        fill(closed, minutes);
        fill(argued, minutes);
        if (minutes - minutes() >= Catalog.ARGUED_MINUTES || minutes() < SHORTEST) {
            throw new IllegalArgumentException("these units have problems for only " + minutes()
                    + " minutes; add a unit, or shorten the exam.");
        }
        slots.sort(Comparator.comparing((Slot slot) -> slot.kind().isArgued())
                .thenComparing(slot -> Catalog.ALL.indexOf(slot.kind())));
    }

    /** All that these kinds offer, in random order, but with the units taking turns. */
    private List<Slot> inTurn(List<Kind> kinds) {
        List<List<Slot>> units = draws.shuffled(kinds.stream().map(Kind::unit).distinct().toList())
                .stream().map(unit -> draws.shuffled(kinds.stream()
                        .filter(kind -> kind.unit() == unit).flatMap(this::slotsOf).toList()))
                .toList();
        int most = units.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, most).boxed().flatMap(turn -> units.stream()
                .filter(unit -> turn < unit.size()).map(unit -> unit.get(turn))).toList();
    }

    /** A generated kind has the same form in all versions, which keeps them equally hard. */
    private Stream<Slot> slotsOf(Kind kind) {
        if (!kind.isArgued()) {
            List<Generator<?>> forms = draws.shuffled(List.<Generator<?>>of(kind.forms()));
            return Stream.of(new Slot(kind, forms.subList(0, 1)));
        }
        return Variants.forExams(kind.unit()).stream()
                .map(protocol -> new Slot(kind, draws.shuffled(protocol)));
    }

    /** The unit with the fewest minutes so far is next. */
    private void fill(List<Slot> offered, int limit) {
        while (true) {
            Slot next = offered.stream().filter(slot -> !slots.contains(slot))
                    .filter(slot -> minutes() + slot.kind().minutes() <= limit)
                    .min(Comparator.comparing(slot -> minutesOf(slot.kind().unit()))).orElse(null);
            if (next == null) return;
            slots.add(next);
        }
    }

    private int minutes() {
        return slots.stream().mapToInt(slot -> slot.kind().minutes()).sum();
    }

    private int minutesOf(int unit) {
        return slots.stream().map(Slot::kind).filter(kind -> kind.unit() == unit)
                .mapToInt(Kind::minutes).sum();
    }

    /** The problems of each version. Call it once. */
    List<List<Entry>> versions(int count) {
        var texts = new HashSet<String>();
        var versions = new ArrayList<List<Entry>>();
        for (int version = 0; version < count; version++) {
            var entries = new ArrayList<Entry>();
            for (Slot slot : slots) {
                Generator<?> form = slot.forms().get(version % slot.forms().size());
                Kind kind = slot.kind();
                entries.add(new Entry(kind.id(), kind.title(),
                        fresh(form, texts, kind.isArgued() ? 1 : MOST_DRAWS), kind.minutes()));
            }
            versions.add(entries);
        }
        return versions;
    }

    private Problem fresh(Generator<?> form, Set<String> texts, int tries) {
        Problem problem = form.generate(draws.nextLong()).problem();
        return texts.add(problem.text()) || tries == 1 ? problem : fresh(form, texts, tries - 1);
    }

    /**
     * Prints each version's {@code sheet} and {@code key} as JSON. The arguments are the title, the
     * units, the minutes, the number of versions, the required and the excluded kinds, the seed,
     * and a note for the keys. Lists are separated by spaces.
     */
    static void main(String[] args) {
        Locale.setDefault(Locale.ROOT);         // see UnitSheet
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        int minutes = Integer.parseInt(args[2]);
        Exam exam;
        try {
            exam = new Exam(words(args[1]).stream().map(Integer::valueOf).toList(), minutes,
                    words(args[4]), words(args[5]), Long.parseLong(args[6]));
        } catch (IllegalArgumentException refused) {
            System.err.println("exam: " + refused.getMessage());
            System.exit(WRONG_USE);
            return;
        }
        List<List<Entry>> versions = exam.versions(Integer.parseInt(args[3]));
        for (List<Entry> entries : versions) {
            String letter = versions.size() == 1 ? "" : " (" + (char) ('A' + all.size()) + ")";
            var paper = new ProblemSheet(args[0] + letter, minutes, entries);
            all.addObject().put("sheet", paper.sheet()).put("key", paper.key(args[7]));
        }
        System.out.println(all);
    }

    private static List<String> words(String list) {
        return Stream.of(list.split(" ")).filter(word -> !word.isEmpty()).distinct().toList();
    }
}
