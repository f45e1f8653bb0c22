package distsys.exercise.paxos;

import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.List;

/** A run that is far longer, larger or smaller than the usual ones. Each is made once, because it needs no luck. */
enum Ordeal {
    /** Both servers are needed for a majority. */
    PAIR(2, Duration.ZERO),
    /** A majority has more servers than an int has bits. */
    CROWD(70, Duration.ZERO),
    /** Each Accept arrives after the next Prepare, for hundreds of rounds. */
    DUEL(3, Duration.ofSeconds(8)),
    /** One proposer is gone, and the other is cut off for more than a thousand attempts. */
    DROUGHT(3, Duration.ofSeconds(100)),
    /** An Accept and a proposer turn up an hour after a value was chosen: promises and votes must last that long. */
    LATECOMER(3, Duration.ofHours(1));

    final int servers;
    /** From then on nothing fails. */
    final Duration over;

    Ordeal(int servers, Duration over) {
        this.servers = servers;
        this.over = over;
    }

    /** The text sets no deadline, so an answer that backs off gets as much time to recover as the trouble has lasted. */
    Settings applyTo(Settings settings) {
        return settings.withLatency(Distribution.constant(Trouble.LINK)).withFaults(faults()).withEvents(Settings.KEEP)
                .withKeep(Settings.KEEP, false).withUntil(over.multipliedBy(2).plus(Synod.END));
    }

    private List<Fault> faults() {
        return switch (this) {
            case PAIR, CROWD -> List.of();
            case DUEL -> List.of(new Fault.Late(Duration.ZERO, over.minusMillis(150), "Accept", Duration.ofMillis(150)));
            case DROUGHT -> List.of(new Fault.Partition(Duration.ZERO, over, List.of(0)), new Fault.Crash(Duration.ofNanos(1), null, 1));
            // Each proposer makes its first attempt within 60 ms.
            case LATECOMER -> List.of(new Fault.Late(Duration.ZERO, Duration.ofMillis(65), "Accept", over.minusSeconds(1)),
                    new Fault.Crash(Duration.ofNanos(1), over, 1));
        };
    }
}
