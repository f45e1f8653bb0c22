// A problem with its fields and feedback.

/** The learner's own date, such as 2027-01-31. */
function today() {
  const now = new Date();
  return new Date(now - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

/** The page around it keeps the learner's progress: docs/progress.md. */
const report = (element, id, isRight) =>
  element.dispatchEvent(new CustomEvent("distsys-answered", {bubbles: true, detail: {id, day: today(), isRight}}));

class PartView {
  constructor(part, letter, changed) {
    this.part = part;
    this.feedback = make("div", {class: "pr-feedback", role: "status"});
    this.field = fieldFor(part, () => {
      this.say("");
      changed();
    }, `part ${letter}`);
    const isLong = part.form === "order" || part.offered.some(label => label.length > 16);
    this.element = make("fieldset", {}, make("legend", {}, letter + part.question, " ", make("small", {}, part.instruction)),
      make("div", {class: isLong ? "pr-field pr-long" : "pr-field"}, ...this.field.elements), this.feedback);
  }

  say(tone, ...words) {
    this.feedback.dataset.tone = tone;
    this.feedback.replaceChildren(...words);
  }

  /** The explanation, as far as the field does not show it. That of an order tells our run, which need not be the learner's. */
  explanation(isOurs) {
    const {form, solution, explanation} = this.part;
    if (this.field.explain) return this.field.explain() ?? "";
    return form !== "order" || isOurs ? explanation
      : make("details", {}, make("summary", OURS, "Compare with our run"), `Our order: ${solution}.\n${explanation}`);
  }

  /** A right part is explained only when all are, because its explanation may answer another. */
  show({unread, isRight, reason = "", step}, isSolved) {
    this.field.draw?.(step);
    if (unread) this.say("open", unread);
    else if (isRight) this.say("right", make("b", {}, "✓ Right. "), reason, " ", isSolved ? this.explanation(false) : "");
    else this.say("wrong", make("b", {}, "✗ Not quite. "), reason);
  }

  reveal() {
    this.say("shown", make("b", {}, `Answer: ${this.part.solution}`), "\n", this.explanation(true));
  }
}

/**
 * A form for one problem. `counted(isRight)` is called once: at the first wrong part, when all parts are right, or when the learner
 * asks for the answer. `buttons` come after its own. `changed(state, isSolved)` is told each new state, which can be given as `saved`.
 */
function problemForm(problem, counted, buttons, {saved = {}, changed = () => {}} = {}) {
  if (problem.parts[0].form === "argument") return argumentForm(problem, counted, buttons, {saved, changed});
  const situation = make("div", {class: "pr-situation"}), tally = make("span", {class: "pr-tally"});
  const state = {isCounted: saved.isCounted === true, isRevealed: saved.isRevealed === true};
  const tell = (shown, isSolved) => changed({...state, shown, given: views.map(view => view.field.given())}, isSolved);
  const views = problem.parts.map((part, at, all) =>
    new PartView(part, all.length > 1 ? `(${String.fromCharCode(97 + at)}) ` : "", () => tell("")));
  situation.innerHTML = problem.html; // Figure has escaped its texts
  const count = (isRight) => {
    if (!state.isCounted) counted(isRight);
    state.isCounted = true;
  };
  const showMarks = () => {
    const marks = views.map(view => mark(view.part, view.field.given())), right = marks.filter(one => one.isRight).length;
    views.forEach((view, at) => view.show(marks[at], right === views.length));
    tally.textContent = views.length > 1 && !marks.every(one => one.unread) ? `${right} of ${views.length} right` : "";
    return marks;
  };
  const check = () => {
    const marks = showMarks(), isSolved = marks.every(one => one.isRight), firstWrong = marks.findIndex(one => one.isRight === false);
    if (isSolved || firstWrong >= 0) count(isSolved);
    tell("marks", isSolved && !state.isRevealed);
    const next = views[firstWrong] ?? views[marks.findIndex(one => one.unread)];
    (next?.feedback ?? bar).scrollIntoView({block: "nearest"});
  };
  const reveal = () => {
    views.forEach(view => view.reveal());
    count(false);
    state.isRevealed = true;
    tell("answer");
    views[0].feedback.scrollIntoView({block: "nearest"});
  };
  const bar = make("div", {class: "pr-bar"}, button("Check", check, {class: "pr-main"}), button("Show the answer", reveal), ...buttons,
    tally);
  const form = make("form", {}, situation, ...views.map(view => view.element), bar);
  form.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || !event.target.matches("input")) return;
    event.preventDefault();
    check();
  });
  form.addEventListener("submit", event => event.preventDefault());
  views.forEach((view, at) => view.field.fill(saved.given?.[at]));
  if (saved.shown === "marks") showMarks();
  if (saved.shown === "answer") views.forEach(view => view.reveal());
  return form;
}

/** Replaces a card's content. If the card was showing something, the reader is taken to its top. */
function turnTo(card, title, note, ...content) {
  const heading = make("div", {class: "pr-title", tabindex: -1, ...OURS}, title, " ", make("small", {}, ...note));
  const wasShown = card.hasChildNodes();
  card.replaceChildren(heading, ...content);
  if (!wasShown) return;
  heading.focus({preventScroll: true});
  heading.scrollIntoView({block: "nearest"});
}
