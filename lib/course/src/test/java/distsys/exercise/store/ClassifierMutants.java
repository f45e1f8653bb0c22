package distsys.exercise.store;

import distsys.algo.store.Asked;
import distsys.algo.store.Classifier;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;
import java.util.List;

/** Wrong answers to 52-pacelc. */
@Mutants(value = "52-pacelc", shows = {"an available store", "a store that leaves requests open", "a quick store", "a slow store"})
final class ClassifierMutants {

    private ClassifierMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Classifier {
        @Override public String letters(List<Asked> all, Duration cut, Duration healed, Duration far) {
            List<Asked> during = all.stream().filter(a -> isIn(a, cut, healed)).toList();
            List<Asked> calm = all.stream().filter(a -> !isIn(a, cut, healed)).toList();
            return (isAvailable(during) ? "PA" : "PC") + (isLess(mean(calm, all), far) ? "/EL" : "/EC");
        }

        boolean isIn(Asked a, Duration cut, Duration healed) {
            return a.at().compareTo(cut) >= 0 && a.at().compareTo(healed) < 0;
        }

        boolean isLess(double mean, Duration far) {
            return mean < far.toNanos();
        }

        boolean isAvailable(List<Asked> during) {
            return during.stream().allMatch(a -> a.took() != null);
        }

        double mean(List<Asked> calm, List<Asked> all) {
            return calm.stream().filter(a -> a.took() != null).mapToLong(a -> a.took().toNanos()).average().orElse(0);
        }
    }

    @Mutant(value = "calls a store available if most requests are answered", fails = "cut", hints = {
            "Most requests were answered during the cut. Is that what PA asks for?",
            "One request without a response is enough for PC."})
    static final class Most extends Base {
        @Override boolean isAvailable(List<Asked> during) {
            return during.stream().filter(a -> a.took() != null).count() * 2 >= during.size();
        }
    }

    @Mutant(value = "looks at responses only", fails = "cut", hints = {
            "What does took() return for a request that was not answered? Do you look at these requests at all?",
            "If took() of a request that was sent during the cut is null, the store is PC."})
    static final class AnswersOnly extends Base {
        @Override boolean isAvailable(List<Asked> during) {
            return true;
        }
    }

    @Mutant(value = "counts all requests as sent during the cut", fails = "cut", hints = {
            "Some requests without a response were not sent during the cut. Do they count for PA or PC?",
            "Look only at requests whose at() is not before cut, and before healed."})
    static final class AlwaysCut extends Base {
        @Override public String letters(List<Asked> all, Duration cut, Duration healed, Duration far) {
            return (isAvailable(all) ? "PA" : "PC") + super.letters(all, cut, healed, far).substring(2);
        }
    }

