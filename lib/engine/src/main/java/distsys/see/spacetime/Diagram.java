package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LanePicture;
import distsys.see.lanes.LaneScene;
import java.util.List;

/**
 * A space-time diagram, which is drawn as a page, an SVG and a PNG. It has one frame, because its
 * page steps through the trace itself.
 *
 * @param nodes those that have a lane, in their order
 */
public record Diagram(DiagramContent content, List<NodeId> nodes, LaneChart chart)
        implements LaneScene {

    public static Diagram of(DiagramContent content) {
        var lanes = new DiagramLanes(content);
        return new Diagram(content, lanes.nodes, lanes.chart);
    }

    @Override public LanePicture picture(int width) {
        return chart.picture(width);
    }

    @Override public int frames() {
        return 1;
    }

    @Override public int keyFrame() {
        return 0;
    }

    @Override public String clock(int frame) {
        return "";
    }

    @Override public String words(int frame) {
        return "";
    }
}
