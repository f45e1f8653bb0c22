package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.raft.Raft;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.cast.Cast;
import distsys.see.html.Sizes;
import distsys.trace.Sides;
import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tears of partitions, on the wide stage and on the narrow one. */
class WallsTest {

    private static List<Stage> stages(int servers, int clients) {
        Cluster<?> cluster = cluster(servers, Raft::new).seed(1);
        for (String name : List.of("Ann", "Bob").subList(0, clients)) {
            cluster = cluster.client(name, client -> client.pause(ms(400)));
        }
        return playback(cluster.run(ms(400))).stages();
    }

    private static Playback playback(Run<?> run) {
        return new Playback(run.trace(), Description.NONE, Extras.NONE, 0, run.events().size());
    }

    /** Every way to split these nodes in two, and the split into single nodes. */
    private static List<Sides> splits(List<String> names) {
        var splits = new ArrayList<Sides>();
        splits.add(new Sides(names.stream().map(List::of).toList(), false));
        for (int bits = 1; bits < 1 << names.size() - 1; bits++) {
            List<String> one = new ArrayList<>(), other = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) {
                ((bits >> i & 1) == 1 ? one : other).add(names.get(i));
            }
            splits.add(Sides.of(one, other, false));
        }
        return splits;
    }

    @ParameterizedTest(name = "{0} servers and {1} clients")
    @CsvSource({"3,0", "3,1", "3,2", "5,0", "5,1", "5,2", "7,0", "7,1", "7,2"})
    void aTearSeparatesTheSidesAndCoversNothing(int servers, int clients) {
        for (Stage stage : stages(servers, clients)) {
            List<String> all = stage.seats().keySet().stream().map(node -> node.name()).toList();
            var splits = new ArrayList<>(splits(all));
            // The clients may also be on neither side.
            splits.addAll(splits(all.stream().filter(name -> name.startsWith("n")).toList()));
            for (Sides sides : splits) {
                String which = sides.text() + " at " + stage.width() + " px";
                List<Route> tear = Walls.edges(stage, sides);
                assertCoversNothing(stage, tear, which);
                assertSeparates(stage, sides, tear, which);
            }
        }
    }

    @ParameterizedTest(name = "{0} servers")
    @ValueSource(ints = {3, 5, 7})
    void aTearInTheDiagramCoversNoWords(int servers) {
        Run<?> run = cluster(servers, Raft::new).seed(1).partition(ms(1), ms(900), 0, 2)
                .run(ms(400));
        Playback playback = playback(run);
        var faces = new LinkedHashMap<>(playback.first);
        for (Step step : playback.steps) {
            if (step.after != null) faces.put(step.node(), step.after);
        }
        for (int width : List.of(Sizes.WIDE, Sizes.NARROW)) {
            var figure = new ArchitectureFigure(playback, new Request(playback), faces, width);
            assertFalse(figure.tears.isEmpty(), "there is a tear");
            figure.boxes.seats.forEach((node, seat) -> assertFalse(
                    figure.tears.stream().anyMatch(edge -> touches(edge, seat.words())),
                    "at " + width + " px, it covers the words of " + node));
        }
    }

    private static void assertCoversNothing(Stage stage, List<Route> tear, String which) {
        for (Route edge : tear) {
            for (Stage.Seat seat : stage.seats().values()) {
                assertFalse(touches(edge, seat.cardBox()),
                        which + " covers the card of " + seat.node());
                double room = edge.distance(new Route.Point(seat.x(), seat.y())) - stage.radius();
                assertTrue(room >= Cast.TEAR - 1, which + " covers " + seat.node());
            }
            for (Box name : stage.nameBoxes()) {
                assertFalse(touches(edge, name), which + " covers a name");
            }
        }
    }

    private static boolean touches(Route edge, Box box) {
        Box near = box.grown(Cast.TEAR - 1, Cast.TEAR - 1);
        return line(edge).intersects(near.x(), near.y(), near.width(), near.height());
    }

    /** A node that is on neither side makes a gap, so a line that passes it is left out. */
    private static void assertSeparates(Stage stage, Sides sides, List<Route> tear, String which) {
        List<Box> gaps = stage.seats().values().stream()
                .filter(seat -> sides.sideOf(seat.node()) < 0).map(stage::disc).toList();
        for (Stage.Seat a : stage.seats().values()) {
            for (Stage.Seat b : stage.seats().values()) {
                Route direct = Route.straight(a.x(), a.y(), b.x(), b.y());
                if (!sides.separates(a.node(), b.node())) continue;
                if (gaps.stream().anyMatch(gap -> touches(direct, gap))) continue;
                assertTrue(tear.stream().anyMatch(edge -> meets(direct, edge)),
                        which + " leaves " + a.node() + " and " + b.node() + " connected");
            }
        }
    }

    /** The ends of edges are rounded, so a line may slip between two of them. */
    private static boolean meets(Route direct, Route edge) {
        return line(direct).intersectsLine(line(edge)) || direct.distance(edge.at(0)) < 2
                || direct.distance(edge.at(1)) < 2;
    }

    private static Line2D line(Route route) {
        return new Line2D.Double(route.x1(), route.y1(), route.x2(), route.y2());
    }
}
