package distsys.exercise.consistency;

import distsys.algo.consistency.Call;
import distsys.algo.consistency.RegisterChecker;
import distsys.exercise.Answers;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Checkers of a register that are wrong about some calls. */
@Mutants(value = "50-register-checker", shows = {"linearizable", "not linearizable", "an unanswered write"})
final class RegisterCheckerMutants {

    private RegisterCheckerMutants() {}

    private static final RegisterChecker RIGHT = Answers.right("50-register-checker", RegisterChecker.class);

    /** A right answer, with the seams at which most mutants differ. */
    abstract static class Search implements RegisterChecker {
        boolean same(Long read, Long held) {
            return Objects.equals(read, held);
        }

        /** Whether {@code c} may take effect next, if the first of the calls that are left returns at {@code end}. */
        boolean mayBeNext(Call c, long end) {
            return c.called() < end;
        }

        List<Call> without(Call c, List<Call> left) {
            return left.stream().filter(other -> other != c).toList();
        }

        @Override public boolean linearizable(List<Call> calls) {
            return explains(calls, null);
        }

        boolean explains(List<Call> left, Long held) {
            if (left.stream().noneMatch(Call::isAnswered)) return true;
            return goesOn(left, held, left.stream().mapToLong(Call::returned).min().orElseThrow());
        }

        boolean goesOn(List<Call> left, Long held, long end) {
            return left.stream().filter(c -> mayBeNext(c, end) && (c.write() || same(c.value(), held)))
                    .anyMatch(c -> explains(without(c, left), c.write() ? c.value() : held));
        }
    }

