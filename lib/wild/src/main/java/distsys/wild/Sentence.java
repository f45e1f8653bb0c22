package distsys.wild;

import distsys.see.Shown;

/** What a cell shows where a system is missing. */
record Sentence(String text) implements Shown {

    @Override public String toString() {
        return text;
    }
}
