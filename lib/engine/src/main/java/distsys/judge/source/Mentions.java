package distsys.judge.source;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.Diagnostic;
import javax.tools.ToolProvider;

/**
 * Which names a piece of a notebook gives, and which it uses that it does not declare itself: the variables, methods and types of other
 * pieces. It is only parsed: the compiler may fail over names that it does not know yet. Where it cannot be parsed, every word of it
 * counts; to take one name too many costs time, one too few a right mark.
 */
public final class Mentions extends TreeScanner<Void, Void> {

    /** What JShell takes for a piece, and how it stands in a file. The first that can be parsed is right. */
    private enum Form {
        IMPORT("", ""), MEMBER("class $ {", "\n}"), STATEMENT("class $ { void $() {", "\n;} }"),
        EXPRESSION("class $ { Object $ =", "\n; }");

        private final String before, after;

        Form(String before, String after) {
            this.before = before;
            this.after = after;
        }
    }

    private static final Set<Tree.Kind> TYPES = EnumSet.of(Tree.Kind.CLASS, Tree.Kind.INTERFACE, Tree.Kind.ENUM, Tree.Kind.RECORD,
            Tree.Kind.ANNOTATION_TYPE);
    private static final Set<Tree.Kind> SCOPES = EnumSet.of(Tree.Kind.METHOD, Tree.Kind.BLOCK, Tree.Kind.LAMBDA_EXPRESSION,
            Tree.Kind.FOR_LOOP, Tree.Kind.ENHANCED_FOR_LOOP, Tree.Kind.TRY, Tree.Kind.CATCH, Tree.Kind.CASE);
    private static final Pattern WORD = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$]*");
    /** JShell allows them at the top, a method's body does not. */
    private static final Pattern MODIFIERS = Pattern.compile("^\\s*(?:(?:public|protected|private|static|final)\\s+)+");
    /** A type declaration; group 1 is its name. */
    static final Pattern TYPE = Pattern.compile("\\b(?:class|record|enum|interface)\\s+([\\p{L}_$][\\p{L}\\p{N}_$]*)");

    /** Most of what a class hands in are the lesson's own cells, the same from everybody. */
    private static final Map<String, Mentions> KNOWN = new ConcurrentHashMap<>();

    private final Deque<Set<String>> scopes = new ArrayDeque<>(List.of(new HashSet<>()));
    private final Set<String> declared = new HashSet<>(), names = new HashSet<>(), assigned = new HashSet<>();
    private boolean imported, member, type, shared;

    private Mentions() {}

    static Mentions of(String source) {
        return KNOWN.computeIfAbsent(source, Mentions::read);
    }

    private static Mentions read(String source) {
        for (Form form : Form.values()) {
            var found = new Mentions();
            if (found.read(source, form)) return found;
        }
        var unreadable = new Mentions();
        for (Matcher word = WORD.matcher(source); word.find(); ) unreadable.names.add(word.group());
        unreadable.assigned.addAll(unreadable.names);
        unreadable.shared = true;
        // If it is meant to be a class, there is something to say about that.
        for (Matcher type = TYPE.matcher(source); type.find(); unreadable.member = true) unreadable.declared.add(type.group(1));
        unreadable.type = unreadable.member;
        return unreadable;
    }

    /** Whether it can be read in this form. */
    private boolean read(String source, Form form) {
        String text = form.before + (form == Form.STATEMENT ? MODIFIERS.matcher(source).replaceFirst("") : source) + form.after;
        var broken = new AtomicBoolean();
        var task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, ClassPathFiles.manager(),
                d -> broken.compareAndSet(false, d.getKind() == Diagnostic.Kind.ERROR), List.of("-proc:none"), null,
                List.of(new JavaFiles.Source(text)));
        try {
            for (CompilationUnitTree unit : task.parse()) {
                if (broken.get() || form == Form.IMPORT) {
                    imported = !broken.get() && !unit.getImports().isEmpty();
                    return imported;
                }
                List<? extends Tree> parts = ((ClassTree) unit.getTypeDecls().getFirst()).getMembers();
                if (form == Form.STATEMENT) parts = ((MethodTree) parts.getFirst()).getBody().getStatements();
                if (form == Form.MEMBER && parts.stream().allMatch(part -> part.getKind() == Tree.Kind.BLOCK)) return false;
                if (form != Form.EXPRESSION) parts.forEach(this::declare);
                scan(unit.getTypeDecls(), null);
            }
        } catch (IOException | RuntimeException | StackOverflowError unreadable) {
            return false;
        }
        return true;
    }

    private void declare(Tree part) {
        type |= part instanceof ClassTree;
        member |= type || part instanceof MethodTree;
        if (part instanceof ClassTree type) declared.add(type.getSimpleName().toString());
        if (part instanceof MethodTree method) declared.add(method.getName().toString());
        if (part instanceof VariableTree variable) declared.add(variable.getName().toString());
    }

    /** Whether it is an import, which everything may need. */
    boolean isImport() {
        return imported;
    }

    /** Whether it is a type or a method, which does nothing until it is used. */
    boolean isMember() {
        return member;
    }

    /** Whether it is a type. */
    public boolean isType() {
        return type;
    }

    /** Those that it gives to others. */
    Set<String> declared() {
        return declared;
    }

    /** Those that it uses. */
    Set<String> names() {
        return names;
    }

    /** Those that it gives another value. */
    Set<String> assigned() {
        return assigned;
    }

    /** Whether a type in it holds something that all its users share and can change: a static list, say. */
    boolean isShared() {
        return shared;
    }

    @Override public Void scan(Tree tree, Void none) {
        if (tree == null) return null;
        boolean type = TYPES.contains(tree.getKind()), scope = type || SCOPES.contains(tree.getKind());
        if (scope) scopes.push(new HashSet<>());
        if (type) members((ClassTree) tree);
        super.scan(tree, none);
        if (scope) scopes.pop();
        return null;
    }

    /** Fields are known to the methods above them, too. */
    private void members(ClassTree type) {
        boolean isEnum = type.getKind() == Tree.Kind.ENUM;
        for (Tree member : type.getMembers()) {
            if (!(member instanceof VariableTree field)) continue;
            scopes.peek().add(field.getName().toString());
            Set<Modifier> flags = field.getModifiers().getFlags();
            boolean constant = isEnum && field.getInitializer() instanceof NewClassTree && field.getType() instanceof IdentifierTree own
                    && own.getName().contentEquals(type.getSimpleName());
            boolean common = isEnum || type.getKind() == Tree.Kind.INTERFACE || flags.contains(Modifier.STATIC);
            if (common && !constant && !(flags.contains(Modifier.FINAL) && field.getInitializer() instanceof LiteralTree)) shared = true;
        }
    }

    @Override public Void visitVariable(VariableTree variable, Void none) {
        super.visitVariable(variable, none);
        scopes.peek().add(variable.getName().toString());
        return null;
    }

    @Override public Void visitIdentifier(IdentifierTree used, Void none) {
        if (isFree(used)) names.add(used.getName().toString());
        return null;
    }

    /** A method is called like a variable without being one. */
    @Override public Void visitMethodInvocation(MethodInvocationTree call, Void none) {
        if (call.getMethodSelect() instanceof IdentifierTree method) names.add(method.getName().toString());
        return super.visitMethodInvocation(call, none);
    }

    @Override public Void visitAssignment(AssignmentTree set, Void none) {
        changes(set.getVariable());
        return super.visitAssignment(set, none);
    }

    @Override public Void visitCompoundAssignment(CompoundAssignmentTree set, Void none) {
        changes(set.getVariable());
        return super.visitCompoundAssignment(set, none);
    }

    @Override public Void visitUnary(UnaryTree operation, Void none) {
        changes(operation.getExpression());                                     // -n changes nothing, and to think so does no harm
        return super.visitUnary(operation, none);
    }

    private void changes(Tree variable) {
        if (variable instanceof IdentifierTree name && isFree(name)) assigned.add(name.getName().toString());
    }

    private boolean isFree(IdentifierTree name) {
        return scopes.stream().noneMatch(scope -> scope.contains(name.getName().toString()));
    }
}
