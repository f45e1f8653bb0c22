package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.load;
import static distsys.Lab.ms;
import static distsys.Lab.publish;
import static distsys.Lab.seconds;
import static distsys.Lab.showpiece;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A saved file")
class FileExtensionTest {

    @TempDir Path folder;

    static final class Pinger extends Node<String> {
        @Override protected void start() {
            broadcast("ping");
        }

        @Override protected void receive(NodeId from, String word) {
            send(from, word);
        }
    }

    static final class Unstartable extends Node<String> {
        @Override protected void start() {
            throw new IllegalStateException("not today");
        }

        @Override protected void receive(NodeId from, String word) {}
    }

    private final Run<Pinger> run = cluster(2, Pinger::new).run(ms(30));

    @Test @DisplayName("is a picture if its name says so, however long the run is")
    void pictures() throws Exception {
        var longRun = cluster(2, Pinger::new).run(seconds(5));
        assertTrue(longRun.events().size() > 400);
        for (var one : List.of(run, longRun)) {
            Path png = folder.resolve("run.PNG"), svg = folder.resolve("run.svg");
            one.save(png.toString());
            one.save(svg.toString());
            assertTrue(ImageIO.read(png.toFile()).getHeight() > 100);
            var document = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                    .parse(svg.toFile()).getDocumentElement();
            assertEquals("svg", document.getTagName());
            assertTrue(document.getTextContent().contains("ping"));
        }
    }

    @ParameterizedTest @DisplayName("is left as it was if a run cannot be what its name says")
    @ValueSource(strings = {"run.jpg", "run.PDF", "run.json.gz", "run.csv", "run.ipynb", ".gif"})
    void refused(String name) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "mine");
        assertRefuses(file, "a run can be saved as .html, .png, .svg, .txt, .json or .log",
                () -> run.save(file.toString()));
        assertEquals("mine", Files.readString(file));
    }

    @Test @DisplayName("takes no extension from its folder's name")
    void dotInFolder() throws IOException {
        Path file = Files.createDirectory(folder.resolve("runs.png")).resolve("first");
        run.save(file.toString());
        assertEquals(run.trace(), load(file.toString()));
    }

    @Test @DisplayName("is no empty picture if there is nothing to draw")
    void blank() {
        Path file = folder.resolve("run.png");
        assertRefuses(file,
                "a node failed as it started, so there is nothing to draw; save the run as .txt",
                () -> cluster(1, Unstartable::new).run().save(file.toString()));
        assertFalse(Files.exists(file));
    }

    @Test @DisplayName("is a published page only if its name says so")
    void page() throws IOException {
        var page = showpiece("", "Pings return").run(run.spaceTime());
        for (Path file : List.of(folder.resolve("page.pdf"), folder.resolve("page"))) {
            assertRefuses(file, "this page can be saved only as .html",
                    () -> publish(page, file.toString()));
            assertFalse(Files.exists(file));
        }
        publish(page, folder.resolve("page.HTML").toString());
        assertTrue(Files.readString(folder.resolve("page.HTML")).contains("Pings return"));
    }

    private static void assertRefuses(Path file, String why, Executable saving) {
        assertEquals("cannot write \"" + file + "\": " + why,
                assertThrows(IllegalArgumentException.class, saving).getMessage());
    }
}
