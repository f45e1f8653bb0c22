package distsys;

import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.levels.Levels;
import distsys.model.Node;
import distsys.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class GameLevelTest {

    static class Bank extends Node<String> {
        int payments;

        @Override protected void start() { if (id().index() == 0) broadcast("pay; <b>now</b>"); }
        @Override protected void receive(NodeId from, String order) { payments++; }
    }

    static class Gambler extends Bank {
        @Override protected void receive(NodeId from, String order) { payments = random().nextInt(2); }
    }

    static class Impatient extends Bank {
        @Override protected void start() { after(ms(1), "alarm"); }
        @Override protected void receive(NodeId from, String alarm) { throw new IllegalStateException("too late"); }
    }

    static class Flood extends Bank {
        @Override protected void receive(NodeId from, String order) {
            send(from, order);
            send(from, order);
        }
    }

    private static final Exploration<Bank> BANKS = explore(2, Bank::new);

    private static GameLevel<Bank> level(Exploration<Bank> model) {
        return model.always("paid once", s -> s.node(1).payments < 2).play();
    }

    private static void refuses(String words, Executable attempt) {
        String sentence = assertThrows(IllegalArgumentException.class, attempt).getMessage();
        assertTrue(sentence.contains(words) && sentence.lines().count() == 1 && sentence.length() < 300, sentence);
    }

    @Test void aDuplicateOrACrashWinsAndReplays() {
        for (var model : List.of(BANKS.duplicates(1), BANKS.crashes(1).restarts(1))) {
            assertEquals(2, level(model).replay(level(model).solution().replace("; ", "\r\n")).node(1).payments);
        }
        assertEquals("", level(BANKS).solution());
        assertEquals("", level(BANKS.crashes(1).restarts(1)).crashing("n1").solution());
    }

    @Test void aHandlerMayFailOnlyBeyondTheBudgets() {
        Exploration<Bank> model = explore(2, Impatient::new);
        assertEquals(1, level(model.timeouts(0)).positions());
        assertTrue(assertThrows(IllegalStateException.class, level(model.timeouts(1))::positions).getMessage().contains("too late"));
    }

    @Test void whatTheBoardLacksGetsOneSentence() {
        refuses("one claim", BANKS.play()::html);
        refuses("fifo()", level(BANKS.fifo())::html);
        refuses("restarts(1)", level(BANKS.crashes(1))::html);
        refuses("during its restart", level(explore(3, Bank::new).crashes(2).restarts(2))::html);
        refuses("client(…)", BANKS.client("Ann", c -> c.tell(c.node(1), "pay")).always("fine", _ -> true).play()::html);
        refuses("cards(…) failed for n0", level(BANKS).cards((bank, card) -> card.row("share", 1 / bank.payments))::html);
        refuses("5 nodes", level(explore(6, Bank::new))::html);
        refuses("random", level(explore(2, Gambler::new))::html);
        refuses("in flight", level(explore(2, Flood::new))::html);
        refuses("never ends", level(explore(2, Flood::new)).conversations()::html);
        refuses("only at the nodes", BANKS.always("quiet", s -> s.messages().size() < 2).play()::html);
        refuses("only at the nodes", BANKS.always("calm", s -> s.crashes() == 0).play()::html);
        refuses("Move 1", () -> level(BANKS).replay("x".repeat(100_000)));
        refuses("at most 200", () -> level(BANKS).replay("x;".repeat(100_000)));
    }

    @Test void theSearchContradictsTheAuthor() {
        refuses("not impossible", level(BANKS.duplicates(1)).reasons("One order.").impossible(1, "So.")::html);
        refuses("cannot be won", level(BANKS).reasons("One order.")::html);
        refuses("cannot be won", level(BANKS).moral("Twice.")::html);
        Exploration<Bank> paid = BANKS.duplicates(1).always("unpaid", s -> s.node(1).payments == 0);
        refuses("original: It can be won", level(BANKS.duplicates(1)).original(paid)::html);
        refuses("same names and budgets", () -> level(BANKS).original(paid));
    }

    @Test void theCodeComesFromTheSourceWithItsChange() {
        String code = Levels.named("unsaved-vote").json().get("code").toString();
        assertTrue(code.contains("\"   votedFor = from;\",\"-  save();\",\"   send(from, new Vote(term));\""), code);
        refuses("choose from adopt", Levels.named("unsaved-vote").code("adapt")::html);
    }

    @Test void aLevelIsSavedOnlyAsAPage(@TempDir Path folder) {
        Path file = folder.resolve("level.png");
        refuses("only as .html", () -> level(BANKS).save(file.toString()));
        assertFalse(Files.exists(file));
    }

    @Test void aSavedPageKeepsTextAsText(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("level.html");
        level(BANKS).named("x", "<b>now</b>").story("<b>now</b>").save(file.toString());
        assertTrue(Files.readString(file).contains("&lt;b&gt;now"));
        assertFalse(Files.readString(file).contains("<b>now"));
    }
}
