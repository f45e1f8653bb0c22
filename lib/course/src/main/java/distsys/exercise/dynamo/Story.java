package distsys.exercise.dynamo;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Version;
import distsys.algo.dynamo.Versions;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;

/**
 * Customers who read and write one key on several servers. It knows of each write which writes its customer had seen, as a set, and so what
 * each server must have; clocks are not needed for that, and are not trusted.
 */
final class Story {

    /** What was said, and what is known of it. */
    private record News(int from, List<Version> versions, BitSet writes) {}

    /** A server that is not one of the copies, so that its writes can have large numbers without each of them being made. */
    private static final String FAR = "far";
    /** A report lists no more versions than this. */
    private static final int MOST = 30;

    private final List<Versions> copies = new ArrayList<>();
    /** By copy the writes of which it has heard; by customer those that it has seen; by write those that its customer had seen. */
    private final List<BitSet> known = new ArrayList<>(), seen = new ArrayList<>(), before = new ArrayList<>();
    private final List<Seen> clocks = new ArrayList<>();
    /** By write, its value. */
    private final List<String> values = new ArrayList<>();
    /** By write, which write of which server it was; by copy, how many writes it has taken. */
    private final List<String> origins = new ArrayList<>();
    private final int[] taken;
    private final boolean alike;
    private final List<News> news = new ArrayList<>();
    private final Journal journal;
    private final BitSet far = new BitSet();
    private boolean siblings, repeated;

    Story(Trial<Versions> trial, int servers) {
        this(trial, servers, trial.draws(5).chance(0.2));
    }

    /** @param alike whether all writes have the same value */
    Story(Trial<Versions> trial, int servers, boolean alike) {
        this.alike = alike;
        journal = new Journal(trial);
        taken = new int[servers];
        for (int i = 0; i < servers; i++) {
            copies.add(trial.make("n" + i));
            known.add(new BitSet());
        }
        for (int i = 0; i < 3; i++) {
            seen.add(new BitSet());
            clocks.add(Seen.NONE);
        }
    }

    /** Whether some copy had two versions at a time. */
    boolean siblings() {
        return siblings;
    }

    boolean repeated() {
        return repeated;
    }

    void read(int customer, int copy) {
        look(customer, copy);
        compare(copy);
    }

    private void look(int customer, int copy) {
        clocks.set(customer, Seen.of(VersionsExercise.checked(copies.get(copy).versions())));
        seen.set(customer, (BitSet) known.get(copy).clone());
    }

    void write(int customer, int copy) {
        int write = values.size();
        String value = alike ? "tea" : "v" + (write + 1);
        put(customer, copy, value);
        compare(copy);
    }

    /** Reads and writes again and again. */
    void edit(int customer, int copy, int times) {
        for (int i = 0; i < times; i++) {
            look(customer, copy);
            put(customer, copy, "v" + (values.size() + 1));
        }
        compare(copy);
    }

    /** A customer writes again and again without reading. */
    void pile(int customer, int copy, int times) {
        for (int i = 0; i < times; i++) put(customer, copy, "v" + (values.size() + 1));
        compare(copy);
    }

    /** A server outside the story sends its only version, which has replaced all of its earlier ones; then it sends it again. */
    void hearFromFar(int number, int to) {
        String value = "v" + (values.size() + 1);
        before.add((BitSet) far.clone());
        far.set(values.size());
        values.add(value);
        origins.add(origin(value, FAR, number));
        news.add(new News(-1, List.of(new Version(value, FAR, number, Seen.NONE.with(FAR, number - 1))), (BitSet) far.clone()));
        hear(news.getLast(), to, "");
        hear(news.getLast(), to, "old news ");
    }

    /** Everything that was said before comes once more. */
    void tellAllAgain(int to) {
        for (News old : news) if (old.from() != to) hear(old, to, "old news ");
    }

    private void put(int customer, int copy, String value) {
        int write = values.size();
        values.add(value);
        taken[copy]++;
        origins.add(origin(value, "n" + copy, taken[copy]));
        before.add((BitSet) seen.get(customer).clone());
        known.get(copy).set(write);
        known.get(copy).or(seen.get(customer));
        copies.get(copy).write(value, clocks.get(customer));
        var brings = (BitSet) before.get(write).clone();
        brings.set(write);
        int number = taken[copy];
        journal.add(copy, brings, () -> "Write " + number + " on n" + copy + ". Its writer had seen "
                + names(latest(before.get(write))) + ".");
    }

    void tell(int from, int to) {
        var versions = VersionsExercise.checked(copies.get(from).versions());
        news.add(new News(from, versions, (BitSet) known.get(from).clone()));
        hear(news.getLast(), to, "");
    }

    /** Something that was said before comes once more, or to somebody else. */
    void tellAgain(Keyed draws, int to) {
        if (news.isEmpty()) return;
        News old = news.get(draws.nextInt(news.size()));
        if (old.from() == to) return;
        repeated = true;
        hear(old, to, "old news ");
    }

