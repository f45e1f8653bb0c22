package distsys.run.tape;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import distsys.run.tape.Recording.Range;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Makes an {@link Outline} with javac's parser.
 *
 * <p>javac drops the jumps of constants, which a parser cannot recognize, and adds jumps of its own. Equal counts prove a pairing only if
 * the two cannot cancel out. So lines with added jumps are marked as unclear, unless those are null or type tests, which no constant fits.
 */
final class OutlineScanner extends TreeScanner<Void, Void> {

    /** What makes a compilation unit of a member, a file, a statement or an expression. */
    private static final String[][] WRAPPERS = {{"class $ {", "\n;}"}, {"", ""}, {"class $ {{", "\n;}}"}, {"class $ { int $ = ", "\n;}"}};
    private static final Map<Tree.Kind, String> OPERATORS = Map.of(Tree.Kind.EQUAL_TO, "==", Tree.Kind.NOT_EQUAL_TO, "!=",
            Tree.Kind.LESS_THAN, "<", Tree.Kind.LESS_THAN_EQUAL, "<=", Tree.Kind.GREATER_THAN, ">", Tree.Kind.GREATER_THAN_EQUAL, ">=");

    private final Outline outline = new Outline();
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final int prefix;
    private Outline.Body body = new Outline.Body("");
    private Tree statement;
    private String className = "";

    private OutlineScanner(CompilationUnitTree unit, SourcePositions positions, int prefix) {
        this.unit = unit;
        this.positions = positions;
        this.prefix = prefix;
        statement = unit;
    }

