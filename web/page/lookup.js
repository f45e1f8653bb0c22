// Looking things up in an editor: the Javadoc of the name under the pointer or at the cursor, and a link to what a node can call.
// https://codemirror.net/examples/tooltip/
import { syntaxTree } from './editor/codemirror-language.js';
import { StateEffect, StateField } from './editor/codemirror-state.js';
import { EditorView, hoverTooltip, keymap, showPanel, showTooltip } from './editor/codemirror-view.js';
import { element } from './element.js';

/** In milliseconds. A pointer that is only on its way to the Run button should not keep the kernel busy. */
const HOVER_TIME = 500;
/** The nodes of @lezer/java's grammar that are names. */
const NAMES = ['Identifier', 'TypeName', 'Definition'];

/** The kernel's text (distsys.kernel.Tooltip) has a paragraph for each overload: its signature, its comment and an indented example. */
function formatted(text) {
  const line = (words, at) => element(at === 0 ? 'b' : words.startsWith(' ') ? 'code' : 'span', {}, words.trim());
  return text.split('\n\n').map(entry => element('p', {}, ...entry.split('\n').map(line)));
}

const tooltip = (pos, content) =>
  ({ pos, above: true, create: () => ({ dom: element('div', { className: 'javadoc', role: 'tooltip' }, ...content) }) });

/** The tooltip that the keyboard has asked for. It stays until the cursor moves. */
const setAsked = StateEffect.define(), asked = StateField.define({
  create: () => null,
  update(shown, { effects, docChanged, selection }) {
    const effect = effects.find(one => one.is(setAsked));
    return effect ? effect.value : docChanged || selection ? null : shown;
  },
  provide: field => showTooltip.from(field),
});

function reference() {
  const link = element('a', { href: new URL('../docs/node.html', import.meta.url), target: '_blank' }, 'What a node can call');
  return { top: true, dom: element('div', { className: 'reference' }, element('span', {}, 'F1 explains a name · '), link) };
}

/** `describe(source, cursor, isExplicit)` promises the kernel's text, or null. */
export function lookup(describe) {
  async function hover({ state }, pos, side) {
    const { name, from, to } = syntaxTree(state).resolveInner(pos, side);
    const text = NAMES.includes(name) && !state.field(asked) && await describe(state.doc.toString(), to, false);
    return text ? { ...tooltip(from, formatted(text)), end: to } : null;
  }

  async function explain(view) {
    const { head } = view.state.selection.main, waiting = tooltip(head, ['Looking it up…']);
    const nothing = 'Nothing is known about this name.';
    view.dispatch({ effects: setAsked.of(waiting) });
    const text = await describe(view.state.doc.toString(), head, true);
    if (view.state.field(asked) !== waiting) return;
    view.dispatch({ effects: [setAsked.of(tooltip(head, text ? formatted(text) : [nothing])), EditorView.announce.of(text ?? nothing)] });
  }

  function close(view) {
    const isOpen = Boolean(view.dom.querySelector('.javadoc'));
    if (isOpen) view.dispatch({ effects: setAsked.of(null) });
    return isOpen;
  }

  const hideOn = ({ effects }) => effects.some(one => one.is(setAsked));
  return [
    asked, hoverTooltip(hover, { hoverTime: HOVER_TIME, hideOnChange: true, hideOn }), showPanel.of(reference),
    keymap.of([...['F1', 'Mod-i'].map(key => ({ key, run: view => Boolean(explain(view)) })), { key: 'Escape', run: close }]),
    EditorView.focusChangeEffect.of((state, hasFocus) => !hasFocus && state.field(asked) ? setAsked.of(null) : null),
  ];
}
