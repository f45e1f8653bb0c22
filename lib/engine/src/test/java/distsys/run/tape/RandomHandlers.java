package distsys.run.tape;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Draws a node's source from a grammar, with the marks that {@link MarkedSource} reads. In a rule, {@code $name} stands for another rule,
 * {@code #} for a number that makes a name unique, {@code ~} for a space that is sometimes a line break, and {@code ¶} for a line break
 * that is sometimes a space.
 */
final class RandomHandlers {

    /** How often each handler is called, with different arguments. */
    static final int CALLS = 8;

    private static final Pattern SYMBOL = Pattern.compile("\\$[a-z]+|[~¶]");
    private static final int MAX_DEPTH = 5;

    /** Beyond the maximum depth, only a rule's first {@code simple} alternatives are drawn. */
    private record Rule(int simple, List<String> alternatives) {
        Rule(int simple, String lines) {
            this(simple, lines.lines().toList());
        }
    }

    private static final Map<String, Rule> RULES = Map.of(
            "$op", new Rule(6, List.of("<", "<=", ">", ">=", "==", "!=")),
            "$eq", new Rule(2, List.of("==", "!=")),
            "$int", new Rule(9, List.of("a", "b", "0", "1", "count", "a - b", "LIMIT", "seen.size()", "b * 2", "6 / a", "clamp($int)",
                    "(«?$condition»~? «+$int»~: «-$int»)")),
            "$operand", new Rule(20, """
                    «c«v$int» $op «v$int»»
                    «c«va» $op~«v$int»»
                    «c«vb» $op «v0»»
                    «c«v0» $op «va»»
                    «c«vbig» $op «v5_000_000_000L»»
                    «c«va» $op «vbig»»
                    «c«vreal» $op «v0.5»»
                    «c«v(float) real» $op «v0.1f»»
                    «c«vletter» $op «v'b'»»
                    «c«vflag» $eq «vready»»
                    «c«vany» $eq «vnull»»
                    «c«vnull» $eq «vany»»
                    «c«vrole» $eq «vRole.LEADER»»
                    «c«vLong.compare(big, 1)» $op «v0»»
                    «tflag»
                    «t!«tready»»
                    «tseen.contains(a)»
                    «tisSmall(b)»
                    «tany instanceof String»
                    «tany instanceof Integer bound#»
                    «t($condition)»
                    «t!«t($condition)»»
                    «t!«t($condition)»»
                    «x«t$constant»»
                    «x«c«vflag» $eq «v$constant»»»
                    «c«v«t($condition)»» $eq «vflag»»
                    «t(«t«t($condition)» ^ «tflag»»)»
                    «x«t(«t«?$condition» ? «+$operand» : «-$operand»»)»»
                    «tBoolean.valueOf($condition)»
                    «tany instanceof «xPair(int _, String _)»»
                    «tList.of(0, 2).stream().anyMatch(item# ->~«r«t«c«vitem#» $op «va»» && $operand»»)»
                    """),
            "$constant", new Rule(5, List.of("true", "false", "ON", "OFF", "Elsewhere.QUIET")),
            "$condition", new Rule(1, """
                    $operand
                    $operand
                    «t$operand~&& $operand»
                    «t$operand~|| $operand»
                    «t«t$operand &&~$operand»~|| $operand»
                    «t$operand ||~«t$operand && $operand»»
                    """),
            "$simple", new Rule(12, """
                    «s«=local = $int»;»
                    «s«=local += 2»;»
                    «s«=local++»;»
                    «s«=count = $int»;»
                    «s«=count--»;»
                    «s«=total += big»;»
                    «s«=ratio = real / 2»;»
                    «s«=initial = letter»;»
                    «s«=ready = $condition»;»
                    «s«=role = «?$condition»~? «+Role.LEADER»~: «-Role.FOLLOWER»»;»
                    «s«=seen.add(b)»;»
                    «s«=seen.remove(a)»;»
                    """),
            "$block", new Rule(1, List.of("{¶$simple¶}", "{¶$statement¶}", "{¶$statement¶$simple¶}")),
            "$statement", new Rule(2, """
                    $simple
                    «sif («?$condition»)~«+$simple»»
                    «sif («?$condition») «+$block»»
                    «sif («?$condition») «+{}»»
                    «sif («?$condition») «+$block» else «-$block»»
                    «sif («?$condition») «+$simple»¶else «-«sif («?$condition») «+$simple»¶else «-$simple»»»»
                    «sif («?$condition»)~«+«sreturn «r$int»;»»»
                    «sif («?$condition»)~«+«sthrow new ArithmeticException();»»»
                    «sif («?«t«tany instanceof Integer bound#»~&& «c«v«bbound#»» $op «va»»»») «+$block»»
                    «dboolean held# = «:$condition»;»¶«sif («?«theld#»») «+$simple»»
                    «dchar next# = «:(char) (letter + 1)»;»¶«dlong wide# = «:big - a»;»¶$simple
                    «sfor (int i# = «:0»; «?«c«vi#» < «vb»»»; «=i#++») $block»
                    «sfor (int i# = «:0»;~«?«t«c«vi#» < «v2»» && $operand»»;~«=i# += «?$operand» ? «+1» : «-2»») $block»
                    «sfor (int item# : List.of(0, 2)) {¶«sif («?$condition») «+«scontinue;»»»¶$statement¶}»
                    «sfor (int item# : new int[] {0, 2}) {¶$statement¶«sif («?$condition») «+«sbreak;»»»¶}»
                    «dint i# = «:0»;»¶«swhile («?«t$operand~&& «c«vi#» < «v2»»»») {¶«s«=i#++»;»¶$statement¶}»
                    «dint i# = «:0»;»¶«swhile («ttrue») {¶«sif («?«c«v(int) «=++i#»» > «vb»»») «+«sbreak;»»»¶$simple¶}»
                    «dint i# = «:0»;»¶«sdo {¶«s«=i#++»;»¶$statement¶} while («?«t«c«vi#» < «v3»»~&& $operand»»);»
                    «stry $block catch (ArithmeticException _) $block»
                    «stry $block finally «x$block»»
                    «stry {¶«s«=local = 6 / a»;»¶$statement¶} catch (ArithmeticException _) $block finally «x$block»»
                    «sswitch (a) {¶case 0 -> $block¶case 1, 2 -> $block¶default -> {}¶}»
                    «sswitch («x"" + letter») {¶case "a" -> $block¶case "b" -> $block¶default -> {}¶}»
                    «sswitch («xany») {¶$case¶$case¶case null, default -> $block¶}»
                    «sList.of(0, 2).forEach(item# -> {¶«sif («?$condition») «+«sreturn;»»»¶«s«=count = item#»;»¶});»
                    """),
            "$case", new Rule(3, """
                    case Integer bound# when «?«c«vbound#» $op «va»»» -> «+$block»
                    case String bound#~when «?«t«tflag» || $operand»» -> «+$block»
                    case «xPair(int item#, String _)» when «?«t$operand~&& «c«vitem#» $op «vb»»»» -> «+$block»
                    """));

    private static final String HANDLER = """
            int handler%d(int a, int b, long big, double real, char letter, boolean flag, Object any) {
            «pa»«pb»«pbig»«preal»«pletter»«pflag»«pany»«dint local = «:0»;»
            $statement¶$statement
            «sreturn «rlocal»;»
            }
            """;

    private static final String NODE = """
            public class Generated extends distsys.model.Node<Integer> {
            public static final List<Long> STEPS_LEFT = new ArrayList<>();
            enum Role { LEADER, FOLLOWER }
            record Pair(int first, Object second) {}
            interface Elsewhere { boolean QUIET = false; }
            static final boolean ON = true, OFF = false;
            static final int LIMIT = 2;
            int count; long total; double ratio; char initial = 'a'; boolean ready; Role role = Role.LEADER;
            final Set<Integer> seen = new TreeSet<>();
            protected void start() { after(ms(1), 0); }
            protected void receive(distsys.model.NodeId from, Integer call) {
            int a = random().nextInt(4) - 1, b = random().nextInt(3);
            long big = 5_000_000_000L * (random().nextInt(4) - 1);
            double real = new double[] {Double.NaN, -0.0, 0.1, 0.5, 7}[random().nextInt(5)];
            char letter = (char) ('a' + random().nextInt(3));
            boolean flag = random().nextInt(2) == 0;
            Object any = new Object[] {null, 0, 1, "text", new Pair(2, "text"), new Pair(0, 0)}[random().nextInt(6)];
            try { switch (call / %d) {
            %s} } catch (ArithmeticException _) { log("thrown"); }
            log(count + " " + total + " " + ratio + " " + initial + " " + ready + " " + role + " " + seen);
            if (call + 1 < %d) after(ms(1), call + 1);
            STEPS_LEFT.add(distsys.model.Steps.meter().left());
            }
            boolean isSmall(int n) { «pn»«sreturn «r«c«vn» < «v1»»»;» }
            int clamp(int n) { «pn»
            «sif («?«c«vn» > «v1»»») «+«sreturn «r1»;»»»
            «sreturn «rn»;»
            }
            %s}
            """;

    private final Random random;
    private int names;

    private RandomHandlers(long seed) {
        random = new Random(seed);
    }

    /** The class {@code Generated}, which calls one of its handlers at each timer. */
    static MarkedSource node(long seed, int handlers) {
        var grammar = new RandomHandlers(seed);
        var calls = new StringBuilder();
        var methods = new StringBuilder();
        for (int i = 0; i < handlers; i++) {
            calls.append("case %d -> log(\"\" + handler%d(a, b, big, real, letter, flag, any));\n".formatted(i, i));
            methods.append(grammar.expand(HANDLER.formatted(i), 1));
        }
        return new MarkedSource(NODE.formatted(CALLS, calls, CALLS * handlers, methods));
    }

    private String expand(String template, int depth) {
        names++;
        return SYMBOL.matcher(template.replace("#", "" + names)).replaceAll(symbol -> switch (symbol.group()) {
            case "~" -> random.nextInt(4) == 0 ? "\n" : " ";
            case "¶" -> random.nextInt(5) == 0 ? " " : "\n";
            default -> {
                Rule rule = RULES.get(symbol.group());
                int choice = random.nextInt(depth > MAX_DEPTH ? rule.simple() : rule.alternatives().size());
                yield Matcher.quoteReplacement(expand(rule.alternatives().get(choice), depth + 1));
            }
        });
    }
}
