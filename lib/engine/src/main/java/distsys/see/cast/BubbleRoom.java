package distsys.see.cast;

import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Sheet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds room for bubbles, above or below what they are about. A bubble never covers words or what
 * is reserved. It covers a line only if every other place is far away.
 */
public final class BubbleRoom {

    /** In pixels of stem: what it costs to cover a line, and to lead a stem through words. */
    private static final int COVERING = 90, THROUGH_WORDS = 300;
    private static final int LONGEST_STEM = 400, STEP = 10, WIDEST = 440, MOST_LINES = 5;

    private final Sheet sheet;
    private final Labels labels;
    private final Box area;
    private final List<Box> lanes;
    private int cost;

    /** @param lanes lines that {@code labels} does not know of */
    public BubbleRoom(Sheet sheet, Labels labels, Box area, List<Box> lanes) {
        this.sheet = sheet;
        this.labels = labels;
        this.area = area;
        this.lanes = lanes;
    }

    /** How far the bubbles are from their best places, in pixels of stem. */
    public int cost() {
        return cost;
    }

    /**
     * Null if there is no room.
     *
     * @param about      the bubble points at the middle of its upper or lower side
     * @param side       -1 if above is better, 1 if below is
     * @param isDecisive otherwise it is left out unless it has a good place
     */
    public Bubble place(Bubble.Voice voice, String words, Box about, int side, boolean isDecisive) {
        Bubble best = null;
        int least = isDecisive ? Integer.MAX_VALUE : 2 * STEP;
        List<List<String>> shapes = shapes(voice, words);
        for (int stem = 0; stem <= LONGEST_STEM && stem < least; stem += STEP) {
            for (int shape = 0; shape < shapes.size(); shape++) {
                for (Bubble bubble : candidates(voice, shapes.get(shape), about, stem)) {
                    Box box = bubble.box();
                    int price = stem + 8 * shape + (box.y() < about.y() == side < 0 ? 0 : 4)
                            + Math.abs(box.x() + box.width() / 2 - bubble.tip().x()) / 16;
                    if (price >= least || !labels.free(box.grown(2, 2))) continue;
                    price += COVERING * (labels.crossings(box.grown(3, 2)) + coveredLanes(box));
                    price += COVERING * (int) lanes.stream().filter(bubble.stem()::crosses).count();
                    if (stem > 0 && labels.runsThroughWords(bubble.stem())) price += THROUGH_WORDS;
                    if (price >= least) continue;
                    best = bubble;
                    least = price;
                }
            }
        }
        if (best == null) return null;
        cost += least;
        labels.take(best.box().grown(1, 1));
        Route stem = best.stem();
        labels.avoid(stem.x1(), stem.y1(), stem.x2(), stem.y2());
        return best;
    }

    private int coveredLanes(Box box) {
        return (int) lanes.stream().filter(box::overlaps).count();
    }

    /** From wide to narrow. Only the first may have lost words. */
    private List<List<String>> shapes(Bubble.Voice voice, String words) {
        int widest = Math.min(WIDEST, area.width() - 6) - voice.margins();
        String whole = sheet.wrap(voice.look(), words, widest, MOST_LINES).replace('\n', ' ');
        return IntStream.of(widest, 220, 130).filter(width -> width <= widest)
                .mapToObj(width -> sheet.wrap(voice.look(), words, width, MOST_LINES))
                .filter(shape -> shape.replace('\n', ' ').equals(whole)).distinct()
                .map(shape -> List.of(shape.split("\n"))).toList();
    }

    private List<Bubble> candidates(Bubble.Voice voice, List<String> lines, Box about, int stem) {
        int width = voice.width(sheet, lines), height = voice.height(lines.size());
        int x = about.x() + about.width() / 2, away = Bubble.TAIL + stem;
        int top = about.y(), bottom = top + about.height();
        return IntStream.of(width / 2, width / 4, width * 3 / 4, 16, width - 16)
                .map(before -> Math.max(area.x() + 2,
                        Math.min(x - before, area.x() + area.width() - width - 2)))
                .distinct().boxed().<Bubble>mapMulti((left, found) -> {
                    Box above = new Box(left, top - away - height, width, height);
                    found.accept(new Bubble(voice, lines, above, new Point(x, top)));
                    Box below = new Box(left, bottom + away, width, height);
                    found.accept(new Bubble(voice, lines, below, new Point(x, bottom)));
                }).toList();
    }
}
