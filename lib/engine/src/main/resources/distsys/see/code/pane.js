// The debugger's screen. Its state is a step, perhaps a visit in it, and perhaps a question, so going back needs nothing of its own.

/** Of a longer answer, this many rows around the current one are listed. */
const MOST_ROWS = 100;

/** `player` is that of live/view.js; it is undefined for calls that belong to no run. */
function Pane(root, player) {
  let tape = null, step, cursor = null, question = null, wrong = null, position, firstRow = null;
  // What the reader chose on the stage while its recording was still to come.
  let early = null;
  const noun = player ? "step" : "call", homes = new Map();
  const region = (name, label) => make("div", {"class": classes(name), role: "group", "aria-label": label, tabindex: 0, ...OURS});
  const code = region("listing", "The code"), answer = region("answer", "Questions and answers"), head = region("event", "This " + noun);
  const [verdict, cluster, stepCount, lineCount] = ["verdict", "cluster", "count", "count"].map(name => part("div", name));
  const spoken = make("div", {"class": "ds-aloud", role: "status"});
  const showsAll = make("input", {type: "checkbox", ...OURS}), prints = button("", () => put(aboutPrints(tape)));
  const cause = button("Cause", () => visitPlace(causeOf(step)), {title: "Go back to the line that caused this step"});
  const more = button("", scrollFields, {"class": "ds-more"});
  const full = button("Full screen", () => document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen());
  const [stepBack, stepOn] = stepper(byStep, noun, "←→"), [lineBack, lineOn] = stepper(byLine, "line", "↑↓");
  const sample = (kind, words) => chip({kind, parts: [words, "", ""]});
  const element = part("div", "debugger",
    part("div", "top", verdict, part("div", "bar", make("label", {}, showsAll, "All lines"), prints, document.fullscreenEnabled && full,
      player && button("Hide code", () => player.showCode(false)))),
    part("div", ["grid", !player && "alone"], player && cluster, answer, part("div", "code",
      part("div", "steppers", part("div", "stepper", stepBack, stepCount, stepOn), part("div", "stepper", lineBack, lineCount, lineOn)),
      part("div", "heading", head, part("div", "options", player && cause), more), code,
      part("div", "key", part("span", "order", make("b", {}, "1")), "order of the lines", sample("local", "variable"),
        sample("field", "field written"), player && sample("send", "message sent"), make("s", {}, "skipped")))), spoken);

  function stepper(move, what, [back, on]) {
    const next = button(part("span", "roomy", `Next ${what} `), () => move(1), {"aria-label": "Next " + what, "class": "ds-next"});
    next.append(on);
    return [button(back, () => move(-1), {"aria-label": "Previous " + what}), next];
  }

  const filmed = one => player.film.steps[one.index];
  // The explorer has its own count, in which a step takes a millisecond and starting takes none.
  const numberOf = one => player && !player.film.data.isTimed ? Math.round(filmed(one).time / 1e6) : one.index;
  const timeOf = one => player?.film.data.isTimed ? player.timeInWords(filmed(one).time) : `${noun} ${numberOf(one)}`;
  const deedOf = one => filmed(one).sentence.slice(filmed(one).sentence.startsWith(one.node + " ") ? one.node.length + 1 : 0);
  const visitPlace = place => place && go(place.step, place.visit);
  const nextVisit = direction => cursor ? tape.visits[cursor.index + direction]
    : direction > 0 ? tape.visits.find(v => v.step.index >= step.index) : tape.visits.findLast(v => v.step.index <= step.index);

  function go(to, visit) {
    if (!to?.index) return;
    const isNew = to !== step;
    [step, cursor, firstRow] = [to, visit ?? null, null];
    if (player) {
      // It stays before the next step, even if the view tells both in one caption.
      const {film} = player, limit = (film.steps[step.index + 1]?.at ?? Infinity) - 1;
      position = player.position = Math.max(filmed(step).at, Math.min(film.positionOf(filmed(step)), limit));
      player.play(false);
    }
    draw(isNew);
    spoken.textContent = !cursor ? stepCount.textContent
      : [`Line ${cursor.line.number}: ${cursor.line.text.trim()}`, ...worded(cursor.notes).map(note => note.text)].join(", ");
  }

  /** Each of a table's `calls` is {method, later}. Goes to the last; the others are earlier calls on the same object. */
  function goToCall(calls) {
    const found = calls.map(({method, later}) => tape.steps.filter(one => one.visits[0]?.line.method?.name === method).at(-1 - later));
    const last = found.pop();
    if (last) last.related = found.filter(Boolean);
    go(last);
    return Boolean(last);
  }

  function byStep(direction) {
    go(tape.steps[step.index + direction]);
  }

  function byLine(direction) {
    const visit = nextVisit(direction);
    go(visit?.step, visit);
  }

  function put(asked, place) {
    [question, firstRow] = [asked, null];
    visitPlace(place ?? {step, visit: cursor});
    spoken.textContent = asked?.title ?? "";
  }

  const ask = {
    line: line => put(aboutLine(tape, line)),
    message: (sent, goesThere) => put(aboutMessage(sent), goesThere && sent.step.index ? sent : null),
    causes: (of, title) => put(aboutCauses(of, title, deedOf)),
    field(node, name, goesThere, upTo) {
      const asked = aboutField(tape, node, name);
      put(asked, goesThere ? asked.rows.findLast(row => !row.isAlarm && isWrittenBy(row, step, upTo)) : null);
    },
  };

  /** The arrow keys choose each entry of the Inspect menu in passing, so only a click goes anywhere. */
  function choose(choice, isClick) {
    early = tape ? null : [choice, isClick];
    if (!tape) return;
    if (!choice) return put(null);
    const {node, slot, flight} = choice, {film, stage} = player;
    if (flight) return ask.message(tape.sends[film.flights.indexOf(flight)], isClick);
    const name = slot && tape.slots[film.data.stages.indexOf(stage.layout)][node.number][slot - 1];
    return name ? ask.field(node.name, name, true) : put(aboutNode(tape, node, deedOf));
  }

  function chosen() {
    const flight = question?.sent && player.film.flights[tape.sends.indexOf(question.sent)];
    return flight ? {flight} : question?.node ? {node: question.node} : null;
  }

  function fieldChips(node, fields, key) {
    return fields.map(({name, value, before, isWritten}) => {
      const old = isWritten && before !== undefined && before !== value && before.length < 20 ? before + " → " : "";
      const one = chip({kind: isWritten ? "field" : "local", parts: [name + ": " + old, value ?? "?", ""]}, key + name,
        () => ask.field(node, name, true, cursor));
      one.title = value ?? "Its value at this line was not recorded.";
      return one;
    });
  }

  function heading(fields) {
    const {kind, from, payload, cause: sent} = step.event ?? {}, {gap} = step;
    const what = chip({kind: "send", parts: [payload, "", ""]}, "cause", sent && (() => ask.message(sent, true)));
    what.title = payload;
    const words = !player ? ["A call of ", make("b", {}, step.visits[0]?.line.method?.name ?? "your code")]
      : {deliver: ["received ", what, " from " + from], fire: ["handled its timer ", what], drop: ["never received ", what],
        start: "started", restart: "restarted"}[kind] ?? deedOf(step);
    const absence = tape.coverage === "CUT" ? "No lines were recorded for this step." : "None of these lines ran in this step.";
    return [part("div", "what", step.node && part("b", "who", step.node), words,
      player?.film.data.isTimed && part("span", "note", " at " + timeOf(step)),
      player && step !== wrong && filmed(step).mark && make("b", {}, " " + filmed(step).mark)),
    gap && part("div", "gap", `${gap.omitted < 0 ? "Some" : gap.omitted.toLocaleString("en")} passes over lines are left out after number `
      + step.passes.filter(pass => pass.visits[0].index < gap.before).length + "."),
    part("div", "fields", part("span", "note", !step.visits.length ? absence : fields.length && `After this ${cursor ? "line" : noun}:`),
      fieldChips(step.node, fields, "field "))];
  }

  function hit(row, k, isCurrent) {
    const {line} = row.visit ?? {}, where = row.where ?? (line && `${line.method?.name ?? line.file.name}:${line.number}`);
    const one = keyed("hit " + k, ["hit"], () => visitPlace(row), part("span", "note", timeOf(row.step)), make("b", {}, row.step.node),
      part("span", ["said", row.isAlarm && "wrong"], row.words, row.notes?.slice(-MOST_NOTES).map(note => chip(note))),
      part("span", "note", where));
    one.setAttribute("aria-current", isCurrent);
    return one;
  }

  /** Without a question: what the step has printed, and the questions that fit it. */
  function invitation(fields) {
    const printed = tape.prints.filter(({visit}) => visit.step === step && hasPassed(visit, cursor)).slice(-MOST_ROWS);
    const sent = step.event?.cause?.kind === "send" ? step.event.cause : tape.sends?.findLast(one => one.step.index <= step.index);
    const line = (cursor ?? step.visits.at(-1) ?? tape.visits[0])?.line;
    const offer = (thing, words, does) => part("div", "offer", make("span", {}, thing), does ? keyed(thing, ["ask"], does, words) : words);
    return [part("div", "hits", printed.length > 0 && make("b", {}, "Printed in this " + noun),
      printed.map(({visit, note}, k) => hit({step, visit, words: note.value}, k, visit === cursor)), make("b", {}, "Click to ask"),
      player && offer("a message", "Which line sent it?", sent && (() => ask.message(sent, true))),
      offer("a field", "Which lines wrote it?", fields[0] && (() => ask.field(step.node, fields[0].name, true, cursor))),
      offer("a line", "When did it run?", line && (() => ask.line(line))),
      player && offer("this step", "What led to it?", () => ask.causes(step, "What led to step " + numberOf(step))))];
  }

  function answered() {
    const {title, rows, remark, node} = question, choice = chosen();
    const now = rows.findLastIndex(row => row.visit ? isWrittenBy(row, step, cursor) : row.step.index <= step.index);
    const from = Math.max(0, Math.min(rows.length - MOST_ROWS, firstRow ?? now - MOST_ROWS / 2)), rest = rows.length - from - MOST_ROWS;
    const turn = (words, by) => keyed("turn " + by, ["ask"], () => { firstRow = from + by; draw(false); }, words);
    const changes = choice && root.changer?.buttons(choice, player.film.stepAt(player.position));
    const hits = rows.slice(from, from + MOST_ROWS).map((row, k) => hit(row, from + k, from + k === now && row.step === step));
    hits[now - from]?.classList.add("ds-nearest");
    return [part("div", "bar", make("b", {title}, title), changes, button("Close", () => put(null), {"data-key": "close"})),
      node && part("div", "fields", fieldChips(node.name, fieldsAt(tape, node.name, step, cursor), "its ")),
      part("div", "hits", from > 0 && turn(from + " earlier", -MOST_ROWS), hits, rest > 0 && turn(rest + " later", MOST_ROWS)),
      remark && part("div", "note", remark)];
  }

  /** Unlike scrollIntoView, this leaves the page where it is. `margin` is in pixels. */
  function reveal(box, inner, margin) {
    if (!inner) return;
    const top = inner.offsetTop;
    box.scrollTop = Math.min(top - margin, Math.max(box.scrollTop, top + inner.offsetHeight + margin - box.clientHeight));
  }

  /** The heading has a fixed height, so that the code stays in place, and may hide fields. */
  function fieldsBelow() {
    const edge = head.getBoundingClientRect().bottom + 1;
    return [...head.querySelectorAll(".ds-fields .ds-chip")]
      .filter(field => field.getBoundingClientRect().bottom > edge);
  }

  function scrollFields() {
    const [next] = fieldsBelow();
    head.scrollTop = next ? next.offsetTop - 4 : 0;
  }

  /** Many browsers show no scroll bar until one scrolls, so a button says what is hidden. */
  function labelMore() {
    const count = fieldsBelow().length;
    more.textContent = count ? count + " more ↓" : "Top ↑";
  }

  function offerMore() {
    // The button takes room from the fields, which may all fit without it.
    more.hidden = true;
    more.hidden = !head.scrollTop && !fieldsBelow().length;
    labelMore();
  }

  function draw(isNewStep) {
    const focused = document.activeElement, owner = [head, code, answer].find(one => one !== focused && one.contains(focused));
    const lines = linesAt(step, cursor), fields = step.event?.kind === "drop" ? [] : fieldsAt(tape, step.node, step, cursor);
    const scrolled = answer.querySelector(".ds-hits")?.scrollTop ?? 0, count = step.passes.length;
    head.replaceChildren(...present(heading(fields)));
    if (isNewStep) head.scrollTop = 0;
    offerMore();
    code.replaceChildren(...listing(tape, step, lines, {showsAll: showsAll.checked, asked: question?.line, ask}));
    answer.replaceChildren(...present(question ? answered() : invitation(fields)));
    answer.classList.toggle("ds-open", Boolean(question));
    stepCount.textContent = `${noun} ${numberOf(step)} of ${numberOf(tape.steps.at(-1))}`;
    lineCount.textContent = cursor ? `${cursor.pass.order} of ${count}` : count === 1 ? "1 line" : count + " lines";
    // A disabled button would lose the focus.
    for (const [one, leadsOn] of [[stepBack, step.index > 1], [stepOn, tape.steps[step.index + 1]], [lineBack, nextVisit(-1)],
      [lineOn, nextVisit(1)], [cause, causeOf(step)]]) one.setAttribute("aria-disabled", !leadsOn);
    const hits = answer.querySelector(".ds-hits");
    hits.scrollTop = question ? scrolled : 0;
    reveal(hits, hits.querySelector(".ds-nearest"), 26);
    if (isNewStep) {
      const lit = [...code.querySelectorAll(".ds-lit")], thrower = step.visits.find(v => v.notes.some(note => note.kind === "threw"));
      code.scrollTop = 0;
      for (const row of [lit.at(-1), lit[0]]) reveal(code, row, 30);
      if (thrower) reveal(code, code.querySelector(`[data-key="line ${thrower.line.file.number} ${thrower.line.index}"]`).parentNode, 60);
    }
    if (isNewStep || cursor !== code.cursor) reveal(code, code.querySelector(".ds-here"), code.clientHeight / 3);
    code.cursor = cursor;
    const successor = [...owner?.querySelectorAll("[data-key]") ?? []].find(one => one.dataset.key === focused.dataset.key);
    (successor ?? owner)?.focus({preventScroll: true});
    if (focused === more && more.hidden) head.focus({preventScroll: true});
    root.dispatchEvent(new CustomEvent("ds-lines",
      {bubbles: true, detail: {step: step.index, node: step.node, related: step.related, lines, fields}}));
  }

  /** Routine steps pass too quickly to be read while the run plays. */
  function stepAtPosition() {
    const now = player.film.stepAt(player.position);
    return tape.steps[Math.max(1, (player.isPlaying() ? now.told : now).index)];
  }

  /** For the player, whenever it seeks: the film's step, what the reader has chosen, and what the stage should point at. */
  function follow() {
    if (!tape) return null;
    if (position !== player.position && stepAtPosition() !== step) {
      [step, cursor] = [stepAtPosition(), null];
      draw(true);
    }
    position = player.position;
    return {step: filmed(step), choice: chosen(), marked: {node: player.film.nodes.find(node => node.name === step.node), ...chosen()}};
  }

  /** Where a reader who has not moved begins: at what went wrong, or else where the view opens. */
  function opening() {
    const {film} = player ?? {};
    if (!film || !player.hasMoved() && tape.failure && !wrong) return tape.steps.at(-1);
    return tape.steps[Math.max(1, player.hasMoved() ? film.stepAt(player.position).told.index : film.data.opening)];
  }

  /** Shows the recording of the player's film. The player stays where it is if it is playing, or if the pane is open. */
  function open(json) {
    const wasOpen = root.contains(element);
    tape = Tape(json);
    question = cursor = step = position = null;
    wrong = tape.steps[player?.film.steps.find(one => one.isWrong)?.index];
    const failure = wrong ? filmed(wrong).mark || filmed(wrong).sentence : tape.failure;
    verdict.replaceChildren(...present([failure && part("b", "wrong", `✗ ${wrong ? `Step ${numberOf(wrong)}: ` : ""}${failure} `),
      wrong && [keyed("wrong", ["ask"], () => go(wrong), "Go there"), " · ",
        keyed("why", ["ask"], () => ask.causes(wrong, "What led to the failure"), "What led to it?")],
      tape.notice && part("div", "notice", tape.notice)]));
    prints.textContent = `Printed (${tape.prints.length})`;
    prints.hidden = !tape.prints.length;
    element.removeAttribute("aria-busy");
    if (wasOpen) {
      player.seek(player.position);
      if (early?.[0]) choose(...early);
      return;
    }
    root.insertBefore(element, player?.parts[0] ?? null);
    for (const one of player?.parts ?? []) {
      one.replaceWith(homes.set(one, new Comment()).get(one));
      cluster.append(one);
    }
    root.classList.add("ds-debugging");
    return player?.isPlaying() ? player.seek(player.position) : go(decisive(tape, opening()));
  }

  /** The player has another film, whose recording is still to come. */
  function wait() {
    tape = null;
    element.setAttribute("aria-busy", true);
  }

  function close() {
    if (document.fullscreenElement === root) document.exitFullscreen();
    for (const [one, home] of homes) home.replaceWith(one);
    element.remove();
    root.classList.remove("ds-debugging");
    root.dispatchEvent(new CustomEvent("ds-lines", {bubbles: true, detail: {step: null, node: "", lines: [], fields: []}}));
  }

  element.addEventListener("click", e => tape || cluster.contains(e.target) || e.stopPropagation(), true);
  element.addEventListener("keydown", e => {
    const move = {ArrowLeft: () => byStep(-1), ArrowRight: () => byStep(1), ArrowUp: () => byLine(-1), ArrowDown: () => byLine(1),
      Escape: (question || cursor) && (() => question ? put(null) : go(step))}[e.key];
    if (!tape || !move || e.target.tagName === "SELECT" && e.key !== "Escape" || e.altKey || e.ctrlKey || e.metaKey || e.shiftKey) return;
    e.preventDefault();
    e.stopPropagation();
    move();
  });
  // After a click anywhere in it, the arrow keys work.
  for (const [name, value] of Object.entries({tabindex: -1, ...OURS})) element.setAttribute(name, value);
  showsAll.addEventListener("change", () => tape && draw(true));
  root.addEventListener("fullscreenchange", () => { full.textContent = document.fullscreenElement ? "Exit full screen" : "Full screen"; });
  new ResizeObserver(() => reveal(code, code.querySelector(".ds-here"), code.clientHeight / 3)).observe(code);
  new ResizeObserver(offerMore).observe(head);
  head.addEventListener("scroll", labelMore);
  root.append(make("style", {}, CSS));
  return {open, wait, close, follow, choose, goToCall, goToStep: index => go(tape?.steps[index]),
    focus: () => lineOn.focus({preventScroll: true})};
}
