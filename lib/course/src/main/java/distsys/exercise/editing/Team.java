package distsys.exercise.editing;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.editing.SharedText;
import distsys.algo.editing.SharedText.Edit;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Copies of the learner's class and the network between them. No character is typed twice, so a text shows which edits have been applied,
 * and the messages need not be read. After each step the text is compared with what causal delivery allows, and with all earlier texts.
 */
final class Team {

    /** How messages arrive. */
    enum Network { CAUSAL, ANY_ORDER, DUPLICATING }

    private static final String CHARACTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    /** Two begin alike, and they are not in alphabetical order. */
    private static final List<String> NAMES = List.of("Bob", "Ann", "Eve", "Amy", "Joe");
    /** A report tells at most this many steps. */
    private static final int TOLD = 24;

    /** @param past the numbers of the edits that its author had applied; all are lower than its own */
    private record Sent(Edit edit, String author, char character, boolean inserts, BitSet past) {
        @Override public String toString() {
            return author + "'s " + (inserts ? "insertion" : "deletion") + " of " + character;
        }
    }

    /** @param applied the edits that the copy should have applied */
    private record Member(Copy copy, BitSet received, BitSet applied) {}

    /** A text that a copy has shown. */
    private record Sight(String name, String text) {}

    final Screens screens = new Screens();
    private final Trial<SharedText> trial;
    private final List<Member> members = new ArrayList<>();
    private final List<Sent> sent = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    /** For two characters, the first text that had them in this order. */
    private final Map<String, Sight> orders = new HashMap<>();
    private int typed;

    Team(Trial<SharedText> trial, int size) {
        this.trial = trial;
        for (int i = 0; i < size; i++) join();
    }

    /** A team after random edits and deliveries, when all messages have arrived. */
    static Team after(Trial<SharedText> trial, Network network, int edits) {
        Keyed draws = trial.draws(1 + network.ordinal());
        var team = new Team(trial, trial.size());
        var cursors = new int[trial.size()];
        double deleting = draws.pick(List.of(0.1, 0.3, 0.45)), arriving = draws.pick(List.of(0.4, 0.65, 0.8));
        int who = 0;
        for (int i = 0; i < edits; i++) {
            if (draws.chance(0.7)) who = draws.nextInt(trial.size());
            int length = team.text(who).length();
            if (length > 0 && draws.chance(deleting)) {
                team.delete(who, draws.nextInt(length));
            } else {
                // Edits must often meet at the same place.
                int position = draws.pick(List.of(0, length, Math.min(cursors[who], length), draws.nextInt(length + 1)));
                team.insert(who, position);
                cursors[who] = position + 1;
            }
            while (draws.chance(arriving)) team.receiveAny(draws.nextInt(trial.size()), network, draws);
        }
        team.settle(network, draws);
        return team;
    }

    /** Adds a copy that has received nothing, and returns its number. */
    int join() {
        members.add(new Member(new Copy(trial, NAMES.get(members.size())), new BitSet(), new BitSet()));
        return members.size() - 1;
    }

    String text(int who) {
        return members.get(who).copy().text();
    }

    /** Types a character that is new, and returns it. */
    char insert(int who, int position) {
        Member member = members.get(who);
        char character = CHARACTERS.charAt(typed++);
        made(member, member.copy().insert(position, character, story()), character, true);
        return character;
    }

    void delete(int who, int position) {
        Member member = members.get(who);
        char character = text(who).charAt(position);
        made(member, member.copy().delete(position, story()), character, false);
    }

    private void made(Member member, Edit edit, char character, boolean inserts) {
        Copy copy = member.copy();
        sent.add(new Sent(edit, copy.name, character, inserts, (BitSet) member.applied().clone()));
        member.received().set(sent.size() - 1);
        member.applied().set(sent.size() - 1);
        steps.add(copy.name + (inserts ? " inserts " : " deletes ") + character + ": \"" + copy.text() + "\"");
        screens.add(copy, (inserts ? "inserts " : "deletes ") + character);
        checkOrder(copy);
    }

