// Which cells does a cell need? A guess from the lines that begin at the margin, so that a reader need not wait for all cells above.
// It may name too few; inline.js then runs the others.

const STRINGS_AND_COMMENTS = /"""[^]*?"""|"(?:\\.|[^"\\\n])*"|\/\/.*|\/\*[^]*?\*\//g;
const TYPE = /^(?:\w+ )*(?:class|record|interface|enum) (\w+)/gm;
/** A type, and then the name of a method or a variable. Further variables follow commas. */
const MEMBER =
  /^(?:(?:static|final|public) )*(?:<.*?> )?(?!assert |import |new |for |if )[\w.]+(?:<.*?>)?(?:\[])* (\w+)(?:\(| =|;|,)|, (\w+) = /gm;
const ALWAYS = /^(?:import |%)/m;

/** Of `cells`, in their order, the last one and those that it needs. */
export function needed(cells) {
  const wanted = new Set(), chosen = [];
  for (const cell of cells.toReversed()) {
    const code = cell.source.replace(STRINGS_AND_COMMENTS, '""');
    const declared = [...code.matchAll(TYPE), ...code.matchAll(MEMBER)].map(match => match[1] ?? match[2]);
    if (chosen.length && !ALWAYS.test(code) && !declared.some(name => wanted.has(name))) continue;
    chosen.unshift(cell);
    for (const [name] of code.matchAll(/(?<![.\w])[A-Za-z_]\w*/g)) wanted.add(name);
    for (const name of declared) wanted.delete(name);
  }
  return chosen;
}
