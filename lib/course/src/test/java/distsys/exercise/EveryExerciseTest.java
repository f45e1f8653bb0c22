package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.exercise.Answers.Wrong;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Property;
import distsys.judge.grade.Rule;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.ReflectionSupport;

@DisplayName("Every exercise has all the places that one needs:")
class EveryExerciseTest {

    @TestFactory @DisplayName("a reference answer in a lesson, mutants, and the test that its topic's graders are proven with")
    Stream<DynamicTest> places() {
        return Exercises.ids().stream().map(Exercises::named).map(e -> DynamicTest.dynamicTest(e.id(), () -> places(e)));
    }

    @TestFactory @DisplayName("each rule of its text has a wrong answer that breaks it, with hints for whoever makes that mistake")
    Stream<DynamicTest> rules() {
        return Exercises.ids().stream().map(Exercises::named).map(e -> DynamicTest.dynamicTest(e.id(), () -> rules(e)));
    }

    private static void rules(Exercise exercise) {
        Map<String, Wrong> mutants = Answers.wrong(exercise).stream().collect(Collectors.toMap(Wrong::toString, wrong -> wrong));
        for (Class<?> holder : exercise.properties()) {
            for (Method m : holder.getDeclaredMethods()) {
                if (m.isAnnotationPresent(Property.class)) rules(mutants, m);
            }
        }
    }

    private static void rules(Map<String, Wrong> mutants, Method property) {
        Rule[] rules = property.getAnnotation(Property.class).rules();
        if (rules.length == 0) {                            // as exercises were written before there were rules
            assertTrue(property.getAnnotation(Property.class).hints().length > 0, () -> property.getName() + " states no rule of the text");
        }
        for (Rule rule : rules) {
            Wrong mutant = mutants.get(rule.mutant());
            assertNotNull(mutant, () -> "“" + rule.value() + "” is broken by no mutant: there is no " + rule.mutant());
            assertEquals(property.getName(), mutant.fails(), () -> mutant + " breaks a rule of another property");
            assertFalse(mutant.hints().isEmpty(), () -> mutant + " has no hints");
        }
    }

    private static void places(Exercise exercise) {
        String topic = exercise.getClass().getPackageName();
        assertTrue(Files.exists(Answers.notebook(exercise.id())), () -> Answers.missing(exercise.id()));
        Answers.holder(exercise);                           // says itself what is missing
        var tests = ReflectionSupport.findAllClassesInPackage(topic, GradersTest.class::isAssignableFrom, _ -> true);
        assertFalse(tests.isEmpty(), () -> exercise.id() + " is proven by no test: write a class that extends GradersTest in " + topic);
    }
}
