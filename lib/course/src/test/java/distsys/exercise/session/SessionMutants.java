package distsys.exercise.session;

import distsys.algo.session.Guarantee;
import distsys.algo.session.Need;
import distsys.algo.session.Session;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;

/** Wrong answers to 51-session. */
@Mutants(value = "51-session", shows = {"STRONG", "BOUNDED_STALENESS", "MONOTONIC_READS", "READ_MY_WRITES"})
final class SessionMutants {

    private SessionMutants() {}

    /** Answers that round a time differ in small ways, and all of them get these hints. */
    private static final String
            COMPARE = "Compare the time that your session asked for with the time that the guarantee needs. Why do they differ?",
            EXACT = "toSeconds() and toMillis() round down. Calculate with the durations themselves: now, and now.minus(oldest).";

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Session {
        int wrote, read;

        @Override public void wrote(int version) {
            wrote = version;
        }

        @Override public void read(int version) {
            read = Math.max(read, version);
        }

        @Override public Need need(Guarantee guarantee, Duration now, Duration oldest) {
            return switch (guarantee) {
                case STRONG -> strong(now);
                case BOUNDED_STALENESS -> bounded(now, oldest);
                case MONOTONIC_READS -> new Need(read, Duration.ZERO);
                case READ_MY_WRITES -> new Need(wrote, Duration.ZERO);
                case CONSISTENT_PREFIX -> Need.NOTHING;
                case EVENTUAL -> Need.NOTHING;
            };
        }

        Need strong(Duration now) {
            return new Need(0, now);
        }

        Need bounded(Duration now, Duration oldest) {
            return new Need(0, now.minus(oldest));
        }
    }

    @Mutant(value = "remembers the last answer, not the latest", fails = "monotonic", hints = {
            "One response knew more than the one after it. Which of the two does your session remember?",
            "Keep the largest version that any response knew: a later response may know less, if a weaker guarantee let it."})
    static final class LastAnswer extends Base {
        @Override public void read(int version) {
            read = version;
        }
    }

    @Mutant(value = "forgets what it has read when it writes", fails = "monotonic", hints = {
            "Which version had an earlier response known? Does your session still know that after a write?",
            "wrote(…) says something about writes only. Leave what you remember about reads as it is."})
    static final class ForgetsReads extends Base {
        @Override public void wrote(int version) {
            wrote = version;
            read = 0;
        }
    }

    @Mutant(value = "counts its writes instead of taking their numbers", fails = "writes", hints = {
            "Compare the number in wrote(version) with the one that your session asked for. Who else writes runs?",
            "Keep the version itself. It counts everybody's writes, not only this client's."})
    static final class CountsWrites extends Base {
        @Override public void wrote(int version) {
            wrote++;
        }
    }

    @Mutant(value = "takes a write for done when it has been read once", fails = "writes", hints = {
            "The client had written a run, and your session no longer asked for it. What made it forget?",
            "One server that knew the write has answered. The next server may not know it yet, so never forget the last write."})
    static final class OnceSeen extends Base {
        @Override public void read(int version) {
            super.read(version);
            wrote = 0;
        }
    }

