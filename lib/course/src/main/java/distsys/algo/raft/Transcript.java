package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What happened, in lines. What several servers do alike in one round stands in one line, {@code S2 S3 → S1: you have my vote}, unless that
 * would put it before something that one of them did earlier.
 */
final class Transcript {

    /** @param arrow {@code →}, or {@code ↛} for what is lost; empty if nothing is sent, and then {@code to} is empty, too */
    private record Line(TreeSet<NodeId> who, String arrow, TreeSet<NodeId> to, String text) {

        boolean isLike(String arrow, Collection<NodeId> to, String text) {
            return this.arrow.equals(arrow) && this.to.equals(to) && this.text.equals(text);
        }

        @Override public String toString() {
            return names(who) + " " + (arrow.isEmpty() ? "" : arrow + " " + names(to) + ": ") + text;
        }
    }

    private final List<Line> round = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    /** This server did something: {@code S1 moved to term 2}. */
    void did(NodeId who, String what) {
        add(who, "", new TreeSet<>(), what);
    }

    /** This server sent something, and it is on its way, {@code →}, or is lost, {@code ↛}. */
    void sent(NodeId who, String arrow, NodeId to, String what) {
        int last = lastOf(who);
        if (last >= 0) {
            Line mine = round.get(last);                                // the same to several
            if (mine.who().size() == 1 && mine.isLike(arrow, mine.to(), what) && mine.to().add(to)) return;
        }
        add(who, arrow, new TreeSet<>(List.of(to)), what);
    }

    private void add(NodeId who, String arrow, TreeSet<NodeId> to, String text) {
        int at = round.size();
        for (int i = round.size() - 1; i > lastOf(who); i--) {
            Line line = round.get(i);
            if (line.isLike(arrow, to, text)) {
                line.who().add(who);
                return;
            }
            if (arrow.isEmpty() && !line.arrow().isEmpty()) at = i;     // what all do stands before what all say, so that more is alike
        }
        round.add(at, new Line(new TreeSet<>(List.of(who)), arrow, to, text));
    }

    private int lastOf(NodeId who) {
        int last = round.size() - 1;
        while (last >= 0 && !round.get(last).who().contains(who)) last--;
        return last;
    }

    /** What is told from now on happens after all that was told. */
    void endRound() {
        round.forEach(line -> lines.add(line.toString()));
        round.clear();
    }

    /** A line as it is. */
    void add(String line) {
        endRound();
        lines.add(line);
    }

    /** All lines since the last call. */
    List<String> take() {
        endRound();
        List<String> all = List.copyOf(lines);
        lines.clear();
        return all;
    }

    static String names(Collection<NodeId> ids) {
        return ids.stream().map(NodeId::name).collect(Collectors.joining(" "));
    }
}
