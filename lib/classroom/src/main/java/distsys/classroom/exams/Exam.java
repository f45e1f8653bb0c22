package distsys.classroom.exams;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.classroom.exams.ProblemSheet.Entry;
import distsys.model.Keyed;
import distsys.problems.Catalog;
import distsys.problems.Catalog.Kind;
import distsys.problems.kinds.Generator;
import distsys.problems.variants.Variants;
import distsys.see.problem.Ordering;
import distsys.see.problem.Part;
import distsys.see.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An exam in several versions: tools/course/teaching/exam.py. All versions have the same kinds of
 * problem, in the same order and for the same points. A point is a minute, by our estimate.
 */
final class Exam {

    /** Of the time, for problems that are answered in the student's own words. */
    private static final double ARGUED_SHARE = 0.4;
    /** For something random that should meet a condition, which may be impossible. */
    private static final int MOST_DRAWS = 60;
    /** A marker can look through this many right orders at a glance. */
    private static final int FEW_ORDERS = 16;
    private static final int WRONG_USE = 64;
    /** Unit 4 is mostly about Raft, so an exam that covers it gets one of these kinds. */
    static final List<String> RAFT =
            List.of("who-wins", "log-repair", "logs-arise", "log-run", "broken-raft");

    /** A place on the paper. The versions take its forms in turn. */
    record Slot(Kind kind, List<Generator<?>> forms) {

        Generator<?> form(int version) {
            return forms.get(version % forms.size());
        }
    }

    final List<Slot> slots = new ArrayList<>();
    private final List<String> excluded;
    private final Keyed draws;

    /**
     * @param required ids of kinds that it must have
     * @param excluded ids of kinds, or of single proposed changes, that it must not have
     * @throws IllegalArgumentException with a sentence, if there is no such exam
     */
    Exam(List<Integer> units, int minutes, List<String> required, List<String> excluded,
            long seed) {
        List<String> changes = Catalog.ALL.stream().filter(Kind::isArgued)
                .flatMap(kind -> Stream.of(kind.forms())).map(Variants::idOf).toList();
        Stream.concat(required.stream(), excluded.stream().filter(id -> !changes.contains(id)))
                .forEach(Catalog::named);
        this.excluded = excluded;
        draws = Keyed.stream(seed, 0, 0);
        List<Kind> kinds = Catalog.ALL.stream().filter(kind -> !excluded.contains(kind.id()))
                .filter(kind -> units.contains(kind.unit()) || required.contains(kind.id()))
                .toList();
        List<Slot> best = null;
        long fewest = Long.MAX_VALUE;
        for (int tries = 0; tries < MOST_DRAWS && fewest > 0; tries++) {
            // Versions should differ in their changes, but a fair mix of verdicts matters more.
            draw(kinds, minutes, required, tries >= MOST_DRAWS / 2);
            long defects = imbalance(slots) + MOST_DRAWS * unitsLeftOut(kinds);
            if (defects < fewest) {
                best = List.copyOf(slots);
                fewest = defects;
            }
        }
        slots.clear();
        slots.addAll(best);
        if (unitsLeftOut(kinds) > 0) {
            throw new IllegalArgumentException("in " + minutes + " minutes, a unit would get no "
                    + "problem; allow " + (minutes() + minutesLacking(kinds)) + " minutes, or ask "
                    + "for fewer units or kinds.");
        }
        slots.sort(Comparator.comparing((Slot slot) -> slot.kind().isArgued())
                .thenComparing(slot -> Catalog.ALL.indexOf(slot.kind())));
    }

