package distsys.kernel;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTreeScanner;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import jdk.jshell.JShell;

/** Reads Java text for what it declares and how that is documented. Nothing is compiled, so the text may be unfinished. */
final class Descriptions extends TreePathScanner<Void, String> {

    private static final String FILE = "$Cell";

    private final DocTrees documentation;
    private final List<Described> found = new ArrayList<>();

    private Descriptions(DocTrees documentation) {
        this.documentation = documentation;
    }

    /** Everything that {@code source} declares, in order. */
    static List<Described> of(String source) {
        var file = new SimpleJavaFileObject(URI.create("string:///" + FILE + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return source;
            }
        };
        var compiler = ToolProvider.getSystemJavaCompiler();
        var task = (JavacTask) compiler.getTask(null, null, problem -> { }, List.of("-proc:none"), null, List.of(file));
        try {
            var reader = new Descriptions(DocTrees.instance(task));
            reader.scan(task.parse(), "");
            return reader.found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A class that an earlier cell has defined, followed by its members; empty if there is none. */
    static List<Described> ofSnippet(JShell jshell, String type) {
        String top = type.replaceFirst("\\..*", "");
        return jshell.types().filter(t -> t.name().equals(top)).flatMap(t -> of(t.source()).stream())
                .filter(d -> d.type().equals(type)).toList();
    }

    @Override public Void visitClass(ClassTree tree, String outer) {
        // The parser puts a cell with variables or methods of its own into a class that is named after the file (JLS section 7.3).
        String name = tree.getSimpleName().contentEquals(FILE) ? "" : tree.getSimpleName().toString();
        String type = outer.isEmpty() ? name : outer + "." + name;
        if (!name.isEmpty()) add(type, "", null, head(tree), tree.getModifiers());
        return super.visitClass(tree, name.isEmpty() ? outer : type);
    }

    private static String head(ClassTree tree) {
        String kind = switch (tree.getKind()) {
            case INTERFACE -> "interface ";
            case ENUM -> "enum ";
            case RECORD -> "record ";
            case ANNOTATION_TYPE -> "@interface ";
            default -> "class ";
        };
        String above = tree.getExtendsClause() == null ? "" : " extends " + tree.getExtendsClause();
        String inner = tree.getImplementsClause().isEmpty() ? ""
                : (tree.getKind() == Tree.Kind.INTERFACE ? " extends " : " implements ") + list(tree.getImplementsClause());
        return kind + tree.getSimpleName() + (tree.getTypeParameters().isEmpty() ? "" : "<" + list(tree.getTypeParameters()) + ">")
                + (tree.getKind() == Tree.Kind.RECORD ? "(" + components(tree) + ")" : "") + above + inner;
    }

    /** The parser keeps a record's components as its fields that are not static. */
    private static String components(ClassTree tree) {
        return tree.getMembers().stream().filter(m -> m instanceof VariableTree v && !v.getModifiers().getFlags().contains(Modifier.STATIC))
                .map(m -> variable((VariableTree) m)).collect(Collectors.joining(", "));
    }

    @Override public Void visitMethod(MethodTree tree, String type) {
        List<String> names = tree.getParameters().stream().map(p -> p.getName().toString()).toList();
        String parameters = "(" + tree.getParameters().stream().map(Descriptions::variable).collect(Collectors.joining(", ")) + ")";
        boolean constructor = tree.getReturnType() == null;
        if (constructor) add(type, "", names, type.substring(type.lastIndexOf('.') + 1) + parameters, tree.getModifiers());
        else add(type, tree.getName().toString(), names, tree.getReturnType() + " " + tree.getName() + parameters, tree.getModifiers());
        return null;                    // what is declared inside a method is known there only
    }

    @Override public Void visitVariable(VariableTree tree, String type) {
        boolean isField = !type.isEmpty() && getCurrentPath().getParentPath().getLeaf() instanceof ClassTree;
        if (isField) add(type, tree.getName().toString(), null, tree.getType() + " " + tree.getName(), tree.getModifiers());
        return null;
    }

    private static String variable(VariableTree tree) {
        String type = String.valueOf(tree.getType());
        boolean many = tree.toString().contains("...");
        return (many ? type.replaceFirst("\\[\\]$", "...") : type) + " " + tree.getName();
    }

    private static String list(List<? extends Tree> trees) {
        return trees.stream().map(Tree::toString).collect(Collectors.joining(", "));
    }

    private void add(String type, String name, List<String> parameters, String signature, ModifiersTree modifiers) {
        if (name.startsWith("<")) return; // the parser's "<error>", for a name that is still missing
        TreePath here = getCurrentPath();
        DocCommentTree comment = documentation.getDocCommentTree(here);
        boolean isPrivate = modifiers.getFlags().contains(Modifier.PRIVATE);
        found.add(comment == null ? new Described(type, name, parameters, signature, isPrivate, "", "", List.of())
                : new Described(type, name, parameters, signature, isPrivate, words(comment.getFirstSentence()),
                        words(comment.getFullBody()), code(comment)));
    }

    /** Documentation as plain words: {@code {@link Run#save}} is Run.save, markup is left out. */
    private static String words(List<? extends DocTree> parts) {
        var out = new StringBuilder();
        for (DocTree part : parts) {
            switch (part) {
                case TextTree text -> out.append(text.getBody());
                case LiteralTree literal -> out.append(literal.getBody().getBody());
                case LinkTree link when !link.getLabel().isEmpty() -> out.append(words(link.getLabel()));
                case LinkTree link -> out.append(link.getReference().getSignature().replaceFirst("^#", "").replace('#', '.'));
                case EntityTree entity -> out.append(switch (entity.getName().toString()) {
                    case "lt" -> "<";
                    case "gt" -> ">";
                    default -> "&";
                });
                default -> { }
            }
        }
        return out.toString().replaceAll("\\s+", " ").strip();
    }

    private static List<String> code(DocCommentTree comment) {
        var all = new ArrayList<String>();
        new DocTreeScanner<Void, Void>() {
            @Override public Void visitLiteral(LiteralTree tree, Void nothing) {
                if (tree.getKind() == DocTree.Kind.CODE) all.add(tree.getBody().getBody().replaceAll("\\s+", " ").strip());
                return null;
            }
        }.scan(comment, null);
        return List.copyOf(all);
    }
}
