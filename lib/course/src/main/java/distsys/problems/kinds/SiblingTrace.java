package distsys.problems.kinds;

import static distsys.problems.kinds.SiblingStore.SERVERS;
import static distsys.problems.kinds.SiblingStore.listed;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Version;
import distsys.problems.kinds.SiblingStore.Send;
import distsys.problems.kinds.SiblingStore.Step;
import distsys.problems.kinds.SiblingStore.Write;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** After these steps, what does a read of two servers return? The answers come from {@link SiblingStore}. */
public final class SiblingTrace implements Generator<SiblingTrace.Instance> {

    private static final int WRITES = 5, TRANSFERS = 3;

    record Instance(List<Step> steps, int first, int second) {}

    @Override public Instance draw(Random random) {
        var steps = new ArrayList<Step>();
        for (int at = 0; at < WRITES + TRANSFERS; at++) {
            int from = random.nextInt(3);
            steps.add(at < WRITES ? new Write(from) : new Send(from, (from + random.nextInt(1, 3)) % 3));
        }
        Collections.shuffle(steps.subList(1, steps.size()), random);
        int first = random.nextInt(2);
        return new Instance(steps, first, random.nextInt(first + 1, 3));
    }

    @Override public Optional<Problem> pose(Instance it) {
        SiblingStore store = SiblingStore.allHolding(List.of());
        for (Step step : it.steps) {
            SiblingStore next = store.after(step);
            if (next.equals(store)) return Optional.empty();        // an arrow that changes nothing is clutter
            store = next;
        }
        List<Version> returned = store.after(new Send(it.first, it.second)).held().get(it.second);
        if (returned.size() < 2) return Optional.empty();           // "the last writer wins" might be right
        Typed versions = versions(it, store, returned), context = context(returned);
        if (!versions.defeatsMistakes() || !context.defeatsMistakes()) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Three Dynamo servers store a key that has no versions at first. " + SiblingStore.RULES)
                .show(figure(it))
                .tell("Each point is a write, and each arrow carries all of the sender’s versions. Afterwards, a read hears from "
                        + SERVERS.get(it.first) + " and " + SERVERS.get(it.second) + " only.")
                .ask(versions).ask(context));
    }

    private static Typed versions(Instance it, SiblingStore store, List<Version> returned) {
        List<Version> one = store.held().get(it.first), other = store.held().get(it.second);
        String replies = "%s holds %s; %s holds %s. The read discards any version that another supersedes."
                .formatted(SERVERS.get(it.first), listed(one), SERVERS.get(it.second), listed(other));
        Typed part = Typed.set("Which of the versions v1 to v" + WRITES + " does the read return?",
                        returned.stream().map(Version::value).toList())
                .words(store.written().stream().map(Version::value).toList())
                .mistake(Stream.concat(one.stream(), other.stream()).map(Version::value).toList(), replies)
                .explained("Name versions as in the picture, such as v1. Work out each one’s vector, from left to right.", replies);
        store.written().forEach(version -> part.member(version.value(), fate(version, returned)));
        return part;
    }

    private static String fate(Version version, List<Version> returned) {
        if (returned.contains(version)) return version + " is in a reply, and no version in either reply supersedes it.";
        return returned.stream().filter(later -> later.seen().of(version.server()) >= version.number()).findFirst()
                .map(later -> later + " supersedes " + version + ".")
                .orElse(version.value() + " has reached neither of the two servers.");
    }

    private static Typed context(List<Version> returned) {
        Seen context = Seen.of(returned);
        List<Integer> sums = SERVERS.stream()
                .map(server -> returned.stream().mapToInt(version -> version.clock().of(server)).sum()).toList();
        return Typed.sequence("Which context does it return? Give the counters of A, B and C, in that order, with 0 for a missing one.",
                        SERVERS.stream().map(context::of).toList())
                .labels(SERVERS)
                .mistake(sums, "Adding the vectors counts shared writes more than once. Take the maximum of each entry.")
                .positions(at -> "Count the writes through " + SERVERS.get(at) + " that the returned versions include. "
                        + "Sending and receiving raise no counter.")
                .explained("The context has one counter for each of the three servers.",
                        "The maximum of each entry of " + listed(returned) + " is " + context + ".");
    }

    private static Figure figure(Instance it) {
        var figure = new TimeFigure(SERVERS, 0, 3 * it.steps.size());
        var lines = new ArrayList<String>();
        int writes = 0;
        for (int at = 0; at < it.steps.size(); at++) {
            Step step = it.steps.get(at);
            if (step instanceof Send(int from, int to)) {
                figure.message(from, 3 * at + 1, to, 3 * at + 2);
                lines.add(step + ".");
            } else {
                writes++;
                figure.event(step.to(), 3 * at + 1, "v" + writes);
                lines.add(step + ", creating v" + writes + ".");
            }
        }
        return figure.figure(String.join("\n", lines));
    }
}
