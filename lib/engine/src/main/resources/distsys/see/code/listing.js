// Draws source code with what its lines did.

const KEYWORDS = "abstract boolean break case catch char class continue default do double else enum extends final finally for if "
  + "implements instanceof int interface long new private protected public record return static super switch this throw throws try var "
  + "void when while yield";
const TOKENS = new RegExp([/(\/\/.*|\/\*[^]*?\*\/|@\w+)/.source,
  /("""[^]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'|\b(?:\d\w*|null|true|false)\b)/.source,
  "\\b(?:" + KEYWORDS.replaceAll(" ", "|") + ")\\b"].join("|"), "g");
/** Code of at most this many lines is never folded, and a line shows at most this many notes. */
const SHORT_CODE = 24, MOST_NOTES = 12;

/** Classes are given without their prefix. Whatever is false or empty is left out. */
const classes = (...names) => names.filter(Boolean).map(name => "ds-" + name).join(" ");
const present = children => children.flat(3).filter(Boolean);
const part = (tag, names, ...children) => make(tag, {"class": classes(...[names].flat())}, ...present(children));

/** A button that is drawn anew at each step. `key` finds its successor, which inherits the focus. */
function keyed(key, names, does, ...children) {
  const element = button("", e => { e.stopPropagation(); does(); }, {"class": classes("bare", ...names), "data-key": key});
  element.append(...present(children));
  return element;
}

/** A note. With `does`, it is a button. */
function chip({kind, parts: [before, value, after]}, key, does) {
  const names = ["chip", "is-" + kind], words = [before, make("b", {}, value), after];
  return does ? keyed(key, names, does, words) : part("span", names, words);
}

/** For each character of a file, its class. */
function syntaxOf(file) {
  const looks = Array(file.text.length).fill("");
  for (const m of file.text.matchAll(TOKENS)) looks.fill(m[1] ? "remark" : m[2] ? "literal" : "keyword", m.index, m.index + m[0].length);
  return looks;
}

function painted(line, from, to, tests, skipped) {
  const runs = [], syntax = line.file.syntax;
  for (let at = line.at + from; at < line.at + to; at++) {
    const has = ([first, end]) => first <= at && at < end, test = tests.findLast(one => has(one.range));
    const look = skipped.some(has) ? classes("skipped") : classes(syntax[at], test && "was-" + test.truth);
    if (runs.at(-1)?.look !== look) runs.push({look, text: ""});
    runs.at(-1).text += line.file.text[at];
  }
  return runs.map(({look, text}) => look ? make(look === "ds-skipped" ? "s" : "span", {"class": look}, text) : text);
}

/** The declaration of the class around a line, going by indentation; failing that, the name of its file. */
function ownerOf(line) {
  const {file, index, text} = line.method?.header ?? line;
  const outer = file.lines.findLast(one => one.index < index && one.text && one.text.search(/\S/) < text.search(/\S/));
  return /^[\w\s]*\b(class|record|enum|interface) [^{]*/.exec(outer?.text ?? "")?.[0] ?? file.name;
}

/** `lit` comes from linesAt. `asked` is the line that the reader has asked about, and `ask` has the questions. */
function listing(tape, step, lit, {showsAll, asked, ask}) {
  const ran = new Set(step.visits.map(({line}) => line.method ?? line)), states = new Map(lit.map(state => [state.source, state]));
  const isWhole = showsAll || tape.files.reduce((sum, file) => sum + file.lines.length, 0) <= SHORT_CODE;
  const isUnvisited = line => tape.coverage !== "CUT" && line.canRun && !line.passes.length;
  if (asked) ran.add(asked.method ?? asked);

  function notesOf(state, key) {
    const {notes, pass, passes} = state, more = notes.length - MOST_NOTES;
    return [more > 0 && part("span", "tag", more + " earlier notes"), notes.slice(-MOST_NOTES).map((note, k) => chip(note, `${key} ${k}`,
      note.field ? () => ask.field(step.node, note.field) : note.event && (() => ask.message(note.event)))),
    passes > 1 && part("span", "tag", `pass ${pass} of ${passes}${step.gap ? " recorded" : ""}`)];
  }

  function row(line, isFolded) {
    const {file, text} = line, state = states.get(line), near = lit.filter(one => one.source.file === file);
    const key = `line ${file.number} ${line.index}`, indent = text.search(/\S|$/), canAsk = line.canRun || line.passes.length > 0;
    const beginsComment = ({index}) => file.syntax[line.at + index] === "remark" && file.syntax[line.at + index - 1] !== "remark";
    const comment = [...text.matchAll(/\/\//g)].find(m => m.index > indent && beginsComment(m))?.index ?? text.length;
    const number = canAsk ? keyed(key, ["number"], () => ask.line(line), String(line.number)) : part("span", "number", String(line.number));
    // What one pass skipped may have run in another.
    const source = painted(line, indent, text.slice(0, comment).trimEnd().length, near.flatMap(one => one.tests),
      (state ? [state] : near).flatMap(one => one.skipped));
    const body = part("span", "body", part("span", "source", source, isFolded && " …"), state && notesOf(state, key),
      isUnvisited(line) && part("span", "tag", UNVISITED[tape.coverage]),
      comment < text.length && make("span", {"class": "ds-comment", title: text.slice(comment)}, text.slice(comment)));
    const element = part("div", ["line", state && "lit", state?.isCurrent && "here", isUnvisited(line) && "never",
      line === asked && "asked"], number, part("span", "order", state && make("b", {}, state.order[state.pass - 1])), body);
    body.style.setProperty("--indent", text.slice(0, indent).replaceAll("\t", "    ").length);
    if (canAsk) {
      number.setAttribute("aria-label", `When did line ${line.number} of ${file.name} run?`);
      element.addEventListener("click", () => (getSelection().isCollapsed || !getSelection().containsNode(element, true))
        && ask.line(line));
    }
    return element;
  }

  // The rows depend on the step and not on the cursor, so they stay in place from line to line.
  function section(file) {
    file.syntax ??= syntaxOf(file);
    const open = file.methods.filter(method => ran.has(method));
    const isOpen = line => isWhole || ran.has(line) || open.some(m => m.first <= line.index + 1 && line.index < m.last);
    const shown = file.lines.filter(line => isOpen(line) || line.method?.header === line && (isUnvisited(line) || !step.visits.length));
    const owners = shown.map(line => isWhole ? file.name : ownerOf(line));
    return shown.map((line, k) => [owners[k] !== owners[k - 1] && part("div", "owner", owners[k]),
      row(line, !isOpen(line) && line.method.last > line.index + 1)]);
  }

  return present([...new Set([...step.visits.map(visit => visit.line.file), ...tape.files])].map(section));
}
