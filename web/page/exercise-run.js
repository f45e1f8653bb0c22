// The run behind a verdict. It is the whole debugger, of which exercise.css hides the listing until the learner asks for it.
import { connect } from './extensions/distsys-course/static/live.js';
import { element, show } from './outputs.js';

export class RunPanel {
  title = element('h2', {});
  toggle = element('button', { className: 'ex-quiet', hidden: true, onclick: () => this.expand(!this.isExpanded) }, 'Open the debugger');
  place = element('div', { className: 'ex-view' });
  element = element('div', { className: 'ex-run', hidden: true }, element('div', { className: 'ex-bar' }, this.title, this.toggle),
    this.place);
  /** What the debugger has last reported. */
  moment = null;

  /** `onMoment()` is told when `moment` changes. */
  constructor(runner, onMoment) {
    Object.assign(this, { runner, onMoment });
    this.place.addEventListener('ds-lines', ({ target, detail }) => {
      const isWrong = Boolean(target.player?.film.steps[detail.step]?.isWrong);
      this.moment = { ...detail, isWrong, isComplete: !target.querySelector('.ds-notice') };
      this.toggle.hidden = false;
      onMoment();
    });
  }

  get isExpanded() { return this.element.classList.contains('ex-expanded'); }

  expand(isWanted) {
    this.element.classList.toggle('ex-expanded', isWanted);
    this.toggle.textContent = isWanted ? 'Back to the editor' : 'Open the debugger';
    this.toggle.focus();
  }

  clear() {
    if (this.isExpanded) this.expand(false);
    this.wanted = this.moment = null;
    this.element.hidden = this.toggle.hidden = true;
    this.place.replaceChildren();
    this.onMoment();
  }

  /** `answer` promises the engine's `{ html }`. A later call, or `clear()`, overtakes this one. */
  async show(title, answer) {
    this.clear();
    this.wanted = answer;
    this.element.hidden = false;
    this.title.textContent = title;
    this.place.append(element('p', { className: 'note' }, 'Replaying it…'));
    try {
      const { html } = await answer;
      if (this.wanted !== answer) return;
      this.element.hidden = !html;
      this.place.replaceChildren();
      if (html) show(this.place, 'display', { 'text/html': html });
      for (const output of this.place.querySelectorAll('distsys-live')) {
        if (this.wanted === answer) await connect(output, question => this.runner.answer(question), answer);
      }
      if (this.wanted === answer) this.openCode();
    } catch (problem) {
      if (this.wanted === answer) this.place.replaceChildren(element('p', { className: 'note' }, problem.message));
    }
  }

  /** A run in which none of the learner's lines ran may have a button for the check's own calls instead. */
  openCode() {
    if (this.place.querySelector('.ds-room')) return;  // an outage has no decisive step, so lit lines would blame an arbitrary method
    const view = this.place.querySelector('.ds-view');
    if (view && !view.player) view.addEventListener('ds-ready', () => this.openCode(), { once: true });
    else if (view?.fetchCode) view.player.showCode();
    else this.place.querySelector('.ds-opener > [aria-expanded=false]')?.click();
  }
}
