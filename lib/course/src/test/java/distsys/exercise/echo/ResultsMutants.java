package distsys.exercise.echo;

import distsys.algo.echo.Reading;
import distsys.algo.echo.Results;
import distsys.algo.echo.Targets;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;

/** Wrong readings of results. */
@Mutants(value = "02-results", shows = {"lost", "unknown", "availability", "messages", "latency", "nothing"})
final class ResultsMutants {

    private ResultsMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements Reading {
        boolean lost(Results r) {
            return r.lost() > 0;
        }

        boolean unknown(Results r) {
            return r.stable() == 0;
        }

        double share(Results r) {
            return (double) r.ok() / (r.ok() + r.fail() + r.info());
        }

        boolean tooMany(Results r, Targets asked) {
            return r.messagesPerOp() >= asked.messagesPerOp();
        }

        boolean tooSlow(Results r, Targets asked) {
            return r.medianMillis() >= asked.medianMillis() || r.slowestMillis() >= asked.slowestMillis();
        }

        @Override public String failed(Results r, Targets asked) {
            if (lost(r)) return "lost";
            if (unknown(r)) return "unknown";
            if (share(r) < asked.okFraction()) return "availability";
            if (tooMany(r, asked)) return "messages";
            return tooSlow(r, asked) ? "latency" : "nothing";
        }
    }

    @Mutant(value = "takes a stale value for a lost one", fails = "lost", hints = {
            "Look at lost and stale in this table. Which values are gone?",
            "A stale value arrived late, but it arrived: only lost > 0 means \"lost\"."})
    static final class StaleIsLost extends Base {
        @Override boolean lost(Results r) {
            return r.lost() + r.stale() > 0;
        }
    }

    @Mutant(value = "takes a value that was never read for a lost one", fails = "lost", hints = {
            "Look at lost and neverRead in this table. Was it ever known that these values existed?",
            "Only lost > 0 means \"lost\". Leave neverRead out."})
    static final class NeverReadIsLost extends Base {
        @Override boolean lost(Results r) {
            return r.lost() + r.neverRead() > 0;
        }
    }

    @Mutant(value = "lets the weaker finding decide: slow comes before lost", fails = "lost", hints = {
            "Several things are wrong in this table. Which is the most serious, in the order of the text?",
            "Check for \"lost\" first, and for \"latency\" last."})
    static final class SlowFirst extends Base {
        @Override public String failed(Results r, Targets asked) {
            return tooSlow(r, asked) ? "latency" : super.failed(r, asked);
        }
    }

    @Mutant(value = "looks first whether anything became stable", fails = "lost", hints = {
            "Several things are wrong in this table. Which is the most serious, in the order of the text?",
            "Check lost > 0 before you look at stable."})
    static final class UnknownFirst extends Base {
        @Override public String failed(Results r, Targets asked) {
            return unknown(r) ? "unknown" : super.failed(r, asked);
        }
    }

    @Mutant(value = "passes a test that has shown nothing", fails = "unknown", hints = {
            "How many values became stable in this test? What has it shown?",
            "If stable is 0, the answer is \"unknown\", unless a value was lost."})
    static final class NothingIsWell extends Base {
        @Override boolean unknown(Results r) {
            return false;
        }
    }

    @Mutant(value = "takes stale for unknown", fails = "unknown", hints = {
            "Some values became stable in this test. Does it matter that they were stale for a while?",
            "Only stable == 0 means \"unknown\"."})
    static final class StaleIsUnknown extends Base {
        @Override boolean unknown(Results r) {
            return r.stable() - r.stale() <= 0;
        }
    }

    @Mutant(value = "looks at availability before it knows whether anything was shown", fails = "unknown", hints = {
            "Several things are wrong in this table. Which is the most serious, in the order of the text?",
            "Check stable == 0 before you compute the fraction of successful requests."})
    static final class AvailabilityFirst extends Base {
        @Override public String failed(Results r, Targets asked) {
            return !lost(r) && share(r) < asked.okFraction() ? "availability" : super.failed(r, asked);
        }
    }

