package distsys.judge.submissions;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The simple names that an import declaration brings into scope (JLS 7.5). */
final class ImportedNames {

    /** A single import, or all of a package. Packages are told from types by their lower case. */
    private static final Pattern IMPORT = Pattern.compile(
            "(?m)^\\s*import\\s+(?:(?<all>[a-z0-9_.]+)\\.\\*"
                    + "|(?:static\\s+)?[\\w.]+\\.(?<one>\\w+))\\s*;");

    private ImportedNames() {}

    /** Also true if we cannot tell, as for a module or for all members of a type. */
    static boolean includeAny(String declaration, Set<String> names) {
        Matcher parsed = IMPORT.matcher(declaration);
        if (!parsed.find()) return true;
        if (parsed.group("one") != null) return names.contains(parsed.group("one"));
        String folder = parsed.group("all").replace('.', '/') + "/";
        return names.stream().anyMatch(name ->
                ImportedNames.class.getClassLoader().getResource(folder + name + ".class") != null);
    }
}
