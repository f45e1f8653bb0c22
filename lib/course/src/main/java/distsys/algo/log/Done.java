package distsys.algo.log;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message that a consumer has done.
 *
 * @param event where the trace says so
 */
public record Done(Event event, int partition, Entry message) {

    private static final Pattern LINE = Pattern.compile("did (\\d{1,9}):(\\d{1,9})–(\\d{1,9}) (.*)");

    /** Who has done it. */
    public NodeId by() {
        return event.node();
    }

    /** What the log says of it: {@code did 2:400–600 seven}, for 200 bytes of partition 2. */
    static String line(int partition, Entry message) {
        return "did " + partition + ":" + message.offset() + "–" + message.next() + " " + message.text();
    }

    /** All that was done in this run, in order; what was done twice stands there twice. */
    public static List<Done> in(Trace trace) {
        var all = new ArrayList<Done>();
        for (Event e : trace.ofKind(Kind.LOG)) {
            Matcher m = LINE.matcher(LogLine.of(e).text());
            if (!m.matches()) continue;
            int offset = Integer.parseInt(m.group(2)), next = Integer.parseInt(m.group(3));
            all.add(new Done(e, Integer.parseInt(m.group(1)), new Entry(offset, next - offset, m.group(4))));
        }
        return all;
    }
}
