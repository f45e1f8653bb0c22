package distsys.exercise.schema;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.schema.SharedSchema;
import distsys.algo.schema.SharedSchema.Definition;
import distsys.algo.schema.SharedSchema.Known;
import distsys.algo.schema.SharedSchema.Look;
import distsys.algo.swim.Messages;
import distsys.exercise.ChosenCards;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.exercise.schema.Defining.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Write the delegate of a shared schema: what a server does with news, what it tells another, and how it merges what it is told. */
@Asks(id = "32-schema", title = "32 · the shared schema", type = SharedSchema.class, answer = "MySchema",
        explanation = "Each server passes news on once, when it is new to it: so it spreads fast, and ends. What gossip misses, push-pull "
                + "brings later. And as the greater of two definitions wins wherever they meet, the order in which they arrive does not "
                + "matter. What this cannot do is forget a table: lesson 34 asks why.",
        visible = @Runs(seeds = 15, length = 4, nodes = {3, 5, 9}), submission = @Runs(seeds = 150, length = 6, nodes = {3, 5, 9}))
@Stage(id = "rumours", title = "Rumours", in = SchemaStages.class, seeds = 3,
        checks = {"versions", "reaches"},
        shows = "A table and its second version reach both servers",
        task = "Write `hear`. A `Define` makes the table's next version, starting at 1. Store and spread a definition only if "
                + "its table is new or its version is higher. For now, empty `merge`, and return `null` from `localState`.",
        calls = {"case Define(String table, String columns): a client's request",
                "new Definition(table, columns, version, id()): a definition made by this server",
                "tables.get(table), tables.put(table, definition): this server's schema",
                "spread(definition): sends it to a few servers, where it arrives in hear"},
        rules = {@Rule(value = "A Define makes the next version", mutant = "CountsNothing"),
                @Rule(value = "Versions start at 1", mutant = "CountsFromZero"),
                @Rule(value = "A definition names its server", mutant = "NamesTheClient"),
                @Rule(value = "It is spread", mutant = "SpreadsNothing"),
                @Rule(value = "Other servers pass it on", mutant = "KeepsNewsToItself"),
                @Rule(value = "A lower version is ignored", mutant = "BelievesTheLast"),
                @Rule(value = "Old news is not spread", mutant = "NeverSilent")})
@Stage(id = "ties", title = "Ties", in = SchemaStages.class, seeds = 1,
        checks = {"tie", "onlyTies"},
        shows = "Two definitions have version 1, and both servers keep the same one",
        task = "Two servers may define a table at the same moment, even with the same columns. Break ties between equal "
                + "versions, so that all servers keep the same one of the two definitions.",
        calls = {"a.by().compareTo(b.by()): positive if a was made by the server with the greater id"},
        rules = {@Rule(value = "All servers keep the same definition", mutant = "KeepsTheFirst"),
                @Rule(value = "That holds even with the same columns", mutant = "ComparesColumns"),
                @Rule(value = "A lower version still loses", mutant = "AlwaysBreaksTies")})
@Stage(id = "push-pull", title = "Push-pull", in = SchemaStages.class, seeds = 1,
        checks = {"missedChange"},
        shows = "n1 misses a change, and catches up",
        task = "Servers may be cut off or restart. Write `localState`, which returns all your definitions, and `merge`, which "
                + "takes in the partner's. Either side may have the newer definition. Spread only what is news.",
        calls = {"List.copyOf(tables.values()): a copy that later changes do not affect"},
        rules = {@Rule(value = "Push-pull carries the definitions", mutant = "TellsNothing"),
                @Rule(value = "The partner's definition may be newer", mutant = "TakesOnlyUnknown"),
                @Rule(value = "It may be older", mutant = "MergesBlindly"),
                @Rule(value = "Only news is spread", mutant = "SpreadsAllItMerges")})
public final class SchemaExercise implements Exercise {

    @Override public Description view() {
        return ChosenCards.of("{incarnation?server}", ChosenCards.row("tables", "{tables.keys}"),
                ChosenCards.row("orders", "version {tables.orders.version} by {tables.orders.by}"));
    }

