package distsys.tab;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the errors that are due to the tab from those of the learner. It has only their text: JShell and the kernel keep neither the
 * exceptions nor their causes.
 */
final class Failures {

    /** What javac and the JVM say of a class or package that they cannot find. The group is the package. */
    private static final Pattern MISSING = Pattern.compile("(?:package (?=\\S+ does not exist)|, in package |class file for "
            + "|(?:NoClassDefFoundError|ClassNotFoundException): )([a-z]\\w*(?:[./][a-z]\\w*)+)");
    private static final Pattern MODULE = Pattern.compile("imported module not found: ([\\w.]+)");

    private Failures() {}

    /** Being called for every cell also gets this class downloaded with the first, so an error can be shown offline. */
    static void beginCell() {
        NeedsInstallation.latest = null;
    }

    /** The lines to show instead of the installed kernel's, for an error of the running cell. */
    static List<String> explained(List<String> lines) {
        String text = String.join("\n", lines);
        for (String sentence : NeedsInstallation.SAID) if (text.contains(sentence)) return List.of(sentence);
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
        var all = new ArrayList<>(lines);
        all.add("Earlier in this cell: " + NeedsInstallation.latest.getMessage());
        return all;
    }
}
