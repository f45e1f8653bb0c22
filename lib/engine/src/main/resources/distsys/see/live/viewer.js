// Makes every copy of one diagram on the page live: the player and, behind Inspect, filters, states and why. No globals, no network; learners' words only ever
// go through textContent.

const choice = (label, options) => make("select", {"aria-label": label, ...OURS}, ...options.map(([value, text]) => make("option", {value}, text)));

/** What the third filter offers: a word and which events it lets through. */
const SORTS = [
  ["messages", "messages", (s, i) => ["send", "deliver", "drop"].includes(s.kind[i])],
  ["lost", "lost messages", (s, i) => s.kind[i] === "drop"],
  ["timers", "timers", (s, i) => ["set", "fire", "cancel"].includes(s.kind[i])],
  ["faults", "faults", (s, i) => FAULTS.has(s.kind[i])],
  ["changes", "changed fields", (s, i) => !!s.fields[i]],
  ["disk", "disks", (s, i) => s.kind[i] === "sync" || !!s.fields[i] && s.fields[i].some(f => f[0].startsWith("disk["))],
  ["said", "what nodes say", (s, i) => s.kind[i] === "log"],
];
const FAULTS = new Set(["crash", "restart", "pause", "resume", "cut", "heal", "fault", "calm", "drop"]), NEW_FAULTS = new Set(["crash", "pause", "cut", "fault"]);
/** A run of no more events than this is drawn whole: see Window. */
const WHOLE = 400;
const SHADES = "filled: causal past · hollow: causal future · dashed: concurrent";
const SIGNS = {crash: "crash", pause: "pause", cut: "partition"};
const PAGE = 100, MOST_ROWS = 12, MOST_FLYING = 8;