    @Override public Search<?, ?> search() {
        return Search.of(SchemaSearch::new).onlyIf(SchemaSearch::isFair).steps(SchemaSearch.STEPS)
                .checking("latest", SchemaSearch::latest).checking("catchesUp", SchemaSearch::catchesUp);
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "The server that a client asks spreads the definition", mutant = "SpreadsNothing"),
            @Rule(value = "A later definition of a table spreads like the first one", mutant = "PassesOnFirstOnly"),
            @Rule(value = "Gossip brings a definition to nearly every server within a few seconds, however many there are",
                    mutant = "KeepsNewsToItself")},
            hints = {
                "Follow the definition from the server that got the Define. Which servers store it, and which pass it on?",
                "Every server passes on what is news to it. A newer definition of a known table is news too.",
                "In hear(…), turn a Define into a Definition with the next version. Put each definition that is new or newer in tables "
                        + "and call spread(…), whichever node made it."})
    @DisplayName("Gossip alone brings a definition to all servers, or all but one, within a few seconds")
    void reaches(Trials<SharedSchema> trials) {
        trials.each(trial -> {
            var run = Defining.of(trial, World.GOSSIP);
            missing(run, run.size() > 3 ? 1 : 0, "although no server was cut off");          // gossip alone may miss one
            changeSpreads(run);
        });
    }

    /** A single definition misses two or three servers now and then. It misses four only if those that hear it don't pass it on. */
    private static void changeSpreads(Defining run) {
        Event asked = run.asked(Defining.CHANGED);
        Definition made = run.known(asked.node().index(), Defining.CHANGED);
        if (run.replaced() == null || made == null) return;
        List<NodeId> without = IntStream.range(0, run.size()).filter(i -> !made.equals(run.known(i, Defining.CHANGED)))
                .mapToObj(run::server).toList();
        if (without.size() <= (run.size() > 3 ? 3 : 0)) return;
        throw broken("change-not-spread", "A change does not spread.",
                "At " + Times.text(asked.time()) + " a client asked " + asked.node() + " to change a "
                + "table. At the end that server has " + words(made) + ", but gossip has not brought this to " + without + ".")
                .in(run.trace(), asked);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Old news does not replace a newer definition", mutant = "BelievesTheLast"),
            @Rule(value = "A new definition has a version one higher than the one it replaces", mutant = "CountsNothing"),
            @Rule(value = "This holds even if the server learned the old one by push-pull", mutant = "CountsWhatItHears"),
            @Rule(value = "It has the next version even if its columns are the same", mutant = "SkipsSameColumns"),
            @Rule(value = "Old news does not replace it when a server joins either", mutant = "BelievesOnJoin"),
            @Rule(value = "The first definition of a table has version 1", mutant = "CountsFromZero"),
            @Rule(value = "by is the server that the client asked", mutant = "NamesTheClient"),
            @Rule(value = "A newer definition replaces an older one, whichever servers they come from", mutant = "ComparesServersFirst")},
            hints = {
                "Follow the table's version and by at the server in the report. Which call of hear(…) or merge(…) last set them?",
                "Every Define makes the next version. A lower version never replaces a higher one, however it arrives.",
                "For a Define, use the version in tables plus one, or 1, and id(). Pass gossip and merge(…) through one method that "
                        + "compares versions first, whatever join is."})
    @DisplayName("A later definition has the next version and stays, whatever is heard last")
    void latest(Trials<SharedSchema> trials) {
        trials.andOnce(trial -> {
            oldNews(trial);
            Drill.nextVersion(trial);
        }).each(trial -> {
            var run = Defining.of(trial, World.WHOLE);
            Event asked = run.asked(Defining.TWICE);
            for (int i = 0; i < run.size(); i++) {
                Definition known = run.known(i, Defining.TWICE);
                if (known == null || "new".equals(known.columns())) continue;
                String twice = asked.node() + " was asked for \"old\" and then, at " + Times.text(asked.time()) + ", for \"new\". ";
                throw broken("earlier-definition-stays", "An earlier definition stays.",
                        twice + "At the end " + run.server(i) + " has " + words(known) + ".")
                        .expected("new", known.columns()).in(run.trace(), asked);
            }
            changed(run, true);
            Event again = run.asked(Defining.REPEATED);
            Definition repeated = run.known(again.node().index(), Defining.REPEATED);
            if (repeated == null || repeated.version() == 2) return;
            throw broken("definition-not-next-version", "A definition does not have the next version.",
                    again.node() + " was asked twice for the same columns. At the "
                    + "end it has " + words(repeated) + ".").expected("version 2", "version " + repeated.version()).in(run.trace(), again);
        });
    }

    /** Old news arrives in each of the three ways. A longer run would repair the damage before anybody looks. */
    private static void oldNews(Trial<SharedSchema> trial) {
        var ways = List.of("by gossip", "by push-pull", "by push-pull, with join = true");
        var questions = new ArrayList<Question>();
        for (int way = 0; way < ways.size(); way++) {
            var old = new Definition("t" + way, "old", 999, NodeId.of(1));
            Object said = way == 0 ? old : new Messages.Exchange(List.of(), List.of(old), way == 2, true);
            Duration at = Duration.ofMillis(300L * (1 + way));
            questions.add(new Question(at, 0, new Definition(old.table(), "new", 1_000, NodeId.of(0))));
            questions.add(new Question(at.plusMillis(50), 0, said));
            questions.add(new Question(at.plusMillis(51), 0, new Look()));
        }
        var run = new Interview(trial, 2, trial.settings().withLatency(Distribution.constant(Duration.ofMillis(5)))
                .withUntil(Duration.ofSeconds(1)), questions);
        for (var answer : run.answers()) {
            if (!(answer.said() instanceof Known(var tables))) continue;
            for (Definition known : tables) {
                if (!"old".equals(known.columns())) continue;
                throw broken("old-news-replaced-newer-definition", "Old news has replaced a newer definition.",
                        "n0 heard of version 1000 of " + known.table()
                        + ". Then version 999 arrived " + ways.get(Integer.parseInt(known.table().substring(1))) + ".")
                        .expected("version 1000", "version " + known.version()).upTo(run.trace(), answer.heard());
            }
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "This holds even if both define the same columns", mutant = "ComparesColumns"),
            @Rule(value = "It holds for any version, however large", mutant = "BoxedVersions"),
            @Rule(value = "If two servers define the same table at the same moment, all end up with the same one of the two",
                    mutant = "KeepsTheFirst")},
            hints = {
                "Compare the two definitions. What does a server with the first do when it hears the second, and the other way round?",
                "Equal versions need a tie-breaker that gives the same winner everywhere, in any order of arrival.",
                "Compare the versions as ints, and if they are equal, compare by() with compareTo(…). Keep the greater definition, in "
                        + "both hear(…) and merge(…)."})
    @DisplayName("If two servers define a table at the same moment, all agree on one of the two")
    void agree(Trials<SharedSchema> trials) {
        trials.ifNever("did two servers know the same table").andOnce(Drill::ties).each(trial -> {
            var run = Defining.of(trial, World.WHOLE);
            trial.saw("two definitions at the same moment");
            if (IntStream.range(0, run.size()).filter(i -> run.known(i, Defining.BOTH) != null).count() > 1) trial.acted();
            disagreement(run, Defining.BOTH);
            disagreement(run, Defining.ALIKE);
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A server that was away learns what it has missed", mutant = "TellsNothing"),
            @Rule(value = "After a restart it learns its own definitions again, too", mutant = "IgnoresItsOwn"),
            @Rule(value = "It learns all tables, however many there are", mutant = "TellsAThousand"),
            @Rule(value = "It learns about tables that it knew and that have changed, too", mutant = "TakesOnlyUnknown"),
            @Rule(value = "The others learn what only it knows, and lose nothing", mutant = "Overwrites")},
            hints = {
                "Find a push-pull after the server is back. What did localState(…) return, and what did merge(…) keep?",
                "Gossip dies out, so push-pull must carry everything. Merging keeps the greater definition of each table, and loses no "
                        + "table.",
                "Return a copy of all values of tables from localState(…). In merge(…), compare each one by version and then by server, "
                        + "even if this server made it."})
    @DisplayName("A server that was cut off or down eventually knows what the others know, and they know what it knows")
    void catchesUp(Trials<SharedSchema> trials) {
        trials.andOnce(trial -> {
            Drill.ownTables(trial);
            Drill.manyTables(trial);
        }).each(trial -> {
            var run = Defining.of(trial, World.AWAY);
            trial.saw(run.crashed() ? "a server that crashes" : "a server that is cut off");
            caughtUp(run);
            changed(run, false);
        });
    }

    static void caughtUp(Defining run) {
        missing(run, 0, "long after all servers could reach each other again");
        for (String table : run.tables()) disagreement(run, table);
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "News that every server knows is not passed on", mutant = "NeverSilent"),
            @Rule(value = "This holds however many tables there are", mutant = "RemembersAHundred"),
            @Rule(value = "What push-pull brings is passed on only if it is news", mutant = "SpreadsAllItMerges")},
            hints = {
                "Look at your calls of spread(…). Did the server already have that definition, or a newer one?",
                "Gossip ends because each server passes a definition on only when it first learns it. An equal definition is not news.",
                "In both hear(…) and merge(…), store and spread a definition exactly when its table is unknown or it is strictly "
                        + "greater than the one in tables."})
    @DisplayName("News that all servers know is not passed on")
    void diesOut(Trials<SharedSchema> trials) {
        trials.ifNever("did your server spread a definition").andOnce(Drill::staleNews).each(trial -> {
            for (World world : List.of(World.GOSSIP, World.WHOLE)) {
                var run = Defining.of(trial, world);
                if (run.isGossip()) trial.acted();
                Event chatter = run.chatter();
                if (chatter == null) continue;
                throw broken("old-news-still-passed", "Old news is still passed on.",
                        "At " + Times.text(chatter.time()) + " " + chatter.node()
                        + " sends gossip about a table, although the last table was changed " + Times.text(run.since(chatter))
                        + " ago.").in(run.trace(), chatter);
            }
        });
    }

    /** So many servers may miss a table. */
    private static void missing(Defining run, int allowed, String though) {
        for (String table : run.tables()) {
            List<NodeId> without = IntStream.range(0, run.size()).filter(i -> run.known(i, table) == null).mapToObj(run::server).toList();
            if (without.size() <= allowed) continue;
            Event asked = run.asked(table);
            throw broken("table-not-known-everywhere", "A table is not known everywhere.",
                    asked.node() + " was asked for the table \"" + table + "\" at "
                    + Times.text(asked.time()) + ". At the end it is unknown to " + without + ", " + though + ".").in(run.trace(), asked);
        }
    }

    private static void disagreement(Defining run, String table) {
        for (int i = 1; i < run.size(); i++) {
            Definition one = run.known(0, table), other = run.known(i, table);
            if (one == null || other == null || one.equals(other)) continue;
            throw broken("two-servers-disagree", "Two servers disagree.", "At the end " + run.server(0) + " has " + words(one) + ", and "
                    + run.server(i) + " has " + words(other) + ".").expected("the same everywhere", "two definitions")
                    .in(run.trace(), run.asked(table));
        }
    }

    /** A table that a server knew was changed there: all have the new definition, with the next version and that server's name. */
    private static void changed(Defining run, boolean exactly) {
        Definition old = run.replaced();
        if (old == null) return;
        Event asked = run.asked(Defining.CHANGED);
        var right = new Definition(Defining.CHANGED, Defining.SECOND, 2, asked.node());
        for (int i = 0; i < run.size(); i++) {
            Definition known = run.known(i, Defining.CHANGED);
            if (known == null || known.equals(right)) continue;
            boolean isOld = !right.columns().equals(known.columns());
            if (!isOld && !exactly) continue;
            throw broken(isOld ? "earlier-definition-stays" : "version-or-server-wrong",
                    isOld ? "An earlier definition stays." : "Its version or its server is wrong.",
                    asked.node() + " knew "
                    + words(old) + ", the only definition so far. At " + Times.text(asked.time()) + " a client asked it for \""
                    + Defining.SECOND + "\". At the end " + run.server(i) + " has " + words(known) + ".")
                    .expected(words(right), words(known)).in(run.trace(), asked);
        }
    }

    static String words(Definition d) {
        if (d == null) return "no definition";
        return d.table() + " with \"" + d.columns() + "\", version " + d.version() + " by " + d.by();
    }
}