    @Mutant(value = "takes the age for a time", fails = "fresh", hints = {
            "since is a time, and oldest is an age. What time was it when a response as old as that was up to date?",
            "Everything that was written up to now minus oldest must be known."})
    static final class AgeAsTime extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(0, oldest);
        }
    }

    @Mutant(value = "keeps the first age that it is told", fails = "fresh", hints = {
            "How old may this response be? Is that what an earlier read was told?",
            "Use the oldest that comes with this call of need(…): each read may allow another age."})
    static final class FirstAge extends Base {
        Duration first;

        @Override Need bounded(Duration now, Duration oldest) {
            if (first == null) first = oldest;
            return super.bounded(now, first);
        }
    }

    @Mutant(value = "measures age in runs: one behind what it knows", fails = "fresh", hints = {
            "How old may the response be, in milliseconds? Can a number of runs say that?",
            "Use since, not version: everything that was written up to now minus oldest must be known."})
    static final class AgeInRuns extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(Math.max(0, read - 1), Duration.ZERO);
        }
    }

    @Mutant(value = "takes the latest that it knows of for the latest there is", fails = "strong", hints = {
            "Other people write, too. Can your session know the number of their last run?",
            "A time can say it: everything that was written up to now."})
    static final class KnowsAll extends Base {
        @Override Need strong(Duration now) {
            return new Need(Math.max(read, wrote), Duration.ZERO);
        }
    }

    @Mutant(value = "keeps one number for reads and writes", fails = "modest", hints = {
            "MONOTONIC_READS is about what was read, READ_MY_WRITES about what was written. Which of the two did your session ask for?",
            "Keep two numbers: the last write, and the most that any response knew."})
    static final class OneNumber extends Base {
        @Override public void wrote(int version) {
            read = Math.max(read, version);
            wrote = read;
        }

        @Override public void read(int version) {
            read = Math.max(read, version);
            wrote = read;
        }
    }

    @Mutant(value = "adds the age to the time", fails = "modest", hints = {
            "Your session asked for everything written up to a time that had not come yet. Which server can know that?",
            "The response may be old, not new: subtract oldest from now."})
    static final class AgeAdded extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(0, now.plus(oldest));
        }
    }

    @Mutant(value = "never goes back, even where that is allowed", fails = "modest", hints = {
            "What does EVENTUAL say about earlier reads?",
            "With EVENTUAL and CONSISTENT_PREFIX a response may know less than an earlier one: return Need.NOTHING."})
    static final class NeverBack extends Base {
        @Override public Need need(Guarantee guarantee, Duration now, Duration oldest) {
            boolean any = guarantee == Guarantee.EVENTUAL || guarantee == Guarantee.CONSISTENT_PREFIX;
            return any ? new Need(read, Duration.ZERO) : super.need(guarantee, now, oldest);
        }
    }

    @Mutant(value = "asks for the latest, whatever was promised", fails = "modest", hints = {
            "Which server can always answer what your session asked for, and how far away is it?",
            "Decide by guarantee. Only STRONG needs everything that was written up to now, and EVENTUAL needs nothing."})
    static final class Greedy extends Base {
        @Override public Need need(Guarantee guarantee, Duration now, Duration oldest) {
            return new Need(Math.max(read, wrote), now);
        }
    }

    @Mutant(value = "rounds the time down to whole milliseconds", fails = "fresh", hints = {COMPARE, EXACT})
    static final class RoundsDown extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(0, Duration.ofMillis(now.toMillis() - oldest.toMillis()));
        }
    }

    @Mutant(value = "rounds now minus oldest down to whole seconds", fails = "fresh", hints = {COMPARE, EXACT})
    static class WholeSeconds extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(0, Duration.ofSeconds(now.minus(oldest).toSeconds()));
        }
    }

    @Mutant(value = "rounds now and oldest to whole seconds, and then subtracts", fails = "fresh", hints = {COMPARE, EXACT})
    static class SubtractsSeconds extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(0, Duration.ofSeconds(now.toSeconds() - oldest.toSeconds()));
        }
    }

    @Mutant(value = "rounds the age down to whole seconds", fails = "modest", hints = {COMPARE, EXACT})
    static final class AgeInSeconds extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return new Need(0, now.minusSeconds(oldest.toSeconds()));
        }
    }

    @Mutant(value = "rounds the time of a strong read down to whole seconds", fails = "strong", hints = {COMPARE, EXACT})
    static final class StrongInSeconds extends Base {
        @Override Need strong(Duration now) {
            return new Need(0, Duration.ofSeconds(now.toSeconds()));
        }
    }

    @Mutant(value = "rounds the time of a strong read down to whole milliseconds", fails = "strong", hints = {COMPARE, EXACT})
    static final class StrongInMillis extends Base {
        @Override Need strong(Duration now) {
            return new Need(0, Duration.ofMillis(now.toMillis()));
        }
    }

    @Mutant(value = "rounds every time that it asks for down to whole seconds", fails = "fresh", hints = {COMPARE, EXACT})
    static final class AllInSeconds extends WholeSeconds {
        @Override Need strong(Duration now) {
            return bounded(now, Duration.ZERO);
        }
    }

    @Mutant(value = "calculates in whole seconds throughout", fails = "fresh", hints = {COMPARE, EXACT})
    static final class CountsInSeconds extends SubtractsSeconds {
        @Override Need strong(Duration now) {
            return bounded(now, Duration.ZERO);
        }
    }

    @Mutant(value = "takes an age of zero for no limit", fails = "fresh", hints = {
            "How old may a response be if oldest is zero?",
            "A since of zero sets no requirement, but an oldest of zero is the strictest one. It needs no special case."})
    static final class ZeroIsAnyAge extends Base {
        @Override Need bounded(Duration now, Duration oldest) {
            return oldest.isZero() ? Need.NOTHING : super.bounded(now, oldest);
        }
    }

    @Mutant(value = "remembers only the last thousand responses", fails = "monotonic", hints = {
            "The response that knew the most came long ago. Does your session still remember it?",
            "You need no list of responses. Keep one number: the largest version that any of them knew."})
    static final class RecentAnswers extends Base {
        private int since;

        @Override public void read(int version) {
            since = version >= read ? 0 : since + 1;
            read = since > 1_000 ? version : Math.max(read, version);
        }
    }

    @Mutant(value = "assumes that every server knows a write after a minute", fails = "writes", hints = {
            "The client wrote this run long ago. Can your session be sure that every server knows it by now?",
            "A server may be any amount of time behind. Ask for the last write, however old it is."})
    static final class WriteExpires extends Base {
        private Duration last = Duration.ZERO;

        @Override public Need need(Guarantee guarantee, Duration now, Duration oldest) {
            if (now.minus(last).toMinutes() > 0) wrote = 0;
            last = now;
            return super.need(guarantee, now, oldest);
        }
    }

    @Right("treats an age of zero as STRONG, asks for what it knows of there too, and never names a time before the start")
    static final class Careful extends Base {
        @Override Need strong(Duration now) {
            return new Need(Math.max(read, wrote), now);
        }

        @Override Need bounded(Duration now, Duration oldest) {
            return oldest.isZero() ? strong(now) : super.bounded(now, oldest).and(Need.NOTHING);
        }
    }
}
