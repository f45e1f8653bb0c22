// Highlights, in the learner's editor, the lines of the step that the debugger is at. docs/debugger.md describes the event `ds-lines`.
import { element } from './element.js';
import { withoutComments } from './java-text.js';

const MOST_NOTES = 3, MOST_WRITES = 2;
/** In characters. A longer value would push the code apart, so it shows only its start until it is clicked. */
const LONG = 90, START = 50;
/** It has always been called, if only before the recorded steps. */
const CONSTRUCTOR = /^\s*(?:public\s+)?[A-Z]\w*\s*\(/;

function chip({ kind, text }) {
  const className = `ex-chip ex-is-${kind}`;
  if (text.length <= LONG) return element('span', { className }, text);
  const button = element('button', { className, onclick: () => expand(button.ariaExpanded !== 'true') });
  function expand(isWanted) {
    button.ariaExpanded = String(isWanted);
    button.replaceChildren(isWanted ? text : `${text.slice(0, START)}…`, ' ', element('u', {}, isWanted ? 'less' : 'more'));
  }
  expand(false);
  return button;
}

/** The node's last earlier writes of the fields and disk keys that this step's lines mention. Those that a crash erased come first. */
function earlierWrites({ step, node, lines, fields, related }, files) {
  const words = new Set(lines.flatMap(line => withoutComments(line.source.text).match(/"[^"]*"|[\w$]+/g) ?? []));
  const visits = files.flatMap(file => file.lines).flatMap(line => line.passes)
    .filter(pass => node ? pass.step.node === node && pass.step.index < step : related?.includes(pass.step)).flatMap(pass => pass.visits);
  const latest = new Map(visits.sort((a, b) => a.index - b.index).flatMap(visit =>
    visit.notes.filter(note => note.kind === 'field' || note.kind === 'disk').map(note => [note.name, { ...note, visit }])));
  // Outside a run, the table of calls says which earlier ones changed the same object.
  const known = node ? fields : [...latest.values()].map(({ name, value }) => ({ name, before: value }));
  return known.flatMap(({ name, value, before }) => {
    const write = latest.get(name), isLost = value === 'lost in a crash';
    if (!write || !words.has(name.replace(/^disk\[(.*)]$/, '$1')) || lines.some(line => line.source === write.visit.line)) return [];
    // A field with another value has been reset by a restart, or changed by code that is not recorded.
    return isLost || before?.startsWith(write.value) ? [{ ...write, isLost }] : [];
  }).sort((a, b) => b.isLost - a.isLost || b.visit.index - a.visit.index).slice(0, MOST_WRITES).map(({ name, value, visit, isLost }) =>
    ({ source: visit.line, kind: 'earlier', notes: [{ kind: 'earlier', text: isLost ? 'lost in a crash' : `${name} = ${value}` }] }));
}

/** What to show for a moment: each mark has a `source` line of the recording, a `kind` and `notes`. */
export function marksOf(moment) {
  const files = [...new Set(moment.lines.map(line => line.source.file))];
  // An exception passes through every caller's line, but it was thrown in the first one that it left.
  const thrower = files.flatMap(file => file.lines).flatMap(line => line.passes).find(pass => pass.step.index === moment.step)?.step.visits
    .find(visit => visit.notes.some(note => note.kind === 'threw'))?.line;
  const ran = moment.lines.map(({ source, notes, skipped, isCurrent, pass, passes }) => ({
    source, skipped, isCurrent, isThrower: source === thrower, kind: notes.some(note => note.kind === 'threw') ? 'threw' : 'ran',
    notes: [...notes.slice(-MOST_NOTES), ...passes > 1 ? [{ kind: 'remark', text: `pass ${pass} of ${passes}` }] : []],
  }));
  const unused = files.flatMap(file => file.methods)
    .filter(({ header, lines }) => moment.isComplete && header?.canRun && lines.every(line => !line.passes.length))
    .filter(({ header }) => !CONSTRUCTOR.test(header.text))
    .map(({ header }) => ({ source: header, kind: 'unused', notes: [{ kind: 'remark', text: 'not called in these steps' }] }));
  return [...ran, ...earlierWrites(moment, files), ...unused];
}

/** A mark for a line that an error names. */
export const errorMark = (doc, number) =>
  ({ source: { file: { text: doc.toString() }, at: doc.line(number).from }, kind: 'threw', notes: [] });

/** Such a line says more about a step than a helper that only returned a value. */
const hasEffect = ({ notes }) => notes.some(({ kind }) => kind === 'field' || kind === 'disk');

/** The marks that are in this code, each with its `line`; others belong to other cells. */
function place(marks, doc) {
  const text = doc.toString();
  return marks.flatMap(mark => {
    const { file, at } = mark.source, found = text.indexOf(file.text.trim()), start = found - file.text.search(/\S/);
    return found < 0 ? [] : [{ ...mark, start, line: doc.lineAt(Math.max(found, start + at)) }];
  });
}

/**
 * Makes `light(view, marks, scrolls)`, which replaces an editor's highlights and returns the marks that it has placed.
 * An editor accepts only the classes of its own copy of CodeMirror, and JupyterLab brings one.
 */
export function lighter({ StateEffect, StateField }, { Decoration, EditorView, WidgetType }) {
  class Notes extends WidgetType {
    constructor(notes) {
      super();
      this.notes = notes;
    }

    toDOM(view) {
      const notes = element('span', { onclick: () => view.requestMeasure() }, ...this.notes.map(chip));
      for (const plain of notes.querySelectorAll('span')) plain.ariaHidden = 'true';  // or a screen reader would read them as code
      return notes;
    }
  }

  const replace = StateEffect.define();
  const decorations = StateField.define({
    create: () => Decoration.none,
    update: (old, { docChanged, effects }) => docChanged ? Decoration.none : effects.find(one => one.is(replace))?.value ?? old,
    provide: field => EditorView.decorations.from(field),
  });

  // When text is typed over a selection, Chromium may copy a note in it, and CodeMirror would read that copy as code.
  const clearBeforeInput = EditorView.domEventObservers({
    beforeinput: (_, view) => view.state.field(decorations).size && view.dispatch({ effects: replace.of(Decoration.none) }),
  });

  return (view, marks, scrolls) => {
    if (!view.state.field(decorations, false)) view.dispatch({ effects: StateEffect.appendConfig.of([decorations, clearBeforeInput]) });
    const placed = place(marks, view.state.doc);
    const ranges = placed.flatMap(({ line, start, kind, notes, skipped = [], isCurrent }) => [
      Decoration.line({ class: `ex-${kind}${isCurrent ? ' ex-here' : ''}` }).range(line.from),
      Decoration.widget({ widget: new Notes(notes), side: 1 }).range(line.to),
      ...skipped.filter(([from, to]) => from < to).map(([from, to]) => Decoration.mark({ tagName: 's' }).range(start + from, start + to)),
    ]);
    const main = placed.find(one => one.isCurrent) ?? placed.find(one => one.isThrower) ?? placed.find(one => one.kind === 'threw')
      ?? placed.findLast(hasEffect) ?? placed.findLast(one => one.kind === 'ran');
    const yMargin = Math.min(view.scrollDOM.clientHeight, innerHeight) / 3;  // a notebook's editor is as high as its code
    const scroll = scrolls && main ? [EditorView.scrollIntoView(main.line.from, { yMargin })] : [];
    view.dispatch({ effects: [replace.of(Decoration.set(ranges, true)), ...scroll] });
    return placed.filter(one => one.kind !== 'unused');
  };
}

/** Only the highlighted lines, for a phone. */
export const excerptOf = placed => placed.toSorted((a, b) => a.line.number - b.line.number).map(({ line, kind, notes, isCurrent }) =>
  element('div', { className: `ex-${kind}${isCurrent ? ' ex-here' : ''}` }, element('small', {}, line.number),
    element('span', {}, line.text.trim(), ...notes.map(chip))));
