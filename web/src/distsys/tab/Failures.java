package distsys.tab;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;

/**
 * Tells the errors that are due to the tab from those of the learner. It has only their text: JShell and the kernel keep neither the
 * exceptions nor their causes.
 */
final class Failures {

    /** What javac and the JVM say of a class or package that they cannot find. The group is the package. */
    private static final Pattern MISSING = Pattern.compile("(?:package (?=\\S+ does not exist)|, in package |class file for "
            + "|(?:NoClassDefFoundError|ClassNotFoundException): )([a-z]\\w*(?:[./][a-z]\\w*)+)");
    private static final Pattern MODULE = Pattern.compile("imported module not found: ([\\w.]+)");
    /** JShell declares a variable even if its initializer throws. These are the ones that a refusal left null, each with that refusal. */
    private static final Map<VarSnippet, String> UNSET = new HashMap<>();

    private static int snippetsBeforeCell;

    private Failures() {}

    /** Being called for every cell also gets this class downloaded with the first, so an error can be shown offline. */
    static void beginCell(JShell shell) {
        snippetsBeforeCell = shell.snippets().toList().size();
        NeedsInstallation.latest = null;
    }

    /** The lines to show instead of the installed kernel's, for an error of the running cell. */
    static List<String> explained(List<String> lines, JShell shell) {
        String text = String.join("\n", lines);
        for (String sentence : NeedsInstallation.SAID) {
            if (!text.contains(sentence)) continue;
            noteUnsetVariable(shell, sentence);
            return List.of(sentence);
        }
        for (VarSnippet variable : UNSET.keySet()) {
            // The JVM's wording (https://openjdk.org/jeps/358) is the same for a local variable of that name, so the error stays.
            if (!shell.status(variable).isActive() || !text.contains("because \"" + variable.name() + "\" is null")) continue;
            String refusal = UNSET.get(variable);
            noteUnsetVariable(shell, refusal);
            return withNote(lines, "An earlier cell could not set `" + variable.name() + "`: " + refusal);
        }
        for (Matcher missing = MISSING.matcher(text); missing.find(); ) {
            String name = missing.group(1).replace('/', '.');
            if (Page.lacks(name)) return List.of(NeedsInstallation.sentence("This part of the package " + name));
        }
        Matcher module = MODULE.matcher(text);
        if (module.find() && Page.lacks("module " + module.group(1))) {
            return List.of(NeedsInstallation.sentence("Importing the module " + module.group(1)));
        }
        if (NeedsInstallation.latest == null) return lines;
        // It was caught, so it may or may not be the reason for the error.
        return withNote(lines, "Earlier in this cell: " + NeedsInstallation.latest.getMessage());
    }

    private static List<String> withNote(List<String> lines, String note) {
        var all = new ArrayList<>(lines);
        all.add(note);
        return all;
    }

    /** A cell ends at its first error, so its last snippet is the one that was refused. */
    private static void noteUnsetVariable(JShell shell, String refusal) {
        List<Snippet> snippets = shell.snippets().toList();
        if (snippets.size() > snippetsBeforeCell && snippets.getLast() instanceof VarSnippet variable) UNSET.put(variable, refusal);
    }
}
