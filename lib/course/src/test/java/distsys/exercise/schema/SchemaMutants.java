package distsys.exercise.schema;

import distsys.algo.schema.SharedSchema;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/** Wrong delegates. */
@Mutants(value = "32-schema", shows = {"two definitions at the same moment", "a server that crashes", "a server that is cut off"})
final class SchemaMutants {

    private SchemaMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends SharedSchema {

        @Override protected void hear(NodeId from, Word word) {
            switch (word) {
                case Define(String table, String columns) -> take(new Definition(table, columns, next(table), by(from)));
                case Definition news -> take(news);
            }
        }

        NodeId by(NodeId client) {
            return id();
        }

        int next(String table) {
            return tables.containsKey(table) ? tables.get(table).version() + 1 : 1;
        }

        void take(Definition heard) {
            Definition known = tables.get(heard.table());
            if (known != null && !replaces(heard, known)) {
                stale(heard);
                return;
            }
            tables.put(heard.table(), heard);
            tell(heard);
        }

        void tell(Definition heard) {
            spread(heard);
        }

        void stale(Definition heard) {}

        boolean replaces(Definition heard, Definition known) {
            if (heard.version() != known.version()) return heard.version() > known.version();
            return heard.by().compareTo(known.by()) > 0;
        }

        @Override protected List<Definition> localState(boolean join) {
            return List.copyOf(tables.values());
        }

        @Override protected void merge(List<Definition> remote, boolean join) {
            remote.forEach(this::take);
        }
    }

    @Mutant(value = "leaves it all to push-pull", fails = "reaches", hints = {
            "A client has asked one server for a table. Which message tells the other servers about it?",
            "Call spread(definition) when you put a new definition into tables."})
    static final class SpreadsNothing extends Base {
        @Override void tell(Definition heard) {}
    }

    @Mutant(value = "tells the others only what a client has asked it for", fails = "reaches", hints = {
            "Some servers never hear of the table. The first server sends it a few times only: which others could pass it on?",
            "A server that hears of a definition for the first time calls spread(…), too."})
    static final class KeepsNewsToItself extends Base {
        @Override void tell(Definition heard) {
            if (heard.by().equals(id())) spread(heard);
        }
    }

