// A run to touch: the tree of what the reader has tried, and the card that shows one branch of it.

const first = Changed(hello.run), goals = hello.opener ? [] : goalsOf(first), KEPT_RUNS = 20;
// The tree outlives this output. When the cell runs again, perhaps with a class that was fixed, the same changes are tried again.
const tree = memory[JSON.stringify([hello.title, first.story.names])] ??= {branches: [{parent: -1, words: "The run as it was"}], now: 0};
const runs = new Map([[0, first]]), outcomes = new Map([[0, holds(first)]]);
const path = id => id <= 0 ? [] : [...path(tree.branches[id].parent), tree.branches[id]];
const changesOf = id => path(id).map(branch => branch.change);
// While a change is on its way, no other is accepted; going to another run overtakes it.
let wanted = null, shown = 0, isGrowing = false;

const picture = DifferencePicture(choice => {
  actions.choose(choice);
  if (choice) actions.element.scrollIntoView({block: "nearest"});
}, () => actions.refresh());
const actions = Actions(grow, () => picture);
const undo = button("Undo", () => go(isGrowing ? shown : Math.max(0, tree.branches[shown].parent)));
const restart = button("Start over", () => go(0));
const summary = make("div", {"class": "ds-summary", role: "status"}), key = make("div", {"class": "ds-row ds-key"}), status = statusLine();
const results = make("div", {}), tried = make("div", {}), name = make("input", {type: "text", maxLength: 60, ...OURS});
const history = make("div", {"class": "ds-tried"}, make("b", {}, "Runs you have tried"), tried,
  make("label", {"class": "ds-row ds-note"}, "A name for this one ", name));

async function grow(change, words) {
  if (isGrowing) return;
  const same = branch => branch.parent === shown && JSON.stringify(branch.change) === JSON.stringify(change);
  const known = tree.branches.findIndex(same);
  if (known >= 0) return go(known);
  isGrowing = true;
  const parent = shown, turn = wanted = {}, answer = await ask({changes: [...changesOf(parent), change]}, status);
  isGrowing = false;
  if (!answer) return;
  const id = tree.branches.push({parent, change, words}) - 1;
  keep(id, answer);
  if (wanted === turn) show(id);
}

async function go(id) {
  const turn = wanted = {};
  if (!runs.has(id)) {
    const answer = await ask({changes: changesOf(id)}, status);
    if (!answer) return;
    keep(id, answer);
  }
  if (wanted === turn) show(id);
}

function keep(id, answer) {
  runs.set(id, Changed(answer));
  outcomes.set(id, holds(runs.get(id)));
  if (runs.size > KEPT_RUNS) runs.delete([...runs.keys()][1]);
}

function show(id) {
  const run = runs.get(id), isChanged = id > 0;
  tree.now = shown = id;
  actions.show(run);
  picture.show(run, isChanged);
  const changes = path(id).map((branch, k) => (k ? "Also: " : "") + branch.words + ".").join(" ");
  summary.replaceChildren(make("p", {}, changes || tree.branches[0].words + "."), ...verdicts(run, goals), ...affected(run));
  undo.ariaDisabled = restart.ariaDisabled = String(!isChanged);
  key.replaceChildren(...isChanged ? legend(run) : []);
  const steps = fold("Step through this run", async note => {
    const answer = await ask({changes: changesOf(id), steps: true}, note);
    return answer && [fragment(answer.html)];
  });
  results.replaceChildren(...finalStates(run, isChanged), ...javaLine(run),
    ...isChanged ? [fold("The differences in words", () => inWords(run))] : [], steps);
  name.value = tree.branches[id].name ?? "";
  listBranches();
  host.dataset.shown = id;
}

function listBranches() {
  const hadFocus = tried.contains(document.activeElement);
  const item = id => {
    const branch = tree.branches[id], sign = {true: "✓ ", false: "✗ "}[outcomes.get(id)] ?? "";
    const below = tree.branches.flatMap((other, k) => other.parent === id ? [item(k)] : []);
    return make("li", {}, button(sign + (branch.name || branch.words), () => go(id), {"aria-current": id === shown}),
      ...below.length ? [make("ul", {}, ...below)] : []);
  };
  tried.replaceChildren(make("ul", {}, item(0)));
  history.hidden = tree.branches.length === 1;
  if (hadFocus) tried.querySelector("[aria-current=true]").focus();
}

name.addEventListener("input", () => {
  tree.branches[shown].name = name.value.trim();
  listBranches();
});

/** The reader may have clicked a message in the ordinary diagram, to start the engine: web/shared/live.js. */
function chooseTouched() {
  const {story, messages} = first, {time, from, to, nth} = memory.touched ?? {};
  const message = [...messages.values()]
    .filter(({send}) => story.time[send] === time && story.from[send] === from && story.to[send] === to)[nth];
  if (message) actions.choose({message});
}

function open() {
  const card = make("div", {"class": "ds-touch tex2jax_ignore mathjax_ignore"},
    ...hello.title ? [make("p", {"class": "ds-title"}, hello.title)] : [], make("div", {"class": "ds-top"}, summary, undo, restart),
    make("div", {}, picture.element, make("div", {"class": "ds-row"}, key, picture.controls), actions.element), status, results, history);
  host.replaceChildren(host.firstChild, card);
  const before = tree.now;
  show(0);
  if (before) go(before);
  else chooseTouched();
  delete memory.touched;
}

host.steps = () => path(shown).map(({change, words}) => [change, words]);
host.replay = async steps => {
  if (hello.opener) open();
  for (const step of steps) await grow(...step);
};

if (!hello.opener) open();
else host.append(make("p", {"class": "ds-opener"}, button(hello.opener, () => { open(); host.querySelector("select").focus(); })));
