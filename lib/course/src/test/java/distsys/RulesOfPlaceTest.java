package distsys;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Imports;
import distsys.run.explore.Asker;
import distsys.run.explore.Envelope;
import distsys.run.explore.Label;
import distsys.run.explore.Monitor;
import distsys.run.explore.Network;
import distsys.run.explore.Refused;
import distsys.run.explore.Scope;
import distsys.run.explore.Step;
import distsys.run.explore.Used;
import distsys.see.Shown;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The rules of place")
class RulesOfPlaceTest {

    private static JavaClasses library;

    /** What the explorer's sub-packages may use of their parent. Learners import these from there, so they cannot move further down. */
    private static final DescribedPredicate<JavaClass> VOCABULARY = JavaClass.Predicates.belongToAnyOf(
            Asker.class, Envelope.class, Label.class, Monitor.class, Network.class, Refused.class, Scope.class, Step.class, Used.class);

    private static JavaClasses classesIn(String packageName) {
        return new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(place -> !place.contains("-tests.jar"))       // the engine's tests, once Maven has packaged them
                .importPackages(packageName);
    }

    /** Reading every class takes seconds, so only slow tests call this. */
    private static JavaClasses library() {
        if (library == null) library = classesIn("distsys");
        return library;
    }

    /** The JVM goes on to other tests, where every full garbage collection would have to trace this graph. */
    @AfterAll static void release() {
        library = null;
    }

    /** By each package in the manual's tables, itself and all that it may use. */
    private static Map<String, Set<String>> allowed() throws IOException {
        String tables = Files.readString(Path.of("../../docs/library.md")).split("## The packages")[1].split("\n## ")[0];
        var allowed = new TreeMap<String, Set<String>>();
        for (String row : tables.lines().filter(line -> line.startsWith("| `")).toList()) {
            String[] columns = row.split("\\|");
            var used = new TreeSet<String>();
            // A row may name only rows above it, so the tables cannot allow a cycle.
            for (String name : quotedIn(columns[3])) used.addAll(Objects.requireNonNull(allowed.get(name), row));
            for (String name : quotedIn(columns[1])) allowed.computeIfAbsent(name, _ -> new TreeSet<>(used)).add(name);
        }
        return allowed;
    }

    private static List<String> quotedIn(String column) {
        return Pattern.compile("`(\\w+)`").matcher(column).results().map(found -> found.group(1)).toList();
    }

    /** The name of its row in those tables. */
    private static String rowOf(JavaClass type) {
        return type.getPackageName().replaceFirst("^distsys\\.(\\w+).*", "$1");
    }

