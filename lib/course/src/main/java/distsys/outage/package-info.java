/**
 * The systems that break in the incident room, and what an operator can see of them.
 *
 * <p>A {@link distsys.outage.Scenario} fills a {@link distsys.outage.Site} with {@link distsys.outage.Service} nodes, and describes them in
 * a {@link distsys.outage.Briefing}. Each has its own sub-package. Services report to a {@link distsys.outage.Monitor} by message, and the
 * monitor sends them the operator's actions. The {@link distsys.outage.Tally} counts what users experience, whatever the monitor hears.
 *
 * <p>A run is a function of its seed and its actions, so the room repeats it from the start after every action.
 * Keep a shift under 50,000 events.
 *
 * <p>To write another incident, copy the seven parts of incident 81:
 * <ol>
 * <li><b>The code to repair,</b> {@code algo/oncall/CellSoftware.java}, is an interface whose
 *     default methods ran during the outage. Learners see it as it is, so include innocent methods.
 *     Pass only numbers, strings, lists and records.
 * <li><b>The nodes,</b> in {@code outage/cells/}, are subclasses of {@code Service}, and one of
 *     {@code Users}. They must survive whatever the code returns, and report a broken safety rule
 *     with {@code tally().breach(…)}. Report a failed action with {@code refuse(…)}, so that the
 *     console shows it.
 * <li><b>The scenario,</b> {@code outage/cells/Cells.java}, has the briefing, the trigger, each
 *     seed's culprit and cure, the repair's goal and the postmortem. Print only facts that you have
 *     checked in the real report. Override {@code probe} for mistakes that runs seldom expose.
 * <li><b>The clues,</b> {@code outage/cells/Clues.java}, are routine log lines and the evidence
 *     against each choice. That evidence must be true on every seed on which the choice is wrong.
 *     Don't log a cause by name: {@code increase} a {@link distsys.outage.Counter}.
 * <li><b>The exercise,</b> {@code exercise/oncall/FailingRequestsExercise.java}, has an id and a
 *     title that name the symptom. To let the explorer check a repair, override
 *     {@code exhaustively}, as incident 84 does.
 * <li><b>The mutants,</b> {@code FailingRequestsMutants.java} among the tests, are two different
 *     repairs, the unchanged code, three plausible non-repairs and two cheats.
 * <li><b>The lesson,</b> in {@code lessons/7-incident-room/}, has the reference answer, with a
 *     record under the name "Reference".
 * </ol>
 *
 * <p>Let the seed choose the victim, the trigger and the weakness, and add a look-alike for which
 * the usual cure does harm. Each diagnosis must follow from evidence on the dashboard.
 *
 * <p>{@code ./course test oncall} writes a table of what each action does to
 * {@code lib/course/target/incidents/}. The system must be healthy without the trigger, stay broken with
 * it, and recover with the cure. The test also fails if one action is enough on more than 10% of
 * the seeds, if one cure or all cures in a row work on more than 65%, or if random play earns 20%
 * of the points. docs/incidents.md has the commands.
 */
package distsys.outage;
