package distsys.slips;

import static distsys.slips.TypedSnippet.name;
import static distsys.slips.TypedSnippet.simple;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.PatternTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Explains values of the wrong type in assignments, conditions, calls and operators. */
record TypeSlips(TypedSnippet code) {

    /** Null if the error is of another kind, or we have no advice. */
    String advice(String error, Tree tree) {
        TypeMirror type = code.type(tree);
        return switch (error) {
            case "prob.found.req" -> mismatch(tree);
            case "cant.apply.symbol", "cant.apply.symbols", "cant.apply.diamond.1" ->
                    arguments(code.callOf(tree) == null ? tree : code.callOf(tree));
            case "array.req.but.found" -> code.around(tree, ArrayAccessTree.class).stream().findFirst().map(this::indexed).orElse(null);
            case "operator.cant.be.applied", "operator.cant.be.applied.1", "incomparable.types" -> operator(tree);
            case "cant.deref" -> tree instanceof MemberSelectTree select ? primitive(select) : null;
            case "type.found.req" -> tree instanceof PrimitiveTypeTree primitive ? "a type between < and > must be a class: write "
                    + code.types.boxedClass(code.types.getPrimitiveType(primitive.getPrimitiveTypeKind())).getSimpleName() : null;
            case "foreach.not.applicable.to.type" -> "for cannot loop over " + simple(type) + ": write " + (isNumber(type)
                    ? "for (int i = 0; i < " + code.text(tree) + "; i++)" : code.text(tree) + (code.is(type, Map.class)
                    ? ".keySet(), .values() or .entrySet()" : code.is(type, String.class) ? ".toCharArray()" : ".toList()"));
            case "abstract.cant.be.instantiated" -> tree instanceof NewClassTree creation ? abstractType(creation) : null;
            case "unexpected.type" -> unassignable(tree);
            case "illegal.initializer.for.type" -> "braces create only arrays: write List.of(…), new ArrayList<>() or new TreeMap<>()";
            case "void.not.allowed.here", "illegal.ref.to.void" -> "this call returns nothing: make it a statement of its own";
            default -> null;
        };
    }

    static String implementation(TypedSnippet code, TypeMirror type) {
        if (code.is(type, Map.class)) return "TreeMap";
        return code.is(type, Set.class) ? "TreeSet" : code.is(type, Queue.class) ? "ArrayDeque" : "ArrayList";
    }

    private String abstractType(NewClassTree creation) {
        Tree named = creation.getIdentifier() instanceof ParameterizedTypeTree generic ? generic.getType() : creation.getIdentifier();
        TypeMirror type = code.type(named);
        return code.text(named) + " is abstract: " + (code.is(type, Collection.class) || code.is(type, Map.class)
                ? "write new " + implementation(code, type) + "<>()" : "create one of the records or classes that implement it");
    }

    private String unassignable(Tree tree) {
        if (!(tree instanceof MethodInvocationTree call && call.getMethodSelect() instanceof MemberSelectTree select)) {
            return "only a variable can be assigned: to compare, write ==";
        }
        TypeMirror owner = code.type(select.getExpression());
        String problem = "the result of a call cannot be assigned: ";
        if (code.parent(code.parent(tree)) instanceof ParenthesizedTree) return problem + "to compare, write ==";
        if (code.is(owner, Record.class)) return "a record cannot be changed: create another one with new " + simple(owner) + "(…)";
        return problem + "write " + code.text(select.getExpression()) + (code.is(owner, Map.class) ? ".put(" : ".set(")
                + code.text(call.getArguments()) + ", newValue)";
    }

    private String primitive(MemberSelectTree select) {
        String value = code.text(select.getExpression());
        return value + " has the type " + simple(code.type(select.getExpression())) + ", which has no methods: " + switch (name(select)) {
            case "equals" -> "compare it with ==";
            case "compareTo" -> "compare it with < or >";
            case "toString" -> "write String.valueOf(" + value + ")";
            default -> "use the value itself";
        };
    }

    private String indexed(ArrayAccessTree access) {
        TypeMirror type = code.type(access.getExpression());
        String index = code.text(access.getIndex()), start = "[ ] works only on arrays: write " + code.text(access.getExpression());
        String write = start + (code.is(type, Map.class) ? ".put(" : ".set(") + index + ", ";
        Tree parent = code.parent(access);
        if (parent instanceof AssignmentTree set && set.getVariable() == access) return write + code.text(set.getExpression()) + ")";
        if (parent instanceof CompoundAssignmentTree set && set.getVariable() == access || parent.getKind().name().endsWith("CREMENT")) {
            return write + "newValue), and read the old value with get(" + index + ")";
        }
        return start + (code.is(type, String.class) ? ".charAt(" + index + ")" : index.equals("-1") ? ".getLast()" : ".get(" + index + ")");
    }

