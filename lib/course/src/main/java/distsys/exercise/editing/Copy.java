package distsys.exercise.editing;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.editing.SharedText;
import distsys.algo.editing.SharedText.Edit;
import distsys.judge.grade.Trial;

/** An object of the learner's class. Each of its own edits is compared with the same edit of a string. */
final class Copy {

    final String name;
    private final SharedText editor;
    private String text;

    Copy(Trial<SharedText> trial, String name) {
        this.name = name;
        editor = trial.make(name);
        look();
        if (!text.isEmpty()) throw broken("new-copy-not-empty", "A new copy is not empty.", name + "'s new copy shows \"" + text + "\".");
    }

    String text() {
        return text;
    }

    /** @param story what has happened so far, in words */
    Edit insert(int position, char character, String story) {
        String expected = text.substring(0, position) + character + text.substring(position);
        Edit edit = editor.insert(position, character);
        return checked(edit, "insert(" + position + ", '" + character + "')", expected, story);
    }

    Edit delete(int position, String story) {
        String expected = text.substring(0, position) + text.substring(position + 1);
        return checked(editor.delete(position), "delete(" + position + ")", expected, story);
    }

    void receive(Edit edit) {
        editor.receive(edit);
        look();
    }

    private Edit checked(Edit edit, String call, String expected, String story) {
        if (edit == null) throw broken("edit-no-message", "An edit has no message.", call + " returned null.");
        String before = text;
        look();
        if (text.equals(expected)) return edit;
        throw broken("person-own-edit-went-wrong", "A person's own edit went wrong.",
                name + "'s copy showed \"" + before + "\", and after " + call + " it shows \""
                + text + "\". " + story).expected(expected, text).against("alone", "converges");
    }

    private void look() {
        text = editor.text();
        if (text == null) throw broken("no-text", "There is no text.", "text() returned null.");
    }
}
