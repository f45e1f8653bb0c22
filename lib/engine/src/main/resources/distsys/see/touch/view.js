// Lets a reader reach into a cluster view: offers changes to its inspector, and gives its player the film of the changed run.

const root = host.querySelector(".ds-view"), title = root.firstChild, status = statusLine();
/** The author's subtitle and the counts, either of which may be missing, are only true of the run as it was. */
const subtitles = root.querySelectorAll(":scope > :nth-child(2):not([class]), :scope > .ds-inspect > p");
const counts = make("div", {"class": "ds-note"});
const summary = make("div", {role: "status"}), java = make("p", {"class": "ds-note"});
const ending = make("div", {role: "status"});
const undo = button("Undo", () => retreat(tried.length - 1)), reset = button("Start over", () => retreat(1));
const buttons = make("div", {"class": "ds-bar"}, undo, reset);
/** The run as it was, then one run for each thing that the reader did. */
const tried = [{changes: [], deeds: [], title: [...title.childNodes], claims: [],
  still: [...root.querySelector(".ds-still").childNodes]}];
let isWaiting = false;

/** The roundest time after the current step and before the next, in nanoseconds. */
function moment(step) {
  const {film, position} = root.player, next = film.steps[step.index + 1]?.time ?? Infinity, now = film.timeAt(position);
  const round = [1e6, 1e3, 1].map(unit => Math.max(Math.floor(now / unit), Math.floor(step.time / unit) + 1) * unit);
  return round.find(time => time < next) ?? round[2];
}

function offers({node, flight}, step) {
  const {changes} = tried.at(-1), at = moment(step), when = " at " + +(at / 1e6).toFixed(3) + " ms";
  if (flight) {
    const message = {type: flight.type, from: flight.from.id, to: flight.to.id, nth: flight.nth};
    const deed = `lost “${flight.label}” from ${flight.from.name} to ${flight.to.name}`;
    return flight.death >= 0 ? [] : [["Lose it", deed, [...changes, {kind: "lose", message}], null]];
  }
  const own = kind => changes.find(c => c.kind === kind && c.node === node.id && c.at < at && !(c.at + c.lasts <= at));
  const ended = change => changes.map(c => c === change ? {...c, lasts: at - c.at} : c);
  // A fault without an end replaces the reader's later ones of its kind.
  const isLater = (c, kind) => c.kind === kind && c.node === node.id && c.at >= at;
  const adding = (kind, lasts) => [...changes.filter(c => lasts || !isLater(c, kind)), {kind, node: node.id, at, lasts}];
  const offer = (verb, past, all) => [verb + " " + node.name, past + " " + node.name + when, all, at];
  const state = node.status(step.index).value, isolation = own("isolate");
  // A crash does nothing to a node that is down, so a very short one restarts it.
  const life = state === 3 ? [offer("Restart", "restarted", own("crash") ? ended(own("crash")) : adding("crash", 1))]
    : state === 1 ? [] : [offer("Crash", "crashed", adding("crash"))];
  return [...life, isolation ? offer("Reconnect", "reconnected", ended(isolation)) : offer("Isolate", "isolated", adding("isolate"))];
}

async function change(deed, changes, at) {
  if (isWaiting) return;
  isWaiting = true;
  const answer = await ask({changes}, status), player = root.player;
  isWaiting = false;
  if (!answer) return;
  tried.at(-1).position = player.position;
  const film = player.read(answer.film), was = player.film.stepAt(player.position), same = film.steps[was.index];
  const step = at !== null ? film.steps.find(s => s.time >= at) ?? film.steps.at(-1)
    : same?.time === was.time ? same : film.steps.findLast(s => s.time <= was.time) ?? film.steps[0];
  const isLast = at !== null && !film.steps.some(s => s.time > at);
  const position = at === null ? step.at : isLast ? film.length : film.positionOf(step);
  tried.push({...answer, film, changes, at, deeds: [...tried.at(-1).deeds, deed], position, isLast});
  show();
  player.stage.svg.scrollIntoView({block: "nearest"});
  // From the end, Play would start again at the beginning.
  if (position < film.length && !matchMedia("(prefers-reduced-motion: reduce)").matches) player.play(true);
}

