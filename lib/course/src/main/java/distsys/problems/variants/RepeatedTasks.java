package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Tasks that run twice in MapReduce (Dean and Ghemawat, 2004, sections 3.3 and 3.6), as in lessons
 * 21 and 22. The job is a raffle: its one map task draws ticket 0 or 1, and the reduce task for
 * part n says whether ticket n has won.
 *
 * <p>A file that only one execution writes never changes once it is reported, so here its contents
 * travel with its name. Only files that several executions write need the node {@link SharedFiles}.
 */
final class RepeatedTasks {

    record MapDone(String file, int winner) {}
    record Reduce(int part, String file, int winner) {}
    record ReduceDone(int part, List<String> output) {}
    record WriteBlock(Reduce task, int position, String block) {}
    record Written(Reduce task, int position) {}
    record Overdue(int part) {}

    private static final int MASTER = 0, W1 = 1, W2 = 2, FILES = 3;
    private static final int PARTS = 2;

    private static final Baseline JOB = new Baseline(
            "A MapReduce job has several reduce tasks. Its map function draws random numbers, so "
                    + "two executions of a map task may emit different keys. Its reduce tasks are "
                    + "deterministic: the same map files give the same output, byte for byte. All "
                    + "files are in a shared file system, and none is deleted.",
            List.of("The master may start another execution of any task that is not completed. "
                            + "It cannot stop an execution.",
                    "Each execution writes a new file of its own, and then reports it to the "
                            + "master. A task is completed at its first report.",
                    "The master records the file in a map task’s first report, and ignores later "
                            + "reports.",
                    "Once all map tasks are completed, the master assigns reduce tasks as workers "
                            + "become free. Each assignment lists the recorded map files to read.",
                    "At a reduce task’s first report, the master atomically renames that file to "
                            + "the task’s output file. When it has done so for all of them, it "
                            + "announces that the job is finished."),
            "Workers may be slow, or crash and stay down. Messages may be delayed, reordered or "
                    + "lost, but not duplicated. The master and the file system never fail.",
            "From the announcement on, the output files hold a result that the job could have "
                    + "produced on one machine, running each task once.");

