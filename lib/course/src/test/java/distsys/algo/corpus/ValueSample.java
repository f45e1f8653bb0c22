package distsys.algo.corpus;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A value, and what a program does with it.
 *
 * @param make   returns an equal value each time, which shares nothing mutable with the others
 * @param look   what a program can see without changing the value
 * @param change changes it in place; does nothing to an immutable one
 */
public record ValueSample(Supplier<Object> make, Function<Object, String> look,
        Consumer<Object> change) {

    public record Both(Object left, Object right) {}

    @SuppressWarnings("unchecked")
    static <T> ValueSample of(Supplier<T> make, Function<T, Object> look, Consumer<T> change) {
        return new ValueSample(make::get, value -> String.valueOf(look.apply((T) value)),
                value -> change.accept((T) value));
    }

    ValueSample and(ValueSample other) {
        return of(() -> new Both(make.get(), other.make.get()),
                both -> List.of(look.apply(both.left), other.look.apply(both.right)),
                both -> {
                    change.accept(both.left);
                    other.change.accept(both.right);
                });
    }

    ValueSample inList() {
        return this.<List<?>>in(value -> new ArrayList<>(List.of(value)), List::getFirst);
    }

    ValueSample inMap() {
        return this.<Map<?, ?>>in(value -> new LinkedHashMap<>(Map.of("key", value)),
                map -> map.get("key"));
    }

    private <T> ValueSample in(Function<Object, T> wrap, Function<T, Object> unwrap) {
        return of(() -> wrap.apply(make.get()), outer -> look.apply(unwrap.apply(outer)),
                outer -> change.accept(unwrap.apply(outer)));
    }

    /** What a program sees before and after each of two changes. */
    String use(Object value) {
        var seen = new StringBuilder(look.apply(value));
        for (int i = 0; i < 2; i++) {
            change.accept(value);
            seen.append(" then ").append(look.apply(value));
        }
        return seen.toString();
    }
}
