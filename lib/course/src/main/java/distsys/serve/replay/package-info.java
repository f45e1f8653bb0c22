/**
 * A real run, read back. {@code Journals} holds the files, and {@code Merge} puts their entries into one
 * causal order. {@code Survey} reads off the history without running a handler. {@code Replayer} feeds the
 * inputs to new nodes, compares what they send with what really arrived, and traces one {@code Window}.
 */
package distsys.serve.replay;
