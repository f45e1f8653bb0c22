package distsys.slips;

import static distsys.slips.TypedSnippet.name;
import static distsys.slips.TypedSnippet.simple;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Explains mistakes in declarations, overrides, switches and control flow. */
record StructureSlips(TypedSnippet code) {

    /** Null if the error is of another kind, or we have no advice. */
    String advice(String error, Tree tree) {
        String name = name(tree);
        return switch (error) {
            case "not.exhaustive", "not.exhaustive.statement" -> switch (tree) {
                case SwitchTree choice -> missingCases(choice.getExpression(), choice.getCases());
                case SwitchExpressionTree choice -> missingCases(choice.getExpression(), choice.getCases());
                default -> null;
            };
            case "incorrect.number.of.nested.patterns" -> tree instanceof DeconstructionPatternTree pattern ? fields(pattern) : null;
            case "pattern.expected" -> "to match a type, give it a variable: write case " + code.text(tree) + " it";
            case "pattern.dominated", "duplicate.case.label" -> "an earlier case already matches this: move this one up, or remove it";
            case "switch.mixing.case.types" -> "a switch cannot mix colons and arrows: write -> after every case";
            case "flows.through.to.pattern", "flows.through.from.pattern" -> "give each pattern its own case, with -> instead of a colon";
            case "unreported.exception.need.to.catch.or.throw" -> name.matches("sleep|wait")
                    ? "a node never waits: use after(ms(100), message), and continue when the message arrives."
                            + " Outside a node, catch InterruptedException"
                    : tree instanceof ThrowTree ? "this exception is checked: throw new IllegalStateException(…) instead" : null;
            case "does.not.override.abstract" -> unimplemented(code.around(tree, ClassTree.class).getFirst());
            case "method.does.not.override.superclass", "override.weaker.access", "override.incompatible.ret", "override.static",
                    "override.meth.doesnt.throw", "name.clash.same.erasure.no.override" -> override(tree);
            case "override.meth" -> "the superclass already has a method " + name + " that cannot be overridden: rename yours";
            case "missing.ret.stmt" -> "the method can get here without a result: add a return statement for the remaining cases";
            case "unreachable.stmt" -> tree instanceof ThrowTree && code.text(tree).contains("\"not written yet\"")
                    ? "this line was only a placeholder for your code: delete it"
                    : "this line can never run: remove the return, throw or endless loop before it, or move the line up";
            case "var.might.not.have.been.initialized", "var.not.initialized.in.default.constructor" ->
                    name.isEmpty() ? null : name + " may have no value yet: give it one where you declare it, with " + name + " = …";
            case "already.defined" -> name.isEmpty() ? null : name + " is already declared: choose another name"
                    + (code.parent(tree) instanceof BlockTree ? ", or leave out the type to assign to it" : "");
            case "cant.ref.non.effectively.final.var" ->
                    name + " changes, so a lambda or guard cannot use it: write a for loop instead, or copy it into a new variable";
            case "cant.assign.val.to.var" -> code.element(tree) instanceof Element field
                    && field.getEnclosingElement().getKind() == ElementKind.RECORD
                    ? "a record cannot be changed: create another one with new " + field.getEnclosingElement().getSimpleName() + "(…)"
                    : name + " is final: remove final from its declaration, or use another variable";
            case "non-static.cant.be.ref" -> (name.isEmpty() ? "this" : name) + " needs an object: " + (tree instanceof MemberSelectTree
                    ? "put a variable before the dot, not the class's name" : "remove static from this method, or pass the value in");
            case "cant.infer.local.var.type" -> "var cannot infer a type here: write the type instead, such as int or List<String>";
            case "break.outside.switch.loop", "cont.outside.loop" -> "there is no loop here: write return; to leave a method or lambda";
            case "no.intf.expected" -> "this is an interface: write implements instead of extends";
            case "intf.expected.here" -> "this is a class: write extends instead of implements";
            case "missing.meth.body.or.decl.abstract" -> "this method has no body: replace the semicolon with { … }";
            case "generic.array.creation" -> "an array cannot hold a generic type: use a List instead";
            default -> null;
        };
    }

