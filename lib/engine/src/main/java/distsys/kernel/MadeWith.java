package distsys.kernel;

import distsys.judge.grade.Drafts;
import distsys.run.JavaText;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.ExpressionSnippet;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.TypeDeclSnippet;
import jdk.jshell.VarSnippet;

/**
 * Which versions of the notebook's classes and methods each variable was made with. JShell resets a variable only if its declared type is
 * defined again; {@code var trace = cluster.run()} keeps showing a class that is no longer on the page. A cell that reads such a variable
 * gets a note that says what to run again.
 *
 * <p>It goes by the names in the text, and so does not see what a value was made from inside the library. Each snippet costs time in
 * proportion to the text of the definitions it leads to.
 */
final class MadeWith {

    private static final String NAME = "[\\p{L}_$][\\p{L}\\p{N}_$]*";
    /** A name that means one of the notebook's: no member of something, no parameter of a lambda. With its bracket if it is called. */
    private static final Pattern FREE = Pattern.compile("(?<![\\p{L}\\p{N}_$.])(" + NAME + ")(?![\\p{L}\\p{N}_$])(?!\\s*->)\\s*(\\(?)");
    /** A variable of the snippet's own: a type and a name. Keywords that may stand before a value are no type. */
    private static final Pattern LOCAL = Pattern.compile("(?<![\\p{L}\\p{N}_$])"
            + "(?!(?:return|new|case|else|throw|assert|yield|instanceof)\\b)(?:" + NAME + "|>|\\])\\s+(" + NAME + ")\\s*(?=[=;:,)&|])");
    /** The second variable of {@code int a = f(), b = g();}. JShell makes a snippet for each, but gives both the whole text. */
    private static final Pattern ALSO_DECLARED = Pattern.compile(",\\s*(" + NAME + ")\\s*=(?!=)");
    /** Takes something in: by assignment, or by a call that adds to a collection. */
    private static final Pattern CHANGED = Pattern.compile("(?<![\\p{L}\\p{N}_$.])(" + NAME
            + ")\\s*(?:[-+*/%&|^]?=(?!=)|\\.(?:add|put|set|push|offer|append|merge|compute)\\w*\\s*\\()");

    /** A class or method: its text by parameter types, how often one has changed, and the names in them. */
    private record Definition(Map<String, String> texts, int version, Set<String> names) {}

    private final Map<String, Definition> definitions = new HashMap<>();
    private final Map<String, Map<String, Integer>> variables = new HashMap<>(); // name -> what it was made with, in which version
    private final Map<String, String> lost = new HashMap<>(); // variable -> the class that was defined again
    private final Map<String, String> losing = new HashMap<>(); // the same in the running cell, which says so itself at its end

    /** A snippet was evaluated, or a variable lost its value since its type was defined again. */
    void heard(SnippetEvent event) {
        Snippet snippet = event.snippet();
        if (event.causeSnippet() != null) {
            if (snippet instanceof VarSnippet variable && event.causeSnippet() instanceof DeclarationSnippet cause) {
                variables.remove(variable.name());
                (KernelHooks.open ? losing : lost).put(variable.name(), cause.name());
            }
            return;
        }
        if (event.status() == Snippet.Status.REJECTED) return;
        if (event.status() == Snippet.Status.DROPPED && !(snippet instanceof VarSnippet)) { // JJava also drops what was overwritten
            if (snippet instanceof MethodSnippet method && event.previousStatus().isActive()) define(method, "");
            return;
        }
        if (snippet instanceof TypeDeclSnippet || snippet instanceof MethodSnippet) {
            define((DeclarationSnippet) snippet, snippet.source());
            return;
        }
        String code = JavaText.code(snippet.source());
        Set<String> names = names(code);
        Map<String, Integer> parts = parts(names);
        for (Matcher m = CHANGED.matcher(code); m.find(); ) {
            variables.computeIfPresent(m.group(1), (name, before) -> older(before, parts));
        }
        if (snippet instanceof VarSnippet variable) set(variable.name(), names);
        if (snippet instanceof ExpressionSnippet e && e.subKind() == Snippet.SubKind.ASSIGNMENT_SUBKIND) set(e.name(), names);
        names.forEach(this::noteIfOutdated);
    }

    private void set(String variable, Set<String> names) {
        names.remove(variable);
        variables.put(variable, parts(names));
        lost.remove(variable);
        losing.remove(variable);
    }

    /** A further overload is no new version. The text of a dropped one is empty. */
    private void define(DeclarationSnippet snippet, String text) {
        String name = snippet.name();
        Definition before = definitions.getOrDefault(name, new Definition(new HashMap<>(), 1, Set.of()));
        String old = before.texts.put(snippet instanceof MethodSnippet method ? method.parameterTypes() : "", text);
        if (text.equals(old)) return;
        var names = new TreeSet<String>();
        for (String one : before.texts.values()) names.addAll(names(JavaText.code(one)));
        definitions.put(name, new Definition(before.texts, before.version + (old == null ? 0 : 1), names));
        if (old == null) return;
        for (String user : definitions.keySet()) if (used(user).contains(name)) Drafts.changed(user);
    }

    private static Set<String> names(String code) {
        var names = new TreeSet<String>();
        for (Matcher m = FREE.matcher(code); m.find(); ) names.add(m.group(1) + m.group(2));
        for (Matcher m = LOCAL.matcher(code); m.find(); ) names.remove(m.group(1));
        for (Matcher m = ALSO_DECLARED.matcher(code); m.find(); ) names.remove(m.group(1));
        return names;
    }

    /** The definitions that these names lead to, directly, through others, or through variables; the oldest version of each. */
    private Map<String, Integer> parts(Set<String> names) {
        Map<String, Integer> parts = new HashMap<>();
        var seen = new HashSet<String>();
        var open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            String name = open.pop();
            if (!seen.add(name)) continue;
            String defined = name.replace("(", "");
            Definition definition = definitions.get(defined);
            if (definition != null) {
                parts.merge(defined, definition.version, Math::min);
                open.addAll(definition.names);
            }
            parts = older(parts, variables.getOrDefault(name, Map.of()));
        }
        return parts;
    }

    private static Map<String, Integer> older(Map<String, Integer> some, Map<String, Integer> others) {
        var all = new HashMap<>(some);
        others.forEach((name, version) -> all.merge(name, version, Math::min));
        return all;
    }

    /** The cell is over. */
    void cellEnds() {
        lost.putAll(losing);
        losing.clear();
    }

    /** What to say of a variable that has no value since its type was defined again; empty if it has one, or never was. */
    String lost(String variable) {
        if (!lost.containsKey(variable)) return "";
        return variable + " lost its value when " + lost.get(variable) + " was defined again; run the cell that sets " + variable
                + " again";
    }

    /** The classes and methods that a class uses, directly or through others, itself included. */
    Set<String> used(String name) {
        return parts(Set.of(name)).keySet();
    }

    /** The same for a cell, also through the variables that it reads. */
    Set<String> usedBy(String cell) {
        return parts(names(JavaText.code(cell))).keySet();
    }

    private void noteIfOutdated(String variable) {
        if (lost.containsKey(variable)) Notes.add("lost", variable, lost(variable));
        List<String> changed = variables.getOrDefault(variable, Map.of()).entrySet().stream()
                .filter(part -> definitions.get(part.getKey()).version > part.getValue()).map(Map.Entry::getKey).sorted().toList();
        if (changed.isEmpty()) return;
        Notes.add("outdated", variable, variable + " was made with an earlier version of " + String.join(" and ", changed)
                + "; run the cell that sets " + variable + " again");
    }
}
