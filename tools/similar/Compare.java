import com.fasterxml.jackson.databind.ObjectMapper;
import de.jplag.JPlag;
import de.jplag.JPlagComparison;
import de.jplag.JPlagResult;
import de.jplag.Match;
import de.jplag.ParsingException;
import de.jplag.Submission;
import de.jplag.Token;
import de.jplag.clustering.ClusteringOptions;
import de.jplag.exceptions.BasecodeException;
import de.jplag.exceptions.ExitException;
import de.jplag.java.JavaLanguage;
import de.jplag.options.JPlagOptions;
import de.jplag.util.FileUtils;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Has JPlag compare the answers to exercises, and writes what it finds as JSON: {@code java -cp JPLAG'S-JARS Compare.java LIBRARY LEAST MOST FOLDER…}.
 * A folder is one exercise's, as distsys.classroom.similar.Texts writes it, and gets a file {@code result.json}. Its {@code authors.json}
 * names the student of each answer: JPlag compares files, and of two students' files only the most similar pair counts.
 *
 * <p>JPlag is under the GPL 3. This file is the only one that uses its classes, and it runs in a process of its own. It does what JPlag's command line
 * does, which Maven Central does not have: see "Using JPlag programmatically" in docs/1.-How-to-Use-JPlag.md of github.com/jplag/JPlag, tag v6.0.0.
 */
final class Compare {

    private static final OnceReading JAVA = new OnceReading();

    private final double least;
    private final int most;
    private final Map<?, ?> authors;

    private Compare(double least, int most, Map<?, ?> authors) {
        this.authors = authors;
        this.least = least;
        this.most = most;
    }

    /** LIBRARY has a Java file for each public class; LEAST is the similarity from 0 to 1 from which on a pair is told, MOST how many of an exercise are. */
    public static void main(String[] args) throws Exception {
        var library = new File(args[0]);
        JAVA.parseTogether(library.getCanonicalFile().listFiles());
        for (int i = 3; i < args.length; i++) {
            Map<?, ?> authors = new ObjectMapper().readValue(new File(args[i], "authors.json"), Map.class);
            var compare = new Compare(Double.parseDouble(args[1]), Integer.parseInt(args[2]), authors);
            new ObjectMapper().writeValue(new File(args[i], "result.json"), compare.found(run(library, new File(args[i])), library.getName() + File.separator));
            System.out.println(args[i]);
        }
    }

    /** Reads the library's files once, not once an exercise. */
    private static final class OnceReading extends JavaLanguage {

        private final Map<Set<File>, List<Token>> known = new HashMap<>();

        /** JPlag sets up a compiler for each call (JavacAdapter.parseFiles), which takes far longer than parsing one file. */
        void parseTogether(File[] files) throws IOException, ParsingException {
            // It also guesses one encoding per call, and the many ASCII files would outvote those that need UTF-8.
            var byEncoding = new HashMap<Charset, Set<File>>();
            for (File file : files) byEncoding.computeIfAbsent(FileUtils.detectCharset(file), _ -> new HashSet<>()).add(file);
            for (Set<File> batch : byEncoding.values()) {
                for (Token token : super.parse(batch, false)) {
                    known.computeIfAbsent(Set.of(token.getFile()), _ -> new ArrayList<>()).add(token);
                }
            }
        }

        @Override public List<Token> parse(Set<File> files, boolean normalize) throws ParsingException {
            List<Token> tokens = known.get(files);
            if (tokens == null) known.put(files, tokens = super.parse(files, normalize));
            return tokens;
        }
    }

    private static JPlagResult run(File library, File exercise) throws ExitException {
        // Old submissions are compared with new ones only, not with each other: "Multiple Root Directories" on the same page.
        var options = new JPlagOptions(JAVA, Set.of(new File(exercise, "class")), Set.of(new File(exercise, "public"), library))
                .withClusteringOptions(new ClusteringOptions().withEnabled(false));
        try {
            return JPlag.run(options.withBaseCodeSubmissionDirectory(new File(exercise, "given")));
        } catch (BasecodeException tooShort) {          // SubmissionSet.java:140: it must be as long as the shortest match
            return JPlag.run(options);
        }
    }

    /** @param library how the names of the library's classes begin: nothing was given of them */
    private Map<String, Object> found(JPlagResult result, String library) {
        var skipped = new TreeMap<String, String>();
        for (Submission s : result.getSubmissions().getInvalidSubmissions()) if (s.isNew()) skipped.put(s.getName(), s.getState().name());
        var own = new TreeMap<String, Integer>();
        var given = new TreeMap<String, List<List<Integer>>>();
        for (Submission s : result.getSubmissions().getSubmissions()) {
            if (s.getName().startsWith(library)) continue;
            own.put(s.getName(), own(s));
            given.put(s.getName(), given(s));
        }
        int shortest = result.getOptions().minimumTokenMatch();
        var ofStudents = new HashMap<Set<String>, JPlagComparison>();
        var nearest = new TreeMap<String, JPlagComparison>();
        for (JPlagComparison c : result.getAllComparisons().stream().sorted(Comparator.comparing(Object::toString)).toList()) {
            if (own(c.firstSubmission()) < shortest || own(c.secondSubmission()) < shortest) continue;
            String first = author(c.firstSubmission()), second = author(c.secondSubmission());
            if (!c.firstSubmission().isNew() || !c.secondSubmission().isNew()) {
                nearest.merge(author(student(c)), c, (a, b) -> share(b) > share(a) ? b : a);
            } else if (!first.equals(second)) {
                ofStudents.merge(Set.of(first, second), c, (a, b) -> b.similarity() > a.similarity() ? b : a);
            }
        }
        var among = new ArrayList<>(ofStudents.values());
        among.sort(Comparator.comparingDouble(JPlagComparison::similarity).reversed());
        return Map.of("skipped", skipped, "own", own, "given", given, "shortest", shortest, "compared", among.size(),
                // nine of ten pairs are less similar, or as much
                "usual", among.isEmpty() ? 0 : among.get(among.size() / 10).similarity(),
                "pairs", told(among, JPlagComparison::similarity), "public", told(List.copyOf(nearest.values()), Compare::share));
    }

    /** The tokens that it does not have from what was given: as Submission.getSimilarityDivisor counts them, which is not public. */
    private static int own(Submission s) {
        return s.getNumberOfTokens() - s.getFiles().size() - (s.hasBaseCodeMatches() ? s.getBaseCodeComparison().getNumberOfMatchedTokens() : 0);
    }

    /** The student; for a public text, its own name. */
    private String author(Submission s) {
        return s.isNew() ? (String) authors.get(s.getName()) : s.getName();
    }

    private static Submission student(JPlagComparison c) {
        return c.firstSubmission().isNew() ? c.firstSubmission() : c.secondSubmission();
    }

    /** How much of the student's answer is in the public text, which may be far longer. */
    private static double share(JPlagComparison c) {
        return c.firstSubmission().isNew() ? c.similarityOfFirst() : c.similarityOfSecond();
    }

    /**
     * The most similar ones, and besides the first one of each student: if thirty have the same answer, their 435 pairs must not hide everybody
     * else's.
     */
    private List<Map<String, Object>> told(List<JPlagComparison> comparisons, ToDoubleFunction<JPlagComparison> similarity) {
        var told = new ArrayList<Map<String, Object>>();
        var seen = new HashSet<String>();
        for (JPlagComparison c : comparisons.stream().filter(c -> similarity.applyAsDouble(c) >= least)
                .sorted(Comparator.comparingDouble(similarity).reversed().thenComparing(JPlagComparison::toString)).toList()) {
            boolean first = seen.add(author(c.firstSubmission())) | seen.add(author(c.secondSubmission()));
            if (first || told.size() < most) told.add(told(c, similarity.applyAsDouble(c), first));
        }
        return told;
    }

    /** The student comes first, or the one whose folder does. @param first whether one of the two is in no pair that is more similar */
    private static Map<String, Object> told(JPlagComparison c, double similarity, boolean first) {
        Submission a = c.firstSubmission(), b = c.secondSubmission();
        boolean turned = a.isNew() == b.isNew() ? a.compareTo(b) > 0 : b.isNew();
        var matches = new ArrayList<List<List<Integer>>>();
        for (Match m : c.matches()) {
            List<Integer> inA = lines(a, m.startOfFirst(), m.length()), inB = lines(b, m.startOfSecond(), m.length());
            matches.add(turned ? List.of(inB, inA) : List.of(inA, inB));
        }
        var told = new LinkedHashMap<String, Object>();
        told.put("first", (turned ? b : a).getName());
        told.put("second", (turned ? a : b).getName());
        told.put("similarity", similarity);
        told.put("ofFirst", turned ? c.similarityOfSecond() : c.similarityOfFirst());
        told.put("ofSecond", turned ? c.similarityOfFirst() : c.similarityOfSecond());
        told.put("shown", first);
        told.put("matches", matches);
        return told;
    }

    private static List<List<Integer>> given(Submission s) {
        if (!s.hasBaseCodeMatches()) return List.of();
        JPlagComparison c = s.getBaseCodeComparison();
        boolean first = c.firstSubmission() == s;
        return c.matches().stream().map(m -> lines(s, first ? m.startOfFirst() : m.startOfSecond(), m.length())).toList();
    }

    /** The first line and the last one, from 1. */
    private static List<Integer> lines(Submission s, int start, int length) {
        List<Token> tokens = s.getTokenList();
        return List.of(tokens.get(start).getLine(), tokens.get(start + length - 1).getLine());
    }
}
