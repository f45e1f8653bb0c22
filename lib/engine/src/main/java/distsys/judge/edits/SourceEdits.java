package distsys.judge.edits;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import distsys.judge.edits.SourceEdit.Kind;
import distsys.judge.edits.SourceEdit.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.tools.DiagnosticCollector;

/**
 * Lists the mistakes that one small change can put into an answer: the wrong variable, half a
 * condition, a missing guard, bound or statement, and a statement in the wrong place. Most bugs in
 * published consensus code are of these kinds.
 */
public final class SourceEdits extends TreePathScanner<Void, Void> {

    /** The most characters that a description quotes. */
    private static final int QUOTED = 60;

    private final AnswerCode code;
    private final String text;
    private final boolean editsNestedClasses;
    private final Trees trees;
    private final CompilationUnitTree unit;
    private final List<SourceEdit> edits = new ArrayList<>();
    /** By type, the variables and calls without arguments that the current method reads. */
    private final Map<String, List<ExpressionTree>> values = new LinkedHashMap<>();
    /** The current one; null outside of all methods. */
    private MethodTree method;

    private SourceEdits(AnswerCode code, boolean editsNestedClasses, Trees trees,
            CompilationUnitTree unit) {
        this.code = code;
        this.editsNestedClasses = editsNestedClasses;
        this.trees = trees;
        this.unit = unit;
        text = code.text();
    }

    /**
     * All edits of the methods in the code's text, always in the same order. Their number is
     * quadratic in the length of a method.
     */
    public static List<SourceEdit> of(AnswerCode code, boolean editsNestedClasses) {
        try {
            JavacTask task = code.task(new HashMap<>(), new DiagnosticCollector<>());
            CompilationUnitTree unit = task.parse().iterator().next();
            task.analyze();
            var scanner = new SourceEdits(code, editsNestedClasses, Trees.instance(task), unit);
            scanner.scan(unit, null);
            return List.copyOf(scanner.edits);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override public Void visitClass(ClassTree type, Void unused) {
        boolean isTopLevel = getCurrentPath().getParentPath().getLeaf() == unit;
        boolean isEdited = isTopLevel ? start(type) < text.length()
                : editsNestedClasses && method == null;
        return isEdited ? super.visitClass(type, unused) : null;
    }

    @Override public Void visitMethod(MethodTree declared, Void unused) {
        // The compiler's own methods have no end.
        if (end(declared) < 0 || declared.getBody() == null) return null;
        method = declared;
        values.clear();
        scan(method.getBody(), unused);
        for (List<ExpressionTree> alike : values.values()) {
            List<String> choices = alike.stream().map(this::text).distinct().toList();
            for (ExpressionTree value : alike) {
                for (String other : choices) {
                    if (!other.equals(text(value))) replace(Kind.OTHER_VALUE, value, other);
                }
            }
        }
        method = null;
        return null;
    }

    @Override public Void visitIdentifier(IdentifierTree name, Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof VariableElement) noteValue(name);
        return null;
    }

    @Override public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        if (call.getArguments().isEmpty()) noteValue(call);
        if (text(call.getMethodSelect()).matches("Math\\.(min|max)")) {
            for (ExpressionTree argument : call.getArguments()) {
                boolean isCompound = argument instanceof BinaryTree
                        || argument.getKind() == Tree.Kind.CONDITIONAL_EXPRESSION;
                replace(Kind.NO_BOUND, call,
                        isCompound ? "(" + text(argument) + ")" : text(argument));
            }
        }
        return super.visitMethodInvocation(call, unused);
    }

    @Override public Void visitMemberReference(MemberReferenceTree named, Void unused) {
        if (text(named).matches("Math::(min|max)")) {
            replace(Kind.NO_BOUND, named, "(_, latest) -> latest");
        }
        return null;
    }

    @Override public Void visitBinary(BinaryTree operation, Void unused) {
        String left = text(operation.getLeftOperand()), right = text(operation.getRightOperand());
        switch (operation.getKind()) {
            case CONDITIONAL_AND, CONDITIONAL_OR ->
                    replace(Kind.HALF_A_CONDITION, operation, left, right);
            case PLUS, MINUS -> replace(Kind.HALF_A_SUM, operation, left, right);
            case EQUAL_TO -> replace(Kind.LOOSER_TEST, operation,
                    left + " <= " + right, left + " >= " + right);
            case NOT_EQUAL_TO -> replace(Kind.LOOSER_TEST, operation,
                    left + " < " + right, left + " > " + right);
            default -> { }
        }
        return super.visitBinary(operation, unused);
    }

