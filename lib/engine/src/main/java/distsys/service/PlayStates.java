package distsys.service;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.interactive.Control;
import distsys.see.interactive.States;
import distsys.see.scene.Caption;
import distsys.service.Cards.Card;
import distsys.service.Cards.Line;
import distsys.service.Moves.Move;
import distsys.service.Playground.Moment;
import distsys.service.Step.Kind;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The states of a {@link Playground}: the handlers above, their parts below, and the last call. */
final class PlayStates implements States {

    /** @param struck by handler, the crash or pause since its last call */
    private record State(Move last, int faults, Map<String, Kind> struck) {

        State after(Move move) {
            var now = new HashMap<>(struck);
            for (Step step : move.steps()) {
                boolean stops = step.kind() == Kind.CRASH || step.kind() == Kind.PAUSE;
                if (stops) now.put(step.handler(), step.kind());
                else if (step.kind() != Kind.LATE_ARRIVAL) now.remove(step.handler());
            }
            return new State(move, faults + (move.isFault() ? 1 : 0), now);
        }
    }

    /** @param rank puts steps first, then time, then faults */
    private record Button(int rank, String name) {}

    /** In pixels. */
    private static final int ARROW = 44;

    private final Design design;
    private final Moves moves;
    private final Claims claims;
    private final List<State> states = new ArrayList<>();
    private final List<Map<Button, Integer>> targets = new ArrayList<>();
    private final List<Button> buttons;
    private final List<String> parts;
    private final Function<Moment, Caption> captions;
    private final boolean canRewind;
    private final int start;
    /** Of the two rows, by the picture's width. */
    private final Map<Integer, List<Integer>> heights = new HashMap<>();

    static PlayStates of(Design design, List<String> opening, Function<Moment, Caption> captions) {
        var moves = new Moves(design);
        try {
            return new PlayStates(moves, opening, captions);
        } catch (TwinRuns.SpellingMatters _) {
            return new PlayStates(moves.with(new Ids(0, false)), opening, captions);
        }
    }

    private PlayStates(Moves moves, List<String> opening, Function<Moment, Caption> captions) {
        design = moves.design;
        this.captions = captions;
        this.moves = moves;
        claims = new Claims(moves);
        var first = new State(new Move(moves.start, List.of()), 0, Map.of());
        states.add(first);
        var twins = new TwinRuns(moves);
        var numbers = new HashMap<>(Map.of(first, 0));
        for (int i = 0; i < states.size(); i++) {
            if (i == States.MOST) {
                throw new IllegalArgumentException("This design has too many states to play; "
                        + (moves.ids.areReused ? "" : "use ids unchanged and unsorted, or ")
                        + "try faults(1), withoutTimeouts() or fewer handlers.");
            }
            var own = new LinkedHashMap<Button, Integer>();
            World from = world(i);
            next(states.get(i)).forEach((button, next) -> {
                twins.follow(from, next.last());
                if (numbers.putIfAbsent(next, states.size()) == null) states.add(next);
                own.put(button, numbers.get(next));
            });
            targets.add(own);
        }
        buttons = targets.stream().flatMap(own -> own.keySet().stream()).distinct()
                .sorted(Comparator.comparingInt(Button::rank).thenComparing(Button::name)).toList();
        canRewind = !opening.isEmpty();
        start = pressed(this, 0, opening);
        parts = allParts();
    }

    /** Those that hold data at the beginning come first, by name. */
    private List<String> allParts() {
        Set<String> all = new LinkedHashSet<>();
        for (State state : states) {
            state.last().steps().forEach(step -> all.add(step.part()));
            all.addAll(state.last().to().store().withoutSessions().parts());
        }
        all.remove("");
        return List.copyOf(all);
    }

    static int pressed(States picture, int from, List<String> names) {
        int state = from;
        for (String name : names) {
            state = picture.controls(state).stream().filter(button -> button.name().equals(name))
                    .flatMap(button -> button.targets().stream()).findFirst().orElse(state);
        }
        return state;
    }

    private Map<Button, State> next(State state) {
        World world = state.last().to();
        var next = new LinkedHashMap<Button, State>();
        if (claims.failure(world).isPresent()) return next;
        for (Move move : moves.from(world, state.faults() < design.mostFaults())) {
            Button button = button(move);
            for (int option = 2; next.containsKey(button); option++) {
                button = new Button(button.rank(), button(move).name() + ", option " + option);
            }
            next.put(button, state.after(move));
        }
        return next;
    }

    private static Button button(Move move) {
        if (move.steps().isEmpty()) return new Button(1, "finish");
        Step first = move.steps().getFirst(), last = move.steps().getLast();
        String who = first.handler() + ": ";
        if (last.kind() == Kind.EXPIRY) return new Button(1, last.text());
        if (last.kind() == Kind.CRASH) {
            return new Button(2, who + (first == last ? "crash" : "crash at the end"));
        }
        return switch (first.kind()) {
            case LOST_REQUEST -> new Button(3, who + "lose request");
            case LOST_REPLY -> new Button(3, who + "lose reply");
            case DELAY -> new Button(3, who + "delay request");
            case LATE_ARRIVAL -> new Button(4, who + "late request arrives");
            default -> new Button(0, who + "next call");
        };
    }

    private World world(int state) {
        return states.get(state).last().to();
    }

    @Override public int start() {
        return start;
    }

