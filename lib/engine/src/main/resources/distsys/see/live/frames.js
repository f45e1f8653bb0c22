// After elements.js. Reads the drawings that Frames.java has packed, and shows them.

const SVG_NAMESPACE = "http://www.w3.org/2000/svg";

async function unpackFrames(packed) {
  const lines = (await inflate(packed)).split("\n");
  const [scope, definitions, key, clocks, words, captions, all] = JSON.parse(lines[0]);
  let next = 1;
  const layouts = all.map(([left, width, height, least, allEdits, track]) => {
    let before = [];
    const frames = allEdits.map(edits => {
      const shapes = [];
      for (let i = 0, cursor = 0; i < edits.length; i++) {
        const count = edits[i];
        if (count) cursor += edits[++i];
        else shapes.push(lines[next++]);
        for (let k = 0; k < count; k++) shapes.push(before[cursor++]);
      }
      before = shapes;
      return shapes;
    });
    return {left, width, height, least, frames, track};
  });
  return {scope, definitions, key, clocks, words, captions, layouts};
}

/** The widest layout whose words can still be read in so many pixels. */
const layoutFor = (layouts, room) => layouts.find(one => one.least < room) ?? layouts.at(-1);

/** Makes svg show the part of a layout between two heights. One of many lanes scrolls sideways. */
function showPart(svg, layouts, layout, top, bottom) {
  svg.setAttribute("viewBox", `${layout.left} ${top} ${layout.width} ${bottom - top}`);
  const most = layout === layouts[0] ? layout.width : layout.width * 1.2;
  svg.style.cssText = `display:${bottom > top ? "block" : "none"};width:100%;height:auto;`
    + `min-width:${layout.least}px;max-width:${most}px;`
    + `margin:0${layout.track.isTall ? " auto" : ""}`;
  return most;
}

/** Returns a function that makes svg show a list of shapes, keeping those it already shows. */
function painter(svg) {
  let shown = [];
  return shapes => {
    const old = [...svg.children], unused = new Map(shown.map((shape, i) => [shape, old[i]]));
    const kept = shapes.map(shape => {
      const element = unused.get(shape);
      unused.delete(shape);
      return element;
    });
    const staying = new Set(kept), added = document.createElementNS(SVG_NAMESPACE, "g");
    for (const element of old) if (!staying.has(element)) element.remove();
    // SvgCanvas has escaped all text in this markup.
    added.innerHTML = shapes.filter((_, i) => !kept[i]).join("");
    let cursor = svg.firstChild;
    for (const element of kept) {
      if (element === cursor) cursor = cursor.nextSibling;
      else svg.insertBefore(element ?? added.firstChild, cursor);
    }
    shown = shapes;
  };
}
