// After elements.js. Fits a picture in panes (Panes.java) to its window. The names of the rows stay in view;
// the rest of each pane is squeezed as far as it
// allows and then scrolls on its own; the legend becomes text that wraps.

/** A label of 14 pixels still has 12. */
const LEAST_SCALE = 0.86;

const bytes = base64 => Uint8Array.from(atob(base64), c => c.charCodeAt(0));

/** A part of the picture that was drawn, with these shapes in it. */
function crop(drawn, view, ...shapes) {
  const svg = document.createElementNS(drawn.namespaceURI, "svg");
  const attributes = {"class": drawn.getAttribute("class"), viewBox: view.join(" "), preserveAspectRatio: "none", "aria-hidden": "true"};
  for (const k in attributes) svg.setAttribute(k, attributes[k]);
  svg.append(...shapes);
  resize(svg, 1, 1);
  return svg;
}

function resize(svg, scale, squeeze) {
  const view = svg.viewBox.baseVal;
  svg.style.width = view.width * scale * squeeze + "px";
  svg.style.height = view.height * scale + "px";
}

function pane(drawn, g) {
  const [x, y, width, height] = g.dataset.body.split(" ").map(Number), whole = drawn.viewBox.baseVal, column = g.querySelector(".numbers");
  const before = x - whole.x, after = column ? whole.x + whole.width - x - width : 0;
  const names = crop(drawn, [whole.x, y, before, height], g.querySelector(".names"));
  const numbers = column ? [crop(drawn, [x + width, y, after, height], column)] : [];
  const body = crop(drawn, [x, y, width, height], g);
  body.classList.add("ds-body");
  body.removeAttribute("aria-hidden");
  body.setAttribute("role", "img");
  body.setAttribute("aria-label", g.dataset.name);
  // A label at either end of a squeezed axis must grow inwards.
  for (const label of g.querySelectorAll(".axis")) {
    const at = label.getAttribute("x") - x;
    label.style.transformOrigin = at < 12 ? "left" : at > width - 70 ? "right" : "";
  }
  const scroller = make("div", {"class": "ds-scroll", role: "group", "aria-label": g.dataset.name, ...OURS}, body, ...numbers);
  let unit = 1;
  return {
    body,
    row: make("div", {"class": "ds-pane"}, names, scroller),
    fit(room, scale) {
      const fits = (room / scale - before - after) / width, squeeze = Math.min(1, Math.max(Number(g.dataset.least), fits));
      for (const svg of [names, ...numbers]) resize(svg, scale, 1);
      resize(body, scale, squeeze);
      body.style.setProperty("--squeeze", squeeze);
      body.classList.toggle("ds-squeezed", squeeze < 0.999);
      body.classList.toggle("ds-tight", squeeze < 0.5);
      unit = scale * squeeze;
      if (squeeze > fits + 0.001) scroller.tabIndex = 0; else scroller.removeAttribute("tabindex");
    },
    /** Scrolls no further than it takes to show this x of the picture, with a margin of so many pixels if there is room. */
    reveal(to, margin) {
      const at = (to - x) * unit, seen = scroller.clientWidth, clear = Math.min(margin, seen / 2);
      scroller.scrollLeft = Math.max(at + clear - seen, Math.min(at - clear, scroller.scrollLeft));
    },
  };
}

function legend(drawn) {
  const items = [...drawn.querySelectorAll("g.k")].map(g => {
    const words = g.lastChild;
    words.remove();
    return make("span", {}, crop(drawn, [-2, -11, Number(g.dataset.width) + 4, 22], ...g.childNodes), words.textContent);
  });
  const notes = [...drawn.querySelectorAll("g.note")].map(g => make("div", {}, [...g.childNodes].map(line => line.textContent).join(" ")));
  return make("div", {"class": "ds-key"}, ...items, ...notes);
}

/** Replaces the picture in this card by its panes, and returns them. Calls back whenever they have been fitted to another width. */
function panes(root, fitted) {
  const box = root.querySelector(".ds-picture"), img = box.querySelector("img"), ruler = make("div", {});
  const source = new TextDecoder().decode(bytes(img.src.slice(img.src.indexOf(",") + 1)));
  const drawn = document.importNode(new DOMParser().parseFromString(source, "image/svg+xml").documentElement, true);
  const all = [...drawn.querySelectorAll("g.pane")].map(g => pane(drawn, g));
  all[0].body.append(...drawn.querySelectorAll("defs"));
  root.prepend(make("style", {}, CSS));
  all[0].body.setAttribute("aria-label", img.alt);
  box.classList.add("ds-panes");
  for (const name of ["tabindex", "style"]) box.removeAttribute(name);
  box.replaceChildren(ruler, ...all.map(p => p.row), legend(drawn));
  const fit = () => {
    const room = ruler.clientWidth - 1, scale = Math.max(LEAST_SCALE, Math.min(1, room / drawn.viewBox.baseVal.width));
    if (room > 0) all.forEach(p => p.fit(room, scale));
  };
  fit();
  // The ruler has no height, so fitting the panes does not call this again.
  new ResizeObserver(() => { fit(); fitted(); }).observe(ruler);
  return all;
}
