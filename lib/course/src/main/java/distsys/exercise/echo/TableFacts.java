package distsys.exercise.echo;

import distsys.algo.echo.Results;
import distsys.algo.echo.Targets;

/** Picks out the few of a table's fourteen numbers on which a misreading turns. */
record TableFacts(Results results, Targets asked) {

    /** @param said may be null, or none of the six words */
    String comparing(String truth, String said) {
        return "The right word is \"" + truth + "\"." + behind(truth) + behind(said);
    }

    private String behind(String word) {
        return switch (word) {
            case "lost" -> " Lost values: " + results.lost() + ".";
            case "unknown" -> " Stable values: " + results.stable() + ".";
            case "availability" -> " Successful requests: " + results.ok() + " of "
                    + (results.ok() + results.fail() + results.info()) + " (target: at least " + asked.okFraction() + " of all).";
            case "messages" -> " Messages per request: " + results.messagesPerOp() + " (target: below " + asked.messagesPerOp() + ").";
            case "latency" -> " Median: " + results.medianMillis() + " ms (target: below " + asked.medianMillis() + " ms)."
                    + " Slowest: " + results.slowestMillis() + " ms (target: below " + asked.slowestMillis() + " ms).";
            case null, default -> "";
        };
    }
}
