package distsys.see.play;

import distsys.model.Node;
import distsys.run.JavaText;
import distsys.run.tape.Source;
import distsys.run.tape.Sources;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Cuts the source of a node's class into fields and methods. It only counts braces, which is enough for code that has compiled. */
final class Members {

    /** @param header its declaration up to the body, without modifiers that an override may change */
    record Member(String name, String header, List<String> lines) {}

    private static final Pattern NAME = Pattern.compile("(?<![@\\w])(\\w+)\\s*[(=;]");
    private static final Pattern TYPE = Pattern.compile("^[^=(]*\\b(class|record|enum|interface) \\w");
    private static final Pattern MODIFIERS = Pattern.compile("^(?:(?:@Override|public|protected|private|abstract)\\s+)+");

    private Members() {}

    /** Those that it declares or inherits, as far as their source is known. An override replaces the method, unless it calls it. */
    static List<Member> of(Class<?> type) {
        if (type == Node.class) return new ArrayList<>();
        List<Member> all = of(type.getSuperclass());
        for (Member member : declaredIn(sourceOf(type), type.getSimpleName())) {
            int overridden = all.stream().map(Members::signature).toList().lastIndexOf(signature(member));
            if (overridden < 0 || String.join("", member.lines()).contains("super." + member.name())) all.add(member);
            else all.set(overridden, member);
        }
        return all;
    }

    /** The header without the names of the parameters. */
    static String signature(Member member) {
        return member.header().replaceAll("\\s+\\w+(?=\\s*[,)])|\\s", "");
    }

    static List<Member> declaredIn(String source, String className) {
        String code = JavaText.masked(source, found -> " ".repeat(found.length()));
        Matcher opening = Pattern.compile("\\bclass\\s+" + Pattern.quote(className) + "\\b[^{]*\\{").matcher(code);
        var all = new ArrayList<Member>();
        if (className.isEmpty() || !opening.find()) return all;
        for (int start = opening.end(), at = start, depth = 0; at < code.length() && depth >= 0; at++) {
            char letter = code.charAt(at);
            if (letter == '{' || letter == '(') depth++;
            if (letter == '}' || letter == ')') depth--;
            if (depth != 0 || letter != ';' && letter != '}') continue;
            String declaration = code.substring(start, at + 1).stripLeading();
            Matcher name = NAME.matcher(declaration);
            if (name.find() && !TYPE.matcher(declaration).find() && !name.group(1).equals(className)) {
                String header = MODIFIERS.matcher(declaration.split("[{=;]", 2)[0]).replaceFirst("");
                all.add(new Member(name.group(1), header, linesOf(source, at + 1 - declaration.length(), at + 1)));
            }
            start = at + 1;
        }
        return all;
    }

    /** With the comment that ends its last line, and with half its indentation, since the column is narrow. */
    private static List<String> linesOf(String source, int from, int to) {
        String rest = source.substring(to).lines().findFirst().filter(line -> line.strip().startsWith("//")).orElse("");
        int margin = indentOf(source.substring(source.lastIndexOf('\n', from) + 1, from));
        return (MODIFIERS.matcher(source.substring(from, to)).replaceFirst("") + rest).lines().filter(line -> !line.isBlank())
                .map(line -> " ".repeat(Math.max(0, indentOf(line) - margin) / 2) + line.strip()).toList();
    }

    private static int indentOf(String line) {
        return line.length() - line.stripLeading().length();
    }

    /** That of a cell, or of a file in our jars; otherwise empty. */
    private static String sourceOf(Class<?> type) {
        List<Source> known = Sources.of(type);
        if (!known.isEmpty()) return known.stream().map(Source::text).collect(Collectors.joining("\n"));
        String file = "/META-INF/sources/" + type.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java";
        try (InputStream in = type.getResourceAsStream(file)) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
