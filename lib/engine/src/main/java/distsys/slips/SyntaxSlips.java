package distsys.slips;

import distsys.run.JavaText;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains code that does not parse. It has no usable tree, so we look for another language's syntax where the parser gave up. */
final class SyntaxSlips {

    /** {@code $1} and so on in the advice stand for the pattern's groups. */
    private record Rule(Pattern pattern, String advice) {}

    private static final Pattern CODES = Pattern.compile("expected.*|illegal\\.(start|char).*|not\\.stmt|unclosed.*|premature\\.eof"
            + "|.*\\.without\\.(if|try|catch).*|orphaned|invalid\\.meth\\.decl.*|empty\\.char\\.lit|variable\\.not\\.allowed"
            + "|(class|statement|record)\\..*expected"
            + "|array\\.dimension.*|record\\.(cannot|cant)\\.declare.*|int\\.number\\.too\\.large|restricted\\.type\\.not\\.allowed\\.here"
            + "|bad\\.initializer|wrong\\.receiver|this\\.as\\.identifier");

    /** The first match wins, so specific rules come first. */
    private static final List<Rule> RULES = List.of(
            rule("#", "a comment starts with // in Java, not with #"),
            rule("[“”‘’`]", "a string needs straight double quotes: write \"…\""),
            rule("\\b(?:elif|elsif|elseif)\\b", "write else if (…) { … }"),
            rule("\\b(def|func|function) +(\\w+)\\(", "Java has no $1: a method starts with its result type, as in void $2(int n) { … }"),
            rule("\\blambda\\b *([\\w, ]*):", "write a lambda with an arrow: ($1) -> …"),
            rule("\\bfunc *\\(", "write a lambda with an arrow: x -> …"),
            rule("=>", "Java's arrow is ->, not =>"),
            rule("([=!]=)=", "write $1 for numbers, and equals(…) for objects"),
            rule("[\\[(][^\\[;{]*[\\w)] for \\w+ in\\b", "Java has no comprehensions: write a for loop, or use stream().map(…).toList()"),
            rule("\\bfor\\b.*?(\\w+) in range\\(([^,]+?)\\)[ ):{]*$", "write for (int $1 = 0; $1 < $2; $1++) { … }"),
            rule("\\bfor\\b.*?(\\w+) in range\\b", "write for (int $1 = start; $1 < end; $1++) { … }"),
            rule("\\bfor\\b.*(?: in|:) (\\w+)\\.items\\(\\)", "write for (var entry : $1.entrySet()), then use getKey() and getValue()"),
            rule("\\bfor\\b.*?(\\w+) *(?: in| of|:= *range) +((?:[\\w.]|\\(\\))+)", "write for (var $1 : $2) { … }"),
            rule("\\bfor *\\([\\w ]+,[\\w ]+: *(\\w+)", "write for (var entry : $1.entrySet()), then use getKey() and getValue()"),
            rule("[=(,] *([A-Z]\\w*<[\\w, <>]*>)\\(", "creating an object needs new: write new $1(…)"),
            rule("\\bfor *\\( *(\\w+) *:(?!=)", "the loop variable needs a type: write for (var $1 : …)"),
            rule("\\bfor +(\\w+) *:?=", "write for (int $1 = …; …; …) { … }, with parentheses and a type"),
            rule("\\bfor +(?=[\\w{])", "write while (condition) { … } or for (var x : list) { … }, with parentheses"),
            rule("^ *(?:if +|var +)?(\\w+), *(\\w+) *:?=(?!=)", "Java assigns one variable at a time: set $1 and $2 separately"),
            rule("(\\w+) *:=", "Java has no := operator: write var $1 = … to declare a variable"),
            rule("\\bis +not +(?:None|null)\\b", "write != null"),
            rule("\\bis +(?:None|null)\\b", "write == null"),
            rule("(VALUE) +not +in +(VALUE)", "write !$2.contains($1), or containsKey for a map"),
            rule("(VALUE) +in +(VALUE)", "write $2.contains($1), or containsKey for a map"),
            rule("(?<= )and(?= )", "write && instead of and"),
            rule("(?<= )or(?= )", "write || instead of or"),
            rule("\\bnot(?= +[\\w(])", "write ! instead of not"),
            rule("(?<= )is(?= +\\w)", "Java has no is: use equals(…) to compare values, or instanceof to test a type"),
            rule("(VALUE)(?<!else) +if +([^;{]+?) +else +([^;{]+)", "write $2 ? $1 : $3"),
            rule("\\bcase\\b[^>:]*\\) +(if|&&) ", "a case's condition starts with when, not $1"),
            rule("\\b(if|while|switch) +([\\w!][^{;]*?) *(?:[:{]|$|(?=return\\b))", "$1 needs parentheses: write $1 ($2) { … }"),
            rule("\\b(if|while|switch) +(?=[\\w!])", "$1 needs parentheses: write $1 (…) { … }"),
            rule("\\bmatch +(\\w+) *[:{]", "write switch ($1) { case … -> … }"),
            rule("\\bexcept\\b", "write catch (Exception e) { … }"),
            rule("^[ }]*(?:(?:if|else if|while|for) *\\(.*\\)|else|try) *:", "a block needs braces, not a colon: write { … }"),
            rule("\\belse *\\(", "else takes no condition: write else if (…)"),
            rule("^ *pass\\b(?=[ ;]*$)|\\bpass(?=;? *\\})", "Java has no pass: remove it, and leave the braces empty"),
            rule("\\braise +\\w+", "write throw new IllegalStateException(\"…\");"),
            rule("\\bdel +(\\w+)\\[(.+?)\\]", "write $1.remove($2);"),
            rule("^ *(go|defer|await) +[\\w.]+\\(", "Java has no $1: call the method directly, or set a timer with after(…)"),
            rule("\\bf\"_*\"", "Java has no f-strings: join the parts with +, as in \"n is \" + n"),
            rule("'(_{2,}|)'", "a string needs double quotes: write \"$1\""),
            rule("(VALUE) *\\*\\* *(VALUE)", "Java has no ** operator: write Math.pow($1, $2), which returns a double"),
            rule("(\\w+)\\[[^\\[\\]?]*:[^\\[\\]]*\\]", "Java has no slices: write $1.subList(from, to), or substring for a string"),
            rule("\\bmap\\[\\w+\\]\\w|\\{ *[\\w\"]+ *: *[\\w\"]", "write Map.of(key, value), or new TreeMap<>() for a map that can change"),
            rule("(?:[=(,]|return) *\\[([^\\]]*)\\]", "write List.of($1), or new ArrayList<>() for a list that can change"),
            rule("[\\w] *= *\\{ *\\}", "write new TreeMap<>() for an empty map, or new TreeSet<>() for an empty set"),
            rule("\\b(int|long|double|float)\\(", "convert a number with a cast, as in ($1) x, and a string with Integer.parseInt(text)"),
            rule("(\\w+)\\.\\((\\w+)\\)", "test a type with instanceof: write if ($1 instanceof $2 it)"),
            rule("\\b(?:let|const) +(\\w+)", "write var $1 = …, or final int $1 = … for a constant"),
            rule("\\bvar +(\\w+) +(\\w+)", "the type comes before the name: write $2 $1"),
            rule("(?:^|[(,]) *(?!final|new|default)([a-z]\\w*)(?:: *| +)(int|long|boolean|double|[A-Z]\\w*)(?= *[,)=;])",
                    "the type comes before the name: write $2 $1"),
            rule("\\b(\\d+) *ms\\b", "write ms($1)"),
            rule("\\b(\\d+) *s\\b", "write seconds($1)"),
            rule("\\bcase +_ *(?:->|:)", "write default -> for all other cases"),
            rule("\\bcase +new +", "a pattern creates nothing: remove new"),
            rule("\\b(?:case|instanceof) +[\\w.]+\\((?:[^()]*, *)?([a-z]\\w*) *[,)]", "each field of a pattern needs a type: write var $1"),
            rule("\\bcase +[^>:{]+\\{", "a case needs an arrow: write -> before the {"),
            rule("-> *(return|if|for|while|break|continue)\\b", "after an arrow, $1 needs braces: write -> { $1 … }"),
            rule("\\bnew +([\\w.<>]+) *(?=[;){])", "a constructor call needs parentheses: write new $1(…)"),
            rule("[(,=] *([A-Z]\\w*)\\{", "write new $1(…), with the values in parentheses and without their names"),
            rule("\\breturn +[\\w.]+ *,|(?:=|return) *\\(\\w+, *\\w+\\) *;", "Java has no tuples: declare a record that holds the values"),
            rule("\\bclass +(\\w+)\\((\\w+)\\)", "write class $1 extends $2 { … }"),
            rule("\\brecord +(\\w+) *(?:\\{|implements)", "a record needs parentheses even without fields: write record $1()"),
            rule("\\brecord .*\\) *extends", "a record cannot extend a type: write implements"),
            rule("\\brecord +\\w+\\([^{]*;", "a record ends with braces: write {} instead of the semicolon"),
            rule("\\b(?:void|int|long|boolean) +\\w+\\((?:[^()<]*, *)?(\\w+) *[,)]", "each parameter needs a type, as in int $1"),
            rule("\\b(?:void|int|long|boolean) +\\w+\\([^()=]*\\w+ *=", "Java has no default arguments: pass the value in each call"));

