// A worked solution, as a diff against the learner's code: https://codemirror.net/docs/ref/#merge.unifiedMergeView
import { COLORS } from './editor.js';
import { java } from './editor/codemirror-lang-java.js';
import { syntaxHighlighting } from './editor/codemirror-language.js';
import { unifiedMergeView } from './editor/codemirror-merge.js';
import { EditorState } from './editor/codemirror-state.js';
import { EditorView } from './editor/codemirror-view.js';
import { element } from './outputs.js';

export class Solution {
  view = new EditorView();
  showsDiff = element('input', { type: 'checkbox', checked: true, onchange: () => this.compareWith(this.own) });

  constructor(title, source, { onUse, onClose }) {
    this.source = source;
    this.element = element('section', { className: 'ex-solution', ariaLabel: 'Worked solution', tabIndex: -1 },
      element('div', { className: 'ex-bar' }, element('h2', {}, title),
        element('button', { className: 'ex-quiet', onclick: onUse }, 'Use this solution'),
        element('button', { onclick: onClose }, 'Close')),
      this.view.dom,
      element('p', { className: 'ex-key' }, element('label', {}, this.showsDiff, 'Show differences'),
        element('span', { className: 'ex-added' }, '+ only in the solution'),
        element('span', { className: 'ex-threw' }, '− only in yours')));
  }

  compareWith(own) {
    const place = this.own === undefined ? [] : this.view.scrollSnapshot();
    this.own = own;
    this.view.setState(EditorState.create({
      doc: this.source,
      extensions: [
        java(), syntaxHighlighting(COLORS), EditorView.lineWrapping, EditorState.readOnly.of(true),
        EditorView.editorAttributes.of({ class: 'code' }),
        EditorView.contentAttributes.of({ 'aria-label': 'The solution’s code', tabindex: 0 }),
        !this.showsDiff.checked ? []
          : unifiedMergeView({ original: own.trimEnd(), mergeControls: false, gutter: false, highlightChanges: false }),
      ],
    }));
    this.view.dispatch({ effects: place });
  }

  remove() {
    this.view.destroy();
    this.element.remove();
  }
}