function enliven(root, story, drawings, options) {
  const count = story.count, many = count > 40, seq = i => story.seq[i], find = number => story.place.has(number) ? story.place.get(number) : -1;
  const notes = options.notes.map(n => [find(n[0]), n[1], n[2]]).filter(n => n[0] >= 0);
  const box = root.querySelector(".ds-picture"), svg = shape("svg", "ds-ln ds-live-picture", {role: "group", "aria-label": "space-time diagram: " + number(count) + " events"});
  const cut = options.cut.map(find).filter(i => i >= 0);
  const detail = {numbered: options.numbered, withArguments: options.withArguments, toScale: false};
  const picture = Picture(svg, story, {notes, cut, title: options.title, selected: find(options.selected), knots: options.knots,
    path: options.path.map(find), detail, cast: options.cast});
  const still = drawings && Still(svg, story, picture, drawings), inspect = root.querySelector(".ds-inspect");
  const {warp, unwarp} = picture;
  const chosen = options.fields ? options.fields.split(" ") : null;
  const violations = [...new Set([...notes.filter(n => n[2]).map(n => n[0]), ...range(count).filter(i => story.kind[i] === "fail")])].sort((a, b) => a - b);
  const troubles = range(count).filter(i => NEW_FAULTS.has(story.kind[i]) || story.kind[i] === "drop");
  function range(n) { return Array.from({length: n}, (_, i) => i); }
  // Before the first step nothing is selected, and all stands at one instant: the slider, the states, the line in the picture.
  let at = -1, start = 0;
  const here = () => at < 0 ? start : at;
  let view = null, tone = new Array(count).fill("n"), match = null, matched = count, why = null, listFrom = -1;
  // The library's own drawing is shown until the reader asks for another view or for other details.
  let isStill = false, hasStepped = false;
  let moments = [...violations.map(i => [0, i, "violation", "harm", "warning"]), ...troubles.filter(i => story.kind[i] in SIGNS)
    .map(i => [0, i, story.kind[i] === "cut" ? "partition" : story.deed(i), "fault", SIGNS[story.kind[i]]])];
  const first = story.time[0] || 0, last = Math.max(first + 1, story.time[count - 1] || 0);
  const whole = [options.from <= first && options.to >= last ? Math.min(first, options.from) : first, last];

  // ---- controls
  const player = Player({name: "step through the " + number(count) + " events", seek, next: (i, by) => next(i + by, by), inspect,
    pace: () => [isCalm() ? 2000 : 900, 1], colours: options.cast.colours});
  const live = make("p", {"class": "ds-live", "aria-live": "polite"}), stop = player.pause;
  const nodes = choice("show one node", [["", "all nodes"], ...story.lines.map(i => [i, story.names[i]])]);
  const types = choice("show one type of message", [["", "all types"], ...[...new Set(range(count).map(i => FAULTS.has(story.kind[i]) && story.kind[i] !== "drop" ? "" : story.type(i)).filter(Boolean))].sort().map(t => [t, t])]);
  const sorts = choice("show one kind of event", [["", "all events"], ...SORTS.filter(s => range(count).some(i => s[2](story, i))).map(s => [s[0], s[1]])]);
  const shown = make("span", {"class": "ds-count"}), goto = make("input", {type: "text", inputmode: "numeric", size: 6, "aria-label": "go to event number", placeholder: "# number", ...OURS});
  const tools = make("div", {"class": "ds-bar ds-tools"});
  if (count > 12) tools.append(nodes, types, sorts, shown);
  if (many) tools.append(goto);
  if (violations.length) tools.append(button("! Violation", () => jump(violations)));
  if (troubles.length) tools.append(button("Next fault", () => jump(troubles)));
  tools.append(toggle("Numbers", "numbered"));
  if (range(count).some(i => story.kind[i] === "send" && RECORD.test(story.what[i]))) tools.append(toggle("Arguments", "withArguments"));
  if (options.knots.length) tools.append(toggle("To scale", "toScale"));
  const out = button("−", () => zoom(2), {"aria-label": "show more time"}), into = button("+", () => zoom(0.5), {"aria-label": "show less time"}), all = button("Whole run", () => look(whole));
  if (count > 12) tools.append(make("span", {"class": "ds-zoom"}, out, into, all));
  const strip = make("canvas", {"class": "ds-strip", "aria-hidden": "true", height: 22}), hidden = make("p", {"class": "ds-hidden"}), network = make("p", {"class": "ds-network"});
  const reasons = make("div", {"class": "ds-why"}), old = root.querySelector(".ds-states"), table = make("table", {"class": "ds-state"}), details = root.querySelector(".ds-text");
  const list = make("ol", {"class": "ds-list"}), pages = make("div", {"class": "ds-bar"}), style = make("style", {}, CSS);
  const states = make("details", {"class": "ds-states"}, make("summary", OURS, "The state of each node"), table);
  // The first click on an event opens the states, unless the reader has opened or closed them before.
  let statesChosen = states.open = options.withFields;
  states.addEventListener("toggle", () => { statesChosen ||= states.open; });

  function toggle(label, name) {
    const b = button(label, () => {
      detail[name] = !detail[name];
      b.setAttribute("aria-pressed", detail[name]);
      look(view);
    }, {"aria-pressed": String(detail[name])});
    return b;
  }
  // ---- what is shown
  const matches = i => i >= 0 && (match === null || match[i] === 1);
  function filter() {
    const node = nodes.value === "" ? -1 : +nodes.value, type = types.value, sort = SORTS.find(s => s[0] === sorts.value);
    match = node < 0 && !type && !sort ? null : Uint8Array.from(story.seq, (_, i) =>
      (node < 0 || story.node[i] === node || story.from[i] === node || story.to[i] === node) && (!type || story.type(i) === type) && (!sort || sort[2](story, i)) ? 1 : 0);
    matched = match === null ? count : match.reduce((a, b) => a + b, 0);
    shown.textContent = match === null ? "" : number(matched) + " of " + number(count);
    live.textContent = match === null ? "all events" : number(matched) + " of " + number(count) + " events";
    listFrom = -1;
    shade();
    tellPlayer();
    overview();
    panel(here());
    fillList();
  }
  [nodes, types, sorts].forEach(s => s.addEventListener("change", filter));

  const isShown = i => story.time[i] >= options.from && story.time[i] <= options.to;
  /** Outside Inspect, a step is something that can be seen: a whole handler, a loss or a fault. */
  function isStep(i) {
    if (inspect.open || options.isAboutEvents) return matches(i);
    if (!isShown(i) && isStill && count <= WHOLE) return false;
    const mark = picture.marks[picture.markOf[i]], has = kind => mark.events.some(j => story.kind[j] === kind);
    if (!mark) return FAULTS.has(story.kind[i]);
    return story.kind[i] === "fail" || i === mark.events[0] && (!["start", "fire"].includes(story.kind[i]) || has("send") || has("log")
        || story.kind[i] === "fire" && Boolean(story.fields[i]));
  }

  /** The nearest step from i on in this direction; -1 if there is none. */
  function next(i, direction) {
    while (i >= 0 && i < count && !isStep(i)) i += direction;
    return i >= 0 && i < count ? i : -1;
  }

  function seek(i) {
    hasStepped = true;
    const direction = i >= here() ? 1 : -1, onward = matches(i) ? i : next(i, direction);
    show(onward >= 0 ? onward : Math.max(0, next(i, -direction)));
    shade();
    tellPlayer();
  }

  /** From here on the arrow keys step. */
  const keys = player.focus;

  function jump(places) {
    player.go(places.find(p => p > here()) ?? places[0]);
  }

  goto.addEventListener("keydown", e => {
    if (e.key !== "Enter") return;
    e.preventDefault();
    const i = find(parseInt(goto.value.replace(/[#,\s]/g, ""), 10));
    if (i >= 0) player.go(i);
    else live.textContent = hidden.textContent = `There is no event ${goto.value}; the numbers go from #${seq(0)} to #${seq(count - 1)}.`;
  });

  // ---- the view
  let pixels = 0, measured = 0;
  const room = () => measured || (measured = Math.max(260, Math.floor(box.clientWidth)));
  function look(wanted) {
    const [begins, stops] = wanted.map(warp), span = Math.max(1, stops - begins);
    if (wanted[0] >= whole[0] && wanted[1] <= whole[1]) view = [...wanted];
    else if (wanted[0] < whole[0]) view = [whole[0], Math.min(whole[1], unwarp(warp(whole[0]) + span))];
    else view = [Math.max(whole[0], unwarp(warp(whole[1]) - span)), whole[1]];
    if (view[1] < view[0] + 1) view[1] = view[0] + 1;
    isStill = false;
    redraw();
  }

  function redraw() {
    pixels = room();
    if (isStill) picture.adopt(still.draw(pixels));
    const drawn = isStill ? {lacking: []} : picture.draw(view, pixels);
    if (isStill) moments = picture.drawn().track.moments;
    layTrack();
    hidden.textContent = drawn.many && !options.simple ? number(drawn.marks) + " marks in view, too many for labels: show less time with +"
      : drawn.lacking.length ? "No room in the picture for " + drawn.lacking.join("; ")
      : drawn.hidden && !options.simple ? "+ " + drawn.hidden + (drawn.hidden === 1 ? " label" : " labels") + " without room: see the events in words"
      : detail.numbered && drawn.marks > CROWDED && !options.simple ? "Too many events in view for their numbers: show less time with +" : "";
    shade();
    overview();
    const isWhole = view[0] <= whole[0] && view[1] >= whole[1];
    out.disabled = all.disabled = isWhole;
    strip.style.display = isWhole ? "none" : "";
  }
  function layTrack() {
    const {track, share, seen} = picture.drawn(), isInView = i => story.time[i] >= view[0] && story.time[i] <= view[1];
    const distance = (i, wanted) => Math.abs(share(i) - wanted);
    const nearest = wanted => seen.map(m => m.events[0]).filter(isStep).sort((a, b) => distance(a, wanted) - distance(b, wanted))[0] ?? -1;
    const own = moments.filter(([, i]) => isStill || isInView(i)).map(([at, i, ...rest]) => [isStill ? at : share(i), i, ...rest]);
    const notices = [...track.notice.split(" · ").filter(part => !SHADES.includes(part)), isShading() ? SHADES : ""];
    player.lay({...track, last: count - 1, share, nearest, moments: own, notice: notices.filter(Boolean).join(" · ")});
    tellPlayer();
  }

  /** Otherwise a step only veils what comes later. */
  const isShading = () => at >= 0 && !options.simple && (inspect.open || options.isAboutEvents);

  /** Outside Inspect, the sentence tells what the whole handler does. */
  function tellPlayer() {
    const i = here(), own = picture.marks[picture.markOf[i]]?.events ?? [];
    const does = ["start", "fire"].includes(story.kind[i]) ? own.find(j => ["send", "log"].includes(story.kind[j])) ?? i : i;
    const plain = story.deed(does).replace(/^the /, "The ") + ".", isFull = inspect.open || options.isAboutEvents;
    player.show(i, isFull ? "#" + seq(i) + " · " + sentence(i) : plain, "", "#" + seq(i) + ", " + sentence(i));
  }

  inspect.addEventListener("toggle", () => {
    shade();
    layTrack();
    overview();
  });

  function zoom(by) {
    const [from, to] = view.map(warp), now = at >= 0 ? warp(story.time[at]) : NaN, middle = now >= from && now <= to ? now : (from + to) / 2;
    look([middle - (middle - from) * by, middle + (to - middle) * by].map(unwarp));
  }
  /** As much time around event i as leaves room for its marks; more after it, or, if it is an outcome, more before it. */
  function around(i, outcome) {
    const most = Math.max(16, Math.floor(room() / 13)), all = picture.marks, m = Math.max(0, picture.markOf[i] >= 0 ? picture.markOf[i] : all.findIndex(m => m.time >= story.time[i]));
    const earliest = Math.max(0, Math.min(m - (outcome ? most - (most >> 2) : most >> 2), all.length - 1 - most));
    const a = all[earliest], b = all[Math.min(all.length - 1, earliest + most)];
    const from = a ? a.time : first, to = b ? Math.max(b.time, from + 1) : last;
    return [from - (to - from) * 0.02, to + (to - from) * 0.02];
  }
  function begin() {
    const selected = find(options.selected), inside = picture.marks.filter(m => m.time >= options.from && m.time <= options.to).length;
    if (still && count <= WHOLE || still && isShown(start)) {
      [view, isStill] = [[options.from, Math.max(options.from + 1, Math.min(options.to, last))], true];
      return redraw();
    }
    if (inside <= room() / 7) view = [options.from, Math.min(options.to, last)];
    else view = around(selected >= 0 ? selected : cut.length ? cut[0] : start, selected < 0 && point >= 0);
    look(view);
  }
  new ResizeObserver(() => {
    if (!root.isConnected) return;
    measured = 0;
    if (room() !== pixels) requestAnimationFrame(redraw);
  }).observe(box);

  /** The whole run as a strip: where the view is, where things go wrong, what the filter lets through. */
  function overview() {
    if (!inspect.open || view[0] <= whole[0] && view[1] >= whole[1]) return;
    const w = pixels, ratio = window.devicePixelRatio || 1, pen = strip.getContext("2d"), x = t => (t - whole[0]) / (whole[1] - whole[0]) * (w - 2) + 1;
    if (strip.width !== w * ratio) {
      strip.width = w * ratio;
      strip.height = 22 * ratio;
      strip.style.width = w + "px";
    }
    if (!ground || ground.match !== match || ground.image.width !== w * ratio) ground = {match, image: density(w, ratio, x)};
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.clearRect(0, 0, strip.width, strip.height);
    pen.drawImage(ground.image, 0, 0);
    pen.scale(ratio, ratio);
    pen.strokeStyle = pen.fillStyle = colour("var(--ds-ink)");
    const a = x(view[0]), b = Math.max(a + 4, x(view[1]));
    pen.strokeRect(a, 0.5, b - a, 21);
    pen.fillRect(x(story.time[here()]) - 1, 0, 2, 22);
  }
  /** A canvas knows nothing of its page's theme. */
  function colour(token) {
    strip.style.color = token;
    return getComputedStyle(strip).color;
  }

  /** What of the strip stays from step to step. */
  let ground = null;
  function density(w, ratio, x) {
    const image = make("canvas", {width: w * ratio, height: 22 * ratio}), pen = image.getContext("2d"), bins = new Array(w).fill(0);
    pen.scale(ratio, ratio);
    for (let i = 0; i < count; i++) if (matches(i)) bins[Math.floor(x(story.time[i]))]++;
    const most = Math.max(...bins, 1);
    pen.fillStyle = colour("var(--ds-wire)");
    bins.forEach((b, i) => { if (b) pen.fillRect(i, 20 - 3 - 13 * b / most, 1, 3 + 13 * b / most); });
    pen.fillStyle = colour("var(--ds-fault)");
    for (const o of story.troubles) pen.fillRect(x(story.time[o.from]), 20, Math.max(2, x(o.until < count ? story.time[o.until] : last) - x(story.time[o.from])), 2);
    pen.fillStyle = colour("var(--ds-harm)");
    for (const i of violations) { pen.beginPath(); pen.moveTo(x(story.time[i]), 0); pen.lineTo(x(story.time[i]) + 4, 8); pen.lineTo(x(story.time[i]) - 4, 8); pen.fill(); }
    return image;
  }
  strip.addEventListener("click", e => {
    const t = whole[0] + e.offsetX / strip.clientWidth * (whole[1] - whole[0]);
    let low = 0, high = count - 1;
    while (low < high) { const m = (low + high) >> 1; if (story.time[m] < t) low = m + 1; else high = m; }
    keys();
    player.go(low);
  });

  let tabStop = null, address = null;
  function shade() {
    const drawn = picture.drawn(), m = picture.marks[picture.markOf[at]], i = here(), veils = hasStepped && next(i + 1, 1) >= 0;
    picture.shade(isShading() ? at : -1, tone, matches, why ? why.set : new Set());
    const isMarked = (isShading() || hasStepped || inspect.open) && story.time[i] >= view[0] && story.time[i] <= view[1];
    drawn.front.innerHTML = isMarked ? instantIn(drawn.frame, ...drawn.place(i), veils && !isShading()) : "";
    if (drawn.many) return;
    if (!drawn.ready) {
      for (const s of drawn.seen) {
        s.g.setAttribute("role", "button");
        s.g.setAttribute("tabindex", "-1");
        s.g.setAttribute("data-lm-suppress-shortcuts", "true");
        s.g.setAttribute("aria-label", "#" + seq(s.events[0]) + ", " + story.sentence(s.events[0]));
      }
      drawn.ready = true;
    }
    if (tabStop) tabStop.setAttribute("tabindex", "-1");
    tabStop = drawn.seen.includes(m) && m.g || drawn.seen.length && drawn.seen[0].g || null;
    if (tabStop) tabStop.setAttribute("tabindex", "0");
  }
  /** A mark that stands for several events offers them in turn. */
  function choose(g) {
    const events = (g.dataset.all || g.dataset.seq).split(" ").map(n => find(+n)), k = events.indexOf(at);
    if (!options.simple && !statesChosen) statesChosen = inspect.open = states.open = true;
    player.go(events[(k + 1) % events.length]);
  }
  const focusMark = () => { if (tabStop) tabStop.focus({preventScroll: true}); };
  /** Tells the page which message is nearest, in case this is a run to touch that has no engine yet: web/shared/live.js. */
  function announceTouch({clientX, clientY}) {
    const distance = ({g, l}) => {
      const line = g?.querySelector("path"), {left, right, top, bottom} = l?.getBoundingClientRect() ?? {};
      if (left <= clientX && clientX <= right && top <= clientY && clientY <= bottom) return 0;
      return !line ? Infinity : Math.min(...range(41).map(i => {
        const {x, y} = line.getPointAtLength(line.getTotalLength() * i / 40).matrixTransform(line.getScreenCTM());
        return Math.hypot(x - clientX, y - clientY);
      }));
    };
    const [arrow] = picture.drawn().flown.map(one => [one, distance(one)]).filter(([, pixels]) => pixels <= 24)
      .sort((a, b) => a[1] - b[1])[0] ?? [];
    const twins = arrow && range(count).filter(i => ["kind", "time", "from", "to"].every(key => story[key][i] === story[key][arrow.s]));
    const detail = arrow && {time: story.time[arrow.s], from: story.from[arrow.s], to: story.to[arrow.s], nth: twins.indexOf(arrow.s)};
    svg.dispatchEvent(new CustomEvent("ds-touched", {bubbles: true, detail}));
  }
  svg.addEventListener("click", e => {
    stop();
    const g = e.target.closest("g.e"), {x, y} = pointIn(svg, e), i = picture.nearest(x, y);
    if (svg.closest("distsys-live")) announceTouch(e);
    if (g) { choose(g); focusMark(); return; }
    if (i >= 0) player.go(i);
    keys();
  });
  svg.addEventListener("keydown", e => {
    const g = e.target.closest("g.e"), direction = {ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1}[e.key];
    if (!g) return;
    if (e.key === "Enter" || e.key === " ") choose(g);
    else if (direction) player.step(direction);
    else return;
    focusMark();
    e.preventDefault();
    e.stopPropagation();
  });

  // ---- one event
  function sentence(i) { return story.moment(story.time[i]) + ", " + story.sentence(i); }
  function show(i) {
    i = Math.max(0, Math.min(count - 1, i));
    if (i === at) return;
    const wasShading = isShading();
    at = i;
    tone = story.tones(i);
    if (why && !why.set.has(i)) clearWhy();
    const t = warp(story.time[i]), [from, to] = view.map(warp), span = to - from, margin = span * 0.03;
    const isAtEdge = !isStill && (t > to - margin && view[1] < whole[1] || t < from + margin && view[0] > whole[0]);
    if (t < from || t > to || isAtEdge) {
      look([t - span * 0.25, t + span * 0.75].map(unwarp));
    } else {
      if (wasShading !== isShading()) layTrack();
      overview();
    }
    panel(i);
    fillList();
    if (options.linked) {
      // The address follows when the steps pause: browsers make each change of it dear.
      clearTimeout(address);
      address = setTimeout(() => history.replaceState(null, "", "#e" + seq(at)), 250);
    }
  }
  function panel(i) {
    const wrong = story.wrongAt(i), values = story.states(i), here = story.node[i];
    let order = story.lines;
    if (nodes.value !== "") order = [+nodes.value];
    if (order.length > MOST_ROWS) order = [here, ...order.filter(n => n !== here)].filter(n => n >= 0).slice(0, MOST_ROWS).sort((a, b) => a - b);
    const rows = order.map(n => {
      const status = wrong.filter(o => o.node === n).map(o => o.kind === "crash" ? "crashed" : o.kind === "pause" ? "paused" : story.short(o.what));
      const shows = story.clock(n, i), cell = make("td", {});
      if (status.length) cell.append(make("span", {"class": "ds-status"}, "✗ " + status.join(", ")));
      if (shows !== null) cell.append(make("span", {"class": "ds-clock"}, "clock " + time(shows) + " (" + (shows >= story.time[i] ? "+" : "−") + time(Math.abs(shows - story.time[i])) + ")"));
      const fields = [...values[n]].filter(f => !chosen || chosen.includes(f[0])), disks = f => f[0].startsWith("disk[") ? 1 : 0;
      for (const [field, f] of fields.sort((a, b) => disks(a) - disks(b))) cell.append(chip(n, field, f, f.by === i && n === here));
      if (!cell.childNodes.length) cell.append("–");
      return make("tr", {}, make("th", {scope: "row"}, story.names[n]), cell);
    });
    const more = order.length < story.lines.length && nodes.value === "" ? "; " + order.length + " of " + story.lines.length + " nodes, choose one above to see it" : "";
    table.replaceChildren(make("caption", {}, "state at #" + seq(i) + ", " + story.moment(story.time[i]) + "; choose a field to see why" + more), make("tbody", {}, ...rows));
    const flying = story.onTheWay(i), words = [];
    if (flying.length) words.push("On the way: " + flying.slice(-MOST_FLYING).map(j => story.short(story.what[j]) + " " + story.name(story.from[j]) + "→" + story.name(story.to[j]) + " (#" + seq(j) + ")").join(", ")
      + (flying.length > MOST_FLYING ? " and " + number(flying.length - MOST_FLYING) + " more" : ""));
    for (const o of wrong) if (o.node < 0) words.push((o.kind === "cut" ? "Partition: " + o.what : "Fault: " + o.what) + " since " + time(story.time[o.from]));
    network.textContent = words.join(". ");
  }
  function chip(n, field, f, changed) {
    const unsynced = field.startsWith("disk[") && / \(not synced(; durable .*)?\)$/s.test(f.now);
    const b = button((changed ? "▸" : "") + (unsynced ? "◌ " : "") + field + "=" + abridged(f.now), () => explain(n, field, f), {"class": "ds-chip" + (changed ? " ds-new" : "") + (unsynced ? " ds-unsynced" : ""), title: "why?"});
    if (changed && f.was !== null && f.was !== undefined) b.append(make("span", {"class": "ds-was"}, " was " + abridged(f.was)));
    return b;
  }

  // ---- why
  function tell(line, text) {
    const steps = make("span", {"class": "ds-bar"});
    why = {set: new Set(line)};
    for (const i of line.slice(0, 12)) steps.append(button("#" + seq(i), () => player.go(i), {"aria-label": "#" + seq(i) + ", " + sentence(i)}));
    if (line.length > 12) steps.append(make("span", {}, "… " + number(line.length - 12) + " more"));
    reasons.replaceChildren(make("p", {}, text), steps, button("Close", () => { clearWhy(); shade(); keys(); }));
    shade();
  }
  function explain(n, field, f) {
    stop();
    if (f.by < 0) {
      reasons.replaceChildren(make("p", {}, story.names[n] + "’s " + field + " was written before the first event that is kept here."));
      return;
    }
    const line = story.path(f.by), text = story.because(n, field, f.now, f.was, line);
    tell(line, text);
    live.textContent = text;
  }
  function clearWhy() {
    why = null;
    reasons.replaceChildren();
  }

  // ---- in words
  function fillList() {
    if (!details.open) return;
    const wanted = match === null ? range(count) : range(count).filter(matches), k = Math.max(0, wanted.findIndex(i => i >= at)), page = Math.floor((at < 0 ? 0 : k) / PAGE) * PAGE;
    if (page !== listFrom) fillPage(wanted, page);
    for (const li of list.children) if (li.value === (at < 0 ? -1 : seq(at))) li.setAttribute("aria-current", "step"); else li.removeAttribute("aria-current");
  }
  function fillPage(wanted, page) {
    listFrom = page;
    list.replaceChildren(...wanted.slice(page, page + PAGE).map(i => make("li", {value: seq(i)}, sentence(i))));
    const turn = by => () => { fillPage(wanted, listFrom + by); live.textContent = "events " + number(listFrom + 1) + " to " + number(Math.min(wanted.length, listFrom + PAGE)); };
    const earlier = button("Earlier", turn(-PAGE)), later = button("Later", turn(PAGE));
    earlier.disabled = page === 0;
    later.disabled = page + PAGE >= wanted.length;
    pages.replaceChildren(...wanted.length > PAGE ? [earlier, later, make("span", {}, number(page + 1) + "–" + number(Math.min(wanted.length, page + PAGE)) + " of " + number(wanted.length))] : []);
  }

  // Whoever has pressed a button goes on with the arrow keys.
  root.addEventListener("keydown", e => {
    const direction = {ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1}[e.key];
    if (!direction || e.target.tagName !== "BUTTON" || e.ctrlKey || e.altKey || e.metaKey) return;
    keys();
    player.step(direction);
    e.preventDefault();
    e.stopPropagation();
  });

  // ---- into the page
  root.prepend(style);
  root.querySelectorAll(".ds-still").forEach(e => e.remove());
  box.append(svg);
  const hasStates = story.fields.some(Boolean) || Object.keys(story.clocks).length || story.troubles.some(o => o.node >= 0);
  old?.remove();
  // What the author has asked for is in view, and the rest is behind Inspect.
  const asked = hasStates && options.withFields ? [reasons, states] : [];
  box.after(player.element, live, ...asked);
  details.before(...options.simple ? [] : [strip, tools], hidden, network, ...asked.length ? [] : [reasons, ...hasStates ? [states] : []]);
  details.querySelectorAll("ol").forEach(o => o.remove());
  details.querySelector("summary").textContent = (count === 1 ? "The event" : "The " + number(count) + " events") + " in words";
  details.append(pages, list);
  details.addEventListener("toggle", fillList);
  // It opens where a question is answered, where something goes wrong or is marked, or else where the part that is shown ends.
  const point = options.simple ? -1 : violations.filter(isShown).at(-1) ?? notes.map(n => n[0]).filter(isShown).at(-1) ?? -1;
  start = options.path.length ? find(options.path[0]) : point >= 0 ? point : range(count).findLast(i => isShown(i) && isStep(i)) ?? -1;
  if (start < 0) start = count - 1;
  begin();
  const linked = options.linked && /^#e(\d+)$/.exec(location.hash), selected = linked ? find(+linked[1]) : find(options.selected);
  if (linked) inspect.open = true;
  if (selected >= 0) show(selected); else panel(start);
  shade();
  tellPlayer();
  if (options.reason) tell(options.path.map(find).filter(i => i >= 0), options.reason);
}
