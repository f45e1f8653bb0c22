// Starts the scripts of a page's pictures: those near the reader at once, and the others one by one after the reader's first move.
// Starting them all while the page loads would block it for a second or more. tools/course/site/site_cells.py has disabled them.

const waiting = new Set(document.querySelectorAll(".shown script[type='text/plain']"));
/** A notebook carries each script only once, in the first line of some picture's element: distsys.see.html.Scripts. */
const firstLines = [...waiting].map((script) => script.textContent.split("\n", 1)[0]);
addEventListener("distsys-script-wanted", ({detail: hash}) => (0, eval)(firstLines.find((line) => line.startsWith(`/*script ${hash}*/`))));

/** live/panes.js and atlas.js take a picture's SVG from its address, but the site has moved it into a file. */
async function inline(image) {
  const reader = new FileReader();
  reader.readAsDataURL(new Blob([await (await fetch(image.src)).blob()], {type: "image/svg+xml"}));
  await new Promise((resolve) => { reader.onload = resolve; });
  image.src = reader.result;
}

async function start(script) {
  if (!waiting.delete(script)) return;
  await Promise.allSettled([...script.closest(".shown")?.querySelectorAll(":is(.ds-beliefs, .ds-busy, .ds-atlas) img") ?? []].map(inline));
  script.replaceWith(Object.assign(document.createElement("script"), {textContent: script.textContent}));
}

const near = new IntersectionObserver((entries) => {
  for (const {target, isIntersecting} of entries) if (isIntersecting) target.querySelectorAll("script").forEach(start);
}, {rootMargin: "50% 0px"});
for (const script of waiting) near.observe(script.closest(".shown"));

// A level that a link names scrolls to itself once it has started: see/play/sharing.js.
function startLinkedLevel() {
  if (!location.hash.startsWith("#level=")) return;
  document.documentElement.classList.remove("unread");  // until then, positions are estimates: see site.css
  document.querySelectorAll(".ds-level + script").forEach(start);
}
startLinkedLevel();
addEventListener("hashchange", startLinkedLevel);

/** Resolves when the reader first scrolls, points or types. */
export const moved = new Promise((resolve) => {
  for (const type of ["scroll", "pointermove", "pointerdown", "keydown"]) addEventListener(type, resolve, {once: true, passive: true});
});

const PAUSE = 150;  // milliseconds
async function startAll() {
  // Images too, so that the page is whole when it is printed or read offline.
  for (const one of document.querySelectorAll(".shown :is(script[type='text/plain'], img[loading])")) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE));
    if (one.matches("img")) one.loading = "eager";
    else if (!one.closest(".further:not([open])")) start(one);  // a picture measures itself, which it cannot do while it is hidden
  }
}
moved.then(startAll);
document.querySelector(".further")?.addEventListener("toggle", ({target}) => target.open && moved.then(startAll));