    @Mutant(value = "leaves requests of unknown fate out of the count", fails = "availability", hints = {
            "Compute the fraction by hand from this table: how many requests succeeded, and how many were there in all?",
            "Only ok counts as success; all requests are ok + fail + info."})
    static final class WithoutInfo extends Base {
        @Override double share(Results r) {
            return (double) r.ok() / (r.ok() + r.fail());
        }
    }

    @Mutant(value = "counts a request of unknown fate as a success", fails = "availability", hints = {
            "Compute the fraction by hand from this table: how many requests succeeded, and how many were there in all?",
            "Only ok counts as success; all requests are ok + fail + info."})
    static final class InfoIsOk extends Base {
        @Override double share(Results r) {
            return (double) (r.ok() + r.info()) / (r.ok() + r.fail() + r.info());
        }
    }

    @Mutant(value = "divides whole numbers", fails = "availability", hints = {
            "What does Java compute for 99 / 100?",
            "Divide as a double: (double) ok / all."})
    static final class Whole extends Base {
        @Override double share(Results r) {
            return r.ok() / (r.ok() + r.fail() + r.info());
        }
    }

    @Mutant(value = "rounds the share to whole percents", fails = "availability", hints = {
            "Compute the fraction of successful requests by hand, with all its digits. Is it below the target?",
            "Do not round: compare the double itself."})
    static final class Rounds extends Base {
        @Override double share(Results r) {
            return Math.round(100 * super.share(r)) / 100.0;
        }
    }

    @Mutant(value = "wants more than the target", fails = "availability", hints = {
            "Compare the fraction of successful requests with the target. Is it below?",
            "Just as much as the target is enough: use <, not <=."})
    static final class JustEnough extends Base {
        @Override public String failed(Results r, Targets asked) {
            return !lost(r) && !unknown(r) && share(r) == asked.okFraction() ? "availability" : super.failed(r, asked);
        }
    }

    @Mutant(value = "looks at messages before availability", fails = "availability", hints = {
            "Several things are wrong in this table. Which is the most serious, in the order of the text?",
            "Check the fraction of successful requests before the messages."})
    static final class MessagesFirst extends Base {
        @Override public String failed(Results r, Targets asked) {
            return !lost(r) && !unknown(r) && tooMany(r, asked) ? "messages" : super.failed(r, asked);
        }
    }

    @Mutant(value = "is content with just as many messages as the target", fails = "messages", hints = {
            "Compare the messages per request with the target. Is the number below it?",
            "Just as many as the target is too many: use >=, not >."})
    static final class JustAsMany extends Base {
        @Override boolean tooMany(Results r, Targets asked) {
            return r.messagesPerOp() > asked.messagesPerOp();
        }
    }

    @Mutant(value = "looks at latency before messages", fails = "messages", hints = {
            "Several things are wrong in this table. Which is the most serious, in the order of the text?",
            "Check the messages before the latency."})
    static final class LatencyFirst extends Base {
        @Override public String failed(Results r, Targets asked) {
            String right = super.failed(r, asked);
            return right.equals("messages") && tooSlow(r, asked) ? "latency" : right;
        }
    }

    @Mutant(value = "calls a value fast enough that takes just as long as the target", fails = "latency", hints = {
            "Compare the median and the slowest value with their targets. Are both below?",
            "Just as slow as the target is too slow: use >=, not >."})
    static final class JustAsSlow extends Base {
        @Override boolean tooSlow(Results r, Targets asked) {
            return r.medianMillis() > asked.medianMillis() || r.slowestMillis() > asked.slowestMillis();
        }
    }

    @Mutant(value = "looks at the median only", fails = "latency", hints = {
            "There are two targets for latency. Which did you check?",
            "The slowest value must be below its target, too."})
    static final class MedianOnly extends Base {
        @Override boolean tooSlow(Results r, Targets asked) {
            return r.medianMillis() >= asked.medianMillis();
        }
    }

