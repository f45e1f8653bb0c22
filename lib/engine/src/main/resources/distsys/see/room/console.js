// The console of one shift. The status strip always shows the present; charts, logs and traces follow one cursor.

/** How many milliseconds it takes to draw an action's seconds. */
const PLAYBACK = 1200;

function Strip(status) {
  const WORDS = {firing: "▲ Firing", recovering: "◆ Recovering", recovered: "✓ Recovered"};
  const alarm = part("b", "alarm"), gauges = part("div", "gauges");
  const element = part("div", "strip", alarm, part("div", "alert", make("b", {}, hello.alert), status), gauges);
  const gauge = (value, words) => make("div", {}, make("b", {}, value), " ", small(words));
  return {
    element,
    show(state, second) {
      const {success, failed, alert} = healthAt(state, second), trend = success - healthAt(state, second - STEP).success;
      element.dataset.alert = alert;
      alarm.textContent = WORDS[alert];
      gauges.replaceChildren(gauge(`${success}%${trend >= 5 ? " ↑" : trend <= -5 ? " ↓" : ""}`, "succeed now"),
        gauge(figure(failed), `failed since ${clock(PAGED)}`), gauge(`${STEPS - state.taken.length} of ${STEPS}`, "actions left"),
        gauge(clock(second), state.diagnosed ? "shift over" : second < state.now ? "clock running" : "clock paused"));
    },
  };
}

/** What the success rate did during the action that began at this second. */
function effectOf(state, second) {
  const before = healthAt(state, second).success, after = healthAt(state, second + STEP).success;
  return part("b", after - before >= 10 ? "better" : before - after >= 10 ? "worse" : "level", `${before} → ${after}%`);
}

/** `change(question)` acts or diagnoses, and `leave()` returns to the pager. */
function Console(first, status, change, leave) {
  let state = first, cursor, pane, frame;
  // Looking has its own status line, so that it does not erase an action's result.
  const trouble = statusLine(), look = async what => (await ask({who: state.who, look: what}, trouble))?.found;
  const strip = Strip(status), charts = first.graphs.map((graph, i) => Chart(graph.title, i === 0, moveCursor));
  const history = make("div", {"class": "ds-history", role: "group", "aria-label": "Changes and your actions", tabindex: 0});
  const map = part("div", "system"), diagnosis = Diagnosis(first.who, diagnose => change({diagnose}));
  const tabs = Tabs({
    "Logs": Entries("logs", logLine, fetchLogs, moveCursor),
    "Traces": Entries("traces", waterfall, () => look("traces"), moveCursor),
    "System map": {element: map, isTall: true, open: async () => map.firstChild ?? map.replaceChildren(fragment(await look("map") ?? ""))},
    "Diagnosis": diagnosis,
  }, selected => {
    const shrinks = pane?.isTall && !selected.isTall && !state.diagnosed;
    pane = selected;
    element.classList.toggle("ds-tall", Boolean(pane.isTall));
    pane.open(state);
    pane.point?.(cursor);
    // A tall pane may have scrolled the charts out of sight.
    if (shrinks && element.offsetHeight <= innerHeight) element.scrollIntoView({block: "nearest"});
  });
  const runbook = Runbook(act => change({act}), () => {
    tabs.select("Diagnosis");
    tabs.element.scrollIntoView({block: "nearest"});
    diagnosis.element.querySelector("input").focus();
  });
  const element = make("div", {"class": "ds-console", role: "group", "aria-label": "Incident console", tabindex: -1}, strip.element,
    part("div", "tiles", part("div", "graphs", ...charts.map(chart => chart.element)), tabs.element,
      make("div", {"class": "ds-tile ds-events"},
        part("div", "ends", make("b", {}, "Changes and your actions"), small(`success, ${STEP} s later`)), history,
        part("div", "ends", small(hello.isSaved ? `Saved as ${whose(first.who)}` : `A replay of ${whose(first.who)}; nothing is saved`),
          ...hello.isSaved ? [button("Switch shift", leave)] : [])), runbook.element));
  tabs.element.append(trouble);

  async function fetchLogs() {
    const lines = await look("logs"), yours = eventsOf(state).filter(event => event.isYours)
      .map(({second, when, text, failure}) =>
        ({millis: 1000 * second, stamp: when, level: "YOU", node: "", text: failure ? `${text} (failed)` : text}));
    return lines && [...lines, ...yours].sort((a, b) => a.millis - b.millis)
      .map(line => ({...line, words: [line.stamp, line.node, line.level, line.text].join(" ")}));
  }

  function moveCursor(second) {
    if (second === cursor) return;
    cursor = second;
    for (const chart of charts) chart.point(second);
    pane.point?.(second);
  }

  function historyRow({second, when, text, pin, isYours, failure}) {
    const row = pin ? button(part("b", isYours ? "pin ds-yours" : "pin", pin), () => moveCursor(second)) : make("div", {});
    const words = failure ? [make("s", {}, text), " ", part("small", "reason", failure)] : [text];
    const result = failure ? part("b", "worse", "✗ failed") : isYours ? effectOf(state, second) : "";
    row.append(" ", small(when), " ", make("span", {}, ...words), " ", result);
    return row;
  }

  function showUntil(second) {
    cursor = second;
    strip.show(state, second);
    for (const chart of charts) chart.showUntil(second);
    pane?.point?.(second);
  }

  function play(from, began) {
    const share = Math.min(1, (performance.now() - began) / PLAYBACK);
    showUntil(from + (state.now - from) * share);
    if (share < 1) frame = requestAnimationFrame(() => play(from, began));
  }

  function loadEvidence() {
    charts.forEach((chart, i) => chart.load(state.graphs[i], eventsOf(state)));
    if (!pane || state.diagnosed) tabs.select("Logs");
    else pane.open(state);
  }

  function load(next) {
    const from = state.now, began = performance.now();
    state = next;
    history.replaceChildren(...eventsOf(state).map(historyRow).reverse());
    runbook.load(state);
    cancelAnimationFrame(frame);
    if (state.now <= from || matchMedia("(prefers-reduced-motion: reduce)").matches) {
      loadEvidence();
      showUntil(state.now);
      return;
    }
    // The first frame shows the action's result. No time has passed in it, so the charts and logs can wait for the second.
    strip.show(state, from);
    frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => {
        loadEvidence();
        play(from, began);
      });
    });
  }

  load(first);
  return {element, load};
}
