package distsys.slips;

import static distsys.slips.TypedSnippet.name;
import static distsys.slips.TypedSnippet.simple;

import com.sun.source.tree.ArrayTypeTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseLabelTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.TypeParameterTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WildcardTree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Explains names that the compiler cannot find or may not use. */
record NameSlips(TypedSnippet code) {

    private static final Map<String, String> WORDS = table("""
            True: true
            False: false
            None nil NULL Null undefined: null
            self: this
            bool: boolean
            str string: String
            int64 uint64: long
            float64: double
            let val auto: var
            fmt console: log(…) in a node, or System.out.println(…)
            math: Math""");
    /** $1 and $2 are the first two arguments, and $* is all of them. */
    private static final Map<String, String> FUNCTIONS = table("""
            print println printf: log(text) in a node, or System.out.println($1)
            str: String.valueOf($1)
            max: Math.max($*)
            min: Math.min($*)
            abs: Math.abs($*)
            pow: Math.pow($*)
            round: Math.round($*)
            sum: $1.stream().mapToInt(n -> n).sum()
            sorted: $1.stream().sorted().toList()
            reversed: $1.reversed()
            any: $1.stream().anyMatch(x -> …)
            all: $1.stream().allMatch(x -> …)
            range enumerate zip: for (int i = 0; i < n; i++)
            isinstance: $1 instanceof $2
            append: $1.add($2)
            delete: $1.remove($2)
            list: new ArrayList<>($*)
            set: new TreeSet<>($*)
            dict: new TreeMap<>($*)
            panic: throw new IllegalStateException($*)
            sleep setTimeout: after(ms(100), message), which sets a timer""");
    /** Of the names on the right, the first that the type has is suggested. */
    private static final Map<String, String> METHODS = table("""
            append push add put insert set: add put
            extend update addAll: addAll putAll
            length len size count: size length
            contains has includes has_key containsKey: containsKey contains
            keys: keySet
            items entries: entrySet
            pop: removeLast remove
            popleft shift: removeFirst
            delete discard: remove
            index find: indexOf
            setdefault: putIfAbsent
            upper: toUpperCase
            lower: toLowerCase
            empty: isEmpty
            get: charAt contains
            randint randrange Intn: nextInt
            choice: pick
            millis Milliseconds: toMillis""");
    private static final List<String> COMMON_TYPES = List.of("String", "Integer", "Boolean", "Long", "Math", "System", "List", "ArrayList",
            "Map", "TreeMap", "HashMap", "Set", "TreeSet", "HashSet", "Duration", "NodeId", "Override", "Collections", "Optional");

    private static Map<String, String> table(String rows) {
        var table = new HashMap<String, String>();
        rows.lines().map(row -> row.split(": ", 2)).forEach(row -> Stream.of(row[0].split(" ")).forEach(key -> table.put(key, row[1])));
        return table;
    }

    /** Null if the error is of another kind, or we have no advice. */
    String advice(String error, Tree tree) {
        if (error.equals("doesnt.exist") && tree instanceof MemberSelectTree select) { // javac takes the a of a.b.c() for a package
            return select.getExpression() instanceof IdentifierTree first ? unqualified(first) : null;
        }
        if (!error.matches("cant\\.resolve.*|report\\.access|not\\.def\\.public.*|invalid\\.mref")) return null;
        return switch (tree) {
            case MemberSelectTree select -> member(select, select.getExpression());
            case MemberReferenceTree _ -> misspelled(name(tree), names(code.candidates(tree)));
            case IdentifierTree _ -> unqualified(tree);
            default -> null;
        };
    }