    @Mutant(value = "looks at the slowest only", fails = "latency", hints = {
            "There are two targets for latency. Which did you check?",
            "The median must be below its target, too."})
    static final class SlowestOnly extends Base {
        @Override boolean tooSlow(Results r, Targets asked) {
            return r.slowestMillis() >= asked.slowestMillis();
        }
    }

    @Mutant(value = "wants both targets missed", fails = "latency", hints = {
            "One of the two targets for latency is missed. Is that enough to fail?",
            "Use ||, not &&: either of them is enough."})
    static final class Both extends Base {
        @Override boolean tooSlow(Results r, Targets asked) {
            return r.medianMillis() >= asked.medianMillis() && r.slowestMillis() >= asked.slowestMillis();
        }
    }

    @Mutant(value = "leaves requests that failed out of the count", fails = "availability", hints = {
            "Compute the fraction by hand from this table: how many requests succeeded, and how many were there in all?",
            "Only ok counts as success; all requests are ok + fail + info."})
    static final class WithoutFail extends Base {
        @Override double share(Results r) {
            return (double) r.ok() / (r.ok() + r.info());
        }
    }

    @Mutant(value = "computes the fraction as a float", fails = "availability", hints = {
            "Compute the fraction by hand, and compare it with the target. What does your code get, with all its digits?",
            "Just as many as the target are enough. Divide as a double: the float 0.95 is a little less than the double 0.95."})
    static final class AsFloat extends Base {
        @Override double share(Results r) {
            return (float) super.share(r);
        }
    }

    @Mutant(value = "cuts the messages per request to whole numbers", fails = "messages", hints = {
            "Compare messagesPerOp with its target by hand, with all the digits. Is it below?",
            "Both are doubles. Compare them as they are, with >=."})
    static final class WholeMessages extends Base {
        @Override boolean tooMany(Results r, Targets asked) {
            return (int) r.messagesPerOp() >= (int) asked.messagesPerOp();
        }
    }

    @Mutant(value = "says ok if all is well", fails = "latency", hints = {
            "No target is missed in this table. Which word does the text ask for in that case?",
            "Return \"nothing\", spelt exactly like that. Stale values and values that were never read are not failures."})
    static final class SaysOk extends Base {
        @Override public String failed(Results r, Targets asked) {
            return super.failed(r, asked).replace("nothing", "ok");
        }
    }

    @Mutant(value = "finds nothing wrong with a test without requests", fails = "unknown", hints = {
            "How many values became stable in this test? What has it shown?",
            "A test without requests needs no special case: stable == 0 means \"unknown\"."})
    static final class EmptyIsWell extends Base {
        @Override public String failed(Results r, Targets asked) {
            return r.ok() + r.fail() + r.info() == 0 ? "nothing" : super.failed(r, asked);
        }
    }

    @Mutant(value = "allows for a rounding error in the fraction", fails = "availability", hints = {
            "How many requests must succeed in this table, and how many did?",
            "Compare the fraction with its target as it is. In a large test, any tolerance hides requests that failed."})
    static final class Tolerant extends Base {
        @Override double share(Results r) {
            return super.share(r) + 1e-9;
        }
    }

    @Mutant(value = "rounds the messages per request to two decimals", fails = "messages", hints = {
            "Compare messagesPerOp with its target by hand, with all the digits. Is it below?",
            "Both are doubles. Compare them as they are, with >=."})
    static final class TwoDecimals extends Base {
        @Override boolean tooMany(Results r, Targets asked) {
            return Math.round(100 * r.messagesPerOp()) >= Math.round(100 * asked.messagesPerOp());
        }
    }

    @Mutant(value = "takes a target of zero for no target", fails = "latency", hints = {
            "Look at the targets for the latency. Is each number in the table below its target?",
            "No latency is below a target of 0. Compare with >=, and make no exception."})
    static final class ZeroIsNoTarget extends Base {
        @Override boolean tooSlow(Results r, Targets asked) {
            return asked.medianMillis() > 0 && r.medianMillis() >= asked.medianMillis() || r.slowestMillis() >= asked.slowestMillis();
        }
    }
}
