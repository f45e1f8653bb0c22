package distsys.see.view;

import distsys.see.canvas.Tokens;
import distsys.see.html.HtmlCard;
import distsys.see.text.Markup;
import distsys.see.view.Evidence.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The story of a failure outside a cluster: the last calls that matter, with their results and what they changed. */
public final class CallTable {

    private static final String CELL = "padding:4px 8px 4px 0;border-top:1px solid " + Tokens.RULE
            + ";background:none;color:inherit;text-align:left;"
            + "vertical-align:top;white-space:normal;max-width:none";

    private final List<Call> rows = new ArrayList<>();
    /** By the number of a row's call, how many equal calls came just before it. */
    private final Map<Long, Integer> repeats = new HashMap<>();
    private final Map<Long, String> remarks;
    private final ToLongFunction<Call> laterCalls;
    private final String headline;
    private final List<Integer> objects;
    private final boolean isComplete;

    /**
     * @param calls      in order, up to the one that showed the failure; not empty
     * @param remarks    the numbers of the calls that the check names, each with a remark, which may be empty
     * @param laterCalls how often the same method was called afterward, by which the debugger finds a call in its recording
     */
    public CallTable(List<Call> calls, Map<Long, String> remarks, ToLongFunction<Call> laterCalls, String headline) {
        this.remarks = remarks;
        this.laterCalls = laterCalls;
        this.headline = headline;
        choose(calls);
        objects = rows.stream().map(Call::object).distinct().sorted().toList();
        isComplete = calls.getLast().number() == calls.stream().filter(call -> rows.contains(call) || call.isConstructor())
                .mapToInt(call -> 1 + repeats.getOrDefault(call.number(), 0)).sum();
    }

    /** Goes backward, and takes the calls that changed an object in the table, or whose result is an argument in it. */
    private void choose(List<Call> calls) {
        Set<Integer> involved = new HashSet<>();
        Set<String> unexplained = new HashSet<>();
        int room = LeadUp.MOST_STEPS - Math.max(1, remarks.size());
        for (Call call : calls.reversed()) {
            boolean isNamed = remarks.containsKey(call.number()) || rows.isEmpty();
            boolean prepares = involved.contains(call.object())
                    && (call.isConstructor() ? !call.arguments().isEmpty() : call.writes() || "".equals(call.result()));
            boolean supplies = !call.after().isEmpty() && unexplained.remove(call.result());
            if (!isNamed && isRepeatedBy(call, rows.getFirst())) {
                repeats.merge(rows.getFirst().number(), 1, Integer::sum);
                continue;
            }
            if (!isNamed && !((prepares || supplies) && room-- > 0)) continue;
            rows.addFirst(call);
            involved.add(call.object());
            // Equal numbers or flags are too often a coincidence.
            call.arguments().stream().filter(text -> !text.matches("(?s)[-\\w. ]*|..")).forEach(unexplained::add);
        }
    }

    private boolean isRepeatedBy(Call call, Call row) {
        return call.number() == row.number() - repeats.getOrDefault(row.number(), 0) - 1 && call.object() == row.object()
                && !call.writes() && !row.writes() && call.method().equals(row.method()) && call.arguments().equals(row.arguments())
                && Objects.equals(call.result(), row.result());
    }

    /** Several objects get a letter each, as variables would. */
    private String invocation(Call call) {
        String name = Character.toString('a' + objects.indexOf(call.object()));
        return (objects.size() == 1 ? "" : name + (call.isConstructor() ? " = " : ".")) + call.invocation()
                + (repeats.containsKey(call.number()) ? ", repeatedly" : "");
    }

    private static String result(Call call) {
        return call.result() == null ? "failed" : ValueText.of(call.result());
    }

    /** A line for each call. */
    public String text() {
        var lines = new ArrayList<String>();
        for (Call call : rows) {
            String more = (String.join(" · ", call.changes()) + " " + remarks.getOrDefault(call.number(), "")).strip();
            lines.add(lines.size() + 1 + ". " + invocation(call) + (result(call).isEmpty() ? "" : " → " + result(call))
                    + (more.isEmpty() ? "" : "\n     " + more));
        }
        return String.join("\n", lines);
    }

    /** A card; touch/calls.js makes its rows clickable. */
    public String html() {
        var out = new StringBuilder("<table style=\"width:100%;margin:0;border-collapse:collapse;table-layout:auto;font-size:inherit\">"
                + "<tr>" + cell("th", "#") + cell("th", "Call") + cell("th", "Result") + "</tr>");
        for (Call call : rows) {
            out.append("<tr data-method=\"").append(Markup.xml(call.method())).append("\" data-later=\"")
                    .append(laterCalls.applyAsLong(call)).append("\" data-object=\"").append(call.object()).append("\">")
                    .append(cell("td", Integer.toString(rows.indexOf(call) + 1)))
                    .append(cell("td", FailureStory.span("", invocation(call))
                            + FailureStory.span("display:block;" + FailureStory.MUTED, String.join(" · ", call.changes()))
                            + FailureStory.span("display:block;font-weight:600", remarks.getOrDefault(call.number(), ""))))
                    .append(cell("td", Markup.xml(result(call)))).append("</tr>");
        }
        String ending = headline.endsWith(":") ? "" : FailureStory.span("font-weight:600;" + FailureStory.RED, "✗ " + headline);
        return new HtmlCard("ds-call-table").title("The calls that led to it").add("<div style=\"overflow-x:auto\">" + out
                + "</table></div>" + ending + FailureStory.span(FailureStory.MUTED, isComplete ? "" : "Other calls are left out.")).html();
    }

    private static String cell(String tag, String html) {
        return "<" + tag + " style=\"" + CELL + "\">" + html + "</" + tag + ">";
    }
}
