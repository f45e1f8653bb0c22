// What every page has: the theme, search, the contents, progress and print. Pages can be read without it. web/page/ has the rest.

import "./offline.js";
import "./pictures.js";
import "./sections.js";

const root = document.documentElement, asset = (path) => new URL(path, import.meta.url).href;

function showTheme(theme) {
  root.dataset.theme = root.dataset.pfTheme = theme;  // the second is for the search components
  document.querySelector(".theme").ariaPressed = String(theme === "dark");
}
showTheme(root.dataset.theme);
const system = matchMedia("(prefers-color-scheme: dark)"), usual = () => system.matches ? "dark" : "light";
system.onchange = () => showTheme(usual());
document.querySelector(".theme").onclick = () => {
  showTheme(root.dataset.theme === "dark" ? "light" : "dark");
  try {
    localStorage["distsys theme"] = root.dataset.theme === usual() ? "" : root.dataset.theme;
  } catch {
    // The choice then lasts as long as the page.
  }
};

// Following the link would replace the address's fragment, which may hold a shared run or a level's moves.
document.querySelector(".skip").onclick = (event) => {
  event.preventDefault();
  const main = document.querySelector("main");
  main.tabIndex = -1;
  main.addEventListener("blur", () => main.removeAttribute("tabindex"), {once: true});  // or every click would focus it
  main.focus({preventScroll: true});
  main.scrollIntoView();
};

/** Pagefind's Component UI, https://pagefind.app/docs/. It is larger than the front page, so it is loaded when it is wanted. */
let searching = null;
const load = (tag, properties) => new Promise((onload, onerror) =>
  document.head.append(Object.assign(document.createElement(tag), properties, {onload, onerror})));
document.querySelector(".search").onclick = async () => {
  try {
    // The script finds its folder only if it is not a module, and if the component is already in the page.
    const modal = document.querySelector("pagefind-modal") ?? document.body.appendChild(document.createElement("pagefind-modal"));
    await (searching ??= Promise.all([load("script", {src: asset("../pagefind/pagefind-component-ui.js")}),
      load("link", {rel: "stylesheet", href: asset("../pagefind/pagefind-component-ui.css")})])
      .then(() => import("./search.js")).then(({rejectUnknownWords}) => rejectUnknownWords()));
    modal.open();
  } catch {
    searching = null;
    alert("Search could not be loaded. Check your connection.");
  }
};

const contents = document.querySelector(".lessons"), menu = document.querySelector(".menu");
const headings = [...document.querySelectorAll("article h2[id], .further h3[id]")];

function showContents(isShown) {
  menu.ariaExpanded = String(isShown);
  contents.classList.toggle("open", isShown);
  const current = contents.querySelector("[aria-current=page]");
  if (current) contents.scrollTop = current.offsetTop - innerHeight / 3;
}

/** The section that has reached the upper third of the window is the current one. */
function markSection() {
  const heading = headings.findLast((one) => !one.closest(".further:not([open])") && one.getBoundingClientRect().top < innerHeight / 3);
  const before = contents.querySelector("[aria-current=location]"), link = heading && contents.querySelector(`[href="#${heading.id}"]`);
  if (link === before || !link && !before) return;
  before?.removeAttribute("aria-current");
  link?.setAttribute("aria-current", "location");
  if (heading) heading.dispatchEvent(new Event("distsys-reached", {bubbles: true}));
}

if (contents) {
  showContents(false);
  menu.onclick = () => showContents(menu.ariaExpanded !== "true");
  contents.addEventListener("click", ({target}) => target.closest("a") && contents.matches(".open") && showContents(false));
  addEventListener("keydown", ({key}) => key === "Escape" && contents.matches(".open") && (showContents(false), menu.focus()));
  addEventListener("scroll", markSection, {passive: true});
}

// On paper nothing can be unfolded. Code that only draws or imports stays folded.
addEventListener("beforeprint", () => {
  const folds = [...document.querySelectorAll(":is(.result, .further, .prose details):not([open])")];
  for (const fold of folds) fold.open = true;
  addEventListener("afterprint", () => folds.forEach((fold) => { fold.open = false; }), {once: true});
});

for (const button of document.querySelectorAll(".work button")) {
  button.onclick = () => import("../run/archive.js")
    .then((archive) => button.name === "import" ? archive.chooseAndImport() : archive.downloadAll(),
      () => alert("This could not be loaded. Check your connection, then reload the page."));
}

// Even for a module that has loaded, import() takes a later task. Keystrokes overtake that, and a tab may close before it.
let record = null;
for (const type of ["distsys-level-solved", "distsys-answered", "distsys-record", "distsys-attempt-wanted"]) {
  addEventListener(type, (event) => record ? record.hear(event)
    : import("../run/record.js").then((loaded) => (record = loaded).hear(event), console.warn));
}

if (document.querySelector(".ticked")) {
  import("../run/standing.js").then(({showStanding}) => {
    showStanding();
    for (const type of ["distsys-progress", "focus", "pageshow"]) addEventListener(type, showStanding);
  });
}