    private String unqualified(Tree tree) {
        String name = name(tree);
        MethodInvocationTree call = code.callOf(tree);
        Tree parent = code.parent(tree);
        var known = new ArrayList<>(code.candidates(tree));
        boolean isInClass = code.around(tree, ClassTree.class).size() > 1;
        code.imported().stream().filter(TypeElement.class::isInstance).forEach(known::add);
        for (ConstantCaseLabelTree label : code.around(tree, ConstantCaseLabelTree.class)) {
            if (!(label.getConstantExpression() instanceof MethodInvocationTree pattern)) continue;
            return "each field of a pattern needs a type: write case " + name(pattern) + pattern.getArguments().stream()
                    .map(field -> "var " + (field instanceof IdentifierTree ? field : "x")).collect(Collectors.joining(", ", "(", ")"));
        }
        boolean isType = known.stream().anyMatch(one -> one instanceof TypeElement && one.getSimpleName().contentEquals(name))
                || Character.isUpperCase(name.charAt(0)) && code.isInImportedPackage(name);
        // It is used as a type, so its own declaration is at fault.
        if (isType && (parent instanceof NewClassTree created && created.getIdentifier() == tree
                || parent instanceof VariableTree declared && declared.getType() == tree)) {
            return null;
        }
        if (isType && parent instanceof CaseLabelTree) return "to match a type, give it a variable: write case " + name + " it";
        if (isType && parent instanceof BinaryTree) return name + " is a type: test for it with instanceof " + name;
        if (isType) return "creating an object needs new: write new " + (call == null ? name + "()" : code.text(call));
        if (call == null && WORDS.containsKey(name)) return "Java has no " + name + ": write " + WORDS.get(name);
        if (call != null && (name.equals("len") || FUNCTIONS.containsKey(name))) {
            return "Java has no function " + name + ": write " + function(name, call.getArguments());
        }
        if (parent instanceof MemberSelectTree && name.equals("time")) {
            return "a node has no time package: write ms(100) for a duration, now() for the time, and after(ms(100), message) to wait";
        }
        if (parent instanceof AssignmentTree set && set.getVariable() == tree
                && (code.parent(set) instanceof MethodInvocationTree || code.parent(set) instanceof NewClassTree)) {
            return "Java has no named arguments: remove " + name + " =, and pass the values in order";
        }
        String parentheses = parentheses(tree, known);
        if (parentheses != null) return parentheses;
        String constant = call == null ? constant(tree, known) : null;
        if (constant != null) return constant;
        List<String> variables = code.all(VariableTree.class).filter(variable -> code.start(variable) < code.start(tree))
                .map(TypedSnippet::name).toList();
        if (variables.contains(name)) {
            return call != null ? name + " is a variable, not a method: remove the parentheses, or call one of its methods"
                    : name + " exists only in the block that declares it: declare it before that block, or make it a field";
        }
        for (Element outer : known) {
            if (outer instanceof TypeElement && names(ElementFilter.typesIn(outer.getEnclosedElements())).anyMatch(name::equals)) {
                return name + " is declared inside another type: write " + outer.getSimpleName() + "." + name;
            }
        }
        // Outside a class, an unknown name is more often from a cell that has not run.
        if (!isInClass) known.clear();
        if (isUsedAsType(tree)) return misspelled(name, Stream.concat(names(ElementFilter.typesIn(known)), COMMON_TYPES.stream()));
        String typo = misspelled(name, Stream.of(names(known), variables.stream(), COMMON_TYPES.stream()).flatMap(all -> all));
        if (typo != null || !isInClass) return typo;
        if (parent instanceof AssignmentTree set && set.getVariable() == tree) {
            return name + " is not declared: write var " + code.text(set) + ", or declare a field if it must outlast this call";
        }
        return names(ElementFilter.methodsIn(known)).filter(other -> call != null && other.length() > 3 && name.startsWith(other))
                .findFirst().map(other -> name + " is not defined: did you mean " + other + "?").orElse(null);
    }

    /** Whether only a type can stand here, so that the name of a variable or a method is no advice. */
    private boolean isUsedAsType(Tree tree) {
        return switch (code.parent(tree)) {
            case VariableTree declared -> declared.getType() == tree;
            case NewClassTree created -> created.getIdentifier() == tree;
            case NewArrayTree created -> created.getType() == tree;
            case TypeCastTree cast -> cast.getType() == tree;
            case InstanceOfTree test -> test.getExpression() != tree;
            case MethodTree _, ClassTree _, ArrayTypeTree _, ParameterizedTypeTree _, WildcardTree _, TypeParameterTree _ -> true;
            case DeconstructionPatternTree _ -> true;
            case MemberSelectTree select -> select.getIdentifier().contentEquals("class");
            case null, default -> false;
        };
    }

