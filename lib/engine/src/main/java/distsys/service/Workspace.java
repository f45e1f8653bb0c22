package distsys.service;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The store while calls are changing it, and the choices that they have made. */
final class Workspace {

    /** A call cannot be answered yet. */
    static final class Blocked extends Error {
        private static final long serialVersionUID = 1;

        Blocked() {
            super(null, null, false, false);
        }
    }

    final String caller;
    Store store;
    private final List<Integer> script;
    private final Consumer<List<Integer>> alternatives;
    private final Function<Workspace, String> newId;
    private final List<Integer> chosen = new ArrayList<>();
    /** So that one block of calls gets different ids. */
    int idsTried;
    /** Is told of each key that is asked for by name, and each expiring one in a scan. */
    Consumer<Store.Key> onRead = _ -> {};

    /**
     * @param script       the first choices; any further ones take their first option
     * @param alternatives receives a script for each option that is left out in that way
     */
    Workspace(Store store, String caller, List<Integer> script,
              Consumer<List<Integer>> alternatives, Function<Workspace, String> newId) {
        this.store = store;
        this.caller = caller;
        this.script = script;
        this.alternatives = alternatives;
        this.newId = newId;
    }

    /** For set-up and claims, which run only once. */
    Workspace(Store store, String caller) {
        this(store, caller, List.of(), _ -> {
            throw new Refusal("only a handler can make a call that has several outcomes",
                    "move it into one");
        }, work -> new Ids(0, true).fresh(work, _ -> false));
    }

    /** The key's value, or its lease if it can expire. */
    Object read(Store.Key key) {
        onRead.accept(key);
        return store.get(key);
    }

    Object apply(Call call) {
        return call.effect().apply(new Data(this, call.part(), ""));
    }

    int choose(int count) {
        boolean isScripted = chosen.size() < script.size();
        for (int other = 1; !isScripted && other < count; other++) {
            var alternative = new ArrayList<>(chosen);
            alternative.add(other);
            alternatives.accept(alternative);
        }
        chosen.add(isScripted ? script.get(chosen.size()) : 0);
        return chosen.getLast();
    }

    String freshId() {
        return newId.apply(this);
    }
}
