package distsys;

import distsys.see.Shown;
import distsys.see.scene.Flipbook;
import distsys.see.view.Census;
import distsys.see.view.PopulationScene;
import java.time.Duration;
import java.util.List;

/** Many nodes as dots that change state: see {@link Run#population(String)}. Each method returns a new picture. */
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
