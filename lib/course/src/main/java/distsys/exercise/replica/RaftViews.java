package distsys.exercise.replica;

import distsys.see.view.Description;
import distsys.see.view.Template;
import java.util.List;
import java.util.stream.Stream;

/**
 * The skeleton's fields that matter in each part of the lab. A guess would fill the cards with the service's and the client's bookkeeping.
 * Role, term and log are still guessed, so they also appear under other names.
 */
final class RaftViews {

    static final Description LOG = showing("votedFor", "commitIndex", "nextIndex", "matchIndex");
    static final Description PERSISTENCE = showing("votedFor", "commitIndex", "notes");
    static final Description SNAPSHOTS = showing("snapshotIndex", "commitIndex", "nextIndex");

    private RaftViews() {}

    private static Description showing(String... fields) {
        var rows = Stream.of(fields).map(field -> new Description.Row(field, Template.of("{" + field + "}"))).toList();
        Description plain = Description.NONE;
        return new Description(null, null, new Description.Cards(null, null, null, rows), plain.messages(), plain.places(), plain.focus(),
                List.of());
    }
}