    /** An enum constant without its enum. If several enums have it, the type that it is assigned to or compared with decides. */
    private String constant(Tree tree, List<Element> known) {
        String name = name(tree);
        Tree other = switch (code.parent(tree)) {
            case AssignmentTree set -> set.getVariable();
            case BinaryTree test -> test.getLeftOperand() == tree ? test.getRightOperand() : test.getLeftOperand();
            default -> null;
        };
        return Stream.concat(Stream.ofNullable(code.types.asElement(code.type(other))), known.stream())
                .filter(type -> type.getKind() == ElementKind.ENUM).flatMap(type -> type.getEnclosedElements().stream())
                .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT && member.getSimpleName().contentEquals(name)).findFirst()
                .map(member -> name + " is an enum constant: write " + member.getEnclosingElement().getSimpleName() + "." + name)
                .orElse(null);
    }

    private String function(String name, List<? extends ExpressionTree> arguments) {
        String first = arguments.isEmpty() ? "…" : code.operand(arguments.getFirst());
        if (name.equals("len")) {
            TypeMirror type = code.type(arguments.isEmpty() ? null : arguments.getFirst());
            return first + (type.getKind() == TypeKind.ARRAY ? ".length" : code.is(type, String.class) ? ".length()" : ".size()");
        }
        if (name.matches("max|min") && arguments.size() == 1) return "Collections." + name + "(" + first + ")";
        return FUNCTIONS.get(name).replace("$1", first).replace("$2", arguments.size() < 2 ? "…" : code.text(arguments.get(1)))
                .replace("$*", code.text(arguments));
    }

    private String member(Tree tree, Tree receiver) {
        String name = name(tree), owner = code.text(receiver);
        TypeMirror type = code.type(receiver);
        if (type.getKind() == TypeKind.ARRAY) return owner + " is an array: write " + owner + ".length or " + owner + "[i]";
        if (type.getKind() != TypeKind.DECLARED) return null;
        MethodInvocationTree call = code.callOf(tree);
        List<Element> members = code.members(type);
        if (code.is(type, Record.class) && (name.matches("set[A-Z].*") || isAssigned(tree))) {
            return "a record cannot be changed: create another one with new " + simple(type) + "(…)";
        }
        if (call != null && names(ElementFilter.typesIn(members)).anyMatch(name::equals)) {
            return "creating an object needs new: write new " + code.text(call);
        }
        String parentheses = parentheses(tree, members);
        if (parentheses != null) return parentheses;
        if (names(members).anyMatch(name::equals)) return null;
        String lacks = simple(type) + " has no " + name + ": ";
        String arguments = "(" + (call == null ? "" : code.text(call.getArguments())) + ")";
        for (String other : (METHODS.getOrDefault(name, "") + " get" + name + " " + name.replaceFirst("^(get|is)", "")).split(" ")) {
            Optional<String> found = names(ElementFilter.methodsIn(members)).filter(other::equalsIgnoreCase).findFirst();
            if (found.isPresent()) return lacks + "write " + owner + "." + found.get() + arguments;
        }
        for (TypeMirror subtype : ((TypeElement) code.types.asElement(type)).getPermittedSubclasses()) {
            if (names(code.members(subtype)).noneMatch(name::equals)) continue;
            return lacks + "write if (" + owner + " instanceof " + simple(subtype) + " it), then use it." + name + "()";
        }
        if (code.is(type, Collection.class) && name.matches("map|filter|sorted|max|min|anyMatch|allMatch|toList")) {
            return lacks + "write " + owner + ".stream()." + name + arguments;
        }
        if (name.matches("copy|clone") && (code.is(type, Collection.class) || code.is(type, Map.class))) {
            return lacks + "write new " + TypeSlips.implementation(code, type) + "<>(" + owner + ")";
        }
        String typo = misspelled(name, names(members));
        if (typo != null) return typo;
        if (owner.equals("this")) return lacks + "declare it in the class first";
        if (simple(type).equals("Object")) return lacks + "test its type with instanceof, or declare it with a more specific type";
        List<String> offered = names(ElementFilter.methodsIn(members).stream().filter(m -> !m.getModifiers().contains(Modifier.PRIVATE))
                .toList()).filter(m -> !m.matches("equals|hashCode|toString|getClass|notify.*|wait|clone|finalize")).distinct().sorted()
                .toList();
        return offered.isEmpty() || offered.size() > 12 ? null : lacks + "its methods are " + String.join(", ", offered);
    }

    private boolean isAssigned(Tree tree) {
        return switch (code.parent(tree)) {
            case AssignmentTree set -> set.getVariable() == tree;
            case CompoundAssignmentTree set -> set.getVariable() == tree;
            case Tree other -> other.getKind().name().endsWith("CREMENT");
        };
    }

    private String parentheses(Tree tree, List<Element> known) {
        String name = name(tree);
        boolean isCalled = code.callOf(tree) != null;
        if (names(isCalled ? ElementFilter.fieldsIn(known) : ElementFilter.methodsIn(known)).noneMatch(name::equals)) return null;
        return isCalled ? name + " is a field: write " + code.text(tree) + " without parentheses"
                : name + " is a method: write " + code.text(tree) + "()";
    }

    private String misspelled(String name, Stream<String> known) {
        List<String> nearest = Spelling.nearest(name, known);
        if (nearest.isEmpty()) return null;
        return name + " is not defined: did you mean " + String.join(" or ", nearest) + "?"
                + (code.declaresUnused(nearest.getFirst()) ? " Or is that method's name misspelled where it is declared?" : "");
    }

    private static Stream<String> names(List<? extends Element> elements) {
        return elements.stream().map(element -> element.getSimpleName().toString()).filter(name -> !name.startsWith("$"));
    }
}
