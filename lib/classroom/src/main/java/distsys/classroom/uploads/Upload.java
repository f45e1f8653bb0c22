package distsys.classroom.uploads;

import java.util.ArrayList;
import java.util.List;

/**
 * A file or a folder that is all one student's, or one group's.
 *
 * @param owner as the submissions call them
 * @param names the names on the way to it and its own, without what a platform has added
 */
record Upload(String owner, Item item, List<String> names, Stamp.Source source) {

    static Upload of(String owner, Item item, Stamp.Source source) {
        return new Upload(owner, item, item.names(), source);
    }

    static Upload of(PlatformName named, Item item) {
        var names = new ArrayList<>(item.names());
        names.set(names.size() - 1, named.own());
        return new Upload(named.owner(), item, names, named.source());
    }
}
