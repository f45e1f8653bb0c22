package distsys.exercise.dynamo;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Version;
import distsys.algo.dynamo.Versions;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;

/** Wrong answers to 56-versions. */
@Mutants(value = "56-versions", shows = {"two versions", "two versions on servers that meet", "news that came again"})
final class VersionsMutants {

    private VersionsMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Versions {
        final String server;
        List<Version> versions = new ArrayList<>();
        int last;

        Base(String server) {
            this.server = server;
        }

        @Override public void write(Object value, Seen seen) {
            int number = number(seen);
            versions.removeIf(v -> has(seen, v));
            versions.add(new Version(value, server, number, seen));
        }

        int number(Seen seen) {
            return ++last;
        }

        boolean has(Seen seen, Version version) {
            return seen.of(version.server()) >= version.number();
        }

        @Override public void merge(List<Version> theirs) {
            for (Version v : theirs) {
                if (versions.contains(v) || versions.stream().anyMatch(w -> has(w.seen(), v))) continue;
                versions.removeIf(w -> has(v.seen(), w));
                versions.add(v);
            }
        }

        @Override public List<Version> versions() {
            return versions;
        }
    }

    @Mutant(value = "the last writer wins", fails = "concurrent", hints = {
            "Which versions had this customer seen? And which of them did the write remove?",
            "A customer who had not seen a version cannot have meant to replace it. Both stay."})
    static final class LastWins extends Base {
        LastWins(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            versions.clear();
            versions.add(new Version(value, server, ++last, seen));
        }
    }

    @Mutant(value = "keeps what was replaced", fails = "replaces", hints = {
            "The customer had read the old version before writing the new one. Why is the old one still there?",
            "Remove a version if seen.of(version.server()) >= version.number()."})
    static final class KeepsAll extends Base {
        KeepsAll(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            versions.add(new Version(value, server, ++last, seen));
        }
    }

    @Mutant(value = "compares numbers as objects, which Java keeps for small ones only", fails = "replaces", hints = {
            "The server had taken many writes by then. What does == compare if both sides are an Integer?",
            "Compare them as int: seen.of(version.server()) >= version.number()."})
    static final class ByIdentity extends Base {
        ByIdentity(String server) { super(server); }

        @Override boolean has(Seen seen, Version version) {
            Integer known = seen.of(version.server()), number = version.number();
            return known > number || known == number;
        }
    }

    @Mutant(value = "counts on from what the customer had seen", fails = "concurrent", hints = {
            "Two customers wrote through the same server. Which numbers did their versions get?",
            "Count this server's writes, not what the customer had seen: every write gets a number that none had before."})
    static final class CountsFromSeen extends Base {
        CountsFromSeen(String server) { super(server); }

        @Override int number(Seen seen) {
            return seen.of(server) + 1;
        }
    }

    @Mutant(value = "keeps one version of each value", fails = "concurrent", hints = {
            "Two customers wrote the same value without knowing of each other. How many versions are there?",
            "A version is its server and its number. Two versions with equal values are still two."})
    static final class OneOfEach extends Base {
        OneOfEach(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            super.write(value, seen);
            for (int i = versions.size() - 2; i >= 0; i--) if (versions.get(i).value().equals(value)) versions.remove(i);
        }
    }

    @Mutant(value = "counts reads, too", fails = "concurrent", hints = {
            "versions() says what the writer of each version had seen. Can that change later?",
            "Return each version with the seen that its write(…) came with."})
    static final class CountsReads extends Base {
        CountsReads(String server) { super(server); }

        @Override int number(Seen seen) {
            return Math.max(last, seen.of(server)) + 1;
        }

        @Override public List<Version> versions() {
            return versions.stream().map(v -> new Version(v.value(), v.server(), v.number(), v.seen().with(server, last + 1))).toList();
        }
    }

    @Mutant(value = "compares the clocks beside the versions, as the paper does", fails = "concurrent", hints = {
            "Each new version contains the server's latest number. Does that mean that its writer had seen the write before it?",
            "Compare a version's server and number with what the other one's writer had seen, not clock with clock."})
    static final class PlainClocks extends Base {
        PlainClocks(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            Version written = new Version(value, server, ++last, seen);
            versions.removeIf(v -> written.clock().and(v.clock()).equals(written.clock()));
            versions.add(written);
        }
    }

