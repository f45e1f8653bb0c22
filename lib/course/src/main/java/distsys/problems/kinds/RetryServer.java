package distsys.problems.kinds;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** A model of lesson 13's durable server, with one flaw in its duplicate filter. */
final class RetryServer {

    enum Flaw {
        TABLE_IN_MEMORY("this server syncs only the number, so a crash empties the table",
                "A duplicate runs again if the crash comes between it and its first copy."),
        NUMBER_IN_MEMORY("this server syncs only the table, so a crash resets the number to its initial value",
                "The crash undoes all earlier calls, and the table keeps their duplicates from running."),
        ONE_PER_CLIENT("this server’s table keeps only the key that was added last for each client",
                "Whenever one of Ann’s calls runs, its key replaces the other’s, whose duplicate then looks new."),
        TWO_ENTRIES("this server’s table keeps only the two keys that were added last",
                "A duplicate looks new once two other keys have been added after its own."),
        FORGETS_ACKNOWLEDGED("when this server runs a client’s #2, it deletes the key of that client’s #1 without a trace",
                "The duplicate of Ann’s #1 looks new if it arrives after her #2.");

        final String rule, consequence;

        Flaw(String rule, String consequence) {
            this.rule = rule;
            this.consequence = consequence;
        }

        boolean needsCrash() {
            return this == TABLE_IN_MEMORY || this == NUMBER_IN_MEMORY;
        }
    }

    /** A request that multiplies the server's number by {@code factor}, and then adds {@code addend}. */
    record Call(String client, int id, int factor, int addend) {

        int applyTo(int number) {
            return number * factor + addend;
        }

        String name() {
            return client + "’s #" + id;
        }

        String effect() {
            return factor == 1 ? "add " + addend : "multiply by " + factor;
        }
    }

    private final Flaw flaw;
    private final int initial;
    private final List<Call> table = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private int number;

    RetryServer(Flaw flaw, int initial) {
        this.flaw = flaw;
        this.initial = initial;
        number = initial;
    }

    void receive(Call call) {
        if (table.contains(call)) return;
        change(call.name(), call.applyTo(number));
        makeRoomFor(call);
        table.add(call);
    }

    void crashAndRestart() {
        if (flaw == Flaw.TABLE_IN_MEMORY) table.clear();
        if (flaw == Flaw.NUMBER_IN_MEMORY && number != initial) change("the crash", initial);
    }

    int number() {
        return number;
    }

    SequencedMap<String, List<?>> state() {
        var rows = new LinkedHashMap<String, List<?>>();
        rows.put("number", List.of(number));
        rows.put("table", table.stream().map(Call::name).toList());
        return rows;
    }

    /** Each value that the number has taken, with its cause. */
    String story() {
        return initial + " → " + String.join(" → ", changes);
    }

    private void makeRoomFor(Call call) {
        if (flaw == Flaw.TWO_ENTRIES && table.size() == 2) table.removeFirst();
        if (flaw == Flaw.ONE_PER_CLIENT || flaw == Flaw.FORGETS_ACKNOWLEDGED && call.id() == 2) {
            table.removeIf(saved -> saved.client().equals(call.client()));
        }
    }

    private void change(String cause, int value) {
        number = value;
        changes.add(value + " (" + cause + ")");
    }
}
