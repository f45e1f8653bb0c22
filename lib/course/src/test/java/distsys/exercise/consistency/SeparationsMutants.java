package distsys.exercise.consistency;

import distsys.algo.consistency.Separations;
import distsys.exercise.Answers;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;

/** Separations of which one is wrong. */
@Mutants("50-separations")
final class SeparationsMutants {

    private SeparationsMutants() {}

    abstract static class Wrong implements Separations {
        private final Separations right = Answers.right("50-separations", Separations.class);
        private final String pair, history;

        Wrong(String pair, String history) {
            this.pair = pair;
            this.history = history;
        }

        @Override public String history(String keeps, String breaks) {
            return (keeps + ", not " + breaks).equals(pair) ? history : right.history(keeps, breaks);
        }
    }

    @Mutant(value = "a stale read of the writer's own", fails = "sequential", hints = {
            "A client does not see its own write. Which order of the operations could explain that?",
            "Sequential consistency keeps each client's order, but not real time. So let another client read late what was there before."})
    static final class OwnStale extends Wrong {
        OwnStale() {
            super("sequential, not linearizable", "a: write x 1\na: read x nothing");
        }
    }

    @Mutant(value = "the stale read is concurrent with the write", fails = "sequential", hints = {
            "Linearizability cares about real time. Does any read here come after a write had returned, without seeing it?",
            "One client writes; on the next line, another one reads and does not see it."})
    static final class StaleMeanwhile extends Wrong {
        StaleMeanwhile() {
            super("sequential, not linearizable", "a: write x 1 | b: read x nothing");
        }
    }

    @Mutant(value = "one operation too many", fails = "sequential", hints = {
            "How many of these operations does the proof need?",
            "Two operations are enough here. Leave out every one without which the proof still holds."})
    static final class Long extends Wrong {
        Long() {
            super("sequential, not linearizable", "a: write x 1\nb: read x nothing" + "\nb: read x 1".repeat(39));
        }
    }

    @Mutant(value = "the second write is an answer to the first", fails = "causal", hints = {
            "One of these writes was made by a client that had seen the other. In which order may the others see them?",
            "Causal consistency leaves open only the order of writes whose clients knew nothing of each other. Use two such writes."})
    static final class AnswerFirst extends Wrong {
        AnswerFirst() {
            super("causal, not sequential", "a: write x 1\nb: read x 1\nb: write x 2\nc: read x 2\nc: read x 1");
        }
    }

    @Mutant(value = "the readers see one order", fails = "causal", hints = {
            "Is there one order of all operations that explains this history?",
            "Two clients write without knowing of each other; two others see the writes in opposite orders."})
    static final class SameOrder extends Wrong {
        SameOrder() {
            super("causal, not sequential", "a: write x 1\nb: write x 2\nc: read x 1\nc: read x 2\nd: read x 1\nd: read x 2");
        }
    }

    @Mutant(value = "one client writes both", fails = "pram", hints = {
            "PRAM keeps the order of one client's writes. Who wrote here, and in which order?",
            "Let the second write come from another client, which has read the first."})
    static final class OneWriter extends Wrong {
        OneWriter() {
            super("pram, not causal", "a: write x 1\na: write y 2\nc: read y 2\nc: read x nothing");
        }
    }

    @Mutant(value = "the answer is no answer", fails = "pram", hints = {
            "Causality orders a write after everything that its client could know. What did the second writer know?",
            "a writes a question; b reads it and writes an answer; c sees the answer, but not the question."})
    static final class NoQuestion extends Wrong {
        NoQuestion() {
            super("pram, not causal", "a: write x 1\nb: write y 2\nc: read y 2\nc: read x nothing");
        }
    }

    @Mutant(value = "a reader goes back on one key", fails = "monotonicReads", hints = {
            "Look at each read in your history. Who wrote that value, and had the reader already seen a newer one?",
            "Monotonic reads concern one key at a time. To keep them, and still break PRAM, use two keys."})
    static final class BackOnOneKey extends Wrong {
        BackOnOneKey() {
            super("monotonic-reads, not pram", "a: write x 1\nb: read x 1\nb: read x nothing");
        }
    }

