package distsys.outage.settings;

import distsys.algo.oncall.SettingsSoftware.Position;
import java.util.List;

/** A message from one server to another. It travels through a {@link Switch}. */
sealed interface Packet {

    /** {@code replyVia} is the switch through which the sender receives. */
    record Route(int from, int to, int replyVia) {}

    Route route();

    /** Announces the switch of a server that has just started. */
    record Hello(Route route) implements Packet {}

    /** For a poll, {@code term} is the one that the sender would start. */
    record VoteRequest(Route route, int term, Position log, boolean isPoll) implements Packet {}

    /** Only votes in favour are sent. */
    record Vote(Route route, int term, boolean isPoll) implements Packet {}

    /** The heartbeat. Its entries follow the part of the leader's log that ends at {@code after}. */
    record Append(Route route, int term, Position after, List<Log.Entry> entries) implements Packet {
        @Override public String toString() {
            return "Append(term=" + term + ", entries=" + entries.size() + ")";
        }
    }

    /** The leader should continue from {@code length}. If {@code ok}, the logs agree up to there. */
    record Appended(Route route, int term, boolean ok, int length) implements Packet {}
}