    static Outline parse(String text) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) return new Outline();
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            for (String[] wrapper : WRAPPERS) {
                var file = SimpleJavaFileObject.forSource(URI.create("string:///Cell.java"), wrapper[0] + text + wrapper[1]);
                var problems = new DiagnosticCollector<JavaFileObject>();
                var task = (JavacTask) compiler.getTask(null, files, problems, List.of("-proc:none"), null, List.of(file));
                CompilationUnitTree unit = task.parse().iterator().next();
                if (problems.getDiagnostics().stream().anyMatch(problem -> problem.getKind() == Diagnostic.Kind.ERROR)) continue;
                var scanner = new OutlineScanner(unit, Trees.instance(task).getSourcePositions(), wrapper[0].length());
                scanner.scan(unit, null);
                return scanner.outline;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Outline();
    }

    @Override public Void scan(Tree tree, Void none) {
        if (tree == null) return null;
        Tree outer = statement;
        if (tree instanceof StatementTree || tree instanceof CaseTree) statement = tree;
        if (tree instanceof ExpressionTree expression && needsJump(expression)) condition(expression, null, null);
        else tree.accept(this, none);
        statement = outer;
        return null;
    }

    @Override public Void visitClass(ClassTree tree, Void none) {
        String outer = className;
        className = tree.getSimpleName().toString();
        inside("<init>", tree.getMembers());
        className = outer;
        return null;
    }

    @Override public Void visitMethod(MethodTree tree, Void none) {
        if (tree.getBody() == null) return null;
        boolean isConstructor = tree.getReturnType() == null;
        String name = tree.getName().toString();
        var method = new Recording.Method(isConstructor ? className : name, first(isConstructor ? tree : tree.getReturnType()), last(tree));
        outline.methods.add(method);
        if (isConstructor) outline.constructors.add(method);
        return inside(name, List.of(tree.getBody()));
    }

    @Override public Void visitLambdaExpression(LambdaExpressionTree tree, Void none) {
        statement = tree;
        return inside(Outline.LAMBDA, List.of(tree.getBody()));
    }

    private Void inside(String name, List<? extends Tree> code) {
        Outline.Body outer = body;
        body = new Outline.Body(name);
        outline.bodies.add(body);
        scan(code, null);
        body = outer;
        return null;
    }

    @Override public Void visitIf(IfTree tree, Void none) {
        return branch(tree.getCondition(), tree.getThenStatement(), tree.getElseStatement());
    }

    @Override public Void visitConditionalExpression(ConditionalExpressionTree tree, Void none) {
        return branch(tree.getCondition(), tree.getTrueExpression(), tree.getFalseExpression());
    }

    private Void branch(ExpressionTree condition, Tree then, Tree otherwise) {
        condition(condition, then, otherwise);
        scan(then, null);
        return scan(otherwise, null);
    }

    @Override public Void visitWhileLoop(WhileLoopTree tree, Void none) {
        condition(tree.getCondition(), null, null);
        return scan(tree.getStatement(), none);
    }

    @Override public Void visitDoWhileLoop(DoWhileLoopTree tree, Void none) {
        scan(tree.getStatement(), none);
        statement = tree.getCondition();
        condition(tree.getCondition(), null, null);
        return null;
    }

    @Override public Void visitForLoop(ForLoopTree tree, Void none) {
        scan(tree.getInitializer(), none);
        condition(tree.getCondition(), null, null);
        scan(tree.getStatement(), none);
        return scan(tree.getUpdate(), none);
    }

    @Override public Void visitEnhancedForLoop(EnhancedForLoopTree tree, Void none) {
        scan(tree.getExpression(), none);
        add(tree.getExpression(), Operand.HIDDEN);
        return scan(tree.getStatement(), none);
    }

    @Override public Void visitAssert(AssertTree tree, Void none) {
        condition(tree.getCondition(), null, null);
        return scan(tree.getDetail(), none);
    }

    @Override public Void visitSwitch(SwitchTree tree, Void none) {
        selector(tree.getExpression(), tree.getCases());
        return super.visitSwitch(tree, none);
    }

    @Override public Void visitSwitchExpression(SwitchExpressionTree tree, Void none) {
        selector(tree.getExpression(), tree.getCases());
        return super.visitSwitchExpression(tree, none);
    }

    /** A switch over strings calls {@code equals}, and a named constant may be a string. */
    private void selector(Tree selector, List<? extends CaseTree> cases) {
        cover(selector);
        for (CaseTree each : cases) {
            for (Tree label : each.getExpressions()) if (label.getKind() != Tree.Kind.INT_LITERAL) unclear(statement, selector);
        }
    }

    @Override public Void visitCase(CaseTree tree, Void none) {
        tree.getLabels().forEach(this::cover);
        condition(tree.getGuard(), tree.getBody(), null);
        return tree.getBody() == null ? scan(tree.getStatements(), none) : scan(tree.getBody(), none);
    }

    /** A finally block is compiled once for each way out, and resources are tested for null. */
    @Override public Void visitTry(TryTree tree, Void none) {
        if (tree.getFinallyBlock() != null) unclear(tree.getFinallyBlock(), tree);
        if (!tree.getResources().isEmpty()) body.jumping.set(first(tree), last(tree) + 1);
        return super.visitTry(tree, none);
    }

    private void condition(ExpressionTree tree, Tree then, Tree otherwise) {
        if (tree == null || bare(tree) instanceof LiteralTree literal && Boolean.TRUE.equals(literal.getValue()) && then == null) return;
        split(tree, new Operand.Condition(range(bare(tree)), range(then), range(otherwise)), true, false);
    }

    private void split(ExpressionTree tree, Operand.Condition whole, Boolean ifTrue, Boolean ifFalse) {
        ExpressionTree core = bare(tree);
        boolean negated = false;
        while (core.getKind() == Tree.Kind.LOGICAL_COMPLEMENT) {
            core = bare(((UnaryTree) core).getExpression());
            negated = !negated;
        }
        if (core instanceof BinaryTree both && isJunction(both)) {
            Boolean yes = negated ? ifFalse : ifTrue, no = negated ? ifTrue : ifFalse;
            boolean isAnd = both.getKind() == Tree.Kind.CONDITIONAL_AND;
            split(both.getLeftOperand(), whole, isAnd ? null : yes, isAnd ? no : null);
            split(both.getRightOperand(), whole, yes, no);
            return;
        }
        core.accept(this, null);
        if (hasBranches(core) || core instanceof LiteralTree) unclear(statement, core);
        String operator = OPERATORS.getOrDefault(core.getKind(), "");
        add(tree, new Operand(range(bare(tree)), operator, operands(core), negated, whole, ifTrue, ifFalse));
    }

    private static char operands(ExpressionTree core) {
        if (core instanceof InstanceOfTree) return ProbeTable.INSTANCE;
        if (!(core instanceof BinaryTree comparison) || !OPERATORS.containsKey(core.getKind())) return 'I';
        ExpressionTree right = bare(comparison.getRightOperand());
        if (right.getKind() == Tree.Kind.NULL_LITERAL) return ProbeTable.NULL;
        for (ExpressionTree side : List.of(bare(comparison.getLeftOperand()), right)) {
            if (side.getKind() == Tree.Kind.CHAR_LITERAL) return 'C';
            if (side.getKind() == Tree.Kind.BOOLEAN_LITERAL || needsJump(side)) return 'Z';
        }
        boolean hidesType = Set.of(Tree.Kind.AND, Tree.Kind.OR, Tree.Kind.XOR, Tree.Kind.ASSIGNMENT).contains(right.getKind());
        return hidesType || hasBranches(right) ? ProbeTable.BYTE_OR_BOOLEAN : 'I';
    }

    private void add(Tree tree, Operand operand) {
        cover(tree);
        body.operands.add(new Outline.Placed(first(tree), operand));
    }

    private void cover(Tree tree) {
        int first = first(statement), end = Math.max(first, last(tree)) + 1;
        body.jumping.set(first, end);
        body.continued.set(first + 1, end);
    }

    private void unclear(Tree from, Tree to) {
        body.jumping.set(first(from), last(to) + 1);
        body.unclear.set(first(from), last(to) + 1);
    }

    /** Whether javac needs a jump even where this is only a value. */
    private static boolean needsJump(ExpressionTree tree) {
        return isJunction(tree) || OPERATORS.containsKey(tree.getKind()) || tree.getKind() == Tree.Kind.LOGICAL_COMPLEMENT
                || tree instanceof InstanceOfTree test && test.getPattern() != null;
    }

    private static boolean hasBranches(ExpressionTree tree) {
        return tree instanceof ConditionalExpressionTree || tree instanceof SwitchExpressionTree
                || tree instanceof TypeCastTree cast && hasBranches(bare(cast.getExpression()));
    }

    private static boolean isJunction(Tree tree) {
        return tree.getKind() == Tree.Kind.CONDITIONAL_AND || tree.getKind() == Tree.Kind.CONDITIONAL_OR;
    }

    private static ExpressionTree bare(ExpressionTree tree) {
        return tree instanceof ParenthesizedTree inner ? bare(inner.getExpression()) : tree;
    }

    private Range range(Tree tree) {
        if (tree == null) return null;
        return new Range((int) positions.getStartPosition(unit, tree) - prefix, (int) positions.getEndPosition(unit, tree) - prefix);
    }

    private int first(Tree tree) {
        return (int) unit.getLineMap().getLineNumber(Math.max(0, positions.getStartPosition(unit, tree)));
    }

    private int last(Tree tree) {
        return (int) unit.getLineMap().getLineNumber(Math.max(0, positions.getEndPosition(unit, tree) - 1));
    }
}
