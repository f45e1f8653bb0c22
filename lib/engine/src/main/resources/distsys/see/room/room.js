// An incident's card: first the pager, then the console, and after the diagnosis the verdict above it. See docs/incidents.md.

const status = statusLine(), card = make("div", {"class": "ds-oncall tex2jax_ignore mathjax_ignore"});
const outcome = make("div", {"class": "ds-outcome", role: "group", "aria-label": "The verdict", tabindex: -1});
let latest = null, screen = null, isBusy = false;

function showPager(saved, challenger) {
  latest = screen = null;
  status.textContent = "";
  delete memory[host.getAttribute("name")];
  delete host.dataset.shown;
  card.replaceChildren(Pager(saved, challenger, status, takeCall));
}

async function leave() {
  const answer = await ask({look: "saved"}, status);
  if (!answer) return;
  showPager(answer.found);
  card.querySelector("input").focus();
}

function show(state) {
  if (state.who === latest?.who) screen.load(state);
  else {
    screen = Console(state, status, change, leave);
    card.replaceChildren(outcome, screen.element);
  }
  latest = state;
  memory[host.getAttribute("name")] = state.who;
  outcome.replaceChildren(fragment(state.verdict ?? ""));
  outcome.hidden = !state.diagnosed;
  status.textContent = `Paged at ${clock(PAGED)}. It is ${clock(state.now)}. The alert clears after 20 s at 95% or more.`;
  host.dataset.shown = state.taken.length + (state.diagnosed ? " diagnosed" : "");
}

function reveal() {
  const target = latest.diagnosed ? outcome : screen.element;
  target.focus({preventScroll: true});
  target.scrollIntoView({block: "start"});
}

/** Starts or resumes a shift, and promises whether that worked. */
async function openShift(who) {
  const answer = await ask({who, open: true}, status);
  if (answer?.state) show(answer.state);
  else if (answer) status.textContent = answer.refusal;
  return Boolean(answer?.state);
}

async function takeCall(who) {
  const isOpen = await openShift(who);
  if (isOpen) reveal();
  return isOpen;
}

/** Acts or diagnoses, and promises whether it was done. */
async function change(question) {
  if (isBusy) return false;
  isBusy = true;
  const answer = await ask({...question, who: latest.who, seen: latest.taken.length}, status);
  isBusy = false;
  if (!answer) return false;
  show(answer.state);
  if (answer.refusal) status.textContent = answer.refusal;
  else if (question.act) {
    const failure = latest.failures.at(-1), result = failure ? `✗ Failed: ${question.act}. ${failure}` : `Done: ${question.act}`;
    status.textContent = `${result}. Success ${effectOf(latest, latest.now - STEP).textContent}. It is ${clock(latest.now)}.`;
  }
  if (latest.diagnosed) reveal();
  return !answer.refusal;
}

host.takeCall = takeCall;
host.challenge = who => showPager([], String(who));
host.steps = () => !latest ? []
  : [{who: latest.who}, ...latest.taken.map(act => ({act})), ...latest.diagnosed ? [{diagnose: latest.diagnosed}] : []];
host.replay = async steps => {
  if (!steps.length) return;
  if ("challenge" in steps[0]) return host.challenge(steps[0].challenge);
  // A link without a name is for the name in the cell's code.
  if (!await takeCall(steps[0].who ?? hello.who)) return;
  for (const step of steps.filter(one => !("who" in one)).slice(latest.taken.length)) if (!await change(step)) return;
};

// A cell that runs again returns to the shift that it showed.
const remembered = memory[host.getAttribute("name")];
host.querySelector(".ds-room").replaceWith(card);
if (hello.state) show(hello.state);
else {
  showPager(hello.saved);
  if (remembered !== undefined) openShift(remembered);
}
