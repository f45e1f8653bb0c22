// A deck deals one version of a problem after another, and keeps the answer to each.

const RESULTS = {
  right: "✓ solved", corrected: "✓ solved after a miss", missed: "not solved yet",
  tried: "you have tried this one",
};
const isSuccess = result => ["right", "corrected"].includes(result);

const typedIn = ({words, given}) =>
  [words, given].flat().filter(text => typeof text === "string" && text.trim()).join("; ");

/** `result` is about the whole deck, but states without `isSolved` have nothing else to go by. */
const solves = state => state.isSolved ?? (isSuccess(state.result) && "given" in state);

/** Of one version's states, latest first: a solution, or else one with text, or else the latest. */
const preferred = states => states.find(solves) ?? states.find(typedIn) ?? states[0];

function otherAnswer(state, discard) {
  const remove = () => confirm("Delete this answer for good?") && discard(state);
  return make("div", {class: "pr-other", role: "group", "aria-label": "Your other answer"},
    make("b", {}, "You also wrote this, in another tab or copy:"), make("p", {}, typedIn(state)),
    button("Delete this answer", remove, {class: "pr-quiet"}));
}

/** `name` tells this deck from others of its kind, and from an earlier release's. */
function deckCard({id, title, problems}, name) {
  const card = make("div", {class: "pr-card", "data-problem": id});
  const standing = make("span", {}), asides = make("div", {});
  /** `states` are those of all versions. Of the dealt version's, the form shows `current`. */
  let states = [], version = 0, current, others = [];
  let result = "", solvedAt, hasBegun = false;
  const ofVersion = () => states.filter(state => (state.version ?? 0) === version);

  function drawStanding() {
    const isElsewhere = isSuccess(result) && !(current && solves(current));
    standing.textContent = isElsewhere ? "you have solved another version" : RESULTS[result] ?? "";
    asides.replaceChildren(...others.map(state => otherAnswer(state, discard)));
  }

  function findOthers() {
    const shown = current ? typedIn(current) : "";
    others = ofVersion().filter(state => typedIn(state) && typedIn(state) !== shown);
    drawStanding();
  }

  function keep(answer, isSolved = false) {
    const replaced = ofVersion().filter(state => !others.includes(state));
    isSolved ||= Boolean(current && solves(current));
    hasBegun = true;
    current = save({...answer, version, isSolved, result, solvedAt}, replaced);
    states = [current, ...states.filter(state => !replaced.includes(state))];
    drawStanding();
  }

  function keepCurrent() {
    const {isCounted, isRevealed, isShown, shown, given, words} = current ?? {};
    keep({isCounted, isRevealed, isShown, shown, given, words});
  }

  function discard(state) {
    others = others.filter(other => other !== state);
    keepCurrent();
  }

  function deal(wanted) {
    version = wanted;
    current = preferred(ofVersion());
    findOthers();
    const next = () => {
      deal((version + 1) % problems.length);
      keepCurrent();
    };
    const counted = (isRight) => {
      report(card, id, isRight);
      if (!isSuccess(result)) result = isRight && result !== "missed" ? "right" : "missed";
    };
    const changed = (answer, isSolved) => {
      if (isSolved && result === "missed") result = "corrected";
      if (isSolved) solvedAt = new Date().toISOString();
      keep(answer, isSolved);
    };
    const buttons = problems.length > 1 ? [button("Another one", next)] : [];
    turnTo(card, title, [version ? `version ${version + 1} of ${problems.length} ` : "", standing],
      problemForm(problems[version], counted, buttons, {saved: current, changed}), asides);
  }

  deal(0);
  const save = Attempt(`problem ${id} ${name}`, (saved, {attempts, review}) => {
    const summary = attempts?.[`problem ${id} ${name}`];
    if (!isSuccess(result)) result = summary?.result || result || (review?.[id] ? "tried" : "");
    solvedAt = [solvedAt, summary?.solvedAt].filter(Boolean).sort().at(-1);
    states = saved.filter(state => problems[state.version ?? 0]);
    const wanted = hasBegun ? version : states[0]?.version ?? 0;
    const best = preferred(states.filter(state => (state.version ?? 0) === wanted));
    if (wanted === version && (!best || best.by === current?.by && best.at === current?.at)) {
      findOthers();
    } else {
      const controls = () => [...card.querySelectorAll("input, textarea")];
      const focused = controls().indexOf(document.activeElement);
      card.replaceChildren(); // so that the reader is not taken there
      deal(wanted);
      controls()[focused]?.focus({preventScroll: true}); // the learner may be about to type
    }
  });
  return card;
}
