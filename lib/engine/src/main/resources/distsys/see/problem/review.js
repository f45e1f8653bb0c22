// A round of review: the items of `./course review --json`, one at a time.

/** A lesson's question. No program can mark its answer, so the learner does. */
function recallForm({question, answer}, counted, skip) {
  const shown = make("div", {class: "pr-feedback", "data-tone": "shown", tabindex: -1, ...OURS}), bar = make("div", {class: "pr-bar"});
  const reveal = () => {
    shown.append(answer);
    bar.replaceChildren(button("I knew it", () => counted(true)), button("I missed it", () => counted(false)));
    shown.focus({preventScroll: true});
    bar.scrollIntoView({block: "nearest"});
  };
  bar.append(button("Show the answer", reveal, {class: "pr-main"}), skip);
  return make("div", {}, make("p", {class: "pr-question"}, question), make("small", {}, "Answer in your head or on paper first."),
    shown, bar);
}

/** A guess that the learner got wrong, as a problem. */
function problemOf({context, question, options, right, answer}) {
  const part = {form: "one", question, instruction: "", offered: options, answer: [right], solution: right, explanation: answer,
    reasons: options.map(() => "Try another, or ask for the answer.")};
  return {html: context ? make("p", {}, context).outerHTML : "", parts: [part]};
}

/** An argument takes long to write, so its words are kept for as long as this version of it is due. */
function reviewForm({id, turn}, problem, counted, skip) {
  if (problem.parts[0].form !== "argument") return problemForm(problem, counted, [skip]);
  let replaced = [];
  const changed = ({words}) => { replaced = [save({words}, replaced)]; };
  const form = problemForm(problem, counted, [skip], {changed});
  const save = Attempt(`review ${id} ${turn}`, ([latest]) => {
    if (!latest || latest.isOwn) return;
    replaced = [latest];
    form.querySelector("textarea").value = latest.words ?? "";
  });
  return form;
}

function summaryOf(results, skipped) {
  const missed = results.filter(isRight => !isRight).length;
  if (!results.length) return "You skipped them all, so they stay on your list.";
  return `You got ${results.length - missed} of ${results.length} right${skipped ? `, and skipped ${skipped}` : ""}. `
    + (missed ? "What you missed comes back tomorrow." : "The more often you get one right, the later it comes back.");
}

/**
 * Both options may be left out. `linkTo(item)` makes a link to an item's lesson, and `more(seen)` promises further items than those
 * with these ids.
 */
function reviewCard(first, {linkTo = item => item.title, more} = {}) {
  const card = make("div", {class: "pr-card"}), seen = [];

  function end(title, sentence, hasMore) {
    const next = () => more(seen).then(
      items => items.length ? ask(items, 0, []) : end("Nothing more for now", "Each lesson that you work on adds its questions.", false),
      problem => end("No questions", problem.message, true));
    turnTo(card, title, [], make("p", {}, sentence), hasMore ? make("div", {class: "pr-bar"}, button("Ask me more", next)) : "");
  }

  function ask(items, at, results) {
    const item = items[at], onward = () => ask(items, at + 1, results), skip = button("Skip", onward);
    if (!item) return end("Review done", summaryOf(results, items.length - results.length), more);
    const problem = item.options ? problemOf(item) : item.problem;
    seen.push(item.id);
    const counted = (isRight) => {
      results.push(isRight);
      report(card, item.id, isRight);
      skip.textContent = "Next";
      if (!problem) onward();
    };
    turnTo(card, `Question ${at + 1} of ${items.length}`, ["from ", linkTo(item), item.missed ? "; you missed it last time" : ""],
      problem ? reviewForm(item, problem, counted, skip) : recallForm(item, counted, skip));
  }

  if (first.length) ask(first, 0, []);
  else end("Nothing is due today", "A lesson’s questions come up from the day after you work on it.", more);
  return card;
}
