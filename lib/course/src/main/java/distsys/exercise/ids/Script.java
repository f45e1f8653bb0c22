package distsys.exercise.ids;

import distsys.algo.ids.Issuer.Generate;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What happens to one machine, millisecond by millisecond: for the limits of the text, which drawn faults do not reach. */
final class Script {

    /** The most ids between two crashes that the text allows. */
    static final int MOST = 1_200;
    /** Sizes of the blocks that a generator might reserve. It goes wrong, if at all, in a life that ends at the edge of one. */
    private static final List<Integer> BLOCKS = List.of(10, 16, 20, 32, 50, 64, 100, 128, 256, 500, 1_000, 1_024, MOST - 1);
    /** The clock is set back, or the machine restarted, more often than a byte can count. */
    private static final int OFTEN = 260;
    private static final long LEAP = Duration.ofDays(2).toMillis();

    private record Requests(long at, int count) {}

    private final int machine;
    private final List<Requests> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    /** In milliseconds: the next free moment, and how far the machine's clock is ahead then. */
    private long time = 1, ahead;

    private Script(int machine) {
        this.machine = machine;
    }

    /** All machines restart four times. One has lives that end at the edge of a block, and one in which it is not asked at all. */
    static List<Script> blocks(int machines, Draws draws) {
        int block = draws.pick(BLOCKS), busy = draws.nextInt(machines);
        var scripts = new ArrayList<Script>();
        for (int machine = 0; machine < machines; machine++) {
            var script = new Script(machine);
            for (int ids : machine == busy ? draws.shuffled(List.of(block, block + 1, 0, 1)) : List.of(1, 1, 1, 1)) {
                script.ask(ids).restart();
            }
            scripts.add(script.ask(2));
        }
        return scripts;
    }

    /** A whole life's ids at the same moment; a clock that is set back again and again; a clock that is set back by days. */
    static List<Script> rewinds() {
        var often = new Script(1);
        for (int i = 0; i < OFTEN; i++) often.setClock(10).ask(1).setClock(11).ask(1);
        return List.of(new Script(0).atOnce(MOST), often, new Script(2).setClock(10).ask(OFTEN).setClock(LEAP).ask(1).setClock(10).ask(20));
    }

    /** A machine starts at times at which it started hundreds of lives ago; another one starts days before it crashed. */
    static List<Script> rewoundStarts() {
        var often = new Script(0);
        for (int i = 0; i < OFTEN + 3; i++) often.setClock(10 + 5 * (i % OFTEN)).restart().ask(1);
        var far = new Script(1).setClock(10).restart().ask(OFTEN).setClock(LEAP).ask(1).restart().ask(1).setClock(10).restart().ask(20);
        return List.of(often, far);
    }

    private Script ask(int ids) {
        for (int i = 0; i < ids; i++) atOnce(1);
        return this;
    }

    private Script atOnce(int ids) {
        requests.add(new Requests(time++, ids));
        return this;
    }

    private Script restart() {
        Duration at = Duration.ofMillis(time++);
        faults.add(new Fault.Crash(at, at.plusNanos(100_000), machine));
        return this;
    }

    private Script setClock(long millis) {
        long by = millis - (time + ahead);
        if (by != 0) faults.add(new Fault.ClockJump(Duration.ofMillis(time), machine, Duration.ofMillis(by)));
        ahead += by;
        time++;
        return this;
    }

    List<Fault> faults() {
        return faults;
    }

    /** By then the last request has been answered. */
    Duration end() {
        return Duration.ofMillis(time + 1);
    }

    /** The client that sends the machine its requests. */
    Node<?> client() {
        return new Follower(machine, requests);
    }

    private static final class Follower extends Node<Object> {

        private record Now(int step) {}

        private final int machine;
        private final transient List<Requests> requests;
        private int asked;

        Follower(int machine, List<Requests> requests) {
            this.machine = machine;
            this.requests = requests;
        }

        @Override protected void start() {
            after(ms(requests.getFirst().at()), new Now(0));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (!(msg instanceof Now(int step))) return;                // an id: the trace has it
            for (int i = 0; i < requests.get(step).count(); i++) send(members().get(machine), new Generate(++asked));
            if (step + 1 < requests.size()) after(ms(requests.get(step + 1).at() - requests.get(step).at()), new Now(step + 1));
        }
    }
}
