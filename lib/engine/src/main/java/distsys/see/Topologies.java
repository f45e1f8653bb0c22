package distsys.see;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.graph.Networks;
import java.util.ArrayList;
import java.util.List;

/**
 * Some networks beside one another: nodes, and the links between them. The number in a node says after how many steps something that
 * begins at the filled node comes there. Each method adds to this picture and returns it.
 */
public final class Topologies implements Shown {

    private final String title;
    private final List<Networks.Topology> all = new ArrayList<>();
    private String subtitle = "";

    private Topologies(String title) {
        this.title = title;
    }

    /** A picture without networks yet; the title is its finding. */
    public static Topologies of(String finding) {
        return new Topologies(finding);
    }

    /** What is drawn: sizes, where it begins. */
    public Topologies subtitle(String what) {
        subtitle = what;
        return this;
    }

    /**
     * One more network.
     *
     * @param caption what to know about it, in short lines
     * @param places  where each node stands: x and y from 0 to 1, y downwards
     * @param links   pairs of nodes, by index
     * @param steps   the number to write into each node; 0: filled, where it begins
     */
    public Topologies add(String name, String caption, double[][] places, List<int[]> links, int[] steps) {
        if (places.length != steps.length) throw new IllegalArgumentException(name + " has " + places.length + " nodes and " + steps.length + " numbers: there must be as many");
        all.add(new Networks.Topology(name, caption, places, List.copyOf(links), steps.clone()));
        return this;
    }

    private Networks content() {
        return new Networks(title, subtitle, List.copyOf(all));
    }

    @Override public String text() {
        return content().text();
    }

    @Override public String svg() {
        var canvas = new SvgCanvas(Sheet.GRAPH);
        int height = content().draw(canvas);
        return canvas.document(0, Canvas.WIDTH, height, title, content().description());
    }

    @Override public byte[] png() {
        return PixelCanvas.densePng(Sheet.GRAPH, content()::draw);
    }

    @Override public String html() {
        return content().html();
    }

    @Override public String toString() {
        return text();
    }
}
