package distsys.problems.kinds;

import static distsys.problems.kinds.FiveServers.SERVERS;
import static distsys.problems.kinds.TermLog.server;

import java.util.List;

/**
 * How five servers keep a register, and what follows from that in a partition (Gilbert and Lynch
 * 2002, §2 and §3.2). A side is the servers that can reach each other.
 */
sealed interface RegisterDesign {

    /** Whether something is so, and why. */
    record Ruling(boolean holds, String reason) {}

    /** All that the learner is told about the design. */
    String rules();

    Ruling answers(boolean isWrite, List<Integer> side);

    /**
     * Whether a read that gets a response can miss an acknowledged write.
     *
     * @param side the reader's
     */
    Ruling canMiss(int writer, int reader, List<Integer> side);

    Ruling linearizable();

    /** Asynchronous primary-backup replication, without failover. */
    record Primary(int primary, boolean readsLocally) implements RegisterDesign {

        @Override public String rules() {
            return server(primary) + " is the primary, and is never replaced. The other servers "
                    + "forward writes to it, and pass on its response. It applies a write, "
                    + "acknowledges it immediately, and sends it to the others later. "
                    + (readsLocally ? "Every server answers reads from its own copy."
                            : "Reads are forwarded too, and the primary answers from its copy.");
        }

        @Override public Ruling answers(boolean isWrite, List<Integer> side) {
            if (!isWrite && readsLocally) return new Ruling(true, "needs no other server");
            boolean isReached = side.contains(primary);
            return new Ruling(isReached, "needs only the primary, which is on "
                    + (isReached ? "this side" : "the other side"));
        }

        @Override public Ruling canMiss(int writer, int reader, List<Integer> side) {
            return readsLocally && reader != primary
                    ? new Ruling(true, "uses a copy that the primary may not have updated yet")
                    : new Ruling(false, "uses the primary’s copy, which has the write");
        }

        @Override public Ruling linearizable() {
            return readsLocally
                    ? new Ruling(false, "a backup can answer before it has an acknowledged write")
                    : new Ruling(true, "every operation takes effect on the primary’s copy");
        }
    }

    /**
     * Versions come from a perfect clock. Otherwise a write would need a query phase, and could not
     * do with W servers. R must be below five, or reads could not go back even without write-back.
     */
    record Quorums(int r, int w, boolean writesBack) implements RegisterDesign {

        /** Last writer wins: no request waits for another server. */
        static final Quorums LOCAL = new Quorums(1, 1, false);

        private static final String VERSIONS = "A write’s version is the time at which it reaches "
                + "its first server, by a perfect clock. No two writes get the same version, and "
                + "servers keep the newest. ";

        @Override public String rules() {
            if (equals(LOCAL)) {
                return VERSIONS + "A server stores its client’s write, acknowledges it "
                        + "immediately, and sends it to the others later. It answers reads from "
                        + "its own copy.";
            }
            return VERSIONS + ("A server stores its client’s write, sends it to the others, and "
                    + "acknowledges it once W = %d of the five, counting itself, have confirmed "
                    + "it. For a read, it asks all servers, and takes the newest of the first "
                    + "R = %d copies that it gets; its own is always the first. ").formatted(w, r)
                    + (writesBack ? "Before it responds, it writes that version back: it sends it "
                            + "to all, and waits for W confirmations, as for a write."
                            : "It responds with that value, and changes no copy.");
        }

        @Override public Ruling answers(boolean isWrite, List<Integer> side) {
            boolean waitsForWriteBack = !isWrite && writesBack && w > r;
            int needed = isWrite || waitsForWriteBack ? w : r;
            if (needed == 1) return new Ruling(true, "needs no other server");
            String purpose = waitsForWriteBack ? " for its write-back" : "";
            return new Ruling(side.size() >= needed, "needs %d servers%s, and this side has %d"
                    .formatted(needed, purpose, side.size()));
        }

        @Override public Ruling canMiss(int writer, int reader, List<Integer> side) {
            if (reader == writer) return new Ruling(false, "uses a copy that has the write");
            if (!side.contains(writer)) {
                return new Ruling(true, "gets a response from a side that the write cannot reach");
            }
            if (equals(LOCAL)) {
                return new Ruling(true, "uses one copy, which the write may not have reached yet");
            }
            String used = "uses %d of the %d copies on its side. ".formatted(r, side.size());
            return r + w <= side.size()
                    ? new Ruling(true, used + "The write may be on only " + w + " other copies")
                    : new Ruling(false, used + "The write is on at least " + w
                            + " of that side’s copies, so the read meets it");
        }

        @Override public Ruling linearizable() {
            if (equals(LOCAL)) {
                return new Ruling(false, "a server can answer before it has an acknowledged write");
            }
            if (r + w <= SERVERS.size()) {
                return new Ruling(false, "R + W ≤ 5, so a read can miss an acknowledged write");
            }
            return writesBack
                    ? new Ruling(true, "R + W > 5, and with the write-back, a read meets every "
                            + "version that an earlier operation wrote or returned")
                    : new Ruling(false, "R + W > 5 covers only acknowledged writes. While a write "
                            + "is in progress, one read can return it, and a later read can "
                            + "miss it");
        }
    }
}
