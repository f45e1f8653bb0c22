package distsys.algo.byzantine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** A commander gives an order, and the lieutenants write to each other, round by round. */
public final class Council {

    /** More letters than any number of generals here needs. */
    private static final int MOST = 20_000;

    /** What traitors write. */
    @FunctionalInterface
    public interface Traitor {
        /** @param truth the letter that a loyal general would send now, with the traitor's own number at the end of its path */
        boolean attack(Letter truth, int to);
    }

    /** @param attacks by loyal lieutenant what he does; @param letters how many were sent */
    public record Outcome(Map<Integer, Boolean> attacks, int letters) {

        /** All loyal lieutenants do the same: the paper's IC1. */
        public boolean isUnited() {
            return attacks.values().stream().distinct().count() < 2;
        }
    }

    /** There were too many letters. */
    public static final class Flooded extends RuntimeException {
        private static final long serialVersionUID = 1;

        Flooded() {
            super("more than " + MOST + " letters");
        }
    }

    private record Sent(int to, Letter letter) {}

    /** @param sent what was written here in this round */
    private record Desk(int me, int generals, int traitors, List<Sent> sent) implements Post {
        @Override public void send(int to, Letter letter) {
            sent.add(new Sent(to, letter));
        }
    }

    private Council() {}

    /**
     * One order, and what becomes of it.
     *
     * @param generals how many, with the commander, who is number 0
     * @param most     how many traitors the lieutenants are prepared for
     * @param who      the traitors' numbers
     * @param order    what a loyal commander says to all
     * @param make     a new loyal lieutenant
     */
    public static Outcome hold(int generals, int most, Collection<Integer> who, boolean order, Function<Post, ? extends Lieutenant> make,
            Traitor traitor) {
        Map<Integer, Lieutenant> loyal = new TreeMap<>();
        var desks = new ArrayList<Desk>();
        for (int general = 1; general < generals; general++) {
            if (who.contains(general)) continue;
            var desk = new Desk(general, generals, most, new ArrayList<>());
            desks.add(desk);
            loyal.put(general, make.apply(desk));
        }
        var mail = new ArrayList<Sent>();
        for (int to = 1; to < generals; to++) send(mail, new Sent(to, new Letter(List.of(0), order)), who, traitor);
        int letters = 0;
        while (!mail.isEmpty()) {
            letters += mail.size();
            if (letters > MOST) throw new Flooded();
            var next = new ArrayList<Sent>();
            for (Sent sent : mail) {
                if (loyal.containsKey(sent.to())) {
                    loyal.get(sent.to()).heard(sent.letter());
                } else if (who.contains(sent.to()) && sent.letter().path().size() <= most) {
                    Letter passed = sent.letter().by(sent.to());
                    for (int to = 1; to < generals; to++) {
                        if (!passed.path().contains(to)) {
                            send(next, new Sent(to, passed), who, traitor);
                        }
                    }
                }
            }
            for (Desk desk : desks) {
                next.addAll(desk.sent());
                desk.sent().clear();
            }
            mail.clear();
            mail.addAll(next);
        }
        var attacks = new TreeMap<Integer, Boolean>();
        loyal.forEach((general, lieutenant) -> attacks.put(general, lieutenant.attacks()));
        return new Outcome(attacks, letters);
    }

    private static void send(List<Sent> mail, Sent sent, Collection<Integer> who, Traitor traitor) {
        Letter letter = sent.letter();
        boolean lies = who.contains(letter.path().getLast());
        mail.add(lies ? new Sent(sent.to(), new Letter(letter.path(), traitor.attack(letter, sent.to()))) : sent);
    }
}