    @Mutant(value = "measures speed during the cut, too", fails = "calm", hints = {
            "Which responses are in your average? E stands for else: everything but the cut.",
            "Leave out requests that were sent from cut to healed."})
    static final class AllTimes extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return super.mean(all, all);
        }
    }

    @Mutant(value = "asks whether every response was quick", fails = "calm", hints = {
            "One response was slow. What does the average of all say?",
            "Add up took() of all responses outside the cut, and divide by their number. Compare that with far."})
    static final class Slowest extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return calm.stream().filter(a -> a.took() != null).mapToLong(a -> a.took().toNanos()).max().orElse(0);
        }
    }

    @Mutant(value = "takes the cut of the lesson's stores for every cut", fails = "cut", hints = {
            "When was the cable cut in this run, and when does your code think it was?",
            "Use the parameters cut and healed: they differ from run to run."})
    static final class KnowsTheCut extends Base {
        @Override boolean isIn(Asked a, Duration cut, Duration healed) {
            return super.isIn(a, Duration.ofSeconds(1), Duration.ofSeconds(2));
        }
    }

    @Mutant(value = "looks at writes only", fails = "cut", hints = {
            "Which kind of request was not answered during the cut? Does your code look at it?",
            "Every request counts, whether it reads or writes."})
    static final class WritesOnly extends Base {
        @Override boolean isAvailable(List<Asked> during) {
            return super.isAvailable(during.stream().filter(a -> !a.read()).toList());
        }
    }

    @Mutant(value = "looks at the first response only", fails = "calm", hints = {
            "The responses differ a lot. How many of them does your code look at?",
            "Add up took() of all responses outside the cut, and divide by their number. Compare that with far."})
    static final class First extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return super.mean(calm.subList(0, 1), all);
        }
    }

    @Mutant(value = "takes the median for the mean", fails = "calm", hints = {
            "Some responses took much longer than the others. Do they count as much as they should?",
            "The average is the sum divided by the number of responses, not the one in the middle."})
    static final class Median extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            long[] took = calm.stream().filter(a -> a.took() != null).mapToLong(a -> a.took().toNanos()).sorted().toArray();
            return took[took.length / 2];
        }
    }

    @Mutant(value = "divides by the number of all requests, even those without a response", fails = "calm", hints = {
            "Your average is too small. By how many requests do you divide?",
            "Divide by the number of responses that you have added up: a request without one does not count."})
    static final class DividesByAll extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return super.mean(calm, all) * calm.stream().filter(a -> a.took() != null).count() / calm.size();
        }
    }

    @Mutant(value = "takes exactly far for less than far", fails = "calm", hints = {
            "Compare the average with far: is it less?",
            "An average that equals far is EC: use <, not <=."})
    static final class AtMost extends Base {
        @Override boolean isLess(double mean, Duration far) {
            return mean <= far.toNanos();
        }
    }

    @Mutant(value = "counts in whole milliseconds", fails = "calm", hints = {
            "The average and far are close together. How exactly do you measure?",
            "toMillis() drops what is less than a millisecond. Add up toNanos(), or the durations themselves."})
    static final class WholeMillis extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return calm.stream().filter(a -> a.took() != null).mapToLong(a -> a.took().toMillis()).average().orElse(0);
        }

        @Override boolean isLess(double mean, Duration far) {
            return mean < far.toMillis();
        }
    }

    @Mutant(value = "adds up nanoseconds in an int", fails = "calm", hints = {
            "Your average is far from the one in the report. How large can your sum become?",
            "An int holds a little more than two seconds of nanoseconds: add them up in a long."})
    static final class SumsInInt extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            int sum = 0, responses = 0;
            for (Asked a : calm) {
                if (a.took() == null) continue;
                sum += (int) a.took().toNanos();
                responses++;
            }
            return (double) sum / responses;
        }
    }

    @Mutant(value = "looks only at what came before the cut", fails = "calm", hints = {
            "Which of the requests in the report are in your average?",
            "All other requests count: those before the cut, and those after it."})
    static final class BeforeOnly extends Base {
        @Override public String letters(List<Asked> all, Duration cut, Duration healed, Duration far) {
            List<Asked> before = all.stream().filter(a -> a.at().compareTo(healed) < 0).toList();
            return super.letters(before, cut, healed, far);
        }
    }

    @Mutant(value = "begins the cut a moment late", fails = "cut", hints = {
            "Look at the times in the report. Which of these requests does your code count as sent during the cut?",
            "A request whose at() equals cut was sent during the cut: use >=, not >."})
    static final class AfterTheCut extends Base {
        @Override boolean isIn(Asked a, Duration cut, Duration healed) {
            return !a.at().equals(cut) && super.isIn(a, cut, healed);
        }
    }

    @Mutant(value = "compares the times of requests in whole milliseconds", fails = "cut", hints = {
            "Look at the times in the report. Which of these requests does your code count as sent during the cut?",
            "toMillis() drops what is less than a millisecond. Compare the durations themselves, with compareTo(…)."})
    static final class RoundsTheCut extends Base {
        @Override boolean isIn(Asked a, Duration cut, Duration healed) {
            return a.at().toMillis() >= cut.toMillis() && a.at().toMillis() < healed.toMillis();
        }
    }

    @Mutant(value = "calls a store available only if it has answered something during the cut", fails = "cut", hints = {
            "No request was sent during the cut. Was any of them left without a response?",
            "Begin with PA, and change to PC when you find a request without a response."})
    static final class NeedsARequest extends Base {
        @Override boolean isAvailable(List<Asked> during) {
            return !during.isEmpty() && super.isAvailable(during);
        }
    }

    @Mutant(value = "tolerates one unanswered request in a thousand", fails = "cut", hints = {
            "Most requests were answered during the cut. Is that what PA asks for?",
            "One request without a response is enough for PC."})
    static final class ThreeNines extends Base {
        @Override boolean isAvailable(List<Asked> during) {
            return during.stream().filter(a -> a.took() == null).count() * 1_000 <= during.size();
        }
    }

    @Mutant(value = "averages the averages of the clients", fails = "calm", hints = {
            "The requests come from several clients. Does each response have the same weight in your average?",
            "Ignore client(): add up took() of all responses outside the cut, and divide by their number."})
    static final class MeanOfClients extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return calm.stream().filter(a -> a.took() != null).map(Asked::client).distinct()
                    .mapToDouble(client -> super.mean(calm.stream().filter(a -> a.client().equals(client)).toList(), all))
                    .average().orElse(0);
        }
    }

    @Mutant(value = "leaves responses of more than half a minute out of the average", fails = "calm", hints = {
            "Some responses took very long. Are they in your average, with their full time?",
            "Only a request whose took() is null has no response. Count every other one, however slow it was."})
    static final class DropsSlow extends Base {
        @Override double mean(List<Asked> calm, List<Asked> all) {
            return super.mean(calm.stream().filter(a -> a.took() != null && a.took().toSeconds() < 30).toList(), all);
        }
    }

    @Right("removes the requests that it is done with from the list that it gets")
    static final class InPlace extends Base {
        @Override public String letters(List<Asked> all, Duration cut, Duration healed, Duration far) {
            all.removeIf(a -> a.took() == null && !isIn(a, cut, healed));
            return super.letters(all, cut, healed, far);
        }
    }

    /** For the first stage: leaves out the second half. */
    static final class FirstHalfOnly extends Base {
        @Override public String letters(List<Asked> all, Duration cut, Duration healed, Duration far) {
            return super.letters(all, cut, healed, far).substring(0, 2);
        }
    }

    /** For the first stage: ends the partition a moment late. */
    static final class IncludesHealed extends Base {
        @Override boolean isIn(Asked a, Duration cut, Duration healed) {
            return a.at().equals(healed) || super.isIn(a, cut, healed);
        }
    }

    /** For the second stage: counts a request at healed for neither half. */
    static final class SkipsHealed extends Base {
        @Override public String letters(List<Asked> all, Duration cut, Duration healed, Duration far) {
            return super.letters(all.stream().filter(a -> !a.at().equals(healed)).toList(), cut, healed, far);
        }
    }
}
