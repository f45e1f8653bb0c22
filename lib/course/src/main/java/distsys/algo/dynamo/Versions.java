package distsys.algo.dynamo;

import java.util.List;

/** What one server keeps of one key: the versions of which nobody has replaced one. */
public interface Versions {

    /** A customer who had seen so much writes {@code value}, through this server. */
    void write(Object value, Seen seen);

    /** Another server has these versions. It may be old news. */
    void merge(List<Version> theirs);

    /** All versions that are kept, in any order. */
    List<Version> versions();
}
