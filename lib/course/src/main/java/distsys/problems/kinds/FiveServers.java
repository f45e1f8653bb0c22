package distsys.problems.kinds;

import java.util.List;

/** The cluster of the problems on consensus and CAP. Its servers are counted from 0. */
final class FiveServers {

    static final List<Integer> SERVERS = List.of(0, 1, 2, 3, 4);
    static final int MAJORITY = 3;

    private FiveServers() {}

    static List<String> names(List<Integer> servers) {
        return servers.stream().map(TermLog::server).toList();
    }

    /** Such as "S1, S3 and S4". */
    static String listed(List<Integer> servers) {
        return Lists.inWords(names(servers));
    }
}
