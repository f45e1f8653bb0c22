package distsys.exercise.swim;

import distsys.algo.swim.Belief;
import distsys.algo.swim.BeliefRule;
import distsys.algo.swim.Status;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;

/** Wrong rules for whom to believe. */
@Mutants(value = "31-belief", shows = {"an objection", "old news", "a member that hears that it is suspect or dead"})
final class BeliefMutants {

    private BeliefMutants() {}

    /** What all of them start from. */
    abstract static class Base implements BeliefRule {

        @Override public Belief accuse(Belief known, NodeId me) {
            return Rumours.RIGHT.accuse(known, me);
        }

        @Override public boolean overrides(Belief heard, Belief known) {
            return Rumours.RIGHT.overrides(heard, known);
        }

        @Override public int answer(Belief heard, int mine) {
            return Rumours.RIGHT.answer(heard, mine);
        }
    }

    @Mutant(value = "accuses in a new incarnation, so that it is believed", fails = "ownLife", hints = {
            "Look at the incarnation in your accusation. Who may begin a new one?",
            "accuse(…) keeps known.incarnation(): only the accused node may raise it."})
    static final class Usurper extends Base {
        @Override public Belief accuse(Belief known, NodeId me) {
            return new Belief(Status.SUSPECT, known.incarnation() + 1, me);
        }
    }

    @Mutant(value = "declares dead at once who does not answer", fails = "ownLife", hints = {
            "A node has not answered once. Can it still refute what you say about it?",
            "A node that does not answer is SUSPECT at first, not DEAD."})
    static final class Hasty extends Base {
        @Override public Belief accuse(Belief known, NodeId me) {
            return new Belief(Status.DEAD, known.incarnation(), me);
        }
    }

    @Mutant(value = "refutes even that it is alive", fails = "ownLife", hints = {
            "Your node hears that it is alive, in its own incarnation. What is there to refute?",
            "answer(…) returns mine if heard says ALIVE in incarnation mine."})
    static final class Touchy extends Base {
        @Override public int answer(Belief heard, int mine) {
            return heard.incarnation() >= mine ? heard.incarnation() + 1 : mine;
        }
    }