    @Override public Void visitIf(IfTree choice, Void unused) {
        replace(Kind.ALWAYS, choice.getCondition(), "(true)");
        replace(Kind.NEVER, choice.getCondition(), "(false)");
        boolean leaves = text(choice.getThenStatement())
                .matches("(?s).*\\b(return|continue|break)\\b[^;]*;\\s*}?");
        if (leaves && choice.getElseStatement() == null) delete(choice);
        return super.visitIf(choice, unused);
    }

    @Override public Void visitExpressionStatement(ExpressionStatementTree statement, Void unused) {
        delete(statement);
        return super.visitExpressionStatement(statement, unused);
    }

    @Override public Void visitBlock(BlockTree block, Void unused) {
        List<? extends StatementTree> statements = block.getStatements();
        for (StatementTree moved : statements) {
            if (moved instanceof VariableTree) continue;
            for (StatementTree place : statements) {
                if (place != moved) move(moved, place);
            }
        }
        return super.visitBlock(block, unused);
    }

    private void noteValue(ExpressionTree value) {
        TreePath path = getCurrentPath();
        Tree parent = path.getParentPath().getLeaf();
        if (parent instanceof ExpressionStatementTree) return;
        if (parent instanceof AssignmentTree set && set.getVariable() == value) return;
        TypeMirror type = trees.getTypeMirror(path);
        if (type == null || type.getKind() == TypeKind.VOID) return;
        values.computeIfAbsent(type.toString(), _ -> new ArrayList<>()).add(value);
    }

    private void replace(Kind kind, Tree old, String... replacements) {
        for (String replacement : replacements) {
            add(kind, old, quoted(text(old)) + " becomes " + quoted(replacement),
                    new Span(start(old), end(old)), replacement);
        }
    }

    /** The only statement of an {@code if} takes the {@code if} with it. A whole case stays. */
    private void delete(StatementTree statement) {
        TreePath around = getCurrentPath().getParentPath();
        if (around.getLeaf() instanceof BlockTree) {
            replace(Kind.DELETED, statement, "");
        } else if (around.getLeaf() instanceof IfTree choice && choice.getElseStatement() == null
                && around.getParentPath().getLeaf() instanceof BlockTree) {
            replace(Kind.DELETED, choice, "");
        }
    }

    /** Moves a statement past another one of its block, in whichever direction that is. */
    private void move(StatementTree moved, StatementTree place) {
        if (end(moved) < 0 || end(place) < 0) return;       // a constructor's implied super()
        String what = quoted(text(moved)) + " moves past line " + line(place);
        String gap = "\n" + indentation(moved);
        if (start(place) < start(moved)) {
            String passed = text.substring(start(place), start(moved)).stripTrailing();
            add(Kind.EARLIER, moved, what,
                    new Span(start(place), end(moved)), text(moved) + gap + passed);
        } else {
            String passed = text.substring(end(moved), end(place)).stripLeading();
            add(Kind.LATER, moved, what,
                    new Span(start(moved), end(place)), passed + gap + text(moved));
        }
    }

    private String indentation(Tree statement) {
        int line = text.lastIndexOf('\n', start(statement)) + 1;
        return text.substring(line, start(statement)).replaceFirst("\\S.*", "");
    }

    private void add(Kind kind, Tree at, String what, Span place, String replacement) {
        if (method == null || end(at) < 0) return;
        edits.add(new SourceEdit(kind, line(at), what, place, replacement,
                method.getName().toString(),
                new Span(start(method.getBody()), end(method.getBody()))));
    }

    private static String quoted(String code) {
        String flat = code.replaceAll("\\s+", " ");
        return "`" + (flat.length() <= QUOTED ? flat : flat.substring(0, QUOTED) + "…") + "`";
    }

    private String text(Tree tree) {
        return end(tree) < 0 ? "" : text.substring(start(tree), end(tree));
    }

    private int line(Tree tree) {
        return (int) unit.getLineMap().getLineNumber(start(tree) + code.head().length());
    }

    private int start(Tree tree) {
        return (int) trees.getSourcePositions().getStartPosition(unit, tree) - code.head().length();
    }

    /** Negative for a tree that the compiler has added. */
    private int end(Tree tree) {
        return (int) trees.getSourcePositions().getEndPosition(unit, tree) - code.head().length();
    }
}
