/**
 * The incident room: you are paged, and see only what an operator sees.
 *
 * <pre>{@code
 * var room = incident("81-failing-requests", "Ada Lovelace");
 * room.dashboard()
 * room.act("restart", "cell-1")
 * room.diagnose("disk", "clocks", "users")
 * room.debrief()
 * }</pre>
 *
 * <p>The systems are in {@code distsys.outage}, and the checks in {@code distsys.exercise.oncall}. See docs/incidents.md.
 */
package distsys.incident;
