package distsys.see.play;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.game.Game;
import distsys.see.play.Members.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The code beside the board, taken from the source of the nodes' classes, with the changes from the original ones marked. */
public final class Excerpt {

    private Excerpt() {}

    /**
     * One object for each member, with its {@code name}, the {@code nodes} that have it and its {@code lines}, which begin with a space,
     * a plus or a minus.
     *
     * @param names the members to show; empty for all
     * @throws IllegalArgumentException if no node has one of them
     */
    public static ArrayNode of(Game<?> game, Game<?> original, List<String> names) {
        Map<List<String>, ObjectNode> byLines = new LinkedHashMap<>();
        var known = new TreeSet<String>();
        for (int node = 0; node < game.start().nodes().length; node++) {
            List<Member> before = membersOf(original, node);
            List<Member> now = membersOf(game, node), removed = new ArrayList<>(before);
            removed.removeAll(now);
            for (Member member : now) {
                known.add(member.name());
                Member old = before.contains(member) ? member : removed.stream()
                        .filter(one -> Members.signature(one).equals(Members.signature(member))).findFirst().orElse(null);
                removed.remove(old);
                add(byLines, member, diff(old == null ? List.of() : old.lines(), member.lines()), node);
            }
            for (Member member : removed) {
                known.add(member.name());
                add(byLines, member, diff(member.lines(), List.of()), node);
            }
        }
        for (String name : names) {
            if (known.contains(name)) continue;
            throw new IllegalArgumentException("No node has a method or field \"" + name + "\" whose source is known"
                    + (known.isEmpty() ? "." : "; choose from " + String.join(", ", known) + "."));
        }
        if (!names.isEmpty()) byLines.values().removeIf(member -> !names.contains(member.get("name").asText()));
        return JsonNodeFactory.instance.arrayNode().addAll(byLines.values());
    }

    private static void add(Map<List<String>, ObjectNode> byLines, Member member, List<String> lines, int node) {
        byLines.computeIfAbsent(lines, _ -> json(member, lines)).withArrayProperty("nodes").add(node);
    }

    private static ObjectNode json(Member member, List<String> lines) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", member.name()).put("header", member.header());
        lines.forEach(json.putArray("lines")::add);
        return json;
    }

    private static List<Member> membersOf(Game<?> game, int node) {
        return Members.of(game.table().node(game.start().nodes()[node]).getClass());
    }

    /** Keeps a longest common subsequence, in time proportional to the product of the two lengths. */
    static List<String> diff(List<String> old, List<String> now) {
        var common = new int[old.size() + 1][now.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--) {
            for (int j = now.size() - 1; j >= 0; j--) {
                common[i][j] = old.get(i).equals(now.get(j)) ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        var lines = new ArrayList<String>();
        for (int i = 0, j = 0; i < old.size() || j < now.size(); ) {
            if (i < old.size() && j < now.size() && old.get(i).equals(now.get(j))) {
                lines.add(" " + old.get(i++));
                j++;
            } else if (j == now.size() || i < old.size() && common[i + 1][j] >= common[i][j + 1]) {
                lines.add("-" + old.get(i++));
            } else {
                lines.add("+" + now.get(j++));
            }
        }
        return lines;
    }
}
