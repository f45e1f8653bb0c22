package distsys.exercise.byzantine;

import distsys.algo.byzantine.Letter;
import distsys.algo.byzantine.Lieutenant;
import distsys.algo.byzantine.Post;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Wrong answers to 17-oral. */
@Mutants(value = "17-oral", shows = {"a lieutenant who lies", "a commander who lies"})
final class OralMutants {

    private OralMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Lieutenant {
        final Post post;
        final Map<List<Integer>, Boolean> told = new HashMap<>();

        Base(Post post) {
            this.post = post;
        }

        @Override public void heard(Letter letter) {
            told.put(letter.path(), letter.attack());
            if (letter.path().size() > rounds()) return;
            for (int general = 1; general < post.generals(); general++) {
                if (isMeant(general, letter)) {
                    post.send(general, letter.by(post.me()));
                }
            }
        }

        int rounds() {
            return post.traitors();
        }

        boolean isMeant(int general, Letter letter) {
            return general != post.me() && !letter.path().contains(general);
        }

        @Override public boolean attacks() {
            return value(new Letter(List.of(0), false));
        }

        boolean value(Letter of) {
            boolean direct = told.get(of.path());
            if (of.path().size() > rounds()) return direct;
            int more = own(direct);
            for (int general = 1; general < post.generals(); general++) {
                if (general != post.me() && !of.path().contains(general)) more += value(of.by(general)) ? 1 : -1;
            }
            return more == 0 ? tie(direct) : more > 0;
        }

        int own(boolean direct) {
            return direct ? 1 : -1;
        }

        boolean tie(boolean direct) {
            return false;
        }
    }

    @Mutant(value = "asks one round less than there are traitors", fails = "unite", hints = {
            "Two loyal lieutenants heard different things. Did they hear enough letters to find out who lied?",
            "With m traitors letters go through up to m + 1 hands. Pass on every letter whose path has at most post.traitors() hands."})
    static final class OneRoundLess extends Base {
        OneRoundLess(Post post) { super(post); }

        @Override int rounds() {
            return post.traitors() - 1;
        }
    }

    @Mutant(value = "does not count what the commander told himself", fails = "obey", hints = {
            "The commander told you something, too. Does his letter to you count?",
            "Your own letter is one vote beside those of the others: start counting with it."})
    static final class OthersOnly extends Base {
        OthersOnly(Post post) { super(post); }

        @Override int own(boolean direct) {
            return 0;
        }
    }

    @Mutant(value = "if the voices are even, does what he was told himself", fails = "unite", hints = {
            "The votes are tied, and the loyal lieutenants decide differently. What does the text say about ties?",
            "A tie means retreat, for every lieutenant and for every letter on the way."})
    static final class EvenAsTold extends Base {
        EvenAsTold(Post post) { super(post); }

        @Override boolean tie(boolean direct) {
            return direct;
        }
    }

    @Mutant(value = "if the voices are even, attacks", fails = "unite", hints = {
            "Two votes say attack, and two say retreat. What does the text say about ties?",
            "A tie means retreat, for every lieutenant and for every letter on the way."})
    static final class EvenAttack extends Base {
        EvenAttack(Post post) { super(post); }

        @Override boolean tie(boolean direct) {
            return true;
        }
    }

    @Mutant(value = "retreats as soon as two letters differ", fails = "obey", hints = {
            "One letter differs from the others. Who could have written it?",
            "A single traitor can write a letter that differs. Decide by majority, not by whether all agree."})
    static final class Careful extends Base {
        Careful(Post post) { super(post); }

        @Override public boolean attacks() {
            return !told.containsValue(false);
        }
    }

    @Mutant(value = "counts all letters of all rounds alike", fails = "unite", hints = {
            "How many of the letters that you count speak of the commander's order, and how many of what others said about it?",
            "For each other lieutenant, first find out what he really said: the majority of his own letter and of what the others "
                    + "say that he told them. That is a recursion on paths."})
    static final class AllAlike extends Base {
        AllAlike(Post post) { super(post); }

        @Override public boolean attacks() {
            return 2 * told.values().stream().filter(attack -> attack).count() > told.size();
        }
    }

    @Mutant(value = "takes the majority of what the others say that the commander told them, and does not ask what they told the rest",
            fails = "unite", hints = {
            "There are two traitors. Which lieutenant's word about the commander did you believe without asking the others about it?",
            "For each other lieutenant, first find out what he really said: the majority of his own letter and of what the others "
                    + "say that he told them. That is a recursion on paths."})
    static final class AsksOnce extends Base {
        AsksOnce(Post post) { super(post); }

        @Override boolean value(Letter of) {
            return of.path().size() == 2 ? told.get(of.path()) : super.value(of);
        }
    }

    @Mutant(value = "is prepared for two traitors at most", fails = "unite", hints = {
            "How many traitors may there be in this run? How many hands may a letter go through?",
            "With m traitors letters go through up to m + 1 hands, for any m. Take m from post.traitors()."})
    static final class AtMostThree extends Base {
        AtMostThree(Post post) { super(post); }

        @Override int rounds() {
            return Math.min(2, post.traitors());
        }
    }

    @Mutant(value = "expects as many traitors as so many generals can bear", fails = "few", hints = {
            "How many traitors may there be in this run? How many hands did your letters go through?",
            "post.traitors() says how many traitors to expect; it can be fewer than so many generals could cope with."})
    static final class CountsGenerals extends Base {
        CountsGenerals(Post post) { super(post); }

        @Override int rounds() {
            return (post.generals() - 1) / 3;
        }
    }

    @Mutant(value = "writes back to those through whose hands a letter went", fails = "few", hints = {
            "To whom did your general pass this letter on? Who of them knew it already?",
            "Leave out yourself and every general on letter.path()."})
    static final class WritesBack extends Base {
        WritesBack(Post post) { super(post); }

        @Override boolean isMeant(int general, Letter letter) {
            return general != post.me();
        }
    }

    @Mutant(value = "passes on what has gone through enough hands", fails = "few", hints = {
            "How many hands had the longest letter gone through? How many may it be?",
            "Pass a letter on only if its path has at most post.traitors() hands."})
    static final class OneMore extends Base {
        OneMore(Post post) { super(post); }

        @Override public void heard(Letter letter) {
            super.heard(letter);
            if (letter.path().size() == rounds() + 1 && post.me() == 1) post.send(2, letter.by(1));
        }
    }

    @Mutant(value = "a tie means retreat only in the final vote", fails = "unite", hints = {
            "One traitor told half of the others to attack. What does your code conclude that he said?",
            "A tie means retreat in every vote, however long the path is."})
    static final class InnerTie extends Base {
        private int depth;

        InnerTie(Post post) {
            super(post);
        }

        @Override boolean value(Letter of) {
            depth++;
            boolean value = super.value(of);
            depth--;
            return value;
        }

        @Override boolean tie(boolean direct) {
            return depth > 1 && post.traitors() == 2;
        }
    }

    @Mutant(value = "joins the numbers of a path without a separator, so [0, 1, 2] overwrites [0, 12]", fails = "unite", hints = {
            "There are more than ten generals. Can your code tell the paths [0, 1, 2] and [0, 12] apart?",
            "Use the path itself, a list, as the key of your map."})
    static final class Digits extends Base {
        Digits(Post post) {
            super(post);
        }

        @Override public void heard(Letter letter) {
            super.heard(letter);
            List<Integer> path = letter.path();
            if (path.size() == 3 && path.get(2) < 10) told.replace(List.of(0, 10 * path.get(1) + path.get(2)), letter.attack());
        }
    }
}