    @Mutant(value = "puts the others' versions in the place of its own", fails = "meet", hints = {
            "What did this server have before it heard from the other one?",
            "Put both lists together, and then remove what was replaced."})
    static final class TakesTheirs extends Base {
        TakesTheirs(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            versions = new ArrayList<>(theirs);
        }
    }

    @Mutant(value = "takes back what was replaced here", fails = "late", hints = {
            "The other server sent a version that had been replaced here. How can you tell?",
            "Leave out a version if some b is here with b.seen().of(version.server()) >= version.number()."})
    static final class TakesBack extends Base {
        TakesBack(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            for (Version v : theirs) {
                if (versions.contains(v)) continue;
                versions.removeIf(w -> has(v.seen(), w));
                versions.add(v);
            }
        }
    }

    @Mutant(value = "does not drop what the others have replaced", fails = "meet", hints = {
            "The other server sent a version whose writer had seen yours. What happens to yours?",
            "Compare both ways: what arrives can replace what is here, too."})
    static final class KeepsOwn extends Base {
        KeepsOwn(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            for (Version v : theirs) {
                if (!versions.contains(v) && versions.stream().noneMatch(w -> has(w.seen(), v))) versions.add(v);
            }
        }
    }

    @Mutant(value = "keeps clocks short: the two servers that wrote most", fails = "meet", hints = {
            "What had the writer of this version seen, and what does the version say about it?",
            "Keep seen as it came. An entry that is left out makes a replaced version look new."})
    static final class ShortClocks extends Base {
        ShortClocks(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            Seen shorter = Seen.NONE;
            var most = seen.last().entrySet().stream().sorted((a, b) -> b.getValue() - a.getValue()).limit(2).toList();
            for (var entry : most) shorter = shorter.with(entry.getKey(), entry.getValue());
            super.write(value, shorter);
        }
    }

    @Mutant(value = "does not notice that it has a version already", fails = "late", hints = {
            "The same version arrived a second time. How often is it in your list?",
            "Add a version only if the list does not contain it yet. Compare with equals(…): what has travelled is another object."})
    static final class Twice extends Base {
        Twice(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            for (Version v : theirs) {
                if (versions.stream().anyMatch(w -> has(w.seen(), v))) continue;
                versions.removeIf(w -> has(v.seen(), w));
                versions.add(v);
            }
        }
    }

    @Mutant(value = "compares the names of servers with ==", fails = "late", hints = {
            "The same version arrived a second time. How often is it in your list?",
            "Add a version only if the list does not contain it yet. Compare with equals(…): what has travelled is another object."})
    static final class SameObject extends Base {
        SameObject(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            var again = theirs.stream().filter(versions::contains)
                    .filter(v -> versions.stream().noneMatch(w -> w.server() == v.server() && w.number() == v.number())).toList();
            versions.addAll(again);
            super.merge(theirs);
        }
    }

    @Mutant(value = "takes a version for old news if it has a later one of the same server", fails = "meet", hints = {
            "A version is missing. Had the writer of any other version seen it?",
            "Versions arrive in any order, and a later write of a server need not replace an earlier one. Only seen() says what it does."})
    static final class SkipsEarlier extends Base {
        SkipsEarlier(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            for (Version v : theirs) if (!has(Seen.of(versions), v)) super.merge(List.of(v));
        }
    }

    @Mutant(value = "counts on from the largest number of any server", fails = "meet", hints = {
            "How many writes had this server taken, and which number did the new version get?",
            "Count the writes on this server, and only those, including the ones that have been replaced since."})
    static final class CountsAllServers extends Base {
        CountsAllServers(String server) { super(server); }

        @Override int number(Seen seen) {
            return Seen.of(versions).last().values().stream().max(Integer::compare).orElse(0) + 1;
        }
    }

    @Mutant(value = "counts on from those of its own versions that are left", fails = "meet", hints = {
            "How many writes had this server taken, and which number did the new version get?",
            "Count the writes on this server, and only those, including the ones that have been replaced since."})
    static final class CountsSurvivors extends Base {
        CountsSurvivors(String server) { super(server); }

        @Override int number(Seen seen) {
            return versions.stream().filter(v -> v.server().equals(server)).mapToInt(Version::number).max().orElse(0) + 1;
        }
    }

