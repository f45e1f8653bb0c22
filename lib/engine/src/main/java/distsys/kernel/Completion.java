package distsys.kernel;

import java.util.List;
import java.util.stream.Stream;
import jdk.jshell.JShell;
import jdk.jshell.SourceCodeAnalysis.Suggestion;

/** A name that Tab offers. */
record Completion(String continuation, boolean matchesType) implements Suggestion {

    /** JShell's suggestions, after the {@link Members} that fit. Sets {@code anchor[0]} to where the completed name begins. */
    static List<Suggestion> at(JShell jshell, String code, int cursor, int[] anchor) {
        List<Suggestion> usual = jshell.sourceCodeAnalysis().completionSuggestions(code, cursor, anchor);
        int start = Chain.nameStart(code, cursor);
        String typed = code.substring(start, cursor);
        boolean isReference = code.startsWith("::", start - 2);
        List<Completion> members = new Members(jshell, code, start).completions().stream()
                .filter(name -> name.startsWith(typed) && (!isReference || name.contains("(")))
                .map(name -> new Completion(isReference ? name.substring(0, name.indexOf('(')) : name, true)).toList();
        if (!members.isEmpty()) anchor[0] = start;
        return Stream.concat(members.stream(), usual.stream()).toList();
    }
}
