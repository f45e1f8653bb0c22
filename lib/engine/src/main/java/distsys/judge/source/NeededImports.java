package distsys.judge.source;

import distsys.judge.source.Replay.Piece;
import distsys.run.JavaText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The imports (JLS 7.5) to save with some parts of a submission. While a submission is checked,
 * its files share their imports. But in a notebook, an unneeded import can make names ambiguous.
 */
final class NeededImports {

    /** A single import, or a whole package. A lower-case name is taken to be a package. */
    private static final Pattern IMPORT = Pattern.compile(
            "\\s*import\\s+(?:(?<all>[a-z0-9_.]+)\\.\\*"
                    + "|(?:static\\s+)?[\\w.]+\\.(?<one>\\w+))\\s*;\\s*");

    private NeededImports() {}

    /** The imports of the parts' own files, plus any others that may supply a missing name. */
    static List<Piece> of(List<Piece> parts, List<Piece> imports) {
        List<Piece> own = imports.stream()
                .filter(one -> parts.stream().anyMatch(part -> part.cell() == one.cell())).toList();
        var missing = new HashSet<String>();
        parts.forEach(part -> missing.addAll(part.mentions().names()));
        for (Piece part : parts) {
            Mentions.TYPE.matcher(JavaText.code(part.source())).results()
                    .forEach(declared -> missing.remove(declared.group(1)));
        }
        own.stream().map(NeededImports::matcher).filter(Matcher::matches)
                .forEach(parsed -> missing.removeIf(name -> supplies(parsed, name)));
        return imports.stream().filter(one -> own.contains(one) || maySupply(one, missing))
                .toList();
    }

    /** Also true if we cannot tell, as for a module or for all members of a type. */
    private static boolean maySupply(Piece declaration, Set<String> names) {
        Matcher parsed = matcher(declaration);
        return !parsed.matches() || names.stream().anyMatch(name -> supplies(parsed, name));
    }

    /** @param parsed has matched {@link #IMPORT} */
    private static boolean supplies(Matcher parsed, String name) {
        if (parsed.group("one") != null) return parsed.group("one").equals(name);
        String file = parsed.group("all").replace('.', '/') + "/" + name + ".class";
        return NeededImports.class.getClassLoader().getResource(file) != null;
    }

    private static Matcher matcher(Piece declaration) {
        return IMPORT.matcher(JavaText.code(declaration.source()));
    }
}
