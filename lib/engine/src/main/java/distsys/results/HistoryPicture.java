package distsys.results;

import distsys.judge.check.drawing.HistoryDrawing;
import distsys.judge.check.txn.Model;
import distsys.see.Shown;
import distsys.trace.History;

/**
 * A history as a {@linkplain Lab#timeline timeline} or a {@linkplain Lab#dependencies dependency graph}, titled with its verdicts.
 * The operations that violate the first violated model are highlighted. Of a long history, only those are drawn, or else the first few.
 * If linearizability is among the models and holds, a short timeline of reads and writes shows possible linearization points.
 */
public final class HistoryPicture implements Shown {

    private final HistoryDrawing drawing;

    private HistoryPicture(HistoryDrawing drawing) {
        this.drawing = drawing;
    }

    public static HistoryPicture of(History history, boolean isGraph, Model... models) {
        return new HistoryPicture(HistoryDrawing.of(history, isGraph, models));
    }

    /** The same picture under this title. The verdicts move to the line below it. */
    public HistoryPicture title(String words) {
        return new HistoryPicture(drawing.title(words));
    }

    @Override public String text() {
        return drawing.text();
    }

    @Override public String html() {
        return drawing.html();
    }

    @Override public byte[] png() {
        return drawing.png();
    }

    @Override public String toString() {
        return drawing.toString();
    }
}
