package distsys.judge.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What of a notebook has to run again so that a class finds what it found in the kernel. A piece is left out only if nothing it can reach
 * is within reach of the class, whatever the piece looks like; of two pieces that share a variable both run, in their order.
 */
public final class Replay {

    /** How a piece runs: as in the kernel; or, where it only tries the class out, for a short time. */
    public enum Part { NONE, TRIAL, WHOLE }

    /**
     * A statement, a declaration or an expression, as JShell takes them one by one.
     *
     * @param cell the number of its cell
     */
    public record Piece(int cell, String source, Mentions mentions) {

        /** The exercise's text, which {@code ./course answer} writes in front of the class; and the marks of a reference answer. */
        private static final Pattern OURS = Pattern.compile("(?m)^(?:///|\\s*// (?:BEGIN|END) SOLUTION).*\\R?");

        /** Its source without the comments that the course has put there. */
        public String ownText() {
            return OURS.matcher(source).replaceAll("").strip();
        }

        public Set<String> declares() {
            return mentions.declared();
        }

        boolean member() {
            return mentions.isMember();
        }

        public boolean imports() {
            return mentions.isImport();
        }
    }

    /** What is written out is what it is, until somebody assigns to it. */
    private static final Pattern CONSTANT = Pattern.compile(
            "(?s)(?:final\\s+)?(?:(?:int|long|short|byte|char|boolean|double|float|String)\\s+\\w+\\s*=.*"
            + "|var\\s+\\w+\\s*=\\s*(?:-?[\\d.][\\w.]*|\"[^\"]*\"|'.+'|true|false)\\s*;?)");

    private final List<Piece> pieces;
    private final String answer;
    private final Map<String, Set<String>> members = new HashMap<>();
    private final Set<String> states = new HashSet<>();

    private Replay(List<Piece> pieces, String answer) {
        this.pieces = pieces;
        this.answer = answer;
        var assigned = new HashSet<String>();
        for (Piece p : pieces) assigned.addAll(p.mentions().assigned());
        for (Piece p : pieces) {
            boolean constant = !p.member() && CONSTANT.matcher(p.source().strip()).matches();
            for (String name : p.declares()) {
                if (p.member()) members.computeIfAbsent(name, _ -> new HashSet<>()).addAll(p.mentions().names());
                if (p.member() ? p.mentions().isShared() : !constant || assigned.contains(name)) states.add(name);
            }
        }
    }

    /** For each piece what is to be done with it. @param answer the name of the class */
    public static List<Part> of(List<Piece> pieces, String answer) {
        return new Replay(pieces, answer).parts();
    }

    /** The types and methods that this type is made of, in their order; a type that stands there several times as it stands last. */
    public static List<Piece> members(List<Piece> pieces, String answer) {
        Set<String> wanted = new Replay(pieces, answer).reach(Set.of(answer), false);
        var later = new HashSet<String>();
        var members = new ArrayList<Piece>();
        for (Piece p : pieces.reversed()) {
            if (!p.member() || p.declares().stream().noneMatch(wanted::contains)) continue;
            boolean type = p.mentions().isType();
            if (!type || later.addAll(p.declares())) members.addFirst(p);
        }
        return members;
    }

    /** The declarations that this name needs, each after those that it uses, as far as they form no cycle. Its own come last. */
    static List<Piece> partsFirst(List<Piece> pieces, String name) {
        var ordered = new LinkedHashSet<Piece>();
        addPartsFirst(pieces, name, new HashSet<>(), ordered);
        return List.copyOf(ordered);
    }

    private static void addPartsFirst(List<Piece> pieces, String name, Set<String> begun, Set<Piece> ordered) {
        if (!begun.add(name)) return;
        List<Piece> own = pieces.stream().filter(p -> p.declares().contains(name)).toList();
        own.stream().flatMap(p -> p.mentions().names().stream()).sorted().forEach(part -> addPartsFirst(pieces, part, begun, ordered));
        ordered.addAll(own);
    }

    private List<Part> parts() {
        var wanted = reach(Set.of(answer), false);
        var trials = new HashSet<>(Set.of(answer));
        var parts = new ArrayList<Part>(pieces.stream().map(p -> p.imports() ? Part.WHOLE : Part.NONE).toList());
        for (boolean grows = true; grows; ) {
            grows = false;
            boolean leans = wanted.stream().anyMatch(states::contains);
            for (int i = 0; i < parts.size(); i++) {
                Piece p = pieces.get(i);
                if (parts.get(i) == Part.WHOLE) continue;
                Set<String> used = new HashSet<>(p.mentions().names());
                used.addAll(p.declares());
                boolean whole = p.declares().stream().anyMatch(wanted::contains) || !p.member() && reach(used, true).stream()
                        .anyMatch(name -> !name.equals(answer) && states.contains(name) && wanted.contains(name));
                boolean trial = !p.member() && leans && (isBeforeOther(i, parts) || p.declares().stream().anyMatch(trials::contains)
                        || reach(used, false).stream().anyMatch(name -> trials.contains(name) && (name.equals(answer)
                                || states.contains(name))));
                Part part = whole ? Part.WHOLE : trial ? Part.TRIAL : Part.NONE;
                if (part == parts.get(i)) continue;
                parts.set(i, part);
                grows = true;
                (whole ? wanted : trials).addAll(reach(used, whole));
            }
        }
        for (int i = 0; i < parts.size(); i++) {                // the methods and types that a trial uses
            boolean isUsed = pieces.get(i).member() && pieces.get(i).declares().stream().anyMatch(trials::contains);
            if (parts.get(i) == Part.NONE && isUsed) parts.set(i, Part.WHOLE);
        }
        return parts;
    }

    /** Whether something below it in its cell runs: that would not have run if this one had thrown. */
    private boolean isBeforeOther(int piece, List<Part> parts) {
        for (int i = piece + 1; i < parts.size() && pieces.get(i).cell() == pieces.get(piece).cell(); i++) {
            if (!pieces.get(i).member() && parts.get(i) != Part.NONE) return true;
        }
        return false;
    }

    /** All names that these lead to, by way of methods and types. @param around whether the way through the answer is closed */
    private Set<String> reach(Set<String> from, boolean around) {
        var all = new HashSet<>(from);
        var next = new ArrayList<>(from);
        while (!next.isEmpty()) {
            String name = next.removeLast();
            if (around && name.equals(answer)) continue;
            for (String other : members.getOrDefault(name, Set.of())) if (all.add(other)) next.add(other);
        }
        return all;
    }
}
