package distsys.see.interactive;

import distsys.see.Shown;
import distsys.see.blocks.BlocksScene;
import distsys.see.blocks.Copies;
import distsys.see.blocks.Logs;
import distsys.see.scene.Flipbook;
import java.util.List;
import java.util.Set;

/** Logs that a program describes step by step, where there is no trace to read them from. */
public final class LogSteps implements Logs, Shown {

    private final Flipbook book;
    private final BlocksScene scene;

    /** @param still the index of the step at which it opens; positions count from 1 */
    public LogSteps(String title, String subtitle, List<Copies> steps, int still) {
        scene = new BlocksScene(steps, still, 1, Set.of());
        book = new Flipbook(scene, BlocksScene.SHEET, title, subtitle);
    }

    @Override public BlocksScene scene() {
        return scene;
    }

    @Override public String text() {
        return book.text();
    }

    @Override public String html() {
        return book.html();
    }

    @Override public byte[] png() {
        return book.png();
    }

    @Override public String toString() {
        return text();
    }
}
