package distsys.kernel;

import distsys.see.text.Markup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jshell.JShell;
import jdk.jshell.SourceCodeAnalysis.Documentation;

/**
 * What Shift-Tab and the site's hover text show: signature, one sentence, an example. A class's own and inherited methods come from
 * {@link Members}. JShell resolves other names, and has the JDK's documentation. A call on a class not yet defined is found by name.
 */
final class Tooltip {

    /** Overloads beyond that would fill the page. */
    private static final int MOST = 8;

    private final JShell jshell;
    private final String code;
    /** Behind the name at the cursor, or where the cursor is if it is at none. */
    private final int end;
    private final String word;
    private final boolean whole;

    private Tooltip(JShell jshell, String code, int cursor, boolean whole) {
        this.jshell = jshell;
        this.code = code;
        this.whole = whole;
        int at = Chain.called(code, cursor), from = Chain.nameStart(code, at), to = at;
        while (to < code.length() && Character.isJavaIdentifierPart(code.charAt(to))) to++;
        boolean name = from < to && Character.isJavaIdentifierStart(code.charAt(from));
        word = name ? code.substring(from, to) : "";
        end = name ? to : at;
    }

    /**
     * What is known about the name at {@code cursor}, or about the call whose arguments it is in; empty if nothing is.
     *
     * @param whole the whole comment, not just its beginning
     */
    static List<Entry> at(JShell jshell, String code, int cursor, boolean whole) {
        return new Tooltip(jshell, code, Math.clamp(cursor, 0, code.length()), whole).entries();
    }

    /** One thing that is shown. {@code words} are HTML where the JDK wrote them. */
    record Entry(String signature, String words, boolean isHtml, String example) {

        String text() {
            String plain = !isHtml ? words
                    : words.replaceAll("<[^>]*>", "").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
            return signature + (plain.isBlank() ? "" : "\n" + plain.strip()) + (example.isEmpty() ? "" : "\n    " + example);
        }

        String html() {
            return "<p><code><b>" + Markup.xml(signature) + "</b></code></p>"
                    + (words.isBlank() ? "" : "<p>" + (isHtml ? words : Markup.xml(words)) + "</p>")
                    + (example.isEmpty() ? "" : "<pre>" + Markup.xml(example) + "</pre>");
        }
    }

    private List<Entry> entries() {
        boolean called = !word.isEmpty() && code.substring(end).stripLeading().startsWith("(");
        String before = code.substring(0, end);
        int to = word.isEmpty() ? Chain.callee(before) : end, from = Chain.nameStart(code, to);
        List<Described> members = new Members(jshell, code, from).named(code.substring(from, to));
        List<Entry> methods = members.stream().filter(d -> !d.isField()).map(d -> entry(d, "")).toList();
        // Without parentheses JShell comes first, because a local variable shadows a field.
        List<Entry> found = called || word.isEmpty() && !methods.isEmpty() ? methods : asked(before);
        if (found.isEmpty() && !called) found = members.stream().filter(Described::isField).map(d -> entry(d, "")).toList();
        if (found.isEmpty()) found = methods;
        if (found.isEmpty() && !word.isEmpty()) found = asked(before + "(");
        if (found.isEmpty()) found = byName(word.isEmpty() ? Chain.around(before) : Chain.at(before));
        return found.size() > MOST ? found.subList(0, MOST) : found;
    }

    /** What JShell says of the end of {@code text}, with our own documentation. */
    private List<Entry> asked(String text) {
        var all = new ArrayList<Entry>();
        boolean foreign = false;
        for (Documentation d : jshell.sourceCodeAnalysis().documentation(text, text.length(), false)) {
            // JShell prints a record's components after its name, before a method's name or a constructor's parameters.
            String signature = d.signature().replaceFirst("\\([^()]*\\)(?=[.(])", "");
            var printed = Printed.of(signature);
            List<Described> ours = described(printed.type()).stream().filter(printed::names).toList();
            for (Described one : ours) all.add(entry(one, printed.variable()));
            if (!ours.isEmpty()) continue;
            String sentence = JdkMethods.sentence(printed.type(), printed.name());
            foreign |= whole || sentence.isEmpty();
            all.add(new Entry(signature, sentence, false, ""));
        }
        return foreign ? documented(text, all) : all.stream().distinct().toList();
    }