    @Override public List<Control> controls(int state) {
        var controls = new ArrayList<Control>();
        for (Button button : buttons) {
            controls.add(Control.button(button.name(), targets.get(state).get(button)));
        }
        if (canRewind) controls.add(Control.button("Rewind", state == 0 ? null : 0));
        return controls;
    }

    List<Step> steps(int state) {
        return states.get(state).last().steps();
    }

    @Override public Caption caption(int state) {
        World world = world(state);
        return captions.apply(new Moment(plainCaption(state), steps(state),
                world.attempts().stream().filter(one -> one != null && !one.answers.isEmpty())
                        .map(one -> one.handler.name()).toList(),
                parts.stream().flatMap(part -> world.store().lines(part).stream()).toList()));
    }

    private Caption plainCaption(int state) {
        String last = states.get(state).last().steps().stream().map(step -> step + ". ")
                .collect(Collectors.joining());
        if (targets.get(state).isEmpty() && claims.failure(world(state)).isEmpty()
                && !claims.isAtRest(world(state))) {
            return moves.pauses(world(state)).isEmpty()
                    ? Caption.bad("The work can never finish.", last)
                    : Caption.plain(last + "Nothing can happen until a key expires.");
        }
        int left = design.mostFaults() - states.get(state).faults();
        return claims.failure(world(state)).map(failure ->
                        Caption.bad(Ids.shortened(failure) + ".", last))
                .orElseGet(() -> claims.isAtRest(world(state))
                        ? Caption.good("All work is done, and nothing is broken.", last)
                        : Caption.plain(last + Plural.of(left, "fault") + " left."));
    }

    @Override public String description(int state) {
        return List.of(handlerCards(state), partCards(state)).stream().flatMap(List::stream)
                .map(card -> card.name() + ": " + card.lines().stream().map(Line::text)
                        .collect(Collectors.joining("; ")) + ".").collect(Collectors.joining(" "));
    }

    private List<Card> partCards(int state) {
        return parts.stream().map(part -> Cards.ofPart(part, Cards.data(world(state).store(), part),
                Cards.data(world(0).store(), part))).toList();
    }

    private List<Card> handlerCards(int state) {
        var cards = new ArrayList<Card>();
        for (Design.Handler handler : design.handlers()) {
            Tone tone = Cards.toneOf(cards.size());
            Attempt attempt = world(state).attempts().get(cards.size());
            Kind fault = states.get(state).struck().get(handler.name());
            var lines = new ArrayList<Line>();
            if (fault != null) {
                lines.add(new Line(fault == Kind.CRASH ? "has crashed" : "is paused", Tone.FAULT));
            }
            if (attempt != null) lines.addAll(lines(attempt, tone));
            if (lines.isEmpty()) lines.add(new Line("has ended", Tone.INK));
            cards.add(new Card(handler.name(), tone, lines));
        }
        return cards;
    }

    /** The calls that this attempt has made, with their replies, and the next one. */
    private static List<Line> lines(Attempt attempt, Tone tone) {
        var lines = new ArrayList<Line>();
        int depth = 0;
        for (int i = 0; i < attempt.answers.size(); i++) {
            Call call = attempt.earlier.get(i).call();
            Attempt.Answer answer = attempt.answers.get(i);
            if (call.kind() == Call.Kind.BEGIN && answer.thrown() == null) depth++;
            if (call.kind() == Call.Kind.END) depth--;
            if (depth > 0 || call.kind() == Call.Kind.SILENT) continue;
            lines.add(new Line(Ids.shortened(call.text() + " → " + answer.words()), Tone.INK));
        }
        if (attempt.call() != null) {
            boolean isShown = attempt.call().kind() != Call.Kind.SILENT;
            lines.add(new Line(
                    isShown ? "next: " + Ids.shortened(attempt.call().text()) : "ready", tone));
        }
        return lines;
    }

    private int tallest(Function<Integer, List<Card>> row, int width) {
        var distinct = new LinkedHashSet<List<Card>>();
        for (int state = 0; state < states.size(); state++) distinct.add(row.apply(state));
        return distinct.stream().mapToInt(cards -> Cards.height(cards, width)).max().orElseThrow();
    }

    @Override public int draw(Canvas canvas, Map<String, Place> places, int width, int top,
                              int state) {
        List<Integer> rows = heights.computeIfAbsent(width, _ ->
                List.of(tallest(this::handlerCards, width), tallest(this::partCards, width)));
        int between = top + rows.getFirst();
        Cards.draw(canvas, handlerCards(state), width, top, rows.getFirst());
        Cards.draw(canvas, partCards(state), width, between + ARROW, rows.getLast());
        List<String> names = design.handlers().stream().map(Design.Handler::name).toList();
        for (Step step : states.get(state).last().steps()) {
            if (!step.isArrow()) continue;
            int handler = names.indexOf(step.handler());
            Box from = Cards.place(handler, names.size(), width, 0, 0);
            Box to = Cards.place(parts.indexOf(step.part()), parts.size(), width, 0, 0);
            var route = Route.straight(from.x() + from.width() / 2, between,
                    to.x() + to.width() / 2, between + ARROW - 6);
            canvas.open(step.kind().isTimeout() ? Tone.FAULT : Cards.toneOf(handler));
            if (step.kind() == Kind.LOST_REQUEST || step.kind() == Kind.DELAY) {
                Cast.lost(canvas, route);
            } else {
                Cast.arrow(canvas, route, 0, false);
            }
            canvas.close();
        }
        return between + ARROW + rows.getLast() + 4;
    }
}