    private void hear(News what, int to, String how) {
        known.get(to).or(what.writes());
        List<Version> theirs = what.versions().stream().map(Story::travelled).toList();
        // A server may list its versions in any order.
        copies.get(to).merge(news.size() % 2 == 0 ? theirs.reversed() : theirs);
        journal.add(to, what.writes(), () -> "n" + to + " hears " + how + "from " + (what.from() < 0 ? FAR : "n" + what.from()) + ".");
        compare(to);
    }

    /** An equal version that is another object, down to its strings, as it is when it has crossed a network. */
    private static Version travelled(Version v) {
        Object value = v.value() instanceof String text ? new String(text) : v.value();
        return new Version(value, new String(v.server()), v.number(), new Seen(v.seen().last()));
    }

    private void compare(int copy) {
        var got = new ArrayList<String>();
        List<Version> versions = VersionsExercise.checked(copies.get(copy).versions());
        for (Version v : versions) got.add(String.valueOf(v.value()));
        got.sort(null);
        TreeSet<Integer> writes = latest(known.get(copy));
        List<String> expected = writes.stream().map(values::get).sorted().toList();
        siblings |= expected.size() > 1;
        if (got.equals(expected)) {
            compareOrigins(copy, writes, versions);
            return;
        }
        var missing = new ArrayList<>(expected);
        got.forEach(missing::remove);
        boolean twice = !alike && got.stream().distinct().count() < got.size();
        String headline = !missing.isEmpty() ? "A version was lost." : twice ? "A version is there twice." : "There is a version too many.";
        Violation found = broken("wrong-versions", headline, "After its latest write(…) or merge(…), n" + copy + " has the wrong versions.")
                .expected(listed(expected, got), listed(got, expected));
        throw explained(found, copy, versions);
    }

    /** Follows one version that is missing or left over. */
    private Violation explained(Violation found, int copy, List<Version> versions) {
        var extra = new ArrayList<>(versions.stream().map(v -> origin(v.value(), v.server(), v.number())).toList());
        for (int write : latest(known.get(copy))) {
            if (extra.remove(origins.get(write))) continue;
            String outcome = extra.stream().filter(origin -> !origins.contains(origin)).findFirst()
                    .map(wrong -> "has " + wrong + " instead of " + origins.get(write))
                    .orElse("lacks " + origins.get(write) + ", which no write known here has replaced");
            return journal.explain(found, copy, List.of(write), "Afterwards, versions() " + outcome + ".");
        }
        if (extra.isEmpty()) return found;
        int write = origins.indexOf(extra.getFirst());
        String has = "Afterwards, versions() has " + extra.getFirst();
        if (write < 0 || !known.get(copy).get(write)) return journal.explain(found, copy, List.of(), has + ", which it was never given.");
        int successor = latest(known.get(copy)).stream().filter(later -> before.get(later).get(write)).findFirst().orElse(-1);
        if (successor < 0) return journal.explain(found, copy, List.of(write), has + " more than once.");
        return journal.explain(found, copy, List.of(write, successor), has + ", although " + origins.get(successor) + " replaces it.");
    }

    /** A long list is shortened to the first of its elements that the other list lacks. */
    private static String listed(List<String> these, List<String> others) {
        if (these.size() <= MOST) return these.toString();
        var more = new ArrayList<>(these);
        others.forEach(more::remove);
        return these.size() + " versions" + (more.isEmpty() ? "" : ", including " + more.getFirst());
    }

    /** A wrong number does harm only after a rare sequence of steps, so it is reported as soon as it appears. */
    private void compareOrigins(int copy, TreeSet<Integer> writes, List<Version> versions) {
        List<String> expected = writes.stream().map(origins::get).sorted().toList();
        List<String> got = versions.stream().map(v -> origin(v.value(), v.server(), v.number())).sorted().toList();
        if (got.equals(expected)) return;
        Violation found = broken("version-wrong-server-or-number", "A version has the wrong server or number.", "versions() on n" + copy
                + " returned the right values, but not with the server and number of their writes.")
                .expected(listed(expected, got), listed(got, expected));
        throw explained(found, copy, versions);
    }

    private static String origin(Object value, String server, int number) {
        return value + " (write " + number + " on " + server + ")";
    }

    /** Of these writes those that none of the others had seen. */
    private TreeSet<Integer> latest(BitSet writes) {
        var latest = (BitSet) writes.clone();
        writes.stream().forEach(write -> latest.andNot(before.get(write)));
        return new TreeSet<>(latest.stream().boxed().toList());
    }

    private String names(TreeSet<Integer> writes) {
        if (writes.size() > MOST) return writes.size() + " versions";
        return writes.isEmpty() ? "nothing" : String.join(", ", writes.stream().map(alike ? origins::get : values::get).toList());
    }
}