    /** The JDK's own words take JShell a while, so they are asked for only where there are any. */
    private List<Entry> documented(String text, List<Entry> all) {
        var known = new ArrayList<Entry>();
        for (Documentation d : jshell.sourceCodeAnalysis().documentation(text, text.length(), true)) {
            String words = d.javadoc() == null ? "" : d.javadoc().strip();
            if (!whole) words = words.split("\n\\s*\n|<p>|\n\\s*@", 2)[0].strip();
            if (!words.isEmpty()) known.add(new Entry(d.signature(), words, true, ""));
        }
        return known.isEmpty() ? all : known;
    }

    private Entry entry(Described d, String variable) {
        String signature = variable.isEmpty() ? d.signature() : variable + ": " + d.signature();
        String words = whole && variable.isEmpty() ? d.comment() : d.sentence(), example = Manual.example(d);
        return new Entry(signature, words.replace(" Example: " + example, ""), false, example);
    }

    /** A class with its methods: one of this cell, of another of the learner's, or of the library. */
    private List<Described> described(String type) {
        List<Described> found = Descriptions.of(code).stream().filter(d -> d.type().equals(type)).toList();
        if (found.isEmpty()) found = Descriptions.ofSnippet(jshell, type);
        if (found.isEmpty()) found = Manual.type(type, packages());
        return found.stream().filter(d -> !d.isField()).toList();
    }

    private Set<String> packages() {
        return jshell.imports().map(i -> i.fullname().replaceFirst("(\\.[A-Z]\\w*)?\\.[\\w*]+$", ""))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** A call by the names in front of it: in {@code cluster(3, New::new).seed(7).run(} each tells the class of the next. */
    private List<Entry> byName(List<String> chain) {
        if (chain.isEmpty()) return List.of();
        List<Described> found = first(chain.getFirst());
        for (String next : chain.subList(1, chain.size())) {
            if (found.isEmpty()) return List.of();
            String result = found.getFirst().signature().replaceFirst("[ <].*", "");
            found = described(result).stream().filter(d -> d.name().equals(next)).toList();
        }
        return found.stream().map(d -> entry(d, "")).toList();
    }

    /** What a name without anything in front means in a node: the cell's own method, a class, a method of every node, one of every cell. */
    private List<Described> first(String name) {
        List<Described> own = Descriptions.of(code).stream().filter(d -> d.name().equals(name)).toList();
        if (!own.isEmpty()) return own;
        List<Described> itself = described(name).stream().filter(Described::isClass).toList();
        if (!itself.isEmpty()) return itself;
        for (String type : List.of("distsys.model.Node", "distsys.Lab")) {
            List<Described> found = Manual.type(type, List.of()).stream().filter(d -> d.name().equals(name)).toList();
            if (!found.isEmpty()) return found;
        }
        return List.of();
    }

    /**
     * What JShell prints, taken apart: {@code Run<N> Cluster<N extends Node<?>>.run(Duration time)}, {@code distsys.Cluster<N>} or, of a
     * variable, {@code run:distsys.Run<Chatter>}.
     */
    private record Printed(String type, String name, List<String> parameters, String variable) {

        static Printed of(String signature) {
            String plain = Described.erased(signature);
            int open = plain.indexOf('('), colon = plain.indexOf(':');
            if (open < 0) return new Printed(plain.substring(colon + 1).strip(), "", null, colon < 0 ? "" : plain.substring(0, colon));
            String called = plain.substring(0, open), inside = plain.substring(open + 1, plain.indexOf(')', open));
            List<String> names = inside.isBlank() ? List.of()
                    : Arrays.stream(inside.split(",")).map(p -> p.strip().replaceFirst("^\\S*$|.*\\s", "")).toList();
            int blank = called.lastIndexOf(' '), dot = Math.max(blank, called.lastIndexOf('.'));
            if (blank < 0) return new Printed(called, "", names, "");                   // a constructor
            return new Printed(dot == blank ? "" : called.substring(blank + 1, dot), called.substring(dot + 1), names, "");
        }

        /** A constructor that nobody wrote is its class. */
        boolean names(Described d) {
            if (!d.name().equals(name)) return false;
            return d.isClass() ? parameters == null || name.isEmpty() && parameters.isEmpty() : hasParameters(d.parameters());
        }

        /** JShell prints some methods without their parameters' names, which are then empty here. */
        private boolean hasParameters(List<String> names) {
            return names.equals(parameters) || Collections.nCopies(names.size(), "").equals(parameters);
        }
    }
}
