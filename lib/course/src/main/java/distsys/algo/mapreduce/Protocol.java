package distsys.algo.mapreduce;

import distsys.model.NodeId;
import distsys.model.Sized;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the user's program, the master and the workers say to each other. */
public sealed interface Protocol {

    /** User to master: do this job. Its map tasks and its parts are numbered from 0. */
    record Submit(int maps, int parts) implements Protocol {}

    /** Master to user: the result is complete (§3.1, step 7). */
    record Finished() implements Protocol {}

    /** Master to user: this shared file has another name now. It happens at once, and a file that had the name is gone. */
    record Rename(String from, String to) implements Protocol {}

    /** Worker to master: I begin, and have nothing. A worker that comes back after a crash says so, too. */
    record Started() implements Protocol {}

    /** Worker to master, every five seconds. */
    record Alive() implements Protocol {}

    /** Something that a worker can be told to do. */
    sealed interface Task extends Protocol permits MapTask, ReduceTask {}

    /** Master to worker: map this piece of the input, for so many parts, and keep what comes of it on your disk. */
    record MapTask(int number, int parts) implements Task {}

    /**
     * Master to worker: reduce this part, and write what comes of it to this shared file.
     *
     * @param sources for each map task the worker that has its output
     */
    record ReduceTask(int part, Map<Integer, NodeId> sources, String file) implements Task {
        public ReduceTask {
            sources = sorted(sources);
        }
    }

    /** Worker to master: this is done. */
    record Done(Task task) implements Protocol {}

    /** Worker to master: I gave this up, for a source did not have what it should. */
    record Failed(Task task) implements Protocol {}

    /** Master to worker, if it likes: get these pieces of this part. You may have to reduce it soon (§3.2). */
    record Copy(int part, Map<Integer, NodeId> sources) implements Protocol {
        public Copy {
            sources = sorted(sources);
        }
    }

    /** Worker to worker: what did these map tasks leave for this part? */
    record Fetch(int part, List<Integer> tasks) implements Protocol {}

    /** The answer, by map task; what is not there is left out. */
    record Pieces(int part, Map<Integer, List<Pair<?>>> pairs, long bytes) implements Protocol, Sized {
        public Pieces {
            pairs = sorted(pairs);
        }
    }

    /** Worker to user: add this to the end of a shared file. It stands for so many bytes. */
    record Write(String file, List<Pair<?>> lines, long stands) implements Protocol {}

    /** User to worker: it is there. */
    record Written(String file) implements Protocol {}

    /** User to workers: nobody needs you any more. */
    record Stop() implements Protocol {}

    /** A copy that nobody can change, in the same order everywhere. */
    private static <T> SortedMap<Integer, T> sorted(Map<Integer, T> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
