package distsys.kernel;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jshell.JShell;

/**
 * The methods and fields that the classes around the cursor declare or inherit. JShell's own analysis misses inherited members, and
 * those below the cursor. A learner's classes are read from their source, and all others by reflection.
 */
final class Members {

    private static final Pattern SELF = Pattern.compile("\\b(?:this|super)\\s*(?:\\.|::)\\s*$");
    private static final Pattern OTHER = Pattern.compile("(?:\\.|::|@|\\bnew\\s)\\s*$");
    private static final Pattern IMPORT = Pattern.compile("\\bimport\\s+(?:static\\s+)?([\\w.*]+)");

    private final JShell jshell;
    private final List<String> imports;
    private final List<Described> cell;
    private final Set<String> visited = new HashSet<>();
    /** Both have subclasses before their supertypes. */
    private final List<Described> written = new ArrayList<>();
    private final Set<Class<?>> compiled = new LinkedHashSet<>();

    /** What a name that begins at {@code start} can mean; nothing if it is selected from another object. */
    Members(JShell jshell, String code, int start) {
        this.jshell = jshell;
        String before = code.substring(0, start), line = before.substring(before.lastIndexOf('\n') + 1);
        imports = Stream.concat(jshell.imports().map(i -> i.fullname()), IMPORT.matcher(before).results().map(i -> i.group(1))).toList();
        List<Enclosing> around = Enclosing.atEndOf(before);
        if (OTHER.matcher(line).find()) around = around.stream().limit(SELF.matcher(line).find() ? 1 : 0).toList();
        cell = around.isEmpty() ? List.of() : Descriptions.of(code);
        for (Enclosing type : around) {
            declaredIn(cell, type.name()).stream().filter(d -> !d.name().isEmpty()).forEach(written::add);
            type.supertypes().forEach(this::inherit);
        }
    }

    /** The Javadoc of a method that a class declares or inherits; empty if it has none or is overloaded. */
    static String comment(JShell jshell, String type, String method) {
        var members = new Members(jshell, "", 0);
        members.inherit(type);
        List<Described> found = members.named(method).stream().filter(d -> !d.isField()).toList();
        return found.size() == 1 ? found.getFirst().comment() : "";
    }

    /** In JShell's form: a method ends in a parenthesis, which is closed if it has no parameters. */
    SortedSet<String> completions() {
        var all = new TreeSet<String>();
        for (Described d : written) all.add(d.name() + (d.isField() ? "" : d.parameters().isEmpty() ? "()" : "("));
        compiled.stream().flatMap(Members::inheritable)
                .forEach(m -> all.add(m.getName() + (m instanceof Method method ? method.getParameterCount() == 0 ? "()" : "(" : "")));
        return all;
    }

    /** The members of this name. An override without a comment gives way to the method that it overrides. */
    List<Described> named(String name) {
        var found = new ArrayList<Described>();
        Stream<Described> inherited = compiled.stream().flatMap(type -> described(type, name).stream());
        for (Described next : Stream.concat(written.stream().filter(d -> d.name().equals(name)), inherited).toList()) {
            if (!next.sentence().isEmpty()) found.removeIf(d -> d.overrides(next) && d.sentence().isEmpty());
            if (found.stream().noneMatch(d -> d.overrides(next))) found.add(next);
        }
        return found;
    }

    private static List<Described> described(Class<?> type, String name) {
        List<Member> members = inheritable(type).filter(member -> member.getName().equals(name)).toList();
        if (members.isEmpty()) return List.of();
        List<Described> documented = Manual.type(type.getName().replace('$', '.'), List.of()).stream()
                .filter(d -> d.name().equals(name) && !d.isPrivate()).toList();
        return documented.isEmpty() ? members.stream().map(Members::withoutSource).toList() : documented;
    }

    private static Described withoutSource(Member member) {
        String owner = member.getDeclaringClass().getSimpleName(), name = member.getName();
        if (!(member instanceof Method method)) {
            return new Described(owner, name, null, ((Field) member).getType().getSimpleName() + " " + name, false, "", "", List.of());
        }
        String parameters = Stream.of(method.getParameters()).map(p -> p.getType().getSimpleName() + " " + p.getName())
                .collect(Collectors.joining(", ", "(", ")"));
        return new Described(owner, name, Stream.of(method.getParameters()).map(p -> p.getName()).toList(),
                method.getReturnType().getSimpleName() + " " + name + parameters, false, "", "", List.of());
    }

    /** An interface's static methods are not inherited (JLS section 8.4.8). */
    private static Stream<Member> inheritable(Class<?> type) {
        var methods = Stream.of(type.getDeclaredMethods()).filter(m -> !type.isInterface() || !Modifier.isStatic(m.getModifiers()));
        return Stream.<Member>concat(methods, Stream.of(type.getDeclaredFields()))
                .filter(member -> !member.isSynthetic() && (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0);
    }

    private static List<Described> declaredIn(List<Described> source, String type) {
        return source.stream().filter(d -> !type.isEmpty() && ("." + d.type()).endsWith("." + type)).toList();
    }

    private void inherit(String type) {
        if (!visited.add(type)) return;
        List<Described> source = declaredIn(cell, type);
        if (source.isEmpty()) source = Descriptions.ofSnippet(jshell, type);
        if (source.isEmpty()) {
            inherit(imported(type));
        } else {
            source.stream().filter(d -> !d.name().isEmpty() && !d.isPrivate()).forEach(written::add);
            Enclosing.of(source.getFirst().signature()).supertypes().forEach(this::inherit);
        }
    }

    /** Object's methods would only crowd the list. */
    private void inherit(Class<?> type) {
        if (type == null || type == Object.class || !compiled.add(type)) return;
        inherit(type.getSuperclass());
        for (Class<?> implemented : type.getInterfaces()) inherit(implemented);
    }

    /** Null if there is no such class. An import by name shadows those with a star (JLS section 6.4.1). */
    private Class<?> imported(String type) {
        String top = type.replaceFirst("\\..*", "");
        var candidates = new ArrayList<>(List.of(type, "java.lang." + type));
        for (String name : imports) {
            String candidate = name.substring(0, name.lastIndexOf('.') + 1) + type;
            if (name.endsWith("." + top)) candidates.addFirst(candidate);
            else if (name.endsWith("*")) candidates.add(candidate);
        }
        for (String candidate : candidates) {
            try {
                Class<?> found = Class.forName(candidate.replaceAll("(\\b[A-Z]\\w*)\\.", "$1\\$"), false, Members.class.getClassLoader());
                if (Modifier.isPublic(found.getModifiers())) return found; // java.util.stream has a hidden Node
            } catch (ClassNotFoundException | LinkageError absent) {
                // another import may have it
            }
        }
        return null;
    }
}
