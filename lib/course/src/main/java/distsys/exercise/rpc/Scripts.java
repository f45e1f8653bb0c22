package distsys.exercise.rpc;

import distsys.exercise.rpc.StubExercise.Copy;
import java.util.ArrayList;
import java.util.List;

/** Copies of requests in orders and numbers that random runs never reach. Each script is for a stub of its own. */
final class Scripts {

    /** More than a window of 1,024 holds. */
    private static final int MANY = 1_100;
    /** Names that differ only in case, in blanks or in what follows a separator, and two with the same hash code. */
    private static final List<String> ALIKE = List.of("Ann", "ann", "Ann ", "Anna", "Ann:1", "Ann-1", "Ann#1", "Aa", "BB");
    /** Equal modulo 256 and 65,536, or just beyond a byte or a short. */
    private static final List<Integer> FAR_APART = List.of(1, 129, 257, 32_769, 65_537);

    private final List<Copy> copies = new ArrayList<>();

    private Scripts() {}

    static List<List<Copy>> all() {
        return List.of(new Scripts().alikeNames(), new Scripts().farApart(), new Scripts().manyRequests(), new Scripts().manyClients());
    }

    private List<Copy> alikeNames() {
        for (int pass = 0; pass < 2; pass++) for (String client : ALIKE) for (int number : List.of(1, 2, 11)) add(client, number, 0);
        for (String client : ALIKE) {
            add(client, 2, 0);
            add(client, 12, 2);
            add(client, 1, 0);
        }
        for (String client : ALIKE) add(client, 11, 0);
        return copies;
    }

    /** These requests have overtaken all those between them. One of them then arrives again and again. */
    private List<Copy> farApart() {
        for (int pass = 0; pass < 2; pass++) for (int number : FAR_APART.reversed()) add("Ann", number, 0);
        for (int i = 0; i < MANY / 4; i++) add("Ann", 1, 0);
        return copies;
    }

    /** All the answers are needed at the same time, and a single request then lets the stub forget them. */
    private List<Copy> manyRequests() {
        for (int number = 1; number <= MANY; number++) add("Ann", number, 0);
        List<Integer> again = List.of(1, 2, MANY / 2, MANY / 2 + 1, MANY - 1, MANY);
        for (int number : again) add("Ann", number, 0);
        add("Ann", MANY + 1, MANY);
        for (int number : again) add("Ann", number, 0);
        return copies;
    }

    /** Two clients return after many others: one with a request that it still waits for, and one with a late copy. */
    private List<Copy> manyClients() {
        for (int pass = 0; pass < 2; pass++) {
            add("Ann", 1, 0);
            add("Bob", 1, 0);
            add("Bob", 2, 1);
            for (int i = 1; pass == 0 && i <= MANY; i++) add("client " + i, 1, 0);
        }
        add("client " + MANY, 1, 0);
        return copies;
    }

    private void add(String client, int number, int heard) {
        copies.add(new Copy(copies.size(), client, number, heard));
    }
}