    @Mutant(value = "orders concurrent calls by their calls", fails = "right", hints = {
            "Two of these calls overlap. Which of them takes effect first?",
            "Concurrent calls may take effect in either order, whichever was made first. Try each that was made before any had returned."})
    static final class ByCall implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            Long value = null;
            for (Call c : calls) {
                if (c.write()) value = c.value();
                else if (!Objects.equals(value, c.value())) return false;
            }
            return true;
        }
    }

    @Mutant(value = "follows the first call that fits, and never tries another", fails = "right", hints = {
            "Your checker chose a call that can come first, and then got stuck. Was it the only one that could?",
            "Return true as soon as one choice explains the rest, but return false only after you have tried all of them."})
    static final class FirstThatFits extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            return left.stream().filter(c -> mayBeNext(c, end) && (c.write() || same(c.value(), held))).findFirst()
                    .filter(c -> explains(without(c, left), c.write() ? c.value() : held)).isPresent();
        }
    }

    @Mutant(value = "compares values by identity, which Java keeps for small numbers only", fails = "right", hints = {
            "Your checker is right for small values. What does == compare if both sides are a Long?",
            "Use Objects.equals(a, b): it compares the numbers, and either may be null."})
    static final class ByIdentity extends Search {
        @Override boolean same(Long read, Long held) {
            return read == held;
        }
    }

    @Mutant(value = "ignores real time: accepts whatever is sequential", fails = "realTime", hints = {
            "Some order explains all reads here. Does it put a call before one that had already returned?",
            "A call may come next only if none of those that are left had returned before it was called."})
    static final class NoClock extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            var seen = new HashSet<String>();                               // a client's own order is all that it keeps
            return left.stream().filter(c -> seen.add(c.client()) && (c.write() || same(c.value(), held)))
                    .anyMatch(c -> explains(without(c, left), c.write() ? c.value() : held));
        }
    }

    @Mutant(value = "takes 0 for a register that holds nothing", fails = "realTime", hints = {
            "A client wrote 0. Is that the same as a register that nobody has written?",
            "An empty register holds null, and 0 is a value like any other. Compare with Objects.equals."})
    static final class ZeroIsNothing extends Search {
        @Override boolean same(Long read, Long held) {
            return (read == null ? 0 : read) == (held == null ? 0 : held);
        }
    }

    @Mutant(value = "looks at each client's reads alone", fails = "oneOrder", hints = {
            "Each client's reads can be explained on their own. Is there one order that explains all of them?",
            "There is one register, so there is one order. Search for it with all calls at once, not client by client."})
    static final class ClientByClient implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            return calls.stream().map(Call::client).distinct().allMatch(client ->
                    RIGHT.linearizable(calls.stream().filter(c -> c.write() || c.client().equals(client)).toList()));
        }
    }

    @Mutant(value = "looks at each read alone", fails = "oneOrder", hints = {
            "Try to put these calls in one order. Which call had returned before another was made, and does your search respect that?",
            "Once a read has seen a write, that write has taken effect for every later read. Search for one order of all calls."})
    static final class ReadByRead implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            return calls.stream().filter(read -> !read.write())
                    .allMatch(read -> RIGHT.linearizable(calls.stream().filter(c -> c.write() || c == read).toList()));
        }
    }

    @Mutant(value = "takes unanswered writes for failed ones", fails = "unanswered", hints = {
            "A read returned the value of a write that was never answered. Can that be right?",
            "A write without an answer may still have taken effect. Keep it among the calls that can come next."})
    static final class UnansweredFailed implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            return RIGHT.linearizable(calls.stream().filter(Call::isAnswered).toList());
        }
    }

    @Mutant(value = "takes unanswered writes for done at once", fails = "unanswered", hints = {
            "A write was never answered. When may it take effect at the latest?",
            "There is no latest moment, and it may also never happen: returned() of such a write is later than every other time."})
    static final class UnansweredDone implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            return RIGHT.linearizable(calls.stream()
                    .map(c -> c.isAnswered() ? c : new Call(c.client(), true, c.value(), c.called(), c.called())).toList());
        }
    }

    @Mutant(value = "lets an unanswered write take effect before its call", fails = "unanswered", hints = {
            "A read returned a value that was written only later. Can an unanswered write explain that?",
            "An unanswered write has no latest moment, but it has an earliest one: its call. Compare called() for it, too."})
    static final class UnansweredEarly extends Search {
        @Override boolean mayBeNext(Call c, long end) {
            return !c.isAnswered() || super.mayBeNext(c, end);
        }
    }

    @Mutant(value = "lets an unanswered write take effect again and again", fails = "unanswered", hints = {
            "The value of an unanswered write was read, overwritten, and read again. How often did that write take effect?",
            "Remove an unanswered write from the calls that are left when it has taken effect, like any other."})
    static final class UnansweredOften extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            return left.stream().filter(Call::isAnswered).filter(c -> mayBeNext(c, end))
                    .filter(c -> c.write() || same(c.value(), held) || left.stream()
                            .anyMatch(w -> !w.isAnswered() && w.called() < end && same(c.value(), w.value())))
                    .anyMatch(c -> explains(without(c, left), c.value()));
        }
    }

    @Mutant(value = "does not end before every unanswered write has taken effect", fails = "unanswered", hints = {
            "Everything that was answered is explained, and only unanswered writes are left. Must they take effect?",
            "Return true as soon as no answered call is left: the other writes may never have taken effect."})
    static final class UnansweredMust extends Search {
        @Override boolean explains(List<Call> left, Long held) {
            if (left.isEmpty()) return true;
            return goesOn(left, held, left.stream().filter(Call::isAnswered).mapToLong(Call::returned).min().orElse(0));
        }
    }

    @Mutant(value = "takes written values for distinct: a read belongs to the last write of its value", fails = "repeated", hints = {
            "Two writes wrote the same value. Which of them did the read see?",
            "Do not look up the write that belongs to a read. Ask only whether the register holds that value now."})
    static final class DistinctValues implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            if (!RIGHT.linearizable(calls)) return false;
            for (Call read : calls) {
                if (read.write() || read.value() == null) continue;
                Call write = null;
                for (Call c : calls) if (c.write() && c.value().equals(read.value())) write = c;
                if (write != null && write.called() > read.returned()) return false;
            }
            return true;
        }
    }

    @Mutant(value = "takes written values for distinct: a value that was overwritten never comes back", fails = "repeated", hints = {
            "A value was overwritten, and then read again. Can it have come back?",
            "The same value may be written again. Ask only whether the register holds that value now, whichever write it came from."})
    static final class NeverComesBack implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            return RIGHT.linearizable(calls) && calls.stream().filter(read -> !read.write() && read.value() != null).allMatch(read -> {
                Call write = calls.stream().filter(c -> c.write() && c.value().equals(read.value())).findFirst().orElseThrow();
                return calls.stream().noneMatch(c -> c.write() && c.called() > write.returned() && c.returned() < read.called()
                        && !c.value().equals(read.value()));
            });
        }
    }

    @Mutant(value = "remembers what it has tried from one history to the next", fails = "right", hints = {
            "Your checker was asked twice. What did it still remember from the first time?",
            "If you remember what you have tried, start afresh in each call of linearizable(…)."})
    static final class KeepsNotes extends Search {
        private final Set<String> tried = new HashSet<>();

        @Override boolean goesOn(List<Call> left, Long held, long end) {
            return tried.add(left + " " + held) && super.goesOn(left, held, end);
        }
    }

    @Mutant(value = "of the writes of one value that can come first, tries only one", fails = "repeated", hints = {
            "Two writes of the same value overlap. In the order that the report shows, which of them takes effect first?",
            "Writes of the same value are not interchangeable: one may return later than the other. Try each of them."})
    static final class OneWritePerValue extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            var tried = new HashSet<Long>();
            return left.stream().filter(c -> mayBeNext(c, end) && (c.write() ? tried.add(c.value()) : same(c.value(), held)))
                    .anyMatch(c -> explains(without(c, left), c.write() ? c.value() : held));
        }
    }

    @Mutant(value = "looks for the next call among the first eight only", fails = "right", hints = {
            "Many calls are concurrent here. Does your search consider every one of them as the next?",
            "Any call that was made before the first return may come next, however far down the list it is."})
    static final class FirstEight extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            return left.stream().limit(8).filter(c -> mayBeNext(c, end) && (c.write() || same(c.value(), held)))
                    .anyMatch(c -> explains(without(c, left), c.write() ? c.value() : held));
        }
    }

    @Mutant(value = "is satisfied when it has explained eighteen calls", fails = "realTime", hints = {
            "This history is long. Does your search get as far as its last calls?",
            "A history may have twenty calls. Return true only when no answered call is left."})
    static final class EighteenCalls extends Search {
        private int all;

        @Override public boolean linearizable(List<Call> calls) {
            all = calls.size();
            return super.linearizable(calls);
        }

        @Override boolean explains(List<Call> left, Long held) {
            return all - left.size() == 18 || super.explains(left, held);
        }
    }

    @Mutant(value = "takes the smallest long for a register that holds nothing", fails = "realTime", hints = {
            "Look at the values in this history. Does your checker use one of them to mean that the register is empty?",
            "Any long can be written, so none can stand for an empty register. Use null, and compare with Objects.equals."})
    static final class SmallestIsNothing extends Search {
        @Override boolean same(Long read, Long held) {
            return (read == null ? Long.MIN_VALUE : read) == (held == null ? Long.MIN_VALUE : held);
        }
    }

    @Mutant(value = "gives an unanswered write a million units of time", fails = "unanswered", hints = {
            "A write was never answered. When may it take effect at the latest?",
            "There is no latest moment, and it may also never happen: returned() of such a write is later than every other time."})
    static final class UnansweredExpires extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            long now = left.stream().filter(Call::isAnswered).mapToLong(Call::called).min().orElseThrow();
            return super.goesOn(left.stream().filter(c -> c.isAnswered() || now - c.called() < 1_000_000).toList(), held, end);
        }
    }

    @Right("goes through all subsets of the calls, and notes which values each can leave in the register")
    static final class Subsets implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            var values = new ArrayList<Long>();
            values.add(null);
            for (Call c : calls) values.add(c.value());
            int[] possible = new int[1 << calls.size()];
            possible[0] = 1;
            for (int placed = 0; placed < possible.length; placed++) {
                if (possible[placed] == 0) continue;
                long end = Call.NEVER;
                for (int i = 0; i < calls.size(); i++) if ((placed >> i & 1) == 0) end = Math.min(end, calls.get(i).returned());
                if (end == Call.NEVER) return true;
                for (int i = 0; i < calls.size(); i++) {
                    Call c = calls.get(i);
                    int value = 1 << values.indexOf(c.value());
                    boolean fits = c.write() || (possible[placed] & value) != 0;
                    if ((placed >> i & 1) == 0 && c.called() < end && fits) possible[placed | 1 << i] |= value;
                }
            }
            return false;
        }
    }

    @Right("tries every order, even after it has found one")
    static final class Exhaustive extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            boolean found = false;
            for (Call c : left) {
                if (mayBeNext(c, end) && (c.write() || same(c.value(), held))) found |= explains(without(c, left), c.value());
            }
            return found;
        }
    }

    /** For the second stage: ignores real time as soon as two calls could come next. */
    static final class AnyOrderIfConcurrent extends Search {
        @Override boolean goesOn(List<Call> left, Long held, long end) {
            boolean hasChoice = left.stream().filter(c -> mayBeNext(c, end)).count() > 1;
            return super.goesOn(left, held, hasChoice ? Call.NEVER : end);
        }
    }
}
