// Remembers a reader's guesses in this browser, and opens the result once the guess is made. The pages can be read without it.

import "./offline.js";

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

// The link leads to the notebook. That is where it goes if the cell cannot run here; the notebook can say why (web/notebook/head.html).
addEventListener("click", (event) => {
  const link = event.target.closest(".run-cell");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey || !globalThis.Iterator?.prototype.forEach) return;
  event.preventDefault();
  import("../run/inline.js").then(({open}) => open(link)).catch(() => location.assign(link));
});
