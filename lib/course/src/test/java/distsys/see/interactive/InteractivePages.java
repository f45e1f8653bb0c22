package distsys.see.interactive;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.consensus.Voter;
import distsys.figures.FlpFigures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;

/** Writes the pages of {@code interactive.spec.mjs}, and the random touches that it makes. */
public final class InteractivePages {

    /** A delivery in the FLP game, and the values that the explorer still finds after it. */
    record Delivery(String receiver, String sender, String vote, List<Integer> open) {}

    private static final int TOUCHES = 12;

    private InteractivePages() {}

    public static void write(Path folder) throws IOException {
        var touches = new LinkedHashMap<String, List<?>>();
        for (Drive drive : Drives.all()) {
            page(folder, drive.name(), drive.picture().html());
            touches.put(drive.name(), drive.touches(2, TOUCHES));
        }
        var votes = FlpFigures.allConfigurations(() -> new Voter(0, 1, 1));
        page(folder, "walk", FlpFigures.keepBothPossible(votes).html());
        touches.put("walk", List.of(deliveries(votes, 1), deliveries(votes, 2)));
        new ObjectMapper().writeValue(folder.resolve("touches.json").toFile(), touches);
    }

    private static List<Delivery> deliveries(FlpFigures.Configurations<Voter> votes, long seed) {
        var random = new Random(seed);
        var made = new ArrayList<Delivery>();
        for (int at = 0; made.size() < TOUCHES && votes.valence().isBivalent(at); ) {
            var steps = votes.all().steps(at);
            var step = steps.get(random.nextInt(steps.size()));
            made.add(new Delivery(step.label().node().name(), step.label().from().name(),
                    FlpFigures.envelope(votes.all().state(at), step),
                    votes.valence().of(step.to()).stream().sorted().toList()));
            at = step.to();
        }
        return made;
    }

    private static void page(Path folder, String name, String output) throws IOException {
        Files.writeString(folder.resolve("interactive-" + name + ".html"), """
                <!doctype html><html lang="en" style="color-scheme:light dark"><head>
                <meta charset="utf-8"><meta name="viewport" content="width=device-width">
                <title>an output</title></head><body><main><h1>An output</h1>%s</main></body></html>
                """.formatted(output));
    }
}