    private String mismatch(Tree tree) {
        Tree parent = code.parent(tree);
        if (parent instanceof ArrayAccessTree access && code.type(access.getExpression()).getKind() != TypeKind.ARRAY) {
            return indexed(access);
        }
        if (!code.around(tree, PatternTree.class).isEmpty()) {
            return code.around(parent, DeconstructionPatternTree.class).stream().findFirst().map(new StructureSlips(code)::fields)
                    .orElse("the value can never have this type: remove the case, or make the record implement the value's interface");
        }
        if (tree instanceof LambdaExpressionTree lambda && parent instanceof MethodInvocationTree call) return lambda(call, lambda);
        if (parent instanceof LambdaExpressionTree lambda && code.parent(lambda) instanceof MethodInvocationTree call) {
            return lambda(call, lambda);
        }
        if (parent instanceof MethodInvocationTree || parent instanceof NewClassTree) return arguments(parent);
        if (parent instanceof EnhancedForLoopTree loop) {
            return "the elements have another type: write for (var " + name(loop.getVariable()) + " : " + code.text(tree) + ")";
        }
        TypeMirror wanted = wanted(tree);
        if (wanted == null) return null;
        if (wanted.getKind() == TypeKind.VOID) return "a void method returns no value: write return; (a node replies with send)";
        if (tree instanceof ReturnTree) return "this method must return a value of type " + simple(wanted) + ": add it after return";
        Tree value = tree instanceof ParenthesizedTree inner ? inner.getExpression() : tree;
        if (value instanceof AssignmentTree && wanted.getKind() == TypeKind.BOOLEAN) return "= assigns: to compare, write ==";
        if (code.type(value).getKind() == TypeKind.NONE) return null;
        String fix = conversion(value, wanted);
        return needs(value, wanted) + (fix == null ? "change the value or the declared type" : fix);
    }

    private String lambda(MethodInvocationTree call, LambdaExpressionTree lambda) {
        String name = name(call);
        return switch (name) {
            case "after" -> "a timer delivers a message, not a function: pass a record to after, and handle it when it arrives";
            case "filter", "removeIf", "anyMatch", "allMatch", "noneMatch" -> name + " needs a test of one element, as in x -> x > 0";
            case "sort", "sorted", "max", "min" -> name + " needs a comparator, which returns an int: write Comparator.comparing("
                    + (lambda.getParameters().size() == 1 ? code.text(lambda) : "x -> …") + ")";
            case "forEach" -> "forEach takes (key, value) -> { … } on a map, and x -> { … } on a list or set, and returns nothing";
            case "merge" -> "merge needs a function of two values: write (old, added) -> …";
            case "computeIfAbsent" -> "computeIfAbsent needs a function from the key to its value: write key -> …";
            default -> null;
        };
    }

    private TypeMirror wanted(Tree tree) {
        Tree parent = tree instanceof ReturnTree ? tree : code.parent(tree);
        TypeMirror condition = code.types.getPrimitiveType(TypeKind.BOOLEAN);
        return switch (parent) {
            case ParenthesizedTree _ -> wanted(parent);
            case VariableTree variable -> code.type(variable.getType());
            case AssignmentTree set -> code.type(set.getVariable());
            case TypeCastTree cast -> code.type(cast.getType());
            case ArrayAccessTree _ -> code.types.getPrimitiveType(TypeKind.INT);
            case ConditionalExpressionTree choice -> choice.getCondition() == tree ? condition : wanted(parent);
            case IfTree _, WhileLoopTree _, ForLoopTree _, AssertTree _ -> condition;
            case ReturnTree _ when code.around(tree, LambdaExpressionTree.class).isEmpty() ->
                    code.type(code.around(tree, MethodTree.class).getFirst().getReturnType());
            default -> null;
        };
    }

    private String needs(Tree value, TypeMirror wanted) {
        return "expected " + simple(wanted) + ", found " + simple(code.type(value)).replace("<nulltype>", "null") + ": ";
    }

