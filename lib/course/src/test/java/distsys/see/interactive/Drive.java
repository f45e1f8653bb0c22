package distsys.see.interactive;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random touches of a picture, each with what the engine or a checker says must then be shown. */
record Drive(String name, Interactive<?> picture, Oracle oracle) {

    /** Works without the picture's own computation. */
    @FunctionalInterface
    interface Oracle {
        /**
         * @param controls by name, after the touch
         * @param touched  the name of the latest control that was touched
         * @return words that the caption or the description must contain
         */
        List<String> expected(Map<String, Control> controls, String touched);
    }

    /** @param index of the target that is chosen, and {@code from} that of the one before */
    record Touch(Control.Kind kind, String name, int from, int index, int state,
                 List<String> expected) {}

    List<Touch> touches(long seed, int count) {
        var random = new Random(seed);
        var touches = new ArrayList<Touch>();
        States states = picture.states();
        for (int state = states.start(); touches.size() < count; ) {
            List<Control> enabled = states.controls(state).stream()
                    .filter(control -> !control.targets().isEmpty()).toList();
            Control control = enabled.get(random.nextInt(enabled.size()));
            int index = random.nextInt(control.targets().size());
            state = control.targets().get(index);
            var after = new LinkedHashMap<String, Control>();
            states.controls(state).forEach(one -> after.put(one.name(), one));
            touches.add(new Touch(control.kind(), control.name(), control.value(), index, state,
                    oracle.expected(after, control.name())));
        }
        return touches;
    }
}
