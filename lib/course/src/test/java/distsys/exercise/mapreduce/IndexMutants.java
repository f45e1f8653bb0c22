package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Pair;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 21-index. */
@Mutants(value = "21-index", shows = "a word twice in a document")
final class IndexMutants {

    private IndexMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    static class Base implements Job<String> {
        @Override public List<Pair<String>> map(String name, String text) {
            return Arrays.stream(text.split(" ")).map(word -> new Pair<>(word, name)).toList();
        }

        @Override public List<String> reduce(String word, List<String> documents) {
            var each = new TreeSet<>(documents);
            return each.size() < 2 ? List.of() : List.copyOf(each);
        }

        @Override public List<String> combine(String word, List<String> documents) {
            return List.copyOf(new TreeSet<>(documents));
        }

        @Override public int partition(String word, int parts) {
            return word.charAt(0) % parts;
        }
    }

    @Mutant(value = "names a document as often as the word is in it", fails = "index", hints = {
            "A document has the word twice. How often does the index name it?",
            "Put the names into a TreeSet first: it has each of them once, in order."})
    static final class Often extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            return new TreeSet<>(documents).size() < 2 ? List.of() : documents.stream().sorted().toList();
        }
    }

    @Mutant(value = "names the documents as they come", fails = "index", hints = {
            "The right documents are there. What did the text say about their order?",
            "Sort the names: pairs arrive in any order."})
    static final class AsTheyCome extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            List<String> each = documents.stream().distinct().toList();
            return each.size() < 2 ? List.of() : each;
        }
    }

    @Mutant(value = "keeps words that one document has", fails = "index", hints = {
            "How many documents contain this word? What should happen to a word like that?",
            "If only one document is left when duplicates are gone, return List.of()."})
    static final class KeepsAll extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            return List.copyOf(new TreeSet<>(documents));
        }
    }

    @Mutant(value = "counts the values and not the documents", fails = "index", hints = {
            "One document contains this word twice. Did reduce count documents, or occurrences?",
            "Remove duplicates first, and count then."})
    static final class CountsValues extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            return documents.size() < 2 ? List.of() : List.copyOf(new TreeSet<>(documents));
        }
    }

    @Mutant(value = "takes a reduce that leaves something out for the combiner", fails = "combined", hints = {
            "A word has disappeared that several documents contain. How many of them does one worker see?",
            "combine may drop duplicates, but not a name that other workers may need to complete the list."})
    static final class ReduceCombines extends Base {
        @Override public List<String> combine(String word, List<String> documents) {
            return reduce(word, documents);
        }
    }

    @Mutant(value = "combines nothing", fails = "combined", hints = {
            "A document has a word twice. What does your combine return for it?",
            "Return each name once: List.copyOf(new TreeSet<>(documents))."})
    static final class NoCombiner extends Base {
        @Override public List<String> combine(String word, List<String> documents) {
            return documents;
        }
    }

    @Mutant(value = "partitions by a hash that differs from process to process", fails = "parts", hints = {
            "Two workers sent the same letter to different parts. What does your partition use besides the word?",
            "Compute the part from word.charAt(0) and parts only: identity hash codes and random numbers differ from worker to worker."})
    static final class OwnHash extends Base {
        private final Object salt = new Object();

        @Override public int partition(String word, int parts) {
            return Math.floorMod(31 * word.charAt(0) + System.identityHashCode(salt), parts);
        }
    }

    @Mutant(value = "gives the parts words in turn", fails = "parts", hints = {
            "The part depends on how often your method has been called. Do all workers make the same calls?",
            "Compute the part from the word alone, without a field."})
    static final class InTurn extends Base {
        private int next;

        @Override public int partition(String word, int parts) {
            return next++ % parts;
        }
    }

    @Mutant(value = "partitions by the whole word", fails = "parts", hints = {
            "Two words begin with the same letter. What else do you use to choose the part?",
            "Use the first letter only: word.charAt(0) % parts."})
    static final class WholeWord extends Base {
        @Override public int partition(String word, int parts) {
            return Math.floorMod(word.hashCode(), parts);
        }
    }

    @Mutant(value = "puts all into one part", fails = "parts", hints = {
            "All words go to one part. How many workers have something to reduce?",
            "Let different letters go to different parts, for example by the remainder of word.charAt(0) divided by parts."})
    static final class OnePart extends Base {
        @Override public int partition(String word, int parts) {
            return 0;
        }
    }

    @Mutant(value = "remembers which words it has seen", fails = "again", hints = {
            "A worker has seen these words before, and now leaves them out. Who still needs the pairs?",
            "Keep nothing in fields: what map returns may depend on its parameters only."})
    static final class Remembers extends Base {
        private final Set<String> seen = new TreeSet<>();

        @Override public List<Pair<String>> map(String name, String text) {
            var pairs = new ArrayList<Pair<String>>();
            for (String word : text.split(" ")) if (seen.add(word + " " + name)) pairs.add(new Pair<>(word, name));
            return pairs;
        }
    }

    @Mutant(value = "numbers its parts from 1", fails = "parts", hints = {
            "Which numbers may a part have?",
            "Parts are numbered from 0. The remainder of a division by parts is never larger than parts - 1."})
    static final class FromOne extends Base {
        @Override public int partition(String word, int parts) {
            return 1 + word.charAt(0) % parts;
        }
    }

    @Mutant(value = "compares names with ==", fails = "index", hints = {
            "Two names look the same, and your method takes them for different ones. How does it compare them?",
            "Compare strings with equals: a name that comes from another worker is a different object."})
    static final class Identity extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            var each = new ArrayList<String>();
            for (String name : documents.stream().sorted().toList()) {
                if (each.isEmpty() || each.getLast() != name) each.add(name);
            }
            return each.size() < 2 ? List.of() : each;
        }
    }

    @Mutant(value = "collects the names in a field", fails = "again", hints = {
            "This worker has reduced other words before. What is left of them?",
            "Create the set inside reduce, not in a field."})
    static final class KeepsSet extends Base {
        private final Set<String> each = new TreeSet<>();

        @Override public List<String> reduce(String word, List<String> documents) {
            each.addAll(documents);
            return each.size() < 2 ? List.of() : List.copyOf(each);
        }
    }

    @Mutant(value = "splits the text at every character that is not a plain letter", fails = "index", hints = {
            "Look for the word of the report in the documents. Where does your map think that a word ends?",
            "Only a space ends a word: use text.split(\" \")."})
    static final class OnlyLetters extends Base {
        @Override public List<Pair<String>> map(String name, String text) {
            return Arrays.stream(text.split("\\W+")).map(word -> new Pair<>(word, name)).toList();
        }
    }

    @Mutant(value = "always divides the alphabet into two parts", fails = "parts", hints = {
            "How many parts are there in this call, and which numbers may they have?",
            "Your formula must work for any number of parts. The remainder of a division by parts does."})
    static final class TwoHalves extends Base {
        @Override public int partition(String word, int parts) {
            return word.charAt(0) < 'n' ? 0 : 1;
        }
    }

    @Mutant(value = "maps the first 1,000 words of a document", fails = "index", hints = {
            "A word near the end of a long document is missing. How far does your map read?",
            "Make a pair for every word of the text."})
    static final class FirstWords extends Base {
        @Override public List<Pair<String>> map(String name, String text) {
            return super.map(name, text).stream().limit(1_000).toList();
        }
    }

    @Mutant(value = "names at most 100 documents", fails = "index", hints = {
            "Very many documents contain this word. How many of them does your reduce return?",
            "Return every name once, however many there are."})
    static final class FirstNames extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            return super.reduce(word, documents).stream().limit(100).toList();
        }
    }

    @Mutant(value = "divides the letters from a to z among the parts, and knows no others", fails = "parts", hints = {
            "Look at the first letter of the word. Is it between a and z?",
            "The remainder of a division by parts is in range for any letter: word.charAt(0) % parts."})
    static final class UpToZ extends Base {
        @Override public int partition(String word, int parts) {
            return (word.charAt(0) - 'a') * parts / 26;
        }
    }

    @Mutant(value = "keeps the first result for each word", fails = "again", hints = {
            "This worker has reduced the same word before, with other documents. Which of the two results did it return?",
            "Keep no results in fields: compute each one from the parameters."})
    static final class Memoizes extends Base {
        private final Map<String, List<String>> known = new TreeMap<>();

        @Override public List<String> reduce(String word, List<String> documents) {
            return known.computeIfAbsent(word, _ -> super.reduce(word, documents));
        }
    }

    @Right("relies on the order of the values, and on combine getting those of a single document")
    static final class Trusting extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            var each = new ArrayList<String>();
            for (String name : documents) if (each.isEmpty() || !each.getLast().equals(name)) each.add(name);
            return each.size() < 2 ? List.of() : each.stream().sorted().toList();
        }

        @Override public List<String> combine(String word, List<String> documents) {
            if (Set.copyOf(documents).size() > 1) throw new IllegalArgumentException("values of several documents");
            return List.of(documents.getFirst());
        }
    }

    // Each of the following breaks one rule of a stage.

    static final class FirstTwo extends Base {
        @Override public List<String> reduce(String word, List<String> documents) {
            return super.reduce(word, documents).stream().limit(2).toList();
        }
    }

    static final class SendsOnce extends Base {
        private final Set<String> sent = new TreeSet<>();

        @Override public List<String> combine(String word, List<String> documents) {
            return documents.stream().filter(name -> sent.add(word + " " + name)).toList();
        }
    }

    static final class ByArrival extends Base {
        private final Map<Character, Integer> numbers = new TreeMap<>();

        @Override public int partition(String word, int parts) {
            numbers.putIfAbsent(word.charAt(0), numbers.size());
            return numbers.get(word.charAt(0)) % parts;
        }
    }
}
