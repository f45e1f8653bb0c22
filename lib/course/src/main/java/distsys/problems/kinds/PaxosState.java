package distsys.problems.kinds;

import static distsys.problems.kinds.FiveServers.MAJORITY;
import static distsys.problems.kinds.FiveServers.SERVERS;
import static distsys.problems.kinds.FiveServers.listed;
import static distsys.problems.kinds.PaxosTable.BALLOTS;
import static distsys.problems.kinds.PaxosTable.MAJORITIES;
import static distsys.problems.kinds.PaxosTable.VALUES;
import static distsys.problems.kinds.TermLog.server;

import distsys.problems.kinds.PaxosTable.Chosen;
import distsys.problems.kinds.PaxosTable.Past;
import distsys.problems.kinds.PaxosTable.Row;
import distsys.see.problem.Choice;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Is a value chosen, what must the next proposer propose, and what can still be chosen (Lamport,
 * "Paxos Made Simple", §2.2)? The table comes from a run. The first answer comes from all runs
 * that end in this table, because the learner is not told which of them it was.
 */
public final class PaxosState implements Generator<PaxosState.Instance> {

    private static final String OWN = "juice";
    private static final List<String> ALL_VALUES =
            Stream.concat(VALUES.stream(), Stream.of(OWN)).toList();

    /** @param heard the majority that answers the next ballot */
    record Instance(PaxosTable table, List<Integer> heard) {}

    /** What a learner can see in a table, without going through its possible pasts. */
    private enum Look { CHOSEN, OPEN, ONE_VALUE_LEFT }

    /** Picks the look first, because most runs choose a value in plain sight. */
    @Override public Instance draw(Random random) {
        Look wanted = Lists.pick(List.of(
                Look.CHOSEN, Look.OPEN, Look.OPEN, Look.ONE_VALUE_LEFT, Look.ONE_VALUE_LEFT),
                random);
        while (true) {
            PaxosTable table = run(random);
            if (!isContested(table) || look(table) != wanted) continue;
            List<List<Integer>> tricky = MAJORITIES.stream()
                    .filter(heard -> misleads(new Instance(table, heard))).toList();
            if (!tricky.isEmpty()) return new Instance(table, Lists.pick(tricky, random));
        }
    }

    /** Few messages get through, so that old values survive beside new ones. */
    private static PaxosTable run(Random random) {
        PaxosTable table = PaxosTable.EMPTY;
        for (int ballot = 1; ballot <= BALLOTS; ballot++) {
            List<Integer> asked = Lists.pick(MAJORITIES, random);
            String value = table.proposal(asked, Lists.pick(VALUES, random));
            List<Integer> reached = Lists.shuffled(asked, random)
                    .subList(0, Lists.pick(List.of(0, 1, 1, 1, 2, 2, 3), random));
            table = table.promising(ballot, asked).accepting(ballot, value, reached);
        }
        return table;
    }

    /** Both values appear, and one is on a majority, so that it looks chosen in every version. */
    private static boolean isContested(PaxosTable table) {
        return VALUES.stream().noneMatch(value -> holders(table, value).isEmpty())
                && holders(table, commonest(table)).size() >= MAJORITY;
    }

    private static Look look(PaxosTable table) {
        if (table.visibleChoice().isPresent()) return Look.CHOSEN;
        return stillPossible(table).size() > 1 ? Look.OPEN : Look.ONE_VALUE_LEFT;
    }

    private static boolean misleads(Instance it) {
        String right = it.table.proposal(it.heard, OWN);
        return !byHighestPromise(it).contains(right) && !byCount(it).equals(List.of(right));
    }

    @Override public Optional<Problem> pose(Instance it) {
        if (!isContested(it.table) || !misleads(it)) return Optional.empty();
        return chosen(it.table).map(chosen -> new Problem()
                .tell("Five servers run Paxos to choose one value. A value is chosen once three "
                        + "servers have accepted it in the same ballot.")
                .tell("Ask.", "A proposer sends its ballot. A server that has promised no higher "
                        + "ballot promises this one, and reports what it last accepted, and in "
                        + "which ballot.")
                .tell("Propose.", "After three promises, it proposes the reported value with the "
                        + "highest ballot, or its own if none was reported. A server accepts "
                        + "unless it has promised a higher ballot. Accepting counts as a promise.")
                .tell("Each proposer so far wanted tea or coffee. They have all stopped, many "
                        + "messages were lost, and none is in flight. The table shows only each "
                        + "server’s highest promise, and the last value that it accepted.")
                .show(figure(it.table)).ask(chosen).ask(proposal(it)).ask(future(it.table)));
    }

    private static Figure figure(PaxosTable table) {
        var rows = new ArrayList<List<?>>();
        rows.add(List.of("server", "promised", "last accepted"));
        for (int at : SERVERS) {
            Row row = table.row(at);
            rows.add(List.of(server(at), row.promised() == 0 ? "nothing" : row.promised(),
                    report(row)));
        }
        return Figure.table(rows);
    }

    /** Empty if the verdict rests on a longer argument than its reason gives. */
    private static Optional<Choice> chosen(PaxosTable table) {
        List<Past> pasts = table.pasts();
        List<Chosen> choices = pasts.stream().flatMap(past -> past.chosen().stream()).toList();
        Look look = look(table);
        boolean isUnknown = !choices.isEmpty() && choices.size() < pasts.size();
        if (look == Look.ONE_VALUE_LEFT && !isUnknown) return Optional.empty();
        String reason = switch (look) {
            case CHOSEN -> plainChoice(table.visibleChoice().orElseThrow());
            case OPEN -> noChoice(table);
            case ONE_VALUE_LEFT -> hiddenChoice(table, choices);
        };
        Choice part = Choice.one("Has a value already been chosen?");
        for (String value : VALUES) {
            boolean isRight = choices.size() == pasts.size()
                    && choices.getFirst().value().equals(value);
            boolean onlyLooksSo = !isRight && value.equals(commonest(table));
            part.option("Yes, " + value, isRight, (onlyLooksSo ? listed(holders(table, value))
                    + " hold " + value + ", but from different ballots. " : "") + reason);
        }
        return Optional.of(part.option("No", choices.isEmpty(), reason)
                .option("The table does not tell us", isUnknown, reason));
    }

