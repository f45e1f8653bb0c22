package distsys.exercise.echo;

import distsys.algo.echo.Envelope;
import distsys.exercise.echo.Dialogue.Sort;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.List;

/** Lines that the table of the exercise covers, but that an ordinary client hardly ever writes. */
final class RareLines {

    /** Clients whose names begin alike, and another node: it may send requests, too. */
    static final List<String> SENDERS = List.of("c1", "c11", "n9");
    /** Any code of the protocol may come from the store, and so may one of its own. */
    static final List<Integer> CODES = List.of(0, 1, 10, 13, 21, 30, 1_000, 70_000);
    static final List<Sort> SORTS = List.of(Sort.INIT_AGAIN, Sort.ECHO, Sort.ECHO, Sort.ECHO, Sort.ECHO_BARE, Sort.UNKNOWN_TYPE,
            Sort.NO_TYPE, Sort.NO_NUMBER, Sort.NO_JSON, Sort.CAS, Sort.CAS, Sort.CAS, Sort.CAS);
    /** Few, so that they repeat, and so that c1's 11 meets c11's 1. */
    static final List<Long> NUMBERS = List.of(0L, 1L, 11L, 65_536L, 1L << 31, (1L << 32) + 1, (1L << 53) + 1, Long.MAX_VALUE);

    private static final List<String> UNKNOWN = List.of("Echo", "CAS", "echo ", "echoes", "initial", "cas_ok", "echo_ok", "error", "read",
            "write", "late", "say \"hi\"");

    private RareLines() {}

    static String line(Sort sort, String from, String to, long number, Draws draws) {
        if (sort == Sort.NO_JSON) return noEnvelope(from, to, draws);
        Object odd = draws.pick(Oddities.SHORT);
        List<Object> body = switch (sort) {
            case INIT_AGAIN -> draws.chance(0.5) ? List.of("type", "init")
                    : List.of("type", "init", "node_id", to, "node_ids", List.of(to));
            case ECHO -> List.of("type", "echo", "echo", odd);
            case ECHO_BARE -> List.of("type", "echo", "text", "echo");
            case UNKNOWN_TYPE -> List.of("type", draws.pick(UNKNOWN), "echo", odd);
            case NO_TYPE -> draws.chance(0.5) ? List.of() : List.of("node_id", to, "key", 1, "from", 1, "to", 2);
            case NO_NUMBER -> draws.pick(List.of(List.of(), List.of("type", "echo"), List.of("type", "init", "node_id", "n9"),
                    List.of("type", "cas", "key", 1, "from", 1, "to", 2)));
            case CAS -> List.of("type", "cas", "key", draws.pick(List.of("k", 0)), "from", draws.chance(0.3) ? odd : 0, "to", odd);
            default -> throw new IllegalArgumentException(sort + " is no rare line");
        };
        var all = new ArrayList<>(body);
        if (sort != Sort.NO_NUMBER) all.addAll(0, List.of("msg_id", number));
        if (draws.chance(0.3)) all.addAll(List.of("note", "in_reply_to"));
        return Envelope.line(from, to, all.toArray());
    }

    static String noEnvelope(String from, String to, Draws draws) {
        String whole = Envelope.line(from, to, "type", "echo", "msg_id", 1, "echo", "hi");
        return draws.pick(List.of("", " ", "null", "7", "[]", "{}", whole.substring(0, whole.length() - 1), whole.replace("src", "from"),
                "{\"src\":\"" + from + "\",\"dest\":\"" + to + "\",\"body\":null}"));
    }
}
