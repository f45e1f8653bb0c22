package distsys.slips;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import distsys.run.JavaText;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ErrorType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.ErroneousSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.VarSnippet;

/** A snippet's syntax trees and their types. JShell doesn't expose its own, so we compile it with the declarations that it mentions. */
final class TypedSnippet implements AutoCloseable {

    final Types types;
    final Elements elements;
    private final Trees trees;
    /** The class around the snippet means nothing to a learner. */
    private static final String OUR_WRAPPER = "\\$Cell\\.|\\s*location: class \\$Cell$";

    private final JavaFileManager files;
    private final CompilationUnitTree unit;
    private final DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    /** The snippet's trees, parents first. */
    private final Map<Tree, TreePath> paths = new LinkedHashMap<>();
    private final String source;
    private final int offset;

    TypedSnippet(JShell shell, Snippet snippet) throws IOException {
        source = snippet.source();
        Snippet.Kind kind = snippet instanceof ErroneousSnippet broken ? broken.probableKind() : snippet.kind();
        boolean isMember = kind == Snippet.Kind.TYPE_DECL || kind == Snippet.Kind.METHOD;
        String before = shell.imports().map(one -> one.source() + (JavaText.code(one.source()).contains(";") ? "\n" : "\n;"))
                .collect(Collectors.joining()) + "class $Cell {\n" + context(shell, snippet)
                + (isMember ? modifier(source) : "static void $run() throws Throwable {\n");
        offset = before.length();
        var file = SimpleJavaFileObject.forSource(URI.create("string:///Cell.java"), before + source + (isMember ? "\n}" : "\n;}}"));
        var compiler = ToolProvider.getSystemJavaCompiler();
        files = compiler.getStandardFileManager(null, null, null);
        var task = (JavacTask) compiler.getTask(Writer.nullWriter(), files, diagnostics,
                List.of("-proc:none", "-parameters", "--should-stop=ifError=FLOW"), null, List.of(file));
        unit = task.parse().iterator().next();
        task.analyze();
        trees = Trees.instance(task);
        types = task.getTypes();
        elements = task.getElements();
        new TreePathScanner<Void, Void>() {
            @Override public Void scan(Tree tree, Void nothing) {
                if (tree != null && end(tree) > 0) paths.put(tree, new TreePath(getCurrentPath(), tree));
                return super.scan(tree, nothing);
            }
        }.scan(new TreePath(unit), null);
    }

    private static String context(JShell shell, Snippet snippet) {
        var left = new ArrayList<DeclarationSnippet>();
        Stream.of(shell.types(), shell.methods(), shell.variables()).forEach(all -> all.forEach(left::add));
        left.removeIf(other -> snippet instanceof DeclarationSnippet own && own.name().equals(other.name()));
        var text = new StringBuilder();
        for (int length = -1; length < text.length(); ) {
            length = text.length();
            var words = new HashSet<>(List.of(JavaText.code(snippet.source() + "\n" + text).split("[^\\p{L}\\p{N}_$]+")));
            for (DeclarationSnippet other : List.copyOf(left)) {
                if (!words.contains(other.name())) continue;
                left.remove(other);
                if (other instanceof VarSnippet variable) {
                    String type = variable.typeName().matches("\\w[^&]*") ? variable.typeName() : "Object";
                    text.append("static " + type + " " + other.name() + ";\n");
                } else {
                    text.append(modifier(other.source()) + other.source() + "\n");
                }
            }
        }
        return text.toString();
    }

    private static String modifier(String declaration) {
        return JavaText.code(declaration).matches("(?s)[^({]*\\bstatic\\b.*") ? "" : "static ";
    }

    /** Whether the snippet declares a method of this name, and mentions it nowhere else. */
    boolean declaresUnused(String name) {
        return paths.keySet().stream().anyMatch(tree -> tree instanceof MethodTree method && method.getName().contentEquals(name))
                && Stream.of(JavaText.code(source).split("[^\\p{L}\\p{N}_$]+")).filter(name::equals).count() == 1;
    }

    List<Problem> problems() {
        return diagnostics.getDiagnostics().stream().filter(d -> d.getKind() == Diagnostic.Kind.ERROR && d.getPosition() >= offset)
                .map(d -> Problem.of(source, d.getCode(), d.getStartPosition() - offset, d.getPosition() - offset,
                        d.getEndPosition() - offset, d.getMessage(Locale.ENGLISH).replaceAll(OUR_WRAPPER, ""))).toList();
    }

    /** The innermost tree that spans the problem, or null. */
    Tree treeOf(Problem problem) {
        return all(Tree.class).filter(tree -> start(tree) <= problem.start() && problem.end() <= end(tree))
                .reduce((_, inner) -> inner).orElse(null);
    }

    <T> Stream<T> all(Class<T> kind) {
        return paths.keySet().stream().filter(kind::isInstance).map(kind::cast);
    }

    Tree parent(Tree tree) {
        return paths.containsKey(tree) ? paths.get(tree).getParentPath().getLeaf() : null;
    }