/** A changed run that stands still could be taken for one that ignores the change. */
function tellEnding() {
  const {film, position, timeInWords} = root.player;
  const advice = tried.at(-1).isLast ? " To see what your change leads to, undo it and make it earlier." : "";
  const words = tried.length > 1 && position >= film.length ? `The run ends here, at ${timeInWords(film.timeAt(position))}.${advice}` : "";
  if (ending.textContent !== words) ending.replaceChildren(...words ? [make("p", {}, words)] : []);
}

function retreat(count) {
  if (isWaiting) return;
  tried.length = count;
  show();
}

function show() {
  const run = tried.at(-1), isChanged = tried.length > 1, hadFocus = root.contains(document.activeElement);
  title.replaceChildren(...[run.title].flat());
  for (const line of subtitles) line.hidden = isChanged;
  counts.textContent = run.subtitle ?? "";
  root.player.load(run.film ?? root.player.original, run.position);
  const still = root.querySelector(".ds-still");
  still.replaceChildren(...run.still ?? []);
  if (!still.hidden) drawStill(still);
  const verdicts = [...run.claims.filter(([, holds]) => holds !== null).map(([claim, holds]) => (holds ? "✓ " : "✗ ") + claim),
    ...run.failure ? [run.failure] : [], ...run.isCutShort ? ["The run was stopped because it did not end."] : []];
  summary.replaceChildren(...isChanged ? [make("p", {}, make("b", {}, "You " + run.deeds.join(", then ") + ".")),
    ...verdicts.map(verdict => make("p", {}, verdict))] : []);
  java.replaceChildren(...isChanged && run.java ? ["In Java: ", make("code", {}, run.java)] : isChanged ? [] : [invitation()]);
  buttons.hidden = !isChanged;
  if (hadFocus && !document.activeElement.checkVisibility?.() || hadFocus && !root.contains(document.activeElement)) {
    root.querySelector(".ds-play").focus({preventScroll: true});
  }
  host.dataset.shown = tried.length - 1;
}

/** The diagram of a changed run is drawn only when it is wanted. */
async function drawStill(still) {
  const run = tried.at(-1);
  if (run.still) return;
  const answer = await ask({changes: run.changes, still: true}, status);
  if (answer) run.still = [...fragment(answer.html).childNodes];
  if (answer && run === tried.at(-1)) still.replaceChildren(...run.still);
}

/** The picture of a failure has nothing to click, so the reader has to leave it first. */
function invitation() {
  return (root.querySelector(".ds-lead-up") ? "While you step through the run, click" : "Click")
    + " a node to crash, restart or isolate it, or a message to lose it.";
}

/** Gives the film of the current run its recording. The debugger's script comes with the first one. */
async function fetchCode(film) {
  const answer = await ask({changes: tried.at(-1).changes, code: true, script: !root.codePane}, status);
  if (!answer) return;
  if (!root.codePane) (0, eval)(answer.script)(root);
  film.code = answer.code;
}

function begin() {
  if (hello.hasCode) {
    root.fetchCode = fetchCode;
    root.classList.add("ds-code-ready");
    if (root.player.wantsCode && !root.player.film.code) root.player.showCode();
  }
  if (hello.isChangeable) offerChanges();
  else root.append(status);
}

function offerChanges() {
  root.changer = {drawStill, offers, change, retreat,
    buttons: (choice, step) => offers(choice, step).map(([label, ...how]) => button(label, () => change(...how)))};
  // On a phone, the buttons for what has been clicked may be a screen further down.
  root.querySelector(".ds-film").addEventListener("click", () => root.querySelector(".ds-panel > *")?.scrollIntoView({block: "nearest"}));
  java.textContent = invitation();
  buttons.hidden = true;
  const inspect = root.querySelector(".ds-inspect");
  inspect.append(counts);
  inspect.before(make("div", {"class": "ds-changes"}, summary, ending, buttons, java, status));
  root.addEventListener("ds-seek", tellEnding);
  root.player.refresh();
  host.dataset.shown = 0;
}

const begun = root.player ? begin() : new Promise(ready => root.addEventListener("ds-ready", () => ready(begin()), {once: true}));

host.steps = () => tried.slice(1).map(({deeds, changes, at}) => [deeds.at(-1), changes, at]);
host.replay = async steps => {
  await begun;
  for (const step of steps) await change(...step);
};
