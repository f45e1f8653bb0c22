// An incident's page: from the pager to the console, and from the verdict to the repair or to a link for a colleague.
import { element } from './element.js';
import { pagerOf, savedShifts } from './incident-pager.js';
import { offerLink } from './links-to-runs.js';
import { linkToPages } from './outputs.js';
import { progress } from './record.js';

/** The name in the room's cell, where learners may have typed it. */
const NAME = /(?<=incident\("[\w-]+",\s*")[^"]*/;
const RECORD = /record\(\) \{\s*return (".*");/;

export class Incident {
  pager = null;

  /** `place` is the page's `.shift`, and `cell` the one that opens the room. */
  constructor(place, cell) {
    Object.assign(this, { place, cell, id: place.dataset.incident, exercises: cell.lesson.exercises });
    this.exercise = this.exercises.all.find(one => one.id === this.id);
    this.alert = cell.outputs.querySelector('[data-page]').dataset.page;
  }

  get host() { return this.cell.outputs.querySelector('distsys-live'); }

  get challenger() { return new URLSearchParams(location.hash.slice(1)).get('shift'); }

  listen() {
    const { cell } = this;
    cell.share.textContent = 'Copy a link to replay this shift';
    cell.outputs.after(element('p', { className: 'controls sharing' }, cell.status, cell.share));
    cell.place.classList.toggle('rewritten', cell.source.replace(NAME, '') !== cell.original);
    cell.button.addEventListener('click', () => this.showConsole());
    cell.runner.reminder = target => target === cell ? null : this.reopening;
    new MutationObserver(() => linkToPages(cell.outputs)).observe(cell.outputs, { subtree: true, attributeFilter: ['data-shown'] });
    // Captured, so that the class is in its cell before a link opens the exercise's screen.
    addEventListener('click', event => this.onClick(event), { capture: true });
    addEventListener('hashchange', () => this.challenger !== null && this.showPager());
    return this.showPager();
  }

  /** A cell such as room.view() may make the room's cell run again. This question returns the new room to the shift on the screen. */
  get reopening() {
    const who = this.host?.steps?.()[0]?.who;
    return who === undefined ? null : JSON.stringify({ name: this.host.getAttribute('name'), who, open: true });
  }

  async showPager() {
    const { alert, challenger, cell } = this, name = NAME.exec(cell.source)?.[0] ?? '';
    const saved = savedShifts(await progress(), this.id, name);
    this.pager?.remove();
    this.pager = pagerOf({ alert, saved, challenger, name, takeCall: (who, say) => this.takeCall(who, say) });
    cell.outputs.before(this.pager);
    document.body.classList.remove('on-call');
    document.documentElement.toggleAttribute('data-on-call', false);
    // After a reload, the browser would return to where the console was, which is below the pager.
    if (saved.length && !location.hash || challenger !== null) scrollTo(0, 0);
  }

  showConsole() {
    this.pager?.remove();
    document.body.classList.add('on-call');
    document.documentElement.toggleAttribute('data-on-call', true);
  }

  async takeCall(who, say) {
    const { cell } = this;
    if (!cell.isCurrent) await cell.run();
    if (!this.host) return this.showConsole();  // the cell has been edited, and its output says what is wrong
    await cell.wake(this.host, say);
    this.host.querySelector(':scope > .controls')?.remove();
    if (!await this.host.takeCall(who)) throw new Error(this.host.querySelector('.ds-status').textContent);
    this.showConsole();
    cell.status.textContent = '';
    const first = this.host.querySelector('.ds-outcome:not([hidden]), .ds-console');
    first.focus({ preventScroll: true });
    return first.scrollIntoView();
  }

  onClick({ target }) {
    const repair = target.closest('button[data-repair]'), challenge = target.closest('button[data-challenge]');
    if (challenge) this.offerChallenge(challenge);
    if (!this.exercise) return;
    if (repair) {
      this.handOver(repair.dataset.starter);
      this.exercises.open(this.exercise, repair);
    } else if (target.closest('a')?.hash === this.exercise.hash && this.exercise.cell.source === this.exercise.cell.original) {
      const starter = this.place.querySelector('[data-starter]')?.dataset.starter;
      if (starter) this.handOver(starter);
    }
  }

  /** Puts the running code into the exercise's cell, unless the learner is already repairing this shift. */
  handOver(starter) {
    const { cell } = this.exercise;
    if (cell.source !== cell.original) {
      if (cell.source.includes(RECORD.exec(starter)[1])) return;
      if (!confirm('Your repair does not have the record of this shift. Start a new one? Your code is kept as another version.')) return;
      cell.lesson.keepVersion(cell.id);
    }
    cell.edited(starter);
    cell.editor?.show(starter);
  }

  /** The link holds only the name, which is the seed. */
  offerChallenge(button) {
    const link = new URL(`#${new URLSearchParams({ shift: button.dataset.challenge })}`, location.origin + location.pathname);
    this.linkStatus ??= element('p', { className: 'controls challenge', role: 'status' });
    button.parentElement.append(this.linkStatus);
    return offerLink(link.href, 'Link for a colleague', this.linkStatus);
  }
}
