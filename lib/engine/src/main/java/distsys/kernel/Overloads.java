package distsys.kernel;

import distsys.run.JavaText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;

/**
 * To JShell, a method with edited parameter types is a new overload, so calls may still reach the
 * old code. If the front end says which cell runs, we drop the old method. Otherwise we can only
 * guess that a cell is an edit of an earlier one, which is enough for a note. JupyterLab names the
 * cell, as {@code cellId} in the request's metadata.
 */
final class Overloads {

    /** @param id empty if the front end sends none */
    private record Cell(String id, String text) {}

    private final Map<MethodSnippet, Cell> origins = new LinkedHashMap<>();
    /** By id, the text of each cell when it last ran. */
    private final Map<String, String> texts = new HashMap<>();
    private Cell running = new Cell("", "");

    /** Drops only the old overloads that would clash with their successors, since the cell may fail. */
    void cellBegins(JShell jshell, String id, String text) {
        running = new Cell(id, text);
        if (id.isEmpty()) return;
        texts.put(id, text);
        for (MethodSnippet old : List.copyOf(origins.keySet())) {
            if (!isLeftOver(old) || isInAnyCell(old)) continue;
            if (parameterTypes(text, old.name()).stream().anyMatch(now -> erased(now).equals(erased(old.parameterTypes())))) {
                jshell.drop(old);
            }
        }
    }

    /** Call for every event of JShell. Only a new signature replaces old ones: without one, the cell may have been split. */
    void heard(JShell jshell, SnippetEvent event) {
        if (!(event.snippet() instanceof MethodSnippet method)) return;
        if (!event.status().isActive()) origins.remove(method);
        else if (event.causeSnippet() == null) origins.put(method, running);
        Cell origin = origins.get(method); // an earlier cell, if the method has waited for a parameter's type
        if (origin == null || !event.status().isDefined() || event.previousStatus().isDefined()) return;
        for (MethodSnippet old : List.copyOf(origins.keySet())) {
            if (old.name().equals(method.name()) && isLeftOver(old, origin) && !isInAnyCell(old)) jshell.drop(old);
        }
    }

    /**
     * Before a check, JupyterLab names what the learner's code may reach, each with the code that
     * now declares it, as {@code declarations} in a request's metadata. Whatever else has such a
     * name is from a deleted or changed cell.
     */
    void keepOnly(JShell jshell, Map<?, ?> sources) {
        for (Snippet snippet : jshell.snippets().toList()) {
            if (!(snippet instanceof DeclarationSnippet old) || !jshell.status(old).isActive()
                    || !(sources.get(old.name()) instanceof String code)) {
                continue;
            }
            if (!isIn(code, old)) jshell.drop(old);
        }
    }

    /** A method, a type and a variable may share a name. */
    private static boolean isIn(String code, DeclarationSnippet old) {
        if (old instanceof MethodSnippet method) {
            return code.contains(method.source().strip()) || hasHeader(code, method);
        }
        String name = Pattern.quote(old.name());
        String declaration = old.kind() == Snippet.Kind.TYPE_DECL
                ? "\\b(class|record|enum|interface)\\s+" + name : "(?<![\\p{L}\\p{N}_$.])" + name + "\\s*([=;,\\[]|$)";
        return Pattern.compile(declaration, Pattern.MULTILINE).matcher(outsideBraces(code)).find();
    }

    /** Names the old overloads that it was not safe to drop. */
    void cellEnds(JShell jshell) {
        for (MethodSnippet old : origins.keySet()) {
            if (origins.get(old) == running) continue;
            for (MethodSnippet other : origins.keySet()) {
                if (other == old || !other.name().equals(old.name()) || !isLeftOver(old) && !looksEdited(old, other)) continue;
                if (isLeftOver(other) || !hasDefinedAll(jshell, old.name())) continue;
                String signature = old.name() + "(" + old.parameterTypes().replaceAll(",\\s*", ", ") + ")";
                Notes.add("overload", signature, "the earlier " + signature + " still exists, and calls that fit it run its code; "
                        + (isInAnyCell(old) ? "run the other cell that declares it again"
                                : "if no cell has it any more, restart the kernel"));
            }
        }
    }

    /** False if the running cell failed before it had defined its methods of this name. */
    private boolean hasDefinedAll(JShell jshell, String name) {
        return origins.keySet().stream().filter(one -> one.name().equals(name) && origins.get(one) == running
                && jshell.status(one).isDefined()).count() >= parameterTypes(running.text, name).size();
    }

    /** Takes a single capital for a type variable. */
    private static String erased(String types) {
        String less = types.replaceAll("<[^<>]*>|\\s", "");
        return less.equals(types) ? types.replace("...", "[]").replaceAll("\\b[A-Z]\\b", "Object") : erased(less);
    }

    /** Whether an earlier version of the running cell declared it, and this one doesn't. */
    private boolean isLeftOver(MethodSnippet method) {
        return isLeftOver(method, running);
    }

    private boolean isLeftOver(MethodSnippet method, Cell now) {
        Cell origin = origins.get(method);
        return origin != null && !origin.id.isEmpty() && origin.id.equals(now.id)
                && !origin.text.equals(now.text) && !hasHeader(now.text, method);
    }

    /** Intended overloads may have equal bodies, but hardly the same code around them as well. */
    private boolean looksEdited(MethodSnippet old, MethodSnippet now) {
        if (!running.id.isEmpty() || origins.get(now) != running) return false;
        String around = running.text.replace(now.source(), "").strip();
        return !around.isEmpty() && around.equals(origins.get(old).text.replace(old.source(), "").strip());
    }

    private boolean isInAnyCell(MethodSnippet method) {
        return texts.values().stream().anyMatch(text -> text.contains(method.name()) && hasHeader(text, method));
    }

    private static boolean hasHeader(String text, MethodSnippet method) {
        return parameterTypes(text, method.name()).stream().anyMatch(parameterTypes(method.source(), method.name())::contains);
    }

    /** Whether the text declares a method of this name outside any class. */
    static boolean declares(String text, String name) {
        return !parameterTypes(text, name).isEmpty();
    }

    /** Of each such method, as in "int,List<String>". JShell's parser would cost a compilation. */
    private static List<String> parameterTypes(String text, String name) {
        return Pattern.compile("[\\s>\\]]" + Pattern.quote(name) + "\\s*\\(([^()]*)\\)\\s*(?:throws[^{;]*)?\\{")
                .matcher(outsideBraces(text)).results()
                .map(header -> header.group(1).replaceAll("\\bfinal\\s|(?<=[^\\s,<])\\s+[\\p{L}\\p{N}_$]+\\s*(?=,|$)|\\s", "")).toList();
    }

    private static String outsideBraces(String text) {
        var outside = new StringBuilder();
        int depth = 0;
        for (char c : JavaText.code(text).toCharArray()) {
            if (depth == 0) outside.append(c);
            if (c == '{') depth++;
            if (c == '}') depth--;
        }
        return outside.toString();
    }
}