    String fields(DeconstructionPatternTree pattern) {
        return "a pattern lists all of the record's fields, in order: write " + pattern(code.type(pattern.getDeconstructor()));
    }

    private String pattern(TypeMirror type) {
        var element = (TypeElement) code.types.asElement(type);
        return element.getSimpleName() + (element.getKind() != ElementKind.RECORD ? " it" : element.getRecordComponents().stream()
                .map(field -> simple(field.asType()) + " " + field.getSimpleName()).collect(Collectors.joining(", ", "(", ")")));
    }

    private String missingCases(Tree selector, List<? extends CaseTree> cases) {
        var covered = new HashSet<Element>();
        cases.stream().filter(one -> one.getGuard() == null).flatMap(one -> one.getLabels().stream()).forEach(label -> {
            if (label instanceof PatternCaseLabelTree match) covered.add(code.types.asElement(code.type(match.getPattern())));
            if (label instanceof ConstantCaseLabelTree constant) covered.add(code.element(constant.getConstantExpression()));
        });
        TypeMirror type = code.type(selector);
        List<String> missing = uncovered(type, covered).distinct().toList();
        boolean isOpen = missing.isEmpty() || missing.equals(List.of(pattern(type)));
        return "this switch misses some values: add " + (isOpen ? "default" : "case " + String.join(" -> … and case ", missing)) + " -> …"
                + (cases.stream().anyMatch(one -> one.getGuard() != null) ? " (a case with when does not count)" : "");
    }

    private Stream<String> uncovered(TypeMirror type, Set<Element> covered) {
        if (!(code.types.asElement(type) instanceof TypeElement element) || covered.contains(element)) return Stream.empty();
        if (element.getKind() == ElementKind.ENUM) {
            return element.getEnclosedElements().stream().filter(one -> one.getKind() == ElementKind.ENUM_CONSTANT)
                    .filter(one -> !covered.contains(one)).map(Element::toString);
        }
        return element.getPermittedSubclasses().isEmpty() ? Stream.of(pattern(type))
                : element.getPermittedSubclasses().stream().flatMap(subtype -> uncovered(subtype, covered));
    }

    private String unimplemented(ClassTree tree) {
        var owner = (TypeElement) code.element(tree);
        List<ExecutableElement> methods = ElementFilter.methodsIn(code.members(owner.asType()));
        return inherited(owner).filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                .filter(method -> methods.stream().noneMatch(own -> code.elements.overrides(own, method, owner)
                        && code.types.isAssignable(own.getReturnType(), code.types.erasure(method.getReturnType()))))
                .findFirst().map(method -> declaration(method, owner)).orElse(null);
    }

    private String override(Tree tree) {
        String name = name(code.around(tree, MethodTree.class).stream().findFirst().orElse(null));
        var owner = (TypeElement) code.element(code.around(tree, ClassTree.class).getFirst());
        List<String> names = inherited(owner).map(method -> method.getSimpleName().toString()).toList();
        String meant = names.contains(name) ? name : Spelling.nearest(name, names.stream()).stream().findFirst().orElse("");
        return inherited(owner).filter(method -> method.getSimpleName().contentEquals(meant)).findFirst()
                .map(method -> declaration(method, owner))
                .orElse("there is no inherited method " + name + ": correct the name, or remove @Override");
    }

    private Stream<ExecutableElement> inherited(TypeElement owner) {
        return code.types.directSupertypes(owner.asType()).stream().flatMap(type -> ElementFilter.methodsIn(code.members(type)).stream());
    }

    private String declaration(ExecutableElement method, TypeElement owner) {
        Set<Modifier> modifiers = method.getModifiers();
        TypeMirror parent = code.types.directSupertypes(owner.asType()).stream().filter(type -> code.members(type).contains(method))
                .findFirst().orElseThrow();
        return "to override " + method.getSimpleName() + ", " + owner.getSimpleName() + " must declare "
                + (modifiers.contains(Modifier.PUBLIC) ? "public " : modifiers.contains(Modifier.PROTECTED) ? "protected " : "")
                + simple(code.asMember(method, parent).getReturnType()) + " " + code.signature(method, parent);
    }
}
