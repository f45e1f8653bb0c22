package distsys.game;

import distsys.model.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a breadth-first search of a whole game finds. It takes time and memory linear in the number of positions.
 *
 * @param positions how many can be reached without idle moves
 * @param moves     a shortest win; empty if there is none
 */
public record Solution(int positions, List<String> moves) {

    /** A page repeats the search for a hint, and has a button for each message. */
    private static final int MOST_POSITIONS = 100_000, MOST_IN_FLIGHT = 40;

    /**
     * Also fills the game's table with all that a player can meet.
     *
     * @throws IllegalArgumentException if the game is too large
     */
    public static Solution of(Game<?> game) {
        var parents = new HashMap<>(Map.of(game.start(), game.start()));
        var queue = new ArrayDeque<>(List.of(game.start()));
        Position won = null;
        while (!queue.isEmpty()) {
            Steps.poll();
            Position at = queue.remove();
            if (parents.size() > MOST_POSITIONS) throw tooLarge("100,000 positions");
            if (at.mail().length > MOST_IN_FLIGHT) throw tooLarge(MOST_IN_FLIGHT + " messages in flight");
            if (won == null && game.isWon(at)) won = at;
            for (Turn turn : game.turns(at)) {
                if (!turn.isIdle() && parents.putIfAbsent(turn.to(), at) == null) queue.add(turn.to());
            }
        }
        var moves = new ArrayList<String>();
        for (Position at = won; at != null && !at.equals(game.start()); at = parents.get(at)) {
            Position reached = at;
            moves.add(game.turns(parents.get(at)).stream().filter(turn -> turn.to().equals(reached)).findFirst().orElseThrow().text());
        }
        return new Solution(parents.size(), List.copyOf(moves.reversed()));
    }

    private static IllegalArgumentException tooLarge(String limit) {
        return new IllegalArgumentException("This level has more than " + limit + "; try fewer nodes, timeouts(n) or conversations().");
    }
}
