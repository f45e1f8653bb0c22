package distsys.problems.variants;

import java.util.List;

/**
 * A correct protocol, stated so fully that a problem about it needs no lesson at hand.
 *
 * @param setting   who takes part, and what for
 * @param rules     the protocol; a change refers to them by number, from 1
 * @param faults    all that may go wrong, and what may not
 * @param guarantee the one safety property in question, as a sentence
 */
record Baseline(String setting, List<String> rules, String faults, String guarantee) {}
