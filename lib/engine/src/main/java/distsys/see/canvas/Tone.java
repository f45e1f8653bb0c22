package distsys.see.canvas;

import java.util.List;
import java.util.Locale;

/** A pair of colours with one meaning in all pictures: a strong one and a tint. */
public enum Tone {
    /** Says nothing: the colour of words. */
    INK,
    /** Idle, or aborted. */
    REST,
    /** Leads, or works. */
    LEAD,
    /** Undecided. */
    WAIT,
    /** Succeeded. */
    DONE,
    /** A crash, a partition or a loss. */
    FAULT,
    /** The violation, and nothing else. */
    HARM,
    /** A person or a value, as are the next two. */
    ID1, ID2, ID3;

    public static final List<Tone> IDENTITIES = List.of(ID1, ID2, ID3);

    private final String key = name().toLowerCase(Locale.ROOT);

    /** The name of its token, and the class of a group that has it. */
    public String key() {
        return key;
    }

    /** The CSS value, for inline styles, as is {@link #tint}. */
    public String strong() {
        return Tokens.of(key);
    }

    public String tint() {
        return Tokens.of(tintKey());
    }

    String tintKey() {
        return (this == INK ? REST : this).key + "-tint";
    }

    /** Null if the class is not a tone's. */
    static Tone withKey(String key) {
        for (Tone tone : values()) if (tone.key.equals(key)) return tone;
        return null;
    }
}
