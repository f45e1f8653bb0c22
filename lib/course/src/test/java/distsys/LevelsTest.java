package distsys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.game.Game;
import distsys.game.Position;
import distsys.game.Turn;
import distsys.levels.Levels;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.canvas.Sheet;
import distsys.trace.Canon;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
class LevelsTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int GAMES = 500, COMPARED_GAMES = 30, LONGEST_GAME = 100, EASY_LEVELS = 2;

    static final class Quiet extends Node<String> {
        boolean hasHeard, hasFired;

        @Override protected void start() {
            if (id().index() == 0) broadcast("");
            else after(Lab.ms(10), "crash");
        }

        @Override protected void receive(NodeId from, String text) {
            if (text.isEmpty()) hasHeard = true;
            else hasFired = true;
        }
    }

    @Test void aMessageMayBeEmptyAndATimerMayBeCalledCrash() throws IOException {
        var quiet = Lab.explore(2, Quiet::new).timeouts(1).sometimes("both", s -> s.node(1).hasHeard && s.node(1).hasFired);
        assertEquals("n0>n1; n1 crash", quiet.play().solution());
        GameLevel<Quiet> level = quiet.crashes(1).restarts(1).play();
        assertEquals("n0>n1; n1 timer crash", level.solution());
        assertTrue(level.replay(level.solution()).node(1).hasFired);
        assertFalse(level.replay("n0>n1; n1 crash").node(1).hasHeard);
        thePageAgrees(level);
    }

    @TestFactory Stream<DynamicTest> everyLevel() {
        return Levels.ids().stream().map(id -> DynamicTest.dynamicTest(id, () -> {
            GameLevel<?> level = Levels.named(id);
            assertEquals(3, level.json().get("reasons").size(), "an impossible level must look like the others");
            for (String words : List.of("story", "nudge", "explanation")) assertFalse(level.json().get(words).asText().isEmpty(), words);
            assertFalse(level.json().get("code").isEmpty(), "its code");
            assertFalse(level.html().contains(level.json().get("explanation").asText()), "the still gives the answer away");
            replaysOnTheRealClasses(level, level.game().follow(level.game().start(), level.solution()));
            int wins = randomWins(level);
            assertTrue(Levels.ids().indexOf(id) < EASY_LEVELS || wins <= GAMES / 5, "random play wins " + wins + " of " + GAMES);
            thePageAgrees(level);
        }));
    }

    /** Losses are left out, since they would only make random play look worse. Each win is replayed. */
    private static int randomWins(GameLevel<?> level) {
        var random = new Random(1);
        int wins = 0;
        for (int i = 0; i < GAMES; i++) {
            List<Turn> moves = randomGame(level.game(), random, false);
            if (!level.game().isWon(moves.getLast().to())) continue;
            wins++;
            replaysOnTheRealClasses(level, moves);
        }
        return wins;
    }

    private static List<Turn> randomGame(Game<?> game, Random random, boolean withLosses) {
        var moves = new ArrayList<Turn>();
        for (Position at = game.start(); moves.size() < LONGEST_GAME; at = moves.getLast().to()) {
            List<Turn> turns = game.turns(at).stream().filter(turn -> withLosses || !turn.text().startsWith("lose ")).toList();
            if (turns.isEmpty()) break;
            moves.add(turns.get(random.nextInt(turns.size())));
        }
        return moves;
    }

    private static void replaysOnTheRealClasses(GameLevel<?> level, List<Turn> moves) {
        Run<?> run = level.replay(textOf(moves)).orThrow();
        int[] states = (moves.isEmpty() ? level.game().start() : moves.getLast().to()).nodes();
        for (int node = 0; node < states.length; node++) {
            assertEquals(Canon.fields(level.game().table().node(states[node])), Canon.fields(run.node(node)), textOf(moves));
        }
    }

    /** On the number of positions, the shortest win, and all that is offered and reached in random games. */
    private static void thePageAgrees(GameLevel<?> level) throws IOException {
        Game<?> game = level.game();
        var expected = new ArrayList<>(List.of(level.positions() + " " + level.solution()));
        var games = new ArrayList<List<Integer>>();
        var random = new Random(2);
        for (int i = 0; i < COMPARED_GAMES; i++) {
            List<Turn> moves = randomGame(game, random, i % 2 == 0);
            replaysOnTheRealClasses(level, moves);
            games.add(new ArrayList<>());
            Position at = game.start();
            for (Turn move : moves) {
                List<Turn> offered = game.turns(at);
                games.getLast().add(offered.indexOf(move));
                at = move.to();
                String reached = JSON.writeValueAsString(List.of(at.nodes(), at.mail(), at.left()));
                expected.add(textOf(offered) + " " + reached + " " + game.isWon(at));
            }
        }
        Process node = startNode();
        JSON.writeValue(node.getOutputStream(),
                Map.of("script", Sheet.resource("play/rules.js"), "table", level.json().get("table"), "games", games));
        assertIterableEquals(expected, node.inputReader(StandardCharsets.UTF_8).lines().toList());
    }

    private static Process startNode() {
        try {
            return new ProcessBuilder("node", "src/test/resources/levels/play.cjs").redirectErrorStream(true).start();
        } catch (IOException missing) {
            return abort("there is no node");
        }
    }

    private static String textOf(List<Turn> turns) {
        return turns.stream().map(Turn::text).collect(Collectors.joining("; "));
    }
}
