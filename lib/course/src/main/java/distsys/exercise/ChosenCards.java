package distsys.exercise;

import distsys.see.view.Description;
import distsys.see.view.Description.Row;
import distsys.see.view.Template;
import java.util.List;

/** Cards for an answer that extends a library class, whose private fields a guessed card would show instead of the learner's. */
public final class ChosenCards {

    private ChosenCards() {}

    /** A view whose cards have only this heading, which is a template, and these rows. A row is left out if its field is missing. */
    public static Description of(String heading, Row... rows) {
        Description none = Description.NONE;
        return new Description(null, null, new Description.Cards(Template.of(heading), null, null, List.of(rows)), none.messages(),
                none.places(), none.focus(), none.marks());
    }

    /** One line of a card; docs/view.md describes templates. */
    public static Row row(String label, String template) {
        return new Row(label, Template.of(template));
    }
}
