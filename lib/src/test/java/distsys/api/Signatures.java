package distsys.api;

import com.sun.source.util.JavacTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.ToolProvider;

/**
 * What a program can rely on, as lines of text. Cells are compiled each time they run, so this is the compiler's view, generics included
 * (JLS chapter 13 covers only class files). A type is compatible with an earlier version of itself if it still {@linkplain #offers offers}
 * every line that was {@linkplain #declares declared} then, and {@linkplain #requires requires} nothing new of its subclasses.
 */
final class Signatures {

    /** Begins a line that names a method which subclasses must implement. */
    static final String REQUIRES = "requires ";
    /** The line of a type that programs can extend or implement. */
    static final String EXTENSIBLE = "can be extended";

    private final Elements elements;
    private final Types types;

    /** @param options for javac: where the classes or their sources are */
    Signatures(String... options) {
        var task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, List.of(options), null, null);
        elements = task.getElements();
        types = task.getTypes();
    }

    /** The type with this canonical name; null if there is none that programs can use. */
    TypeElement type(String name) {
        TypeElement type = elements.getTypeElement(name);
        return type != null && isVisible(type) ? type : null;
    }

    /** The public top-level types of a package; none if there is no such package. */
    List<TypeElement> typesIn(String name) {
        PackageElement found = elements.getPackageElement(name);
        return found == null ? List.of() : ElementFilter.typesIn(found.getEnclosedElements()).stream().filter(this::isVisible).toList();
    }

    String packageOf(TypeElement type) {
        return elements.getPackageOf(type).getQualifiedName().toString();
    }

    /** The library's types that a program reaches from this one: its nested types, its supertypes, and those in its signatures. */
    List<TypeElement> exposedBy(TypeElement type) {
        String text = String.join(" ", lines(type, members(type), false)) + " " + ElementFilter.typesIn(type.getEnclosedElements());
        return Stream.of(text.split("[^\\w.]+|\\.\\.\\.")).filter(name -> name.startsWith("distsys.")).distinct().map(this::type)
                .filter(exposed -> exposed != null).toList();
    }

    /** The lines to record: without the members that a visible supertype already has. */
    SortedSet<String> declares(TypeElement type) {
        var own = members(type).stream().filter(m -> m.getEnclosingElement() == type || !isVisible(m.getEnclosingElement())).toList();
        return shortened(type, lines(type, own, false));
    }

    /** Every line that is true of the type. A member may be inherited, and a public one also serves where a protected one was promised. */
    SortedSet<String> offers(TypeElement type) {
        return shortened(type, lines(type, members(type), true));
    }

    /** What a subclass must implement, or a use of an annotation must state. */
    SortedSet<String> requires(TypeElement type) {
        List<ExecutableElement> methods = ElementFilter.methodsIn(elements.getAllMembers(type));
        return shortened(type, methods.stream().filter(m -> isExtensible(type) && isAbstract(m) && m.getDefaultValue() == null)
                .filter(m -> methods.stream().noneMatch(other -> other != m && elements.overrides(other, m, type)))
                .map(m -> REQUIRES + m.getSimpleName() + parameters(m, (ExecutableType) asMemberOf(type, m))).toList());
    }

    private List<String> lines(TypeElement type, List<? extends Element> members, boolean weakerToo) {
        boolean isInner = type.getNestingKind().isNested() && !type.getModifiers().contains(Modifier.STATIC);
        var lines = new ArrayList<>(List.of("is " + (isInner ? "inner " : "") + type.getKind().name().toLowerCase(java.util.Locale.ROOT)
                + (type.getTypeParameters().isEmpty() ? "" : " " + generics(type.getTypeParameters()).strip())));
        if (isExtensible(type)) lines.add(EXTENSIBLE);
        if (elements.isFunctionalInterface(type)) lines.add("can be a lambda");
        if (type.getKind() == ElementKind.CLASS && !isAbstract(type) && hasConstructor(type)) lines.add("can be instantiated");
        if (type.getKind() == ElementKind.RECORD) {
            lines.add("matches " + type.getRecordComponents().stream().map(c -> c.asType().toString())
                    .collect(Collectors.joining(", ", "(", ")")));
        }
        addSupertypes(type.asType(), lines);
        for (Element member : members) {
            Set<Modifier> modifiers = member.getModifiers();
            boolean isProtected = modifiers.contains(Modifier.PROTECTED);
            boolean isFinal = modifiers.contains(Modifier.FINAL) && (member instanceof VariableElement || isExtensible(type));
            String rest = (modifiers.contains(Modifier.STATIC) ? "static " : "") + signature(type, member);
            lines.add((isProtected ? "protected " : "") + (isFinal ? "final " : "") + rest);
            if (!weakerToo) continue;
            lines.add((isProtected ? "protected final " : "final ") + rest);
            // An override that says "protected" would no longer compile, so only what cannot be overridden may become public.
            lines.add("protected final " + rest);
            if (!isExtensible(type)) lines.add("protected " + rest);
        }
        return lines;
    }

    private void addSupertypes(TypeMirror type, List<String> lines) {
        for (TypeMirror parent : types.directSupertypes(type)) {
            boolean isImplied = parent.toString().matches("java\\.lang\\.(Object|Record|Enum<.*|annotation\\.Annotation)");
            if (isImplied) continue;
            if (isVisible(types.asElement(parent))) lines.add("extends " + parent);
            addSupertypes(parent, lines);
        }
    }

    private String signature(TypeElement type, Element member) {
        TypeMirror seen = asMemberOf(type, member);
        if (!(member instanceof ExecutableElement method)) return seen + " " + member.getSimpleName();
        var call = (ExecutableType) seen;
        return generics(method.getTypeParameters())
                + (method.getKind() == ElementKind.CONSTRUCTOR ? "new" : call.getReturnType() + " " + method.getSimpleName())
                + parameters(method, call) + (call.getThrownTypes().isEmpty() ? "" : " throws " + joined(call.getThrownTypes(), ", "));
    }

    private TypeMirror asMemberOf(TypeElement type, Element member) {
        return types.asMemberOf((DeclaredType) type.asType(), member);
    }

    private static String parameters(ExecutableElement method, ExecutableType call) {
        String list = joined(call.getParameterTypes(), ", ");
        return "(" + (method.isVarArgs() ? list.replaceFirst("\\[]$", "...") : list) + ")";
    }

    private static String generics(List<? extends TypeParameterElement> parameters) {
        return parameters.isEmpty() ? "" : parameters.stream().map(p -> (p + " extends " + joined(p.getBounds(), " & "))
                .replaceFirst(" extends (java\\.lang\\.Object)?$", "")).collect(Collectors.joining(", ", "<", "> "));
    }

    private static String joined(List<? extends TypeMirror> all, String separator) {
        return all.stream().map(TypeMirror::toString).collect(Collectors.joining(separator));
    }

    /** Its fields, constructors and methods, inherited ones too. Those that every object or every enum has would only be noise. */
    private List<? extends Element> members(TypeElement type) {
        return elements.getAllMembers(type).stream().filter(m -> !(m instanceof TypeElement) && isOpen(m))
                .filter(m -> !m.toString().matches("toString\\(\\)|hashCode\\(\\)|equals\\(java.lang.Object\\)"))
                .filter(m -> type.getKind() != ElementKind.ENUM || !m.toString().matches("values\\(\\)|valueOf\\(java.lang.String\\)"))
                .toList();
    }

    private static boolean isExtensible(TypeElement type) {
        boolean isClosed = type.getModifiers().contains(Modifier.FINAL) || type.getModifiers().contains(Modifier.SEALED);
        return !isClosed && (type.getKind().isInterface() || hasConstructor(type));
    }

    private static boolean hasConstructor(TypeElement type) {
        return ElementFilter.constructorsIn(type.getEnclosedElements()).stream().anyMatch(Signatures::isOpen);
    }

    private static boolean isAbstract(Element element) {
        return element.getModifiers().contains(Modifier.ABSTRACT);
    }

    private static boolean isOpen(Element element) {
        return element.getModifiers().contains(Modifier.PUBLIC) || element.getModifiers().contains(Modifier.PROTECTED);
    }

    private boolean isVisible(Element type) {
        return isOpen(type) && (!(type.getEnclosingElement() instanceof TypeElement outer) || isVisible(outer));
    }

    /** Without the packages that a reader takes for granted. */
    private SortedSet<String> shortened(TypeElement type, Collection<String> lines) {
        String obvious = "(?<![\\w.])(java\\.(lang|util|util\\.function|time)|" + packageOf(type) + ")\\.(?=[A-Z])";
        return lines.stream().map(line -> line.replaceAll(obvious, "")).collect(Collectors.toCollection(TreeSet::new));
    }
}