    /** The tree and its ancestors of one kind, innermost first. */
    <T> List<T> around(Tree tree, Class<T> kind) {
        return Stream.iterate(tree, one -> one != null, this::parent).filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The call whose method this tree names, or null. */
    MethodInvocationTree callOf(Tree tree) {
        return parent(tree) instanceof MethodInvocationTree call && call.getMethodSelect() == tree ? call : null;
    }

    Element element(Tree tree) {
        return paths.containsKey(tree) ? trees.getElement(paths.get(tree)) : null;
    }

    /** The tree's own type, even where it does not fit; never null. */
    TypeMirror type(Tree tree) {
        TypeMirror type = paths.containsKey(tree) ? trees.getTypeMirror(paths.get(tree)) : null;
        if (type != null && type.getKind() == TypeKind.ERROR) type = trees.getOriginalType((ErrorType) type);
        return type == null ? types.getNoType(TypeKind.NONE) : type;
    }

    boolean is(TypeMirror type, Class<?> kind) {
        return type.getKind() == TypeKind.DECLARED
                && types.isSubtype(types.erasure(type), types.erasure(elements.getTypeElement(kind.getCanonicalName()).asType()));
    }

    List<Element> members(TypeMirror type) {
        return types.asElement(type) instanceof TypeElement owner ? List.copyOf(elements.getAllMembers(owner)) : List.of();
    }

    /** The members that a name could mean: those of what precedes its dot, or those of the enclosing classes. */
    List<Element> candidates(Tree name) {
        if (name instanceof MemberSelectTree select) return members(type(select.getExpression()));
        if (name instanceof MemberReferenceTree reference) return members(type(reference.getQualifierExpression()));
        return around(name, ClassTree.class).stream().flatMap(owner -> members(type(owner)).stream()).toList();
    }

    /** The types and static members that are imported, apart from whole packages, which would be slow to read. */
    List<Element> imported() {
        var all = new ArrayList<Element>();
        for (ImportTree line : unit.getImports()) {
            String name = line.getQualifiedIdentifier().toString();
            TypeElement type = elements.getTypeElement(name.replace(".*", ""));
            if (type != null) all.addAll(name.endsWith("*") ? type.getEnclosedElements() : List.of(type));
        }
        return all;
    }

    boolean isInImportedPackage(String type) {
        return Stream.concat(Stream.of("java.lang.*"), unit.getImports().stream().map(line -> line.getQualifiedIdentifier().toString()))
                .anyMatch(name -> name.endsWith("*") && elements.getTypeElement(name.replace("*", type)) != null);
    }

    String text(Tree tree) {
        return source.substring(Math.max(0, start(tree)), Math.min(source.length(), end(tree))).replaceAll("\\s*\n\\s*", " ");
    }

    String text(List<? extends Tree> arguments) {
        return arguments.stream().map(this::text).collect(Collectors.joining(", "));
    }

    /** An expression's text, in parentheses if a cast or a dot would otherwise apply to only a part of it. */
    String operand(Tree tree) {
        return tree instanceof BinaryTree || tree instanceof ConditionalExpressionTree ? "(" + text(tree) + ")" : text(tree);
    }

    int start(Tree tree) {
        return (int) trees.getSourcePositions().getStartPosition(unit, tree) - offset;
    }

    private int end(Tree tree) {
        return (int) trees.getSourcePositions().getEndPosition(unit, tree) - offset;
    }

    static String name(Tree tree) {
        return switch (tree) {
            case IdentifierTree identifier -> identifier.getName().toString();
            case MemberSelectTree select -> select.getIdentifier().toString();
            case MemberReferenceTree reference -> reference.getName().toString();
            case VariableTree variable -> variable.getName().toString();
            case MethodTree method -> method.getName().toString();
            case MethodInvocationTree call -> name(call.getMethodSelect());
            case null, default -> "";
        };
    }

    static String simple(TypeMirror type) {
        return type.toString().replaceAll("[\\w$]+\\.(?=[\\w$])", "").replace(",", ", ");
    }

    /** As in {@code send(NodeId to, Object msg)}, with the type arguments of {@code owner} if the method is its member. */
    String signature(ExecutableElement method, TypeMirror owner) {
        var parts = new ArrayList<String>();
        for (TypeMirror type : asMember(method, owner).getParameterTypes()) {
            String name = method.getParameters().get(parts.size()).getSimpleName().toString();
            // The JDK's classes have parameter names in some builds only.
            boolean isNamed = !name.matches("arg\\d+") && !method.getEnclosingElement().toString().startsWith("java.");
            parts.add(simple(type) + (isNamed ? " " + name : ""));
        }
        Element named = method.getKind() == ElementKind.CONSTRUCTOR ? method.getEnclosingElement() : method;
        return named.getSimpleName() + "(" + String.join(", ", parts) + ")";
    }

    ExecutableType asMember(ExecutableElement method, TypeMirror owner) {
        return (ExecutableType) (members(owner).contains(method) ? types.asMemberOf((DeclaredType) owner, method) : method.asType());
    }

    @Override public void close() throws IOException {
        files.close();
    }
}
