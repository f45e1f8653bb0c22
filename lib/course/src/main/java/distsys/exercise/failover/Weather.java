package distsys.exercise.failover;

import distsys.judge.grade.Trial;
import java.util.List;
import java.util.stream.Stream;

/** What happens. The text does not say that a promotion can be lost, so no link to a server fails while one may be in flight. */
enum Weather {
    /** The primary crashes for good; another server has missed its last writes, and gets a fence after the promotion. */ CRASH,
    /** The primary is silent for a little too long, and is heard again before the others' answers arrive. */ BLIP,
    /** The primary's heartbeats are late several times, but never too late; and another server is silent for long. */ SLOW,
    /** The controller reaches only one server for a while, which answers several times; the primary goes on with the third. */ SPLIT,
    /** Three primaries are cut off in turn, and an answer from the first failover arrives during the second. */ AGAIN,
    /** All servers are silent for exactly PATIENCE, and later for a little longer; perhaps after an earlier failover. */ EDGE,
    /** The first primary never sends a heartbeat. */ MUTE,
    /** The second primary is cut off as soon as it has been promoted. */ SUCCESSOR,
    /** The primary crashes, and the only other server with its last writes cannot be reached for more than a minute. */ LONG,
    /** All servers fall silent again and again, until the epochs no longer fit a byte. */ MARATHON,
    /** For stages: the primary crashes, and nothing else goes wrong. */ PLAIN_CRASH,
    /** For stages: the primary carries on with only n3, whose answers to the controller are slow but never lost. */ N2_BEHIND,
    /** The same with the backups swapped. */ N3_BEHIND,
    /** Links keep failing and messages are late, at random. No failover has a deadline, so only safety is judged. */ FLAKY_LINKS,
    /** For stages: like {@link #EDGE}, but never after an earlier failover. */ FIRST_EDGE,
    /** For stages: the primary crashes. Its successor's first heartbeat is late, and much later it falls silent. */ SLOW_SUCCESSOR;

    /** Only a run of this length has the weathers that last for minutes. */
    static final int LONGEST = 48;

    private static final List<Weather> USUAL = List.of(CRASH, BLIP, SLOW, SPLIT, AGAIN, FLAKY_LINKS);
    private static final List<Weather> RARE = List.of(EDGE, MUTE, SUCCESSOR);

    /** The usual ones and this run's extras. */
    static List<Weather> all(Trial<?> trial) {
        return Stream.concat(USUAL.stream(), extras(trial).stream()).toList();
    }

    /** The runs share these out, so that the check stays quick. */
    static List<Weather> extras(Trial<?> trial) {
        return trial.length() == LONGEST ? List.of(LONG, MARATHON) : List.of(RARE.get(Math.floorMod(trial.seed(), RARE.size())));
    }

    /** Whether more than one failover may be needed. */
    boolean isRepeated() {
        return this == AGAIN || this == EDGE || this == SUCCESSOR || this == MARATHON;
    }

    /** Whether each message takes exactly 1 ms: to come within a millisecond of a moment, the delays must be known. */
    boolean isExact() {
        return this == SLOW || this == EDGE || this == FIRST_EDGE;
    }
}