    private SyntaxSlips() {}

    private static Rule rule(String pattern, String advice) {
        return new Rule(Pattern.compile(pattern.replace("VALUE", "[\\w\"](?:[\\w.\"]|\\([\\w, ]*\\))*")), advice);
    }

    static boolean covers(Problem problem) {
        return CODES.matcher(problem.code()).matches();
    }

    /** The first error, and later ones only if we recognize them: most are just consequences of the first. */
    static List<Slip> in(String source, List<Problem> problems) {
        String code = masked(source);
        var byLine = new TreeMap<Integer, Slip>();
        for (Problem problem : problems) {
            Slip slip = onLine(source, code, problem.at());
            if (slip == null && byLine.isEmpty()) slip = problem.slip(source, byCode(source, code, problem));
            if (slip != null) byLine.putIfAbsent(slip.line(), slip);
        }
        return List.copyOf(byLine.values());
    }

    static Slip unfinished(String source) {
        String code = masked(source);
        int last = Math.max(0, code.stripTrailing().length() - 1);
        Slip slip = onLine(source, code, last);
        return slip != null ? slip : new Slip(source, last, last + 1, "this cell is unfinished: complete the statement", "");
    }

    static Optional<Slip> returnInForEach(String source) {
        return Pattern.compile("\\.forEach\\([^{;]*-> *\\{(?:[^{}]++|\\{[^{}]*+\\})*+\\}").matcher(masked(source)).results()
                .flatMap(body -> Pattern.compile("\\breturn +[^; ][^;]*").matcher(body.group()).results()
                        .map(found -> new Slip(source, body.start() + found.start(), body.start() + found.end(),
                                "a lambda in forEach cannot return a value: write a for loop instead", ""))).findFirst();
    }