    @Test @Tag("slow") void aPackageUsesOnlyWhatTheManualAllows() throws IOException {
        Map<String, Set<String>> allowed = allowed();
        assertEquals(allowed.keySet(), library().stream().map(RulesOfPlaceTest::rowOf).collect(Collectors.toCollection(TreeSet::new)));
        assertEquals(List.of(), library().stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> use.getTargetClass().getPackageName().startsWith("distsys"))
                .filter(use -> !allowed.get(rowOf(use.getOriginClass())).contains(rowOf(use.getTargetClass())))
                .map(Dependency::getDescription).sorted().toList());
    }

    @Test @Tag("slow") void aProtocolKnowsNoEngine() {
        noClasses().that().resideInAPackage("distsys.algo..").should().dependOnClassesThat(
                JavaClass.Predicates.resideInAPackage("distsys.run..")
                        .and(JavaClass.Predicates.resideOutsideOfPackage("distsys.run.manual"))).check(library());
    }

    /** A lesson that imports {@code distsys.algo.TOPIC.*} could use neither of two classes with one name. */
    @Test @Tag("slow") @DisplayName("a name that cells know without an import is no protocol's, too")
    void names() {
        var known = new TreeMap<String, String>();
        for (String line : Imports.lines()) {
            String all = line.replaceAll("^import (distsys.*)\\.\\*;.*|.*", "$1");
            library().stream().filter(c -> c.getPackageName().equals(all) && isOpen(c))
                    .forEach(c -> known.put(c.getSimpleName(), c.getName()));
        }
        assertTrue(known.containsKey("Node") && known.containsKey("SpaceTime"));
        assertEquals(List.of(), library().stream().filter(c -> c.getPackageName().startsWith("distsys.algo.") && isOpen(c))
                .filter(c -> known.containsKey(c.getSimpleName())).map(JavaClass::getName).toList());
    }

    private static boolean isOpen(JavaClass type) {
        return type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC);
    }

    @Test @Tag("slow") @DisplayName("our checks give each violation an id, so that rewording it changes no hint")
    void violationIds() {
        noClasses().that().resideInAPackage("distsys.exercise..").should()
                .callMethod(Violation.class, "broken", String.class, String.class).check(library());
    }

    @Test @Tag("slow") @DisplayName("no two packages see each other")
    void noCycles() {
        SlicesRuleDefinition.slices().matching("distsys.(**)").should().beFreeOfCycles()
                .ignoreDependency(JavaClass.Predicates.resideInAPackage("distsys.run.explore.*"), VOCABULARY).check(library());
    }

    /** Otherwise the exception in {@link #noCycles} could hide a cycle. */
    @Test @DisplayName("the explorer's vocabulary uses nothing else of the explorer")
    void vocabulary() {
        noClasses().that(VOCABULARY).should().dependOnClassesThat(
                JavaClass.Predicates.resideInAPackage("distsys.run.explore..")
                        .and(DescribedPredicate.not(VOCABULARY.onResultOf(JavaClass::getBaseComponentType))))
                .check(classesIn("distsys.run.explore"));
    }

    @Tag("slow")
    @Test @DisplayName("what engines and algorithms compute with is the same on every processor: StrictMath, our own draws, no clock")
    void deterministicArithmetic() {
        noClasses().that().resideInAnyPackage("distsys.model..", "distsys.trace..", "distsys.run.sim..", "distsys.run.search..", "distsys.run.world..", "distsys.run", "distsys.algo..", "distsys.outage..", "distsys", "distsys.running", "distsys.results")
                .should().callMethodWhere(com.tngtech.archunit.core.domain.JavaCall.Predicates.target(
                        com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner(
                                com.tngtech.archunit.core.domain.JavaClass.Predicates.type(System.class)))
                        .and(com.tngtech.archunit.core.domain.JavaCall.Predicates.target(
                                com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching("currentTimeMillis|nanoTime|identityHashCode"))))
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.Random")
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
                .orShould().callMethodWhere(com.tngtech.archunit.core.domain.JavaCall.Predicates.target(
                        com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner(
                                com.tngtech.archunit.core.domain.JavaClass.Predicates.type(Math.class)))
                        .and(com.tngtech.archunit.core.domain.JavaCall.Predicates.target(
                                com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching("log|log10|log1p|exp|expm1|pow|sin|cos|tan|cbrt|sinh|cosh|tanh|atan|atan2|asin|acos|random"))))
                .check(library());
    }

    /** The kernel does this for cells. A seeded {@code Random} is the same everywhere, so figures may have one. */
    @Test @Tag("slow") void figuresUseStrictMath() {
        var inexact = Pattern.compile("log|log10|log1p|exp|expm1|pow|a?(sin|cos|tan)[h2]?|cbrt|hypot|random");
        assertEquals(List.of(), library().stream().filter(type -> rowOf(type).equals("figures"))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(use -> use.getTargetOwner().isEquivalentTo(Math.class) && inexact.matcher(use.getName()).matches())
                .map(use -> use.getDescription()).toList());
    }

    @Test @DisplayName("a name of Lab is no name of Node, but for the units of time: inside a node an inherited name hides a static import")
    void labAndNodeShareOnlyUnits() {
        Set<String> shared = names(Lab.class);
        shared.retainAll(names(Node.class));
        assertEquals(Set.of("micros", "ms", "seconds"), shared);
    }

    @Test @Tag("slow") @DisplayName("whatever a notebook can draw has a toString() for plain programs")
    void shownValuesPrint() {
        assertEquals(List.of(), library().stream().filter(type -> type.isAssignableTo(Shown.class) && !type.isInterface())
                .filter(type -> !hasOwnToString(type)).map(JavaClass::getName).sorted().toList());
    }

    /** The one that javac generates for a record is final. */
    private static boolean hasOwnToString(JavaClass type) {
        return type.tryGetMethod("toString").filter(method -> !method.getModifiers().contains(JavaModifier.FINAL)).isPresent()
                || type.getRawSuperclass().filter(base -> base.isAssignableTo(Shown.class) && hasOwnToString(base)).isPresent();
    }

    private static Set<String> names(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(m -> !Modifier.isPrivate(m.getModifiers()) && !m.isSynthetic())
                .map(Method::getName).collect(Collectors.toCollection(TreeSet::new));
    }
}
