package distsys.outage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an operator knows about a system. It is the same for every seed, and visible before the diagnosis, so it must not hint at the
 * cause. The methods that take arguments add to it in place.
 */
public final class Briefing {

    /** The panel that {@link Users} fill. Every briefing has it. */
    public static final String SUCCESS = "success";

    /** How a slot's samples for one line become a point. */
    public enum Fold { MEAN, MAX, SUM, PER_SECOND }

    /** A chart of the dashboard. Its title includes the unit. */
    public record Panel(String title, Fold fold) {}

    /** A kind of action. It has no targets if it applies to the whole system. */
    public record Verb(String effect, List<String> targets) {}

    /** An arrow of the architecture diagram. */
    public record Link(String from, String to, String label, String sentence) {}

    /** The parts of a diagnosis. */
    public enum Part {
        TRIGGER("Trigger", "What set it off?"), WEAKNESS("Weakness", "Why was the system vulnerable to that?"),
        SUSTAINER("Sustaining cause", "What kept it going?");

        public final String title, question;

        Part(String title, String question) {
            this.title = title;
            this.question = question;
        }
    }

    private final String page;
    private final List<String> tiers;
    private final List<Link> links = new ArrayList<>();
    private final Map<String, String> places = new LinkedHashMap<>();
    private final Map<String, Panel> panels = new LinkedHashMap<>();
    private final Map<String, Verb> verbs = new LinkedHashMap<>();
    private final List<SortedMap<String, String>> options = List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /**
     * @param page  the alert, which names only the symptom
     * @param tiers the rows of the architecture diagram, each a list of names with spaces between them. The first has the clients
     */
    public Briefing(String page, String... tiers) {
        this.page = page;
        this.tiers = List.of(tiers);
        panel(SUCCESS, "Successful user requests (%)", Fold.MEAN);
        action(Action.WAIT.verb(), "Do nothing, and watch.");
    }

    public Briefing link(String from, String to, String label, String sentence) {
        links.add(new Link(from, to, label, sentence));
        return this;
    }

    /** Labels these nodes, whose names are separated by spaces, with where they are. */
    public Briefing place(String nodes, String words) {
        places.put(nodes, words);
        return this;
    }

    /** Services fill it with {@link Service#measure}. It can tell up to five lines apart. */
    public Briefing panel(String id, String title, Fold fold) {
        panels.put(id, new Panel(title, fold));
        return this;
    }

    /** The verb and each target are single words in lower case. The effect is what a runbook would say. */
    public Briefing action(String verb, String effect, String... targets) {
        verbs.put(verb, new Verb(effect, List.of(targets)));
        return this;
    }

    /** A possible answer. Answers are shown in the order of their keys, so that position says nothing. */
    public Briefing option(Part part, String key, String sentence) {
        options.get(part.ordinal()).put(key, sentence);
        return this;
    }

    public String page() {
        return page;
    }

    public List<String> tiers() {
        return tiers;
    }

    public List<Link> links() {
        return links;
    }

    /** The label of each group of nodes. */
    public Map<String, String> places() {
        return places;
    }

    public Map<String, Panel> panels() {
        return panels;
    }

    public Map<String, Verb> verbs() {
        return verbs;
    }

    public SortedMap<String, String> options(Part part) {
        return options.get(part.ordinal());
    }

    /** Every verb with each of its targets. */
    public List<Action> actions() {
        var all = new ArrayList<Action>();
        verbs.forEach((verb, how) -> (how.targets().isEmpty() ? List.of("") : how.targets()).forEach(to -> all.add(new Action(verb, to))));
        return all;
    }

    /** Why this cannot be done, in one sentence; empty if it can. */
    public String refusal(Action action) {
        Verb verb = verbs.get(action.verb());
        if (verb == null) return "There is no action “" + action.verb() + "”; choose one of " + String.join(", ", verbs.keySet()) + ".";
        if (verb.targets().isEmpty()) return action.target().isEmpty() ? "" : "The action “" + action.verb() + "” takes no target.";
        return verb.targets().contains(action.target()) ? ""
                : "The target of “" + action.verb() + "” must be one of " + String.join(", ", verb.targets()) + ".";
    }

    /** Why these keys are no diagnosis, in one sentence; empty if they are one. */
    public String refusal(List<String> diagnosis) {
        if (diagnosis.size() != options.size()) return "A diagnosis has three parts: the trigger, the weakness and the sustaining cause.";
        for (Part part : Part.values()) {
            if (options(part).containsKey(diagnosis.get(part.ordinal()))) continue;
            return part.title + " must be one of " + String.join(", ", options(part).keySet()) + ".";
        }
        return "";
    }
}
