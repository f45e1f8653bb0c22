// "Is it still safe?" The page checks the verdict, and the learner checks the run or argument.

const LONGEST_ARGUMENT = 4000;

function argumentKey(part, isRight) {
  const run = make("div", {class: "pr-key", tabindex: 0, role: "group", "aria-label": "Our run"});
  run.innerHTML = part.run; // PrintedRun has escaped its texts
  return [
    make("b", {}, isRight ? "✓ Your verdict is right. " : "✗ Not quite. ", part.solution), " ",
    part.explanation, part.run ? run : "",
    make("p", {}, make("b", {}, "A full answer shows this:")),
    make("ul", {}, ...part.rubric.map(point => make("li", {}, point))),
  ];
}

/** It takes what problemForm does. A right verdict counts only once the learner has scored it. */
function argumentForm(problem, counted, buttons, {saved = {}, changed = () => {}} = {}) {
  const [part] = problem.parts, situation = make("div", {class: "pr-situation"});
  const state = {isCounted: saved.isCounted === true, isShown: saved.isShown === true};
  const tell = isSolved =>
    changed({...state, given: verdict.given(), words: words.value}, isSolved);
  const verdict = choiceField({form: "one", offered: part.verdicts}, () => tell(false), "verdict");
  const words = make("textarea", {rows: 5, maxlength: LONGEST_ARGUMENT, ...OURS,
    "aria-label": "Your run or argument", placeholder: "Your run or argument, here or on paper"});
  const feedback = make("div", {class: "pr-feedback", role: "status", tabindex: -1, ...OURS});
  const bar = make("div", {class: "pr-bar"});
  const isRight = () => part.verdicts[verdict.given()?.[0]] === part.solution;

  const count = (isComplete) => {
    if (!state.isCounted) counted(isComplete);
    state.isCounted = true;
    tell(isComplete);
    draw();
    feedback.focus({preventScroll: true});
  };
  const compare = () => {
    state.isShown = Boolean(verdict.given());
    if (!state.isShown) return feedback.replaceChildren("Choose your verdict first.");
    if (isRight()) tell(false);
    else count(false);
    draw();
    feedback.focus({preventScroll: true});
    return feedback.scrollIntoView({block: "nearest"});
  };
  const draw = () => {
    const scores = state.isCounted ? []
      : [button("I had all of that", () => count(true)),
        button("I missed some", () => count(false))];
    for (const label of verdict.elements) label.control.disabled = state.isShown;
    feedback.dataset.tone = !state.isShown ? "open" : isRight() ? "right" : "wrong";
    feedback.replaceChildren(...state.isShown ? argumentKey(part, isRight()) : []);
    bar.replaceChildren(...state.isShown ? scores
      : [button("Compare with our answer", compare, {class: "pr-main"})], ...buttons);
  };

  situation.innerHTML = problem.html; // Figure has escaped its texts
  verdict.fill(saved.given);
  words.value = typeof saved.words === "string" ? saved.words : "";
  words.addEventListener("input", () => tell(false));
  // JupyterLab cancels every line break within a cell: evtKeydown in @jupyterlab/application.
  words.addEventListener("beforeinput", event => event.stopPropagation(), true);
  state.isShown &&= Boolean(verdict.given());
  draw();
  const legend = make("legend", {}, part.question, " ", make("small", {}, part.instruction));
  return make("form", {}, situation, make("fieldset", {}, legend,
    make("div", {class: "pr-field"}, ...verdict.elements, words), feedback), bar);
}