    /** @param mayShare whether all versions may get the same one of a protocol's changes */
    private void draw(List<Kind> kinds, int minutes, List<String> required, boolean mayShare) {
        slots.clear();
        List<Slot> closed = inTurn(kinds.stream().filter(kind -> !kind.isArgued()).toList());
        List<Slot> argued = inTurn(kinds.stream().filter(Kind::isArgued).toList()).stream()
                .map(slot -> mayShare && draws.chance(0.5)
                        ? new Slot(slot.kind(), slot.forms().subList(0, 1)) : slot).toList();
        for (String id : required) {
            slots.add(Stream.concat(argued.stream(), closed.stream())
                    .filter(slot -> slot.kind().id().equals(id)).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("every change in " + id
                            + " is excluded; drop it from --with, or use another folder.")));
        }
        if (minutes() > minutes) {
            throw new IllegalArgumentException("the problems that you ask for take " + minutes()
                    + " minutes; allow more time, or ask for fewer.");
        }
        if (required.stream().noneMatch(RAFT::contains)) {
            closed.stream().filter(slot -> RAFT.contains(slot.kind().id()))
                    .filter(slot -> minutes() + slot.kind().minutes() <= minutes)
                    .findFirst().ifPresent(slots::add);
        }
        long share = Math.max(Catalog.ARGUED_MINUTES, Math.round(ARGUED_SHARE * minutes));
        int reserved = slots.stream().map(Slot::kind).filter(kind -> !kind.isArgued())
                .mapToInt(Kind::minutes).sum();
        fill(argued, (int) Math.min(minutes, reserved + share));
        fill(closed, minutes);
        fill(argued, minutes);
        // No problem takes longer than a proposed change, so a gap of that size means none is left.
        if (minutes - minutes() >= Catalog.ARGUED_MINUTES) {
            throw new IllegalArgumentException("these units have problems for only " + minutes()
                    + " minutes; add a unit, or shorten the exam.");
        }
    }

    /**
     * A proof is harder to write than a run, so a paper should ask for about as many of each. This
     * is 0 if the first two versions do; the others repeat their changes.
     */
    private static int imbalance(List<Slot> slots) {
        List<Slot> argued = slots.stream().filter(slot -> slot.kind().isArgued()).toList();
        // With two, a rule that there is one of each would give the second verdict away.
        return IntStream.range(0, 2).map(version -> {
            long safe = argued.stream().filter(slot -> Variants.isSafe(slot.form(version))).count();
            return (int) Math.max(0, Math.abs(2 * safe - argued.size()) - 2);
        }).sum();
    }

    private long unitsLeftOut(List<Kind> offered) {
        return leftOut(offered).size();
    }

    /** Enough for the longest problem of each unit that has none, whichever is drawn. */
    private int minutesLacking(List<Kind> offered) {
        return leftOut(offered).values().stream().mapToInt(Integer::intValue).sum();
    }

    private Map<Integer, Integer> leftOut(List<Kind> offered) {
        return offered.stream()
                .filter(kind -> slots.stream().noneMatch(slot -> slot.kind().unit() == kind.unit()))
                .collect(Collectors.toMap(Kind::unit, Kind::minutes, Math::max));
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
        return Variants.forExams(kind.unit(), excluded).stream()
                .map(protocol -> new Slot(kind, draws.shuffled(protocol)));
    }

    /** The unit that has had least of its share is next. */
    private void fill(List<Slot> offered, int limit) {
        while (true) {
            Slot next = offered.stream().filter(slot -> !slots.contains(slot))
                    .filter(slot -> minutes() + slot.kind().minutes() <= limit)
                    .min(Comparator.comparing(slot -> covered(slot.kind()))).orElse(null);
            if (next == null) return;
            slots.add(next);
        }
    }

    private int minutes() {
        return slots.stream().mapToInt(slot -> slot.kind().minutes()).sum();
    }

    /** The problems of this sort that its unit has so far, relative to the unit's size. */
    private double covered(Kind like) {
        double count = slots.stream().map(Slot::kind)
                .filter(kind -> kind.unit() == like.unit() && kind.isArgued() == like.isArgued())
                .count();
        return count / Catalog.ALL.stream().filter(kind -> kind.unit() == like.unit()).count();
    }

    /** The problems of each version. Call it once. */
    List<List<Entry>> versions(int count) {
        var earlier = new HashMap<Slot, List<Problem>>();
        var versions = new ArrayList<List<Entry>>();
        for (int version = 0; version < count; version++) {
            var entries = new ArrayList<Entry>();
            for (Slot slot : slots) {
                Generator<?> form = slot.form(version);
                Kind kind = slot.kind();
                String id = kind.isArgued() ? Variants.idOf(form) : kind.id();
                List<Problem> others = earlier.computeIfAbsent(slot, _ -> new ArrayList<>());
                entries.add(new Entry(id, kind.title(),
                        fresh(form, others, kind.isArgued() ? 1 : MOST_DRAWS), kind.minutes()));
            }
            versions.add(entries);
        }
        return versions;
    }

    /** Draws a few, and returns the one with the mildest flaws, after adding it to the others. */
    private Problem fresh(Generator<?> form, List<Problem> others, int tries) {
        Comparator<Problem> better = Comparator.<Problem, Integer>comparing(
                one -> flaws(one, others)).thenComparing(Exam::mostOrders);
        Problem best = null;
        for (int left = tries; left > 0 && (best == null || flaws(best, others) > 0); left--) {
            Problem drawn = form.generate(draws.nextLong()).problem();
            if (best == null || better.compare(drawn, best) < 0) best = drawn;
        }
        others.add(best);
        return best;
    }

    /** Worst is a repeat, then many right orders, then repeated answers. */
    private static int flaws(Problem problem, List<Problem> others) {
        if (others.stream().anyMatch(other -> other.text().equals(problem.text()))) return 3;
        if (mostOrders(problem) > FEW_ORDERS) return 2;
        return others.stream().anyMatch(other -> answers(other).equals(answers(problem))) ? 1 : 0;
    }

    static List<List<String>> answers(Problem problem) {
        return problem.parts().stream().map(Part::answer).toList();
    }

    private static int mostOrders(Problem problem) {
        return problem.parts().stream()
                .mapToInt(part -> part instanceof Ordering order ? order.solutions().size() : 0)
                .max().orElse(0);
    }

    /** @param note for the keys */
    record Order(String title, List<Integer> units, int minutes, int versions,
                 List<String> required, List<String> excluded, long seed, String note) {}

    /** Takes an {@link Order}, and prints each version's sheet and key, both as JSON. */
    static void main(String[] args) throws IOException {
        Order order = new ObjectMapper().readValue(args[0], Order.class);
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        Exam exam;
        try {
            exam = new Exam(order.units(), order.minutes(), order.required(), order.excluded(),
                    order.seed());
        } catch (IllegalArgumentException refused) {
            System.err.println("exam: " + refused.getMessage());
            System.exit(WRONG_USE);
            return;
        }
        List<List<Entry>> versions = exam.versions(order.versions());
        for (List<Entry> entries : versions) {
            String letter = versions.size() == 1 ? "" : " (" + (char) ('A' + all.size()) + ")";
            var paper = new ProblemSheet(order.title() + letter, order.minutes(), entries);
            all.addObject().put("sheet", paper.sheet()).put("key", paper.key(order.note()));
        }
        System.out.println(all);
    }
}