    static class FirstReport extends Node<Object> {
        MapDone recorded;
        int assigned;
        /** For each completed part, the contents of the file in its first report. */
        final TreeMap<Integer, List<String>> completed = new TreeMap<>();

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Overdue(int part)) {
                assign(part, members().get(random().nextInt(2) == 0 ? W1 : W2));
                return;
            }
            if (message instanceof MapDone report && accepts()) recorded = report;
            if (message instanceof ReduceDone(int part, List<String> output)) {
                completed.putIfAbsent(part, output);
                cancel(new Overdue(part));
            }
            // A worker that has reported is free.
            if (assigned < PARTS) assign(assigned++, from);
        }

        boolean accepts() {
            return recorded == null;
        }

        private void assign(int part, NodeId worker) {
            send(worker, new Reduce(part, recorded.file(), recorded.winner()));
            after(seconds(60), new Overdue(part));
        }
    }

    static final class LatestReport extends FirstReport {
        @Override boolean accepts() {
            return completed.isEmpty();
        }
    }

    /** Starts at the end of an execution of the map task. */
    static class RaffleWorker extends Node<Object> {
        @Override protected void start() {
            send(members().get(MASTER), new MapDone("map-" + id(), random().nextInt(PARTS)));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Reduce task) report(task);
        }

        void report(Reduce task) {
            send(members().get(MASTER),
                    new ReduceDone(task.part(), output(task.part(), task.winner())));
        }
    }

    static final class WritesInPlace extends RaffleWorker {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Reduce task) write(task, 0);
            if (message instanceof Written(Reduce task, int position)) write(task, position + 1);
        }

        private void write(Reduce task, int position) {
            List<String> blocks = output(task.part(), task.winner());
            if (position == blocks.size()) report(task);
            else send(members().get(FILES), new WriteBlock(task, position, blocks.get(position)));
        }
    }

    static class SharedFiles extends Node<Object> {
        /** The blocks of each part's output file, by position. */
        final TreeMap<Integer, TreeMap<Integer, String>> files = new TreeMap<>();

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof WriteBlock(Reduce task, int position, String block))) return;
            store(files.computeIfAbsent(task.part(), _ -> new TreeMap<>()), position, block);
            send(from, new Written(task, position));
        }

        void store(TreeMap<Integer, String> file, int position, String block) {
            file.put(position, block);
        }

        List<List<String>> contents() {
            return files.values().stream().map(file -> List.copyOf(file.values())).toList();
        }
    }

    /** As if every execution opened its output file in the usual way, which empties it. */
    static final class EmptiedFirst extends SharedFiles {
        @Override void store(TreeMap<Integer, String> file, int position, String block) {
            if (position == 0) file.clear();
            super.store(file, position, block);
        }
    }

    private RepeatedTasks() {}

    static Variant latestMapFile() {
        return Variant.unsafe("latest-map-file", JOB,
                "A file that was written recently is more likely to be in a cache, and so quicker "
                        + "to read. A colleague changes rule 3: a later report for a map task "
                        + "replaces the recorded file, but only as long as no reduce task is "
                        + "completed. After that, later reports are ignored as before.",
                "The job is finished, and its output says that both tickets have won.",
                "Take a raffle with one map task, which draws ticket 0 or 1 as the only winner. "
                        + "The reduce task for part n says whether ticket n has won. At the start, "
                        + "w1 and w2 are both finishing the map task, because w1 was slow. (The "
                        + "steps show each map file’s winner beside its name.) A reduce task is "
                        + "tied to a map file when it is assigned, long before it is completed. If "
                        + "the recorded file changes between two assignments, the output can mix "
                        + "two draws.",
                List.of("Two executions of one map task produce different files, and a reduce task "
                                + "is told to read the first.",
                        "The second report arrives before any reduce task is completed, and "
                                + "another reduce task is told to read the second file.",
                        "Both outputs are published, and together they match no single execution: "
                                + "for example, a record is counted twice or not at all."),
                renaming(LatestReport::new), renaming(FirstReport::new));
    }

    static Variant outputInPlace() {
        return Variant.safe("output-in-place", JOB,
                "Renaming is slow in this file system. A colleague has every execution of a reduce "
                        + "task write straight into the task’s output file, which is created once, "
                        + "empty, before the job starts. Blocks have a fixed size. An execution "
                        + "writes its first block at position 0, its second at position 1, and so "
                        + "on, over whatever is there, and never truncates the file. It reports "
                        + "once all its blocks are stored. The master renames nothing, and "
                        + "announces that the job is finished once every reduce task has reported.",
                "The recorded file of a map task never changes, so all executions of all reduce "
                        + "tasks read the same map files. Reduce tasks are deterministic, so all "
                        + "executions of one task write the same block at each position, and "
                        + "nothing beyond the last. By a task’s first report, one execution has "
                        + "stored every block, so the file is complete and correct. A slower "
                        + "execution, even one that crashes halfway, only replaces bytes with the "
                        + "same bytes. A file may be incomplete before the announcement, but the "
                        + "guarantee allows that.",
                List.of("All executions read the same recorded map files, so those of one reduce "
                                + "task produce the same blocks.",
                        "At the announcement, each output file has been written completely by at "
                                + "least one execution.",
                        "Any other write, however late, puts the same bytes at the same position, "
                                + "and so changes nothing."),
                inPlace(SharedFiles::new), inPlace(EmptiedFirst::new));
    }

    /** In both searches, a lost message or a crashed worker looks like one that is very slow. */
    private static VariantSearch renaming(Supplier<FirstReport> master) {
        return VariantSearch.explored(() -> explore(1, master).with(2, RaffleWorker::new)
                .names("master", "w1", "w2").timeouts(1)
                .always("one draw", s -> {
                    var completed = ((FirstReport) s.node(MASTER)).completed;
                    return completed.size() < PARTS || isOneDraw(List.copyOf(completed.values()));
                }));
    }

    private static VariantSearch inPlace(Supplier<SharedFiles> files) {
        return VariantSearch.explored(() -> explore(1, FirstReport::new)
                .with(2, WritesInPlace::new).with(1, files)
                .names("master", "w1", "w2", "files").timeouts(1)
                .always("one draw", s -> ((FirstReport) s.node(MASTER)).completed.size() < PARTS
                        || isOneDraw(((SharedFiles) s.node(FILES)).contents())));
    }

    private static boolean isOneDraw(List<List<String>> outputs) {
        return outputs.equals(List.of(output(0, 0), output(1, 0)))
                || outputs.equals(List.of(output(0, 1), output(1, 1)));
    }

    /** Two blocks, so that a file can be half written. */
    private static List<String> output(int part, int winner) {
        return List.of("ticket " + part, part == winner ? "won" : "lost");
    }
}
