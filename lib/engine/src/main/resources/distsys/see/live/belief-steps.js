// After panes.js and player.js. The library has drawn the beliefs after each step; here they are
// put in their place. For one picture: id is the class of its copies on the page, word its packed
// rows, options the step to begin with and the faults; the end is the step after the last.

/** Shapes from their source: as XML, in which learners' words are escaped and nothing runs. */
function shapes(source) {
  const xml = '<svg xmlns="http://www.w3.org/2000/svg">' + source + "</svg>";
  const parsed = new DOMParser().parseFromString(xml, "image/svg+xml").documentElement;
  return [...parsed.childNodes].map(n => document.importNode(n, true));
}

function enliven(root, rows) {
  const words = [...root.querySelectorAll(".ds-text li")], count = words.length;
  const [run, states] = panes(root, () => follow());
  const svg = run.body, all = name => [...root.querySelectorAll("g." + name)];
  const scenes = all("e"), places = all("row"), cursor = all("cursor")[0];
  const end = "translate(" + cursor.getAttribute("data-end") + " 0)";
  const ring = all("chosen")[0] || shapes('<g class="chosen"><circle class="ring" r="9"/></g>')[0];
  svg.append(ring);
  let at = -1, shown = [];

  const player = Player({name: "step through the " + count + " steps", seek: show,
    pace: () => [isCalm() ? 2000 : 600, 1], inspect: root.querySelector(".ds-inspect")});
  const [first, faults] = options;
  player.lay({...trackOf(Array.from({length: count + 1}, (_, k) => k / count)),
    moments: faults.map(([k, name, icon]) => [k / count, k, name, "fault", icon])});

  const place = g => (g.getAttribute("transform") || "0 0").match(/[\d.]+/g).map(Number);
  /** In a narrow window: brings the step into view. */
  function follow() {
    run.reveal(place(cursor)[0], 110);
  }

  function show(k) {
    k = Math.max(0, Math.min(count, k));
    if (k === at) return;
    at = k;
    places.forEach((g, row) => {
      let source = 0;
      while (source + 1 < rows[row].length && rows[row][source + 1][0] <= k) source++;
      if (shown[row] !== source) g.replaceChildren(...shapes(rows[row][source][1]));
      shown[row] = source;
    });
    player.show(k, places[0].querySelector(".said").textContent, "",
      k < count ? words[k].textContent : "the end");
    const here = k < count ? scenes[k].getAttribute("transform") : end;
    cursor.setAttribute("transform", here.replace(/ .*/, " 0)"));
    ring.setAttribute("transform", here);
    ring.style.display = k < count ? "" : "none";
    words.forEach((li, i) => {
      if (i === k) li.setAttribute("aria-current", "step");
      else li.removeAttribute("aria-current");
    });
    follow();
  }
  svg.addEventListener("click", e => {
    let best = -1, least = 20 * 20;
    const matrix = svg.getScreenCTM();
    scenes.forEach((g, k) => {
      const p = new DOMPoint(...place(g)).matrixTransform(matrix);
      const d = (p.x - e.clientX) ** 2 + (p.y - e.clientY) ** 2;
      if (d < least) { least = d; best = k; }
    });
    if (best >= 0) { show(best); player.focus(); }
  });

  states.row.before(player.element);
  show(first);
}

const roots = [...document.querySelectorAll(".ds-beliefs." + id)]
  .filter(root => !root.dataset.live);
roots.forEach(root => { root.dataset.live = "1"; });
if (roots.length) {
  const packed = new Blob([bytes(word.slice(word.indexOf(":") + 1))]);
  const unpacked = packed.stream().pipeThrough(new DecompressionStream("deflate"));
  new Response(unpacked).text().then(text => {
    const rows = [];
    for (const line of text.split("\n")) {
      const [, k, row, source] = /^(\d+) (\d+) (.*)$/.exec(line) || [];
      if (k) (rows[row] = rows[row] || []).push([+k, source]);
    }
    roots.forEach(root => enliven(root, rows));
  }).catch(problem => console.error("the beliefs stay a picture:", problem));
}
