package distsys.see.story;

import distsys.see.cast.CastRun;
import distsys.see.text.Note;
import distsys.trace.Event;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * How a run is to be told: what its author has said, and otherwise what was guessed. The name of a field is null if there is no such field.
 *
 * @param title        null to say who leads when
 * @param part         the field that says who leads, whatever the lines are coloured by
 * @param colour       the field that colours the lines
 * @param commit       the field that says how far the log is committed
 * @param marks        the fields that point at entries of the log
 * @param hide         the types of messages that are never drawn
 * @param show         those that are always drawn
 * @param selected     the event after which the states are shown; null for the end
 * @param chosenFields null unless the author has chosen them
 * @param valueNames   other words for the values of {@code colour}
 * @param settings     the subtitle of a story that was given none
 * @param isOrdered    whether the author has chosen the order of the lanes
 */
public record StoryOptions(String title, String subtitle, String part, String colour, String term, String log, String commit,
                    List<String> marks, Set<String> hide, Set<String> show, List<Note> notes, Event selected, long from, long to,
                    List<String> chosenFields, Map<String, String> valueNames, UnaryOperator<String> quotes,
                    UnaryOperator<String> entries, boolean onlyTerms, boolean hidesNumbers, String settings, CastRun cast,
                           boolean isOrdered) {}