    @Mutant(value = "keeps at most a hundred versions", fails = "concurrent", hints = {
            "How many versions should there be? Had any writer seen the one that is missing?",
            "There is no limit to the number of versions. Remove one only if another version's writer had seen it."})
    static final class KeepsAHundred extends Base {
        KeepsAHundred(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            super.write(value, seen);
            if (versions.size() > 100) versions.removeFirst();
        }
    }

    @Mutant(value = "keeps at most ten servers in a clock, as Dynamo does", fails = "meet", hints = {
            "What had the writer of this version seen, and what does the version say about it?",
            "Keep seen as it came. An entry that is left out makes a replaced version look new."})
    static final class PrunesClocks extends Base {
        PrunesClocks(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            var shorter = new TreeMap<>(seen.last());
            while (shorter.size() > 10) shorter.pollLastEntry();
            super.write(value, new Seen(shorter));
        }
    }

    @Mutant(value = "tells versions apart by server + number, as one text", fails = "meet", hints = {
            "Look at the server and number of the missing version. Could your code take another version for the same one?",
            "Write 11 on n1 and write 1 on n11 both give \"n111\". Compare the server and the number separately."})
    static final class JoinsNameAndNumber extends Base {
        JoinsNameAndNumber(String server) { super(server); }

        @Override public void merge(List<Version> theirs) {
            super.merge(theirs);
            var ids = new HashSet<String>();
            versions.removeIf(v -> !ids.add(v.server() + v.number()));
        }
    }

    @Mutant(value = "recognizes only the last 200 writes of a server as replaced", fails = "late", hints = {
            "The version that came back was replaced long ago. How does your code know which versions were replaced?",
            "You need no list of them. Leave out a version if some b is here with b.seen().of(version.server()) >= version.number()."})
    static final class ForgetsTheReplaced extends Base {
        ForgetsTheReplaced(String server) { super(server); }

        @Override boolean has(Seen seen, Version version) {
            return super.has(seen, version) && seen.of(version.server()) - version.number() < 200;
        }
    }

    @Mutant(value = "keeps what was seen in 16 bits", fails = "late", hints = {
            "Look at the numbers of the last writes in this run. What does your code assume about them?",
            "The number of a write can be large. Compare the numbers as int values."})
    static final class ShortNumbers extends Base {
        ShortNumbers(String server) { super(server); }

        @Override boolean has(Seen seen, Version version) {
            return (short) seen.of(version.server()) >= version.number();
        }
    }

    @Right("keeps every version, and works out on each read which ones were replaced")
    static final class KeepsHistory extends Base {
        KeepsHistory(String server) { super(server); }

        @Override public void write(Object value, Seen seen) {
            versions.add(new Version(value, server, number(seen), seen));
        }

        @Override public void merge(List<Version> theirs) {
            for (Version v : theirs) if (!versions.contains(v)) versions.add(v);
        }

        @Override public List<Version> versions() {
            return versions.stream().filter(v -> versions.stream().noneMatch(w -> has(w.seen(), v))).toList();
        }
    }

    // These break one rule of a stage each.

    static final class CountsFromZero extends Base {
        CountsFromZero(String server) {
            super(server);
        }

        @Override int number(Seen seen) {
            return last++;
        }
    }

    static final class CountsTheList extends Base {
        CountsTheList(String server) {
            super(server);
        }

        @Override int number(Seen seen) {
            return versions.size() + 1;
        }
    }

    static final class DropsContext extends Base {
        DropsContext(String server) {
            super(server);
        }

        @Override public void write(Object value, Seen seen) {
            versions.removeIf(v -> has(seen, v));
            super.write(value, Seen.NONE);
        }
    }

    static final class RemovesOne extends Base {
        RemovesOne(String server) {
            super(server);
        }

        @Override public void write(Object value, Seen seen) {
            versions.stream().filter(v -> has(seen, v)).findFirst().ifPresent(versions::remove);
            versions.add(new Version(value, server, number(seen), seen));
        }
    }

    static final class AsksAboutItself extends Base {
        AsksAboutItself(String server) {
            super(server);
        }

        @Override public void write(Object value, Seen seen) {
            versions.removeIf(v -> seen.of(server) >= v.number());
            versions.add(new Version(value, server, number(seen), seen));
        }
    }
}
