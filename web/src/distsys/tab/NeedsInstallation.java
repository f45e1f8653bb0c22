package distsys.tab;

/** Something that a browser cannot do. It is an Error, so that no {@code catch} in the library turns it into other advice. */
public final class NeedsInstallation extends Error {

    static final String ADVICE = "needs the installed course: see “Install it” on this site's front page";

    private static final long serialVersionUID = 1;

    /** The latest one of the running cell: the library may report it wrapped, or from another thread. */
    static NeedsInstallation latest;

    /** @param what the subject of the sentence, such as "Starting a process" */
    public NeedsInstallation(String what) {
        super(what + " " + ADVICE + ".");
        latest = this;
    }

    /** For a native method that the JVM in the tab lacks. */
    static Error ofNative(String method) {
        if (method.matches("(java\\.awt|sun\\.(awt|font|java2d))\\..*")) return new NeedsInstallation("Painting pixels with AWT");
        if (method.matches("(java\\.net|sun\\.net|sun\\.nio\\.ch)\\..*")) return new NeedsInstallation("Using the network");
        return new NeedsInstallation("Calling " + method);
    }
}
