package distsys.see.lanes;

import static distsys.see.lanes.LaneLayout.SHEET;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Tone;
import distsys.see.lanes.LaneChart.Bar;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds room for words in, on or beside something that runs along time. */
final class BarWords {

    private static final int STEP = 6, WIDEST = 260, WIDEST_CHIP = 150;

    final List<Inscription.Placed> placed = new ArrayList<>();
    private final LaneLayout at;
    private final Labels labels;

    BarWords(LaneLayout at, Labels labels) {
        this.at = at;
        this.labels = labels;
    }

    /** In a block. An arrow that crosses the block may pass behind them. */
    boolean inside(Bar bar) {
        Box box = at.box(bar);
        int room = box.width() - (at.isTall ? 0 : bar.to() > 1 ? 10 : 2);
        int margin = at.isTall ? 0 : 2, lines = at.isTall ? 3 : 1, smallLines = at.isTall ? 5 : 2;
        String ground = bar.style() == LaneChart.Style.BLOCK ? "tint" : "paper";
        for (String text : bar.words()) {
            for (Inscription words : Stream.of(
                    shape("word", text, room - 4, 1, bar.icon(), bar.tone(), ground, margin),
                    shape("word", text, room - 4, lines, null, bar.tone(), ground, margin),
                    shape("small-word", text, room, smallLines, null, bar.tone(), ground, margin))
                    .filter(one -> one != null && one.height() <= box.height()).toList()) {
                if (take(words, within(box, room, words), true)) return true;
            }
        }
        return false;
    }

    /** From the beginning of a block to its end. */
    private List<Box> within(Box block, int room, Inscription words) {
        var boxes = new ArrayList<Box>();
        int width = words.width(), height = words.height();
        int x = block.x() + (block.width() - width) / 2;
        int y = block.y() + (block.height() - height) / 2;
        int spare = at.isTall ? block.height() - height : room - width;
        for (int by = Math.min(at.isTall ? STEP : 11, spare / 2); by <= spare; by += STEP) {
            boxes.add(new Box(at.isTall ? x : block.x() + 1 + by, at.isTall ? block.y() + by : y,
                    width, height));
        }
        return boxes;
    }

    /** On a bar of a tall picture, as a chip that is wider than the bar. */
    boolean chip(Bar bar, boolean isDecisive) {
        Box box = at.box(bar);
        int room = Math.min(WIDEST_CHIP, Math.max(at.pitch - 6, 96));
        String ground = bar.style() == LaneChart.Style.DOWN ? "paper" : "tint";
        for (boolean mayCross : isDecisive ? List.of(false, true) : List.of(false)) {
            for (String text : bar.words()) {
                for (Inscription words : Stream.of(
                        shape("word", text, room, 2, bar.icon(), bar.tone(), ground, 6),
                        shape("small-word", text, room, 3, null, bar.tone(), ground, 4),
                        shape("small-word", text, WIDEST_CHIP, 4, null, bar.tone(), ground, 4))
                        .filter(one -> one != null).toList()) {
                    if (take(words, over(box, words), mayCross)) return true;
                }
            }
        }
        return false;
    }

    /** In the middle of a line, or as near to it as arrows allow. */
    boolean on(Box line, List<String> texts, Tone tone) {
        int lines = at.isTall ? 3 : 1;
        for (String text : texts) {
            Inscription words = shape("word", text, WIDEST, lines, null, tone, "paper", 4);
            if (words == null) continue;
            if (at.isTall && take(words, over(line, words), false)) return true;
            var boxes = new ArrayList<Box>();
            int spare = line.width() - words.width() - 36;
            int y = line.y() + (line.height() - words.height()) / 2;
            for (int by = 0; !at.isTall && 2 * Math.abs(by) <= spare;
                    by = by > 0 ? -by : 2 * STEP - by) {
                int x = line.x() + 18 + spare / 2 + by;
                boxes.add(new Box(x, y, words.width(), words.height()));
            }
            if (take(words, boxes, false)) return true;
        }
        return false;
    }

    /** Above or below a bar of a wide picture, or after its end. */
    boolean beside(Box bar, List<String> texts, Icon icon, Tone tone) {
        for (String text : texts) {
            Inscription words = shape("word", text, WIDEST, 2, icon, tone, "paper", 1);
            if (words == null || at.isTall) continue;
            int width = words.width(), height = words.height(), spare = bar.width() - width;
            var boxes = new ArrayList<Box>();
            // Words that are longer than their bar begin over its middle, and move to either side.
            for (int i = 0; i * STEP <= Math.abs(spare) + (spare < 0 ? STEP : 0); i++) {
                int by = spare >= 0 ? i * STEP : spare / 2 + (i % 2 == 0 ? i : -i) * STEP / 2;
                boxes.add(new Box(bar.x() + by, bar.y() - height - 3, width, height));
                boxes.add(new Box(bar.x() + by, bar.y() + bar.height() + 3, width, height));
            }
            if (take(words, boxes, false)) return true;
        }
        return false;
    }

    /** From the top of an upright bar down: centred, and then to either side. */
    private List<Box> over(Box bar, Inscription words) {
        var boxes = new ArrayList<Box>();
        int width = words.width(), height = words.height(), spare = bar.height() - height;
        int centred = Math.min(bar.x() + (bar.width() - width) / 2, at.right - width);
        for (int x : new int[] {centred, bar.x(), bar.x() + bar.width() - width}) {
            for (int by = Math.min(STEP, spare / 2); by <= Math.max(spare, spare / 2); by += STEP) {
                boxes.add(new Box(x, bar.y() + by, width, height));
            }
        }
        return boxes;
    }

    /** Null if a word would be lost or broken. */
    private static Inscription shape(String look, String text, int room, int lines, Icon icon,
                                     Tone tone, String ground, int margin) {
        int forWords = room - new Inscription(look, List.of(), icon, tone, ground, margin).width();
        if (forWords < 6) return null;
        String wrapped = SHEET.wrap(look, text, forWords, lines);
        if (!wrapped.replace('\n', ' ').equals(text)) return null;
        return new Inscription(look, wrapped.lines().toList(), icon, tone, ground, margin);
    }

    /** The first free box that the fewest lines cross. */
    private boolean take(Inscription words, List<Box> boxes, boolean mayCross) {
        Box best = null;
        int fewest = mayCross ? Integer.MAX_VALUE : 1;
        for (int i = 0; i < boxes.size() && fewest > 0; i++) {
            if (!labels.free(boxes.get(i))) continue;
            int crossings = labels.crossings(boxes.get(i).grown(3, 1));
            if (crossings >= fewest) continue;
            best = boxes.get(i);
            fewest = crossings;
        }
        if (best == null) return false;
        labels.take(best);
        return placed.add(new Inscription.Placed(words, best));
    }
}
