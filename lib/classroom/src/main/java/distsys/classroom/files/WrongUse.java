package distsys.classroom.files;

/** Makes the exception with which a command stops before it has changed anything. */
public final class WrongUse {

    private WrongUse() {}

    /** @param sentence without the command's name; it gets a full stop if it has no such mark */
    public static IllegalArgumentException because(String sentence) {
        boolean isEnded = sentence.endsWith(".") || sentence.endsWith("?");
        return new IllegalArgumentException(sentence + (isEnded ? "" : "."));
    }
}
