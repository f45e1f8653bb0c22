package distsys.wild;

import distsys.platform.Platform;
import java.util.Optional;

/** A system does not run here; the message says why and continues "it does not run here: …". */
final class Missing extends Exception {

    private static final long serialVersionUID = 1;

    Missing(String why) {
        super(why);
    }

    /** Throws where no real system can run, before anything is looked for or fetched. */
    static void unlessInstalled() throws Missing {
        Optional<String> why = Platform.current().whyNoRealSystems();
        if (why.isPresent()) throw new Missing("it " + why.get());
    }
}
