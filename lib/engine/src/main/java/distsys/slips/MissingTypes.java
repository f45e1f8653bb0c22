package distsys.slips;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.Tree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.TypeDeclSnippet;

/**
 * Finds the types whose absence makes correct code look wrong, as after a restart. Without its
 * superclass, a class has an error at every {@code @Override} and at every inherited name.
 */
record MissingTypes(JShell shell, TypedSnippet code) {

    /** One slip per missing supertype. If there is any, the snippet's other errors mean nothing. */
    List<Slip> supertypes(Snippet snippet, List<Problem> problems) {
        var missing = new HashSet<>(needs(snippet).toList());
        problems.stream().filter(problem -> problem.code().startsWith("cant.resolve"))
                .forEach(problem -> missing.add(TypedSnippet.name(code.treeOf(problem))));
        var slips = new ArrayList<Slip>();
        for (IdentifierTree tree : code.all(IdentifierTree.class).toList()) {
            String name = TypedSnippet.name(tree);
            if (!missing.contains(name) || !isInSupertype(tree)) continue;
            missing.remove(name);
            int start = code.start(tree);
            slips.add(new Slip(snippet.source(), start, start + name.length(), advice(tree), ""));
        }
        return slips;
    }

    /** Whether this names a class that a cell has declared, but that JShell cannot compile yet. */
    boolean isWaiting(Tree tree) {
        return tree instanceof IdentifierTree && waiting(TypedSnippet.name(tree)).findAny().isPresent();
    }

    private String advice(Tree tree) {
        String name = TypedSnippet.name(tree);
        if (isWaiting(tree)) {
            String root = root(name, new HashSet<>());
            return root.equals(name) ? name + " does not compile: correct its cell, and run it again"
                    : name + " needs " + root + ", which is not defined: run the cell that defines " + root + ", or check the spelling";
        }
        for (ClassTree type : code.all(ClassTree.class).toList()) {
            if (type.getSimpleName().contentEquals(name) && code.parent(type) instanceof ClassTree outer) {
                return name + " is declared inside " + outer.getSimpleName() + ": write " + outer.getSimpleName() + "." + name;
            }
        }
        String other = new NameSlips(code).advice("cant.resolve", tree), undefined = name + " is not defined: ";
        if (other != null && !other.startsWith(undefined)) return other;
        return undefined + (other == null ? "run the cell that defines it, or check the spelling"
                : other.substring(undefined.length()) + " If not, run the cell that defines " + name);
    }

    /** The class at the end of a chain of classes that wait for each other. */
    private String root(String name, Set<String> seen) {
        return waiting(name).flatMap(this::needs).filter(seen::add).findFirst()
                .map(next -> root(next, seen)).orElse(name);
    }

    private Stream<TypeDeclSnippet> waiting(String name) {
        return shell.types().filter(type -> type.name().equals(name) && !shell.status(type).isDefined());
    }

    private Stream<String> needs(Snippet snippet) {
        if (!(snippet instanceof DeclarationSnippet declared)) return Stream.empty();
        return shell.unresolvedDependencies(declared).filter(name -> name.startsWith("class "))
                .map(name -> name.substring("class ".length()));
    }

    private boolean isInSupertype(Tree tree) {
        return code.around(tree, Tree.class).stream().anyMatch(part -> code.parent(part) instanceof ClassTree type
                && (type.getExtendsClause() == part || type.getImplementsClause().contains(part)));
    }
}