    @Mutant(value = "the second write is not seen", fails = "monotonicReads", hints = {
            "PRAM says in which order a client's writes are seen. Is a write seen here before an earlier one of the same client?",
            "a writes x and then y; b sees y, and then does not see x."})
    static final class FirstOnly extends Wrong {
        FirstOnly() {
            super("monotonic-reads, not pram", "a: write x 1\na: write y 2\nb: read x 1\nb: read y nothing");
        }
    }

    @Mutant(value = "the writer does not see its own write", fails = "readYourWrites", hints = {
            "A client that has written does not see its own write. Which client may go back in time without breaking this promise?",
            "Let a client that writes nothing do the reading."})
    static final class OwnForgotten extends Wrong {
        OwnForgotten() {
            super("read-your-writes, not monotonic-reads", "a: write x 1\na: read x 1\na: read x nothing");
        }
    }

    @Mutant(value = "the reads go forth, not back", fails = "readYourWrites", hints = {
            "Does your reader go back in time? If two clients wrote the values, neither of these is the older one.",
            "One client writes; a reader sees the write, and then nothing."})
    static final class Forth extends Wrong {
        Forth() {
            super("read-your-writes, not monotonic-reads", "a: write x 1\nb: read x nothing\nb: read x 1");
        }
    }

    @Mutant(value = "half a transaction is seen", fails = "serializable", hints = {
            "A transaction saw half of another one. Which order of the two could explain that?",
            "Serializable allows any order of whole transactions. One that reads late what was there before breaks only the strict model."})
    static final class HalfSeen extends Wrong {
        HalfSeen() {
            super("serializable, not strict-serializable", "a: append x 1, append y 2\nb: read x [1], read y []");
        }
    }

    @Mutant(value = "the read is concurrent", fails = "serializable", hints = {
            "The strict model adds real time. Which transaction had returned before another one was called?",
            "What a stale read is to a register, it is to a transaction: append on one line, and read the old list on the next."})
    static final class Concurrent extends Wrong {
        Concurrent() {
            super("serializable, not strict-serializable", "a: append x 1 | b: read x []\nb: read x [1]");
        }
    }

    @Mutant(value = "a lost update instead of write skew", fails = "snapshot", hints = {
            "Two concurrent transactions wrote the same key. Does snapshot isolation allow that?",
            "Write skew: each reads both keys, and they append to different ones."})
    static final class LostUpdate extends Wrong {
        LostUpdate() {
            super("snapshot-isolation, not serializable", "a: read x [], append x 1 | b: read x [], append x 2\nc: read x [1, 2]");
        }
    }

    @Mutant(value = "one after the other", fails = "snapshot", hints = {
            "Put your transactions one after another. Does that order explain all that they read?",
            "Write skew: two concurrent transactions, each of which reads a key that the other one appends to."})
    static final class InTurn extends Wrong {
        InTurn() {
            super("snapshot-isolation, not serializable", "a: read x [], append y 1\nb: read y [1], append x 2");
        }
    }

    @Mutant(value = "reads what was aborted", fails = "committed", hints = {
            "A transaction read what another one had written. Was that ever committed?",
            "Read only what was committed, but half of it: the snapshot is what should be broken."})
    static final class Aborted extends Wrong {
        Aborted() {
            super("read-committed, not snapshot-isolation", "a: append x 1, append y 2 ! | b: read x [], read y [2]");
        }
    }

    @Mutant(value = "the reader sees all of it", fails = "committed", hints = {
            "Is there one moment at which both lists were as your transaction read them?",
            "A transaction reads x before, and y after another one has appended to both."})
    static final class AllSeen extends Wrong {
        AllSeen() {
            super("read-committed, not snapshot-isolation", "a: append x 1, append y 2\nb: read x [1], read y [2]");
        }
    }

    // ------------------------------------------------------------------ only for the rules of stages

    static final class CommasInOrders extends Wrong {
        CommasInOrders() {
            super("pram, not causal", "a: write x 1\nb: read x 1, write y 2\nc: read y 2, read x nothing");
        }
    }

    static final class CommasInSessions extends Wrong {
        CommasInSessions() {
            super("monotonic-reads, not pram", "a: write x 1, write y 2\nb: read y 2, read x nothing");
        }
    }
}
