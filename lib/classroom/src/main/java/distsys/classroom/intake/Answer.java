package distsys.classroom.intake;

import distsys.classroom.uploads.Stamp;
import distsys.classroom.uploads.Stamp.Source;

/**
 * What has a time of its own: one version of an answer, uploaded or mailed.
 *
 * @param digest of its text or code
 */
record Answer(String exercise, String digest, Stamp stamp) {

    /** The same in every download that has it. */
    String content() {
        return exercise + " " + digest;
    }

    /** Tells a mailed answer from an equal one that was uploaded. */
    String key() {
        return isMailed() ? content() + " mailed" : content();
    }

    boolean isMailed() {
        return stamp.source() == Source.ADDED;
    }
}
