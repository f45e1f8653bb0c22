package distsys.algo.session;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * One of three servers that know the score: the first nodes of a run. The first one takes the runs and tells
 * the others, each run with its number; a server heeds them in order, so it always knows a beginning of the game. Now and then the first
 * one says how far it is, so that the others know how old their knowledge is.
 */
public final class Board extends Node<Object> {

    /** A run was scored by the home team, or by the visitors. */
    public record Scored(boolean home) {}

    /** What the first server answers to that: the number of the run. */
    public record Noted(int version) {}

    /** What is the score? Only a server that knows enough may say. */
    public record Ask(int question, Need need) {}

    public record Answer(int question, Score score, int version) {}

    /** This server does not know enough yet. */
    public record Behind(int question) {}

    public static final int SERVERS = 3;

    private record Copy(int version, boolean home, Duration at) {}
    private record Tick() {}

    private final Game before;
    private final Duration every;
    private final TreeMap<Integer, Copy> early = new TreeMap<>();
    private Score score = new Score(0, 0);
    private int version;
    /** It knows all runs that were scored by this time. */
    private Duration fresh = Duration.ZERO;

    /**
     * @param before what the first server knows from the start, and then tells the others
     * @param every  how often it says how far it is; zero: never, and then nobody knows how old its knowledge is
     */
    public Board(Game before, Duration every) {
        this.before = before;
        this.every = every;
    }

    /** A server at the beginning of a game. */
    public Board() {
        this(new Game(""), Duration.ofMillis(100));
    }

    /** How many runs it knows. */
    public int version() {
        return version;
    }

    public Score score() {
        return score;
    }

    private boolean isFirst() {
        return id().index() == 0;
    }

    private List<NodeId> others() {
        return members().subList(1, SERVERS);
    }

    @Override protected void start() {
        if (!isFirst()) return;
        before.runs().chars().forEach(team -> note(team == 'H'));
        if (!every.isZero()) after(every, new Tick());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Scored run -> {
                note(run.home());
                send(from, new Noted(version));
            }
            case Copy copy -> {
                early.put(copy.version(), copy);
                while (early.containsKey(version + 1)) apply(early.remove(version + 1));
            }
            case Tick _ -> {
                for (NodeId other : others()) send(other, new Need(version, now()));
                after(every, new Tick());
            }
            case Need known -> {
                if (known.version() == version) fresh = known.since();
            }
            case Ask ask -> {
                boolean enough = isFirst() || version >= ask.need().version() && fresh.compareTo(ask.need().since()) >= 0;
                send(from, enough ? new Answer(ask.question(), score, version) : new Behind(ask.question()));
            }
            default -> throw new IllegalArgumentException("a board does not understand " + message);
        }
    }

    private void note(boolean home) {
        var copy = new Copy(version + 1, home, every.isZero() ? Duration.ZERO : now());
        apply(copy);
        for (NodeId other : others()) send(other, copy);
    }

    private void apply(Copy copy) {
        version = copy.version();
        score = new Score(score.visitors() + (copy.home() ? 0 : 1), score.home() + (copy.home() ? 1 : 0));
        fresh = copy.at();
    }
}