    @Mutant(value = "believes whatever it hears last", fails = "latest", hints = {
            "Old gossip may arrive after new. How can your server tell which is which?",
            "Before you put a definition into tables, compare its version with that of the one you have: the higher one stays."})
    static final class BelievesTheLast extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            return !heard.equals(known);
        }
    }

    @Mutant(value = "gives every definition version 1", fails = "latest", hints = {
            "Which version had the table before, and which one does the new definition get?",
            "For a table that is in tables, take the version there and add 1."})
    static final class CountsNothing extends Base {
        @Override int next(String table) {
            return 1;
        }
    }

    @Mutant(value = "counts versions from 0", fails = "latest", hints = {
            "Which version does the first definition of a table get?",
            "A table that is not in tables yet begins with version 1, not 0."})
    static final class CountsFromZero extends Base {
        @Override int next(String table) {
            return tables.containsKey(table) ? tables.get(table).version() + 1 : 0;
        }
    }

    @Mutant(value = "counts one version for all tables", fails = "latest", hints = {
            "The version has grown by more than 1. Which other tables were defined in the meantime?",
            "Each table has versions of its own: add 1 to the version of this table, not to a number that all tables share."})
    static final class CountsAllTables extends Base {
        @Override int next(String table) {
            return tables.values().stream().mapToInt(Definition::version).max().orElse(0) + 1;
        }
    }

    @Mutant(value = "names the client in by", fails = "latest", hints = {
            "Whose name is in by? Two servers that the same client asks would have the same one there.",
            "by is the server that the client asked: id(), not from."})
    static final class NamesTheClient extends Base {
        @Override NodeId by(NodeId client) {
            return client;
        }
    }

    @Mutant(value = "compares the servers before the versions", fails = "latest", hints = {
            "The new definition has the higher version, and still loses. What does your rule compare first?",
            "Compare versions first, and by only if the versions are equal."})
    static final class ComparesServersFirst extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            int servers = heard.by().compareTo(known.by());
            return servers != 0 ? servers > 0 : heard.version() > known.version();
        }
    }

    @Mutant(value = "between equal versions the one that it knew first stays", fails = "agree", hints = {
            "Two servers define the table at the same moment, so both definitions have the same version. Which one does each server keep?",
            "Equal versions need a rule with the same winner on every server, whichever arrived first and whichever is its own: the "
                    + "greater by, for example. NodeId has compareTo."})
    static final class KeepsTheFirst extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            return heard.version() > known.version();
        }
    }

    @Mutant(value = "between equal versions its own stays", fails = "agree", hints = {
            "Two servers define the table at the same moment, so both definitions have the same version. Which one does each server keep?",
            "Equal versions need a rule with the same winner on every server, whichever arrived first and whichever is its own: the "
                    + "greater by, for example. NodeId has compareTo."})
    static final class PrefersItsOwn extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            if (heard.version() != known.version()) return heard.version() > known.version();
            return !known.by().equals(id()) && super.replaces(heard, known);
        }
    }

    @Mutant(value = "tells nothing when two servers exchange all they know", fails = "catchesUp", hints = {
            "Gossip about a table ends after a second or two. A server was away for longer: how does it learn about the table?",
            "localState(…) returns all definitions that this server has, and merge(…) takes in those of another one."})
    static final class TellsNothing extends Base {
        @Override protected List<Definition> localState(boolean join) {
            return null;
        }
    }

    @Mutant(value = "takes the other’s map in place of its own", fails = "catchesUp", hints = {
            "Two servers exchange what they know, and each has a table that the other lacks. What is left of your own tables after "
                    + "merge(…)?",
            "Go through the definitions that have come, and treat each like news. Never clear your own map."})
    static final class Overwrites extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            tables.clear();
            for (Definition d : remote) tables.put(d.table(), d);
        }
    }

    @Mutant(value = "puts whatever another server has over its own", fails = "catchesUp", hints = {
            "A server comes back with an old definition, and another one merges it. Which of the two definitions is newer?",
            "merge(…) needs the same comparison as hear(…): a definition replaces yours only if it is newer."})
    static final class MergesBlindly extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            for (Definition d : remote) tables.put(d.table(), d);
        }
    }

    @Mutant(value = "merges only tables that it does not know", fails = "catchesUp", hints = {
            "The server knew the table, which changed while it was away. What does merge(…) do with the new definition?",
            "merge(…) also replaces a definition that you have, if the other one is newer."})
    static final class TakesOnlyUnknown extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            for (Definition d : remote) if (!tables.containsKey(d.table())) take(d);
        }
    }

    @Mutant(value = "merges only when a server joins", fails = "catchesUp", hints = {
            "A server that was only cut off has never stopped running. Is join true when it exchanges what it knows with another one?",
            "Merge in any case: join only tells you why you are asked."})
    static final class MergesOnJoin extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            if (join) super.merge(remote, true);
        }
    }

    @Mutant(value = "tells others only of the tables that it was asked for itself", fails = "catchesUp", hints = {
            "The returning server talks to another server than the one that the client asked for this table. What does that one tell it?",
            "localState(…) returns every definition in tables, whichever server it came from."})
    static final class TellsItsOwn extends Base {
        @Override protected List<Definition> localState(boolean join) {
            return tables.values().stream().filter(d -> d.by().equals(id())).toList();
        }
    }

    @Mutant(value = "passes on what it has known for long", fails = "diesOut", hints = {
            "When is a definition no longer news?",
            "Call spread(…) only if the definition has changed tables on this server."})
    static final class NeverSilent extends Base {
        @Override void stale(Definition heard) {
            spread(heard);
        }
    }

    @Mutant(value = "spreads all that push-pull brings", fails = "diesOut", hints = {
            "Every 5 s two servers exchange everything they know. How much of it is news?",
            "In merge(…), call spread(…) only for a definition that has changed tables on this server."})
    static final class SpreadsAllItMerges extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            remote.forEach(this::take);
            remote.forEach(this::spread);
        }
    }

    @Mutant(value = "between equal versions only the columns decide", fails = "agree", hints = {
            "The two definitions have the same version and the same columns. In what do they differ, and does your rule look at that?",
            "The whole Definition must be the same on all servers. Between equal versions, compare by."})
    static final class ComparesColumns extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            if (heard.version() != known.version()) return heard.version() > known.version();
            return heard.columns().compareTo(known.columns()) > 0;
        }
    }

    /** For the stage on ties: the greater id wins even with a lower version. */
    static final class AlwaysBreaksTies extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            return heard.version() > known.version() || heard.by().compareTo(known.by()) > 0;
        }
    }

    @Mutant(value = "ignores a Define with the columns that the table has", fails = "latest", hints = {
            "A client asked for the columns that the table already had. What if another server has changed them in the meantime?",
            "Every Define makes a new definition, with the next version."})
    static final class SkipsSameColumns extends Base {
        @Override protected void hear(NodeId from, Word word) {
            if (word instanceof Define(String table, String columns) && tables.containsKey(table)
                    && tables.get(table).columns().equals(columns)) {
                return;
            }
            super.hear(from, word);
        }
    }

    @Mutant(value = "takes whatever the other server has when one of them joins", fails = "latest", hints = {
            "An older definition arrived by push-pull. What does merge(…) compare before it takes one?",
            "join is true on both sides, and either may have the older definition. Compare versions in any case."})
    static final class BelievesOnJoin extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            if (join) remote.forEach(d -> tables.put(d.table(), d)); else super.merge(remote, false);
        }
    }

    @Mutant(value = "passes on new tables, but not changes that it hears of", fails = "reaches", hints = {
            "A table that all servers knew has changed. Which servers pass the change on?",
            "Call spread(…) whenever a definition changes tables, not only when the table is new."})
    static final class PassesOnFirstOnly extends Base {
        @Override void tell(Definition heard) {
            if (heard.version() == 1 || heard.by().equals(id())) spread(heard);
        }
    }

    @Mutant(value = "keeps the versions in a map that push-pull does not update", fails = "latest", hints = {
            "The server learned the old definition by push-pull. Where does it look up the version?",
            "Take the version from tables, which holds what came by gossip and by push-pull alike."})
    static final class CountsWhatItHears extends Base {
        private final Map<String, Integer> versions = new HashMap<>();

        @Override protected void hear(NodeId from, Word word) {
            super.hear(from, word);
            if (word instanceof Definition heard) versions.merge(heard.table(), heard.version(), Math::max);
        }

        @Override int next(String table) {
            return versions.merge(table, 1, Integer::sum);
        }
    }

    @Mutant(value = "compares boxed versions with !=", fails = "agree", hints = {
            "Both definitions have the same version, and it is a large one. How do you compare the two numbers?",
            "Above 127, != on two Integer objects compares the objects, not the numbers. Use int."})
    static final class BoxedVersions extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            Integer later = heard.version(), earlier = known.version();
            return later != earlier ? later > earlier : super.replaces(heard, known);
        }
    }

    @Mutant(value = "takes no definition from others that it has made itself", fails = "catchesUp", hints = {
            "The server made this definition before it crashed. Does it still have it afterwards?",
            "Treat a definition with your own id() in by like any other: a restart empties tables."})
    static final class IgnoresItsOwn extends Base {
        @Override protected void merge(List<Definition> remote, boolean join) {
            super.merge(remote.stream().filter(d -> !d.by().equals(id())).toList(), join);
        }
    }

    @Mutant(value = "tells others of at most 1,000 tables", fails = "catchesUp", hints = {
            "The server has very many tables, and none of them is new. Which ones does localState(…) return?",
            "Return all of tables.values(), however many and however old they are."})
    static final class TellsAThousand extends Base {
        @Override protected List<Definition> localState(boolean join) {
            return tables.values().stream().limit(1_000).toList();
        }
    }

    @Mutant(value = "recognizes only the last 100 definitions that it has spread", fails = "diesOut", hints = {
            "The server has many tables, and hears again of one that it has. How does it decide what is news?",
            "A definition is news only if it changes tables. You need no list of what you have spread."})
    static final class RemembersAHundred extends Base {
        private final SequencedSet<Definition> told = new LinkedHashSet<>();

        @Override void tell(Definition heard) {
            if (told.add(heard)) spread(heard);
            if (told.size() > 100) told.removeFirst();
        }

        @Override void stale(Definition heard) {
            if (heard.equals(tables.get(heard.table()))) tell(heard);
        }
    }

    @Right("breaks ties by the columns and then by name, and does not spread what push-pull brings")
    static final class Otherwise extends Base {
        @Override boolean replaces(Definition heard, Definition known) {
            if (heard.version() != known.version()) return heard.version() > known.version();
            return (heard.columns() + " " + heard.by()).compareTo(known.columns() + " " + known.by()) < 0;
        }

        @Override protected void merge(List<Definition> remote, boolean join) {
            for (Definition d : remote) tables.merge(d.table(), d, (known, heard) -> replaces(heard, known) ? heard : known);
        }
    }
}