    /** @param number of the edit, in the order in which all edits were made */
    void receive(int who, int number) {
        Member member = members.get(who);
        String again = member.received().get(number) ? " again" : "";
        if (!again.isEmpty()) trial.saw("a duplicate");
        if (!isReady(member, number)) trial.saw("an edit that must wait");
        member.received().set(number);
        member.received().stream().filter(i -> isReady(member, i)).forEach(member.applied()::set);
        member.copy().receive(sent.get(number).edit());
        steps.add(member.copy().name + " receives " + sent.get(number) + again + ": \"" + text(who) + "\"");
        screens.add(member.copy(), "receives " + sent.get(number) + again + (isReady(member, number) ? "" : ", which must wait"));
        checkCharacters(member);
        checkOrder(member.copy());
    }

    /** Lets every message arrive everywhere. */
    void settle(Network network, Keyed draws) {
        for (int who = 0; who < members.size(); who++) {
            while (members.get(who).received().cardinality() < sent.size()) receiveAny(who, network, draws);
        }
    }

    private void receiveAny(int who, Network network, Keyed draws) {
        Member member = members.get(who);
        boolean again = network == Network.DUPLICATING && draws.chance(0.35);
        List<Integer> possible = IntStream.range(0, sent.size())
                .filter(i -> member.received().get(i) == again && !sent.get(i).author().equals(member.copy().name))
                .filter(i -> network != Network.CAUSAL || isReady(member, i)).boxed().toList();
        if (!possible.isEmpty()) receive(who, draws.pick(possible));
    }

    private boolean isReady(Member member, int number) {
        return sent.get(number).past().stream().allMatch(member.applied()::get);
    }

    private void checkCharacters(Member member) {
        var due = new TreeSet<Character>();
        member.applied().stream().mapToObj(sent::get).forEach(edit -> {
            if (edit.inserts()) due.add(edit.character());
            else due.remove(edit.character());
        });
        String text = member.copy().text(), shows = member.copy().name + "'s copy shows \"" + text + "\"";
        List<Character> shown = text.chars().mapToObj(c -> (char) c).sorted().toList();
        if (shown.equals(List.copyOf(due))) return;
        if (new TreeSet<>(shown).size() < shown.size()) throw failure("character-appears-twice", "A character appears twice.", shows + ".");
        for (int number : member.received().stream().filter(i -> !member.applied().get(i)).toArray()) {
            Sent held = sent.get(number);
            if (shown.contains(held.character()) != held.inserts() || due.contains(held.character()) == held.inserts()) continue;
            Sent lacking = sent.get(held.past().stream().filter(i -> !member.received().get(i)).findFirst().orElseThrow());
            throw failure("edit-applied-too-early", "An edit was applied too early.",
                    shows + ", but " + held + " must wait for " + lacking + ".").against("causal");
        }
        String wanted = due.stream().map(String::valueOf).collect(Collectors.joining(", "));
        throw failure("copy-wrong-characters", "A copy has the wrong characters.", shows + ". The edits that it can apply leave "
                + (due.isEmpty() ? "no character" : "exactly these, in some order: " + wanted) + ".");
    }

    private void checkOrder(Copy copy) {
        String text = copy.text();
        var sight = new Sight(copy.name, text);
        for (int left = 0; left < text.length(); left++) {
            for (int right = left + 1; right < text.length(); right++) {
                char a = text.charAt(left), b = text.charAt(right);
                orders.putIfAbsent("" + a + b, sight);
                Sight other = orders.get("" + b + a);
                if (other == null) continue;
                throw failure("two-characters-changed-places", "Two characters have changed places.",
                        copy.name + "'s copy shows \"" + text + "\", with " + a + " before "
                        + b + ". " + other.name() + "'s has shown \"" + other.text() + "\".").against("converges");
            }
        }
    }

    Violation failure(String id, String headline, String detail) {
        trial.illustrate(screens::picture);
        return broken(id, headline, detail + " " + story());
    }

    private String story() {
        if (steps.isEmpty()) return "";
        List<String> told = steps.subList(Math.max(0, steps.size() - TOLD), steps.size());
        return (told.size() < steps.size() ? "The last steps: " : "The steps: ") + String.join("; ", told) + ".";
    }
}