    private String conversion(Tree value, TypeMirror wanted) {
        TypeMirror found = code.type(value);
        String text = code.text(value), operand = code.operand(value);
        if (found.getKind() == TypeKind.VOID) return "this call returns nothing, so make it a statement of its own";
        if (found.getKind() == TypeKind.NULL && wanted.getKind().isPrimitive()) {
            return "to allow null, declare it as " + code.types.boxedClass((PrimitiveType) wanted).getSimpleName();
        }
        if (wanted.getKind() == TypeKind.BOOLEAN) return "write " + condition(value, true);
        if (code.is(wanted, Duration.class) && isNumber(found)) {
            return "write ms(" + (found.getKind() == TypeKind.DOUBLE ? "(long) " + operand : text) + ")";
        }
        if (simple(found).startsWith("Optional")) return "write " + operand + ".orElse(…), with the value to use if it is empty";
        if (simple(wanted).startsWith("Optional")) return "write Optional.of(" + text + ")";
        if (code.is(wanted, String.class)) return "write String.valueOf(" + text + ")";
        if (code.is(wanted, NodeId.class) && isNumber(found)) return "write members().get(" + text + ")";
        if (isNumber(wanted)) {
            String cast = "(" + simple(wanted).replace("Integer", "int").toLowerCase(Locale.ROOT) + ") ";
            if (code.is(found, Duration.class)) return "write " + (cast.contains("int") ? cast : "") + operand + ".toMillis()";
            if (code.is(found, String.class)) return "write a number, or convert it with Integer.parseInt(" + text + ")";
            if (code.is(found, NodeId.class)) return "use the type NodeId, or write members().indexOf(" + text + ") for its number";
            if (found.getKind() == TypeKind.BOOLEAN) return "write " + operand + " ? 1 : 0";
            if (code.is(found, Number.class)) return "write " + operand + "." + cast.replaceAll("\\W", "") + "Value()";
            if (isNumber(found)) return "write " + cast + operand + ", or use " + simple(found) + " on both sides";
        }
        if (code.is(wanted, Collection.class) && code.is(found, Stream.class)) return "add .toList()";
        if (code.is(wanted, Collection.class) && code.is(found, Collection.class)
                && !code.types.isSubtype(code.types.erasure(found), code.types.erasure(wanted))) {
            return "write new " + implementation(code, wanted) + "<>(" + (value instanceof NewClassTree ? "" : text) + ")";
        }
        boolean isWider = found.getKind() == TypeKind.DECLARED && code.types.isAssignable(wanted, found);
        return isWider ? "if you are sure of its type, write (" + simple(wanted) + ") " + operand : null;
    }

    /** The test that Python would make of this value, or its negation. */
    private String condition(Tree value, boolean holds) {
        TypeMirror type = code.type(value);
        if (value instanceof LiteralTree && isNumber(type)) return "true or false";
        if (Stream.of(Collection.class, Map.class, String.class, Optional.class).anyMatch(kind -> code.is(type, kind))) {
            return (holds ? "!" : "") + code.operand(value) + ".isEmpty()";
        }
        return code.operand(value) + (holds ? " != " : " == ") + (type.getKind().isPrimitive() ? "0" : "null");
    }

    private String arguments(Tree tree) {
        if (tree instanceof NewClassTree creation) {
            TypeMirror owner = code.type(creation.getIdentifier());
            return arguments(creation.getArguments(), owner, ElementFilter.constructorsIn(code.members(owner)));
        }
        if (!(tree instanceof MethodInvocationTree call)) return null;
        for (Tree argument : call.getArguments()) if (argument instanceof LambdaExpressionTree lambda) return lambda(call, lambda);
        Tree method = call.getMethodSelect();
        TypeMirror owner = code.type(method instanceof MemberSelectTree select ? select.getExpression()
                : code.around(tree, ClassTree.class).getFirst());
        if (code.is(owner, Map.class) && name(call).equals("get") && call.getArguments().size() == 2) {
            return "get takes only the key: write getOrDefault(" + code.text(call.getArguments()) + ")";
        }
        if (code.is(owner, List.class) && name(call).equals("sort") && call.getArguments().isEmpty()) {
            return "sort needs an order: write sort(Comparator.naturalOrder())";
        }
        return arguments(call.getArguments(), owner, ElementFilter.methodsIn(code.candidates(method)).stream()
                .filter(one -> one.getSimpleName().contentEquals(name(call))).toList());
    }

