package distsys;

import distsys.see.Shown;
import distsys.see.scene.Flipbook;
import distsys.see.view.Census;
import distsys.see.view.PopulationScene;
import java.time.Duration;
import java.util.List;

/**
 * Many nodes as dots that change state: see {@link Run#population(String)}. Each method returns a
 * new picture.
 *
 * <p>Each node that has the field is a dot, and four snapshots are drawn below. Each state has a
 * shape and a colour; from the fourth on, states share them. A curve on a log axis counts the
 * running nodes that are still in the <em>initial state</em>, which is the commonest one at the
 * start.
 *
 * <p>By default there are up to 50 samples, at round times, and the player's track ends at the last
 * change. A simulated run is repeated to take the samples, so its trace may be cut off or lack
 * fields. Live, shrunk, explored and replayed runs need their whole trace.
 *
 * <p>The still shows the moment at which half of the nodes have left the initial state or, with two
 * runs, at which the first has none left in it. If some nodes never leave it, the still shows the
 * end. {@link #at(Duration) at} chooses another moment.
 *
 * <p>Above 1,200 nodes, the dots are an evenly spaced selection, and the picture says so. The
 * numbers and the curve still count every node. The limit is 20,000 nodes.
 */
public final class Population implements Shown {

    private final List<Census> runs;
    private final List<String> names;
    private final Duration at;
    private final String title, subtitle;
    private Flipbook book;

    Population(Census census) {
        this(List.of(census), List.of(), null, "The state of each node over time", "");
    }

    private Population(List<Census> runs, List<String> names, Duration at, String title, String subtitle) {
        this.runs = runs;
        this.names = names;
        this.at = at;
        this.title = title;
        this.subtitle = subtitle;
    }

    /**
     * Two runs with one scale and one slider: {@code push.beside(pull, "Push", "Pull")}.
     *
     * @throws IllegalArgumentException if either picture already has two runs
     */
    public Population beside(Population other, String name, String otherName) {
        if (runs.size() + other.runs.size() > 2) throw new IllegalArgumentException("a population compares at most two runs");
        return new Population(List.of(runs.getFirst(), other.runs.getFirst()), List.of(name, otherName), at, title, subtitle);
    }

    /** Opens at the last sample up to this time. */
    public Population at(Duration time) {
        return new Population(runs, names, time, title, subtitle);
    }

    /** What the picture shows. */
    public Population title(String finding) {
        return new Population(runs, names, at, finding, subtitle);
    }

    /** The line below the title. */
    public Population subtitle(String setting) {
        return new Population(runs, names, at, title, setting);
    }

    private Flipbook book() {
        if (book == null) book = new Flipbook(new PopulationScene(runs, names, at), PopulationScene.SHEET, title, subtitle);
        return book;
    }

    @Override public String text() {
        return book().text();
    }

    @Override public String html() {
        return book().html();
    }

    @Override public byte[] png() {
        return book().png();
    }

    @Override public String toString() {
        return text();
    }
}
