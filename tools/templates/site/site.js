// Brings a page to life: guesses, cells and pictures, and the reader's saved work. The pages can be read without it.

import "./offline.js";
import {watch} from "../run/extensions/distsys-course/static/live.js";

/** Browsers may refuse storage, for example when cookies are blocked; a guess then lasts as long as the page. */
function stored(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

const chosen = (name) => document.querySelector(`input[name="${name}"]:checked`)?.value;

function reveal() {
  for (const waiting of document.querySelectorAll("[data-answers]")) {
    const guesses = waiting.dataset.answers.split(" ").map(chosen);
    if (guesses.includes(undefined)) continue;
    if (waiting.matches("details")) waiting.open = true;
    else Object.assign(waiting, {textContent: `Your guess: ${guesses.join("; ")}`, hidden: false});
  }
}

for (const form of document.querySelectorAll(".guess")) {
  const key = `distsys ${location.pathname} ${form.dataset.question}`;
  const earlier = stored((storage) => storage.getItem(key));
  for (const option of form.querySelectorAll("input")) option.checked = option.value === earlier;
  form.addEventListener("change", ({target}) => {
    stored((storage) => storage.setItem(key, target.value));
    reveal();
  });
}
reveal();

// The search components have a dark theme, but do not follow the reader's setting by themselves.
const dark = matchMedia("(prefers-color-scheme: dark)");
dark.onchange = () => { document.documentElement.dataset.pfTheme = dark.matches ? "dark" : "light"; };
dark.onchange();

const current = document.querySelector(".lessons [aria-current]");
if (current) current.closest("nav").scrollTop = current.offsetTop - 120;

/** Runs cells. Java itself is started only when a reader asks for something that needs it. */
let java = null;
const loadCells = () => java ??= import("../run/inline.js");
const canRunJava = Boolean(globalThis.Iterator?.prototype.forEach);

// Code that the reader has saved takes the place of the lesson's.
if (canRunJava && document.querySelector(".start")) loadCells().catch(() => { java = null; });

for (const button of document.querySelectorAll(".work button")) {
  button.onclick = () => import("../run/archive.js")
    .then((archive) => button.name === "import" ? archive.chooseAndImport() : archive.downloadAll(),
      () => alert("This could not be loaded. Check your connection, then reload the page."));
}

// A run to touch or a knob gets a button. One that a changed cell has just made needs none.
watch(async (output) => {
  const action = output.getAttribute("action");
  if (!canRunJava || !output.closest(".cell")?.querySelector("a[href*='run=']")) return;
  if (java && await (await java).join(output).catch(() => false) || !action || output.querySelector(":scope > .controls")) return;
  const [bar, button, status] = ["p", "button", "span"].map((tag) => document.createElement(tag));
  bar.className = "controls";
  status.role = "status";
  button.textContent = action[0].toUpperCase() + action.slice(1);
  button.onclick = async () => {
    if (button.ariaDisabled === "true") return;
    button.ariaDisabled = "true";
    try {
      await (await loadCells()).wake(output, (text) => { status.textContent = text; });
      const hadFocus = [button, document.body].includes(document.activeElement);
      bar.remove();
      if (hadFocus) output.querySelector("select, input")?.focus({preventScroll: true});
    } catch (problem) {
      status.textContent = problem.message;
      button.ariaDisabled = "false";
    }
  };
  bar.append(button, status);
  output.prepend(bar);
});

// The link leads to the notebook. That is where it goes if the cell cannot run here; the notebook can say why (web/notebook/head.html).
addEventListener("click", (event) => {
  const link = event.target.closest(".run-cell");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey || !canRunJava) return;
  event.preventDefault();
  loadCells().then(({open}) => open(link)).catch(() => location.assign(link));
});