    private String arguments(List<? extends ExpressionTree> given, TypeMirror owner, List<ExecutableElement> overloads) {
        if (overloads.isEmpty()) return null;
        for (ExecutableElement method : overloads) {
            List<? extends TypeMirror> wanted = code.asMember(method, owner).getParameterTypes();
            if (wanted.size() != given.size()) continue;
            for (int i = 0; i < given.size(); i++) {
                if (fits(given.get(i), wanted.get(i))) continue;
                if (given.size() == 2 && fits(given.get(0), wanted.get(1)) && fits(given.get(1), wanted.get(0))) {
                    return "the arguments are in the wrong order: write (" + code.text(given.reversed()) + ")";
                }
                String fix = conversion(given.get(i), wanted.get(i));
                if (fix != null) return "in " + code.signature(method, owner) + ", " + needs(given.get(i), wanted.get(i)) + fix;
            }
        }
        return "the arguments (" + code.text(given) + ") don't fit: call it as "
                + overloads.stream().map(method -> code.signature(method, owner)).distinct().sorted().collect(Collectors.joining(" or "));
    }

    private boolean fits(Tree value, TypeMirror wanted) {
        return code.type(value).getKind() != TypeKind.NONE && code.types.isAssignable(code.type(value), code.types.erasure(wanted));
    }

    private String operator(Tree tree) {
        return switch (tree) {
            case UnaryTree not when tree.getKind() == Tree.Kind.LOGICAL_COMPLEMENT -> "! works only on booleans: write "
                    + (code.parent(not) instanceof InstanceOfTree test ? "!(" + code.text(test).substring(1) + ")"
                            : condition(not.getExpression(), false));
            case BinaryTree binary -> operator(tree.getKind().name(), binary.getLeftOperand(), binary.getRightOperand(), "");
            case CompoundAssignmentTree set -> operator(tree.getKind().name().replace("_ASSIGNMENT", ""), set.getVariable(),
                    set.getExpression(), code.text(set.getVariable()) + " = ");
            default -> null;
        };
    }

    private String operator(String kind, Tree left, Tree right, String assignment) {
        TypeMirror first = code.type(left), second = code.type(right);
        if (kind.startsWith("CONDITIONAL")) {
            return "&& and || work only on booleans: write " + condition(simple(first).equalsIgnoreCase("boolean") ? right : left, true);
        }
        if (second.getKind() == TypeKind.NULL) {
            return "a value of type " + simple(first) + " is never null: remove the test, or declare it with a class such as Integer";
        }
        if (left instanceof BinaryTree chain && first.getKind() == TypeKind.BOOLEAN && isNumber(second)) {
            return "comparisons cannot be chained: write " + code.text(left) + " && " + code.text(chain.getRightOperand())
                    + code.text(code.parent(left)).substring(code.text(left).length());
        }
        String problem = "this operator does not work on " + simple(first) + " and " + simple(second) + ": ";
        boolean isTime = code.is(first, Duration.class) || code.is(second, Duration.class);
        String a = isTime && isNumber(first) ? "ms(" + code.text(left) + ")" : code.operand(left);
        String b = isTime && isNumber(second) ? "ms(" + code.text(right) + ")" : code.text(right);
        if (kind.contains("THAN") && (isTime || code.is(first, Comparable.class) && code.types.isSameType(first, second))) {
            return problem + "write " + a + ".compareTo(" + b + ") " + (kind.startsWith("LESS") ? "<" : ">")
                    + (kind.endsWith("EQUAL") ? "= 0" : " 0");
        }
        if (isTime) {
            return problem + "write " + assignment + switch (kind) {
                case "PLUS", "MINUS" -> a + "." + kind.toLowerCase(Locale.ROOT) + "(" + b + ")";
                case "MULTIPLY" -> (isNumber(first) ? b : a) + ".multipliedBy(" + code.text(isNumber(first) ? left : right) + ")";
                case "DIVIDE" -> a + ".dividedBy(" + code.text(right) + ")";
                default -> (kind.startsWith("NOT") ? "!" : "") + a + ".equals(" + b + ")";
            };
        }
        if (code.is(first, Collection.class)) {
            String method = kind.equals("MINUS") ? ".remove" : kind.equals("AND") ? ".retain" : ".add";
            return problem + "write " + a + (!kind.matches("PLUS|MINUS|AND|OR") ? ".size() for the number of elements"
                    : method + (code.is(second, Collection.class) ? "All(" : "(") + b + "), which changes " + a);
        }
        if (code.is(first, String.class) && kind.matches("MULTIPLY|REMAINDER")) {
            return problem + "write " + a + (kind.equals("MULTIPLY") ? ".repeat(" : ".formatted(") + b + ")";
        }
        String fix = code.types.isSameType(first, second) ? null : conversion(right, first);
        return problem + (fix == null ? "apply it to numbers, such as fields of these values" : "on its right, " + fix);
    }

    private boolean isNumber(TypeMirror type) {
        return type.getKind().isPrimitive() && type.getKind() != TypeKind.BOOLEAN || code.is(type, Number.class);
    }
}
