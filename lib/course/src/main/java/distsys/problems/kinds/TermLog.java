package distsys.problems.kinds;

import distsys.see.problem.Figure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** A Raft log as the paper draws it: the term of each entry. Indexes count from 1. */
record TermLog(List<Integer> terms) {

    /** The paper's name for a server that we count from 0. */
    static String server(int number) {
        return "S" + (number + 1);
    }

    static Figure figure(List<TermLog> logs, IntFunction<String> name) {
        return Figure.blocks("index", 1, rows(logs, name));
    }

    static SequencedMap<String, List<Integer>> rows(List<TermLog> logs, IntFunction<String> name) {
        var rows = new LinkedHashMap<String, List<Integer>>();
        for (int at = 0; at < logs.size(); at++) rows.put(name.apply(at), logs.get(at).terms);
        return rows;
    }

    int length() {
        return terms.size();
    }

    int termAt(int index) {
        return terms.get(index - 1);
    }

    int lastTerm() {
        return terms.isEmpty() ? 0 : terms.getLast();
    }

    TermLog upTo(int index) {
        return new TermLog(terms.subList(0, index));
    }

    /** The index up to which the two logs are identical. */
    int shared(TermLog other) {
        int index = 0, end = Math.min(length(), other.length());
        while (index < end && termAt(index + 1) == other.termAt(index + 1)) index++;
        return index;
    }

    boolean conflictsWith(TermLog other) {
        return shared(other) < Math.min(length(), other.length());
    }

    @Override public String toString() {
        return terms.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
