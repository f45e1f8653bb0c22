package distsys.tab;

/** The way out of the JVM; {@code web/jvm/natives/page.js} implements it. */
public final class Page {

    private Page() {}

    /** A class file or resource from the packs, which may have to be downloaded first; null if there is none. */
    public static native byte[] resource(String name);

    static native boolean has(String name);

    /** The names of the files directly in a folder of the packs. Nothing is downloaded. */
    static native String[] list(String folder);

    static native String[] folders();

    static native boolean isOfJdk(String folder);

    /** Whether an installation has classes in this package that the packs lack; or, for "module name", whether it has that module. */
    static native boolean lacks(String name);

    /** How long the current thread has had its turn, in nanoseconds. */
    static native long timeWorked();

    /** What {@code ./course progress --json} would print for this content of progress.json. */
    static native String overview(String progress);

    /** Whether the site has a worked solution with this path below {@code solutions/}. */
    static native boolean hasSolution(String file);

    /** Downloads it; null if that fails. */
    static native String solution(String file);

    /** Fills the array from the browser's cryptographic generator. */
    static native void random(byte[] bytes);

    /** Sends a message to the notebook; {@code fields} are names and values in turn. */
    static native void send(String type, String... fields);

    /** Hands a file that a cell wrote to the notebook's file browser; null if it was deleted. */
    public static native void saved(String path, byte[] content);
}