    static Slip onLine(String source, String code, int at) {
        for (Rule rule : RULES) {
            Matcher found = rule.pattern().matcher(code).region(Slip.lineStart(code, at), Slip.lineEnd(code, at));
            if (!found.find()) continue;
            String advice = rule.advice();
            for (int i = 1; i <= found.groupCount(); i++) advice = advice.replace("$" + i, source.substring(found.start(i), found.end(i)));
            return new Slip(source, found.end() - found.group().stripLeading().length(), found.end(), advice, "");
        }
        return null;
    }

    private static String byCode(String source, String code, Problem problem) {
        String text = source.substring(problem.start(), problem.end());
        int lineEnd = Slip.lineEnd(code, problem.at());
        String before = code.substring(Slip.lineStart(code, problem.at()), problem.at()), after = code.substring(problem.at(), lineEnd);
        return switch (problem.code()) {
            case "not.stmt" -> text.matches("[\\w.]+") ? text + " does nothing by itself: to call a method, write " + text + "()"
                    : text.contains("==") ? "== compares: to assign a value, write =" : "this value is not used: assign it, or return it";
            case "else.without.if" -> "this else has no if: put the statements after the if in braces, with no semicolon before or after";
            case "invalid.meth.decl.ret.type.req" -> "a method needs a result type, such as void; a call belongs inside a method";
            case "variable.not.allowed" -> "a declaration needs a block: put braces around it, or declare the variable earlier";
            case "orphaned" -> "this case is outside its switch: check the braces above it";
            case "int.number.too.large" -> "this number is too large for an int: add L to make it a long";
            case "restricted.type.not.allowed.here" -> "var works only for local variables: write the type here, such as int";
            case "array.dimension.missing" -> "an array needs a length, as in new int[3]";
            case "statement.not.expected" -> "this statement is outside any method: move it into one";
            case "record.cannot.declare.instance.fields" -> "a record's fields belong in the parentheses after its name";
            default -> {
                if ((before + after).matches(" *(\\w+ +)*(void|int|boolean) +\\w+\\(.*\\) *\\{.*") && !before.contains("(")) {
                    yield "a method cannot be declared inside another: move it out into the class";
                }
                if (!problem.code().startsWith("expected")) yield null;
                // Unlike a remark that begins with a number, a divisor ends the line or is followed by more code.
                boolean isDivision = source.substring(problem.at(), lineEnd)
                        .matches(" *// *\\d.*[;{] *| ?// *\\d[\\w.]*( *| *([-+*/)<>;]|==).*| +%.*)");
                if (isDivision) yield "// starts a comment: divide integers with /";
                // JShell hides a diagnostic's arguments, but a token is spelled the same in every language.
                if (problem.message().contains(";") && after.matches("\\s*(\\}.*)?")) yield "a semicolon is missing: add ; here";
                yield problem.message().contains("','") ? "something is missing here: add a comma, or an operator such as +" : null;
            }
        };
    }

    /** The source at the same length, with spaces for comments and underscores inside literals. */
    static String masked(String source) {
        return JavaText.masked(source, text -> {
            if (text.startsWith("/") || text.startsWith("'\\")) return text.replaceAll("[^\n]", " ") + " ".repeat(surrogatePairs(text));
            return text.charAt(0) + "_".repeat(text.length() - 2) + text.charAt(0);
        }).replace('\t', ' ');
    }

    private static int surrogatePairs(String text) {
        return text.length() - text.codePointCount(0, text.length());
    }
}
