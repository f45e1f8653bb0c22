package distsys.algo.swim;

import distsys.algo.swim.Messages.News;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * What a member passes on: what was sent least goes first, so that fresh news overtakes old (SWIM, §4.1), and after enough times it is
 * forgotten. News of members goes before the application's. In memberlist this is the TransmitLimitedQueue.
 */
final class Outbox {

    /** Something to pass on, and how often that has happened. */
    private record Told(Object news, int times) {}

    /** Each by how often it was sent. */
    private final List<Told> members = new ArrayList<>(), words = new ArrayList<>();

    boolean isEmpty() {
        return members.isEmpty() && words.isEmpty();
    }

    boolean hasNewsOf(NodeId who) {
        return members.stream().anyMatch(t -> isAbout(t, who));
    }

    /** Adds news, in place of older news of the same member. */
    void add(News news) {
        members.removeIf(t -> isAbout(t, news.about()));
        members.addFirst(new Told(news, 0));
    }

    /** Adds something of the application's. */
    void add(Object word) {
        words.removeIf(t -> t.news().equals(word));
        words.addFirst(new Told(word, 0));
    }

    /** Puts news into a message until it holds {@code capacity} pieces; each goes {@code limit} times in all. */
    void fill(List<Object> message, int capacity, int limit) {
        fill(message, members, capacity, limit);
        fill(message, words, capacity, limit);
    }

    private static void fill(List<Object> message, List<Told> waiting, int capacity, int limit) {
        int count = Math.min(capacity - message.size(), waiting.size());
        if (count <= 0) return;
        List<Told> next = List.copyOf(waiting.subList(0, count));
        waiting.subList(0, count).clear();
        for (Told t : next) {
            message.add(t.news());
            if (t.times() + 1 < limit) putBack(waiting, new Told(t.news(), t.times() + 1));
        }
    }

    /** Behind all that was sent as often, which therefore gets its turn. */
    private static void putBack(List<Told> waiting, Told t) {
        int at = waiting.size();
        while (at > 0 && waiting.get(at - 1).times() > t.times()) at--;
        waiting.add(at, t);
    }

    private static boolean isAbout(Told t, NodeId who) {
        return ((News) t.news()).about().equals(who);
    }
}