    @Mutant(value = "believes a suspicion only in a later incarnation", fails = "badNews", hints = {
            "A node has crashed, and is suspected in the incarnation that all know. Does your rule believe that?",
            "If the incarnations are equal, the worse status wins: SUSPECT replaces ALIVE."})
    static final class Trusting extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return heard.incarnation() > known.incarnation() || known.status() != Status.ALIVE && super.overrides(heard, known);
        }
    }

    @Mutant(value = "looks at the status only: no suspect can object", fails = "objection", hints = {
            "A suspect says that it is alive, in a new incarnation. What does your rule compare?",
            "Compare the incarnations first, and the statuses only if the incarnations are equal."})
    static final class Deaf extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return heard.status().compareTo(known.status()) > 0;
        }
    }

    @Mutant(value = "lets nothing override a death, as in the paper", fails = "objection", hints = {
            "A node was declared dead by mistake, and says so in a new incarnation. Can it ever come back?",
            "A later incarnation wins, even over DEAD and LEFT."})
    static final class FinalDeath extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return !known.status().isGone() && super.overrides(heard, known);
        }
    }

    @Mutant(value = "believes every death, even one of an incarnation that is over", fails = "oldNews", hints = {
            "Which incarnation does the bad news speak of, and which one do you know?",
            "News about an earlier incarnation changes nothing, not even a death."})
    static final class Gravedigger extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return heard.status().isGone() && !known.status().isGone() || super.overrides(heard, known);
        }
    }

    @Mutant(value = "believes “alive” in the incarnation that is accused, too: old news raises the dead", fails = "oldNews", hints = {
            "The node is suspected, and an older ALIVE of the same incarnation arrives late. Which of the two wins?",
            "Within one incarnation a better status never replaces a worse one."})
    static final class Gullible extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return heard.status() == Status.ALIVE && heard.incarnation() == known.incarnation() || super.overrides(heard, known);
        }
    }

    @Mutant(value = "takes what it knows for news, and passes it on for ever", fails = "oldNews", hints = {
            "The same news arrives twice. Is it still news the second time?",
            "Within one incarnation only a worse status replaces what you know, not an equal one: > 0, not >= 0."})
    static final class Gossip extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return heard.incarnation() > known.incarnation()
                    || heard.incarnation() == known.incarnation() && heard.status().compareTo(known.status()) >= 0;
        }
    }

    @Mutant(value = "adds incarnation and status, so that a bad status outweighs a later incarnation", fails = "oldNews", hints = {
            "Your rule weighs the status against the incarnation. Can a bad enough status make up for an earlier incarnation?",
            "Compare the incarnations first, and the statuses only if the incarnations are equal."})
    static final class OneNumber extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return heard.incarnation() + heard.status().ordinal() > known.incarnation() + known.status().ordinal();
        }
    }

    @Mutant(value = "compares boxed incarnations with !=", fails = "badNews", hints = {
            "Which incarnation is it in the failing run? Try your rule with a small one, too.",
            "Above 127, == and != of two Integer objects compare the objects, not the numbers. Use int."})
    static final class Boxed extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            Integer later = heard.incarnation(), earlier = known.incarnation();
            if (later != earlier) return later > earlier;
            return heard.status().compareTo(known.status()) > 0;
        }
    }

    @Mutant(value = "refutes a suspicion, but not its death", fails = "lastWord", hints = {
            "Which status does your node hear about itself in the failing run? Is that true?",
            "Any status but ALIVE contradicts a node that runs: refute DEAD and LEFT as you refute SUSPECT."})
    static final class Resigned extends Base {
        @Override public int answer(Belief heard, int mine) {
            return heard.status().isGone() ? mine : super.answer(heard, mine);
        }
    }

    @Mutant(value = "takes DEAD and LEFT for the same", fails = "badNews", hints = {
            "A node is considered dead, and you hear that it has left, in the same incarnation. Which status is worse?",
            "The order is ALIVE, SUSPECT, DEAD, LEFT. LEFT replaces DEAD."})
    static final class Undertaker extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return super.overrides(heard, known) && !(heard.incarnation() == known.incarnation() && known.status().isGone());
        }
    }

    @Mutant(value = "accuses in the name of the node that it had the last news from", fails = "ownLife", hints = {
            "Who says that the node did not answer? Look at by() in your accusation.",
            "The third argument of the new Belief is me, not known.by()."})
    static final class Impersonal extends Base {
        @Override public Belief accuse(Belief known, NodeId me) {
            return new Belief(Status.SUSPECT, known.incarnation(), known.by());
        }
    }

    @Mutant(value = "refutes old news, too, and goes back to an earlier incarnation", fails = "ownLife", hints = {
            "Your node hears about an incarnation that is over. Does that contradict what it says now?",
            "Return mine if heard.incarnation() is less than mine."})
    static final class Backwards extends Base {
        @Override public int answer(Belief heard, int mine) {
            return heard.status() == Status.ALIVE ? mine : heard.incarnation() + 1;
        }
    }

    @Mutant(value = "objects in the incarnation in which it is accused", fails = "lastWord", hints = {
            "The others suspect your node in some incarnation. Does ALIVE in the same incarnation replace that?",
            "Refute it in a later incarnation than the one you hear: heard.incarnation() + 1."})
    static final class Polite extends Base {
        @Override public int answer(Belief heard, int mine) {
            return Math.max(heard.incarnation(), mine);
        }
    }

    @Mutant(value = "was started again, hears old gossip of itself, and raises its own small number by one", fails = "lastWord", hints = {
            "Your node was restarted, and the others know a later incarnation than its own. Is mine + 1 late enough?",
            "Count from what you hear, not from mine: heard.incarnation() + 1."})
    static final class Forgetful extends Base {
        @Override public int answer(Belief heard, int mine) {
            return Rumours.isContradicted(heard, mine) ? mine + 1 : mine;
        }
    }

    @Mutant(value = "packs incarnation and status into one int, which overflows", fails = "objection", hints = {
            "Look at the incarnations in the report. What does your rule compute from numbers of that size?",
            "Compare the two incarnations directly, as int. A product or a narrower type overflows."})
    static final class Packed extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return 4 * heard.incarnation() + heard.status().ordinal() > 4 * known.incarnation() + known.status().ordinal();
        }
    }

    @Mutant(value = "accuses a node that has left in a new incarnation", fails = "ownLife", hints = {
            "The node was already gone. What would the others believe after your accusation?",
            "accuse(…) keeps known.incarnation(), whatever the status is."})
    static final class Revives extends Base {
        @Override public Belief accuse(Belief known, NodeId me) {
            return new Belief(Status.SUSPECT, known.incarnation() + (known.status() == Status.LEFT ? 1 : 0), me);
        }
    }

    @Right("leaves a node that is gone as it is, and does not refute ALIVE in a later incarnation")
    static final class Quiet extends Base {
        @Override public Belief accuse(Belief known, NodeId me) {
            return known.status().isGone() ? known : super.accuse(known, me);
        }

        @Override public int answer(Belief heard, int mine) {
            return heard.status() == Status.ALIVE ? mine : super.answer(heard, mine);
        }
    }

    // Each of the following breaks one rule of a stage.

    static final class RefutesOldDeaths extends Base {
        @Override public int answer(Belief heard, int mine) {
            return heard.status().isGone() ? Math.max(heard.incarnation(), mine) + 1 : super.answer(heard, mine);
        }
    }

    static final class NoReturn extends Base {
        @Override public boolean overrides(Belief heard, Belief known) {
            return super.overrides(heard, known) && (heard.status().isGone() || !known.status().isGone());
        }
    }
}