    private static String plainChoice(Chosen chosen) {
        return "%s accepted %s in ballot %d, so it is chosen. Later promises do not undo that."
                .formatted(listed(chosen.servers()), chosen.value(), chosen.ballot());
    }

    private static String noChoice(PaxosTable table) {
        return "Once a value is chosen, every later ballot proposes it. But here the next ballot "
                + "would propose " + VALUES.stream().map(value -> value + " after hearing from "
                        + listed(leadingTo(table, value).orElseThrow()))
                        .collect(Collectors.joining(", and "))
                + ". So no value has been chosen.";
    }

    /** Names the choice of which most is left, because that is the easiest to see. */
    private static String hiddenChoice(PaxosTable table, List<Chosen> choices) {
        Chosen chosen = Collections.min(choices,
                Comparator.comparing(it -> overwritten(table, it).size()));
        return ("%s may all have accepted %s in ballot %d, before a later ballot overwrote that at "
                + "%s. Then it is chosen. But the same table also arises if three servers never "
                + "accepted in one ballot.").formatted(listed(chosen.servers()), chosen.value(),
                        chosen.ballot(), listed(overwritten(table, chosen)));
    }

    private static List<Integer> overwritten(PaxosTable table, Chosen chosen) {
        return chosen.servers().stream()
                .filter(server -> table.row(server).ballot() > chosen.ballot()).toList();
    }

    private static Typed proposal(Instance it) {
        Row highest = it.table.highest(it.heard).orElseThrow();
        String rule = "The highest ballot that %s report is %d, with %s."
                .formatted(listed(it.heard), highest.ballot(), highest.value());
        String other = VALUES.get(1 - VALUES.indexOf(highest.value()));
        var wrong = new StringBuilder();
        if (byCount(it).equals(List.of(other))) {
            wrong.append("The most common value need not win. ");
        }
        if (byHighestPromise(it).contains(other)) {
            wrong.append("What counts is the ballot in which a server accepted, not its promise. ");
        }
        if (it.table.proposal(SERVERS, OWN).equals(other)) {
            wrong.append("The proposer knows only what these three report. ");
        }
        return Typed.sequence(("A new proposer wants %s. Its ballot %d gets promises from %s only. "
                        + "Which value does it propose?")
                        .formatted(OWN, BALLOTS + 1, listed(it.heard)), List.of(highest.value()))
                .words(ALL_VALUES).mistake(List.of(other), wrong + rule)
                .mistake(List.of(OWN), "It may use its own value only if none is reported. " + rule)
                .explained("Write down what " + listed(it.heard) + " report.", rule);
    }

    /** The most common reported values. */
    private static List<String> byCount(Instance it) {
        List<String> reports = it.heard.stream().map(at -> it.table.row(at).value()).toList();
        int most = VALUES.stream().mapToInt(value -> Collections.frequency(reports, value))
                .max().orElseThrow();
        return VALUES.stream().filter(value -> Collections.frequency(reports, value) == most)
                .toList();
    }

    /** The reported values whose servers had made the highest promise. */
    private static List<String> byHighestPromise(Instance it) {
        List<Row> reports = it.heard.stream().map(it.table::row).filter(Row::hasAccepted).toList();
        int highest = reports.stream().mapToInt(Row::promised).max().orElse(0);
        return reports.stream().filter(row -> row.promised() == highest).map(Row::value).toList();
    }

    private static Typed future(PaxosTable table) {
        Typed part = Typed.set("Go back to the table. From now on, every proposer wants " + OWN
                + ", and may hear from any three servers. Which values could be chosen, or "
                + "chosen again, in a future ballot?", stillPossible(table)).words(ALL_VALUES);
        ALL_VALUES.forEach(value -> part.member(value, prospects(table, value)));
        return part.explained("For each value, look for three servers whose reports lead to it.",
                ALL_VALUES.stream().map(value -> prospects(table, value))
                        .collect(Collectors.joining("\n")));
    }

    /** One ballot ahead is enough: later ones can only pass on what it was able to propose. */
    private static List<String> stillPossible(PaxosTable table) {
        return ALL_VALUES.stream().filter(value -> leadingTo(table, value).isPresent()).toList();
    }

    private static Optional<List<Integer>> leadingTo(PaxosTable table, String value) {
        return MAJORITIES.stream().filter(heard -> table.proposal(heard, OWN).equals(value))
                .findFirst();
    }

    private static String prospects(PaxosTable table, String value) {
        return leadingTo(table, value)
                .map(heard -> "A proposer that hears from " + listed(heard) + " proposes " + value
                        + ", and a majority can accept it.")
                .orElse(value.equals(OWN)
                        ? "Any three servers report some value, so " + OWN + " is never proposed."
                        : "Among any three servers, the highest reported ballot does not have "
                                + value + ", so " + value + " is never proposed again.");
    }

    private static List<Integer> holders(PaxosTable table, String value) {
        return table.where(row -> row.value().equals(value));
    }

    private static String commonest(PaxosTable table) {
        String first = VALUES.getFirst(), last = VALUES.getLast();
        return holders(table, first).size() > holders(table, last).size() ? first : last;
    }

    private static String report(Row row) {
        return row.hasAccepted() ? row.value() + " in ballot " + row.ballot() : "nothing";
    }
}
