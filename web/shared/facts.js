// Keeps what a learner does in guesses, problems and levels. None of it needs a kernel.
import { Keeper } from './keeper.js';
import { joined } from './merge.js';

export const FACT_EVENTS =
  ['distsys-answered', 'distsys-level-solved', 'distsys-record', 'distsys-attempt-wanted'];

const announce = () => dispatchEvent(new Event('distsys-progress'));

/** Facts have the format of progress.json: docs/progress.md. */
export class Facts {
  /** What is not saved yet; null if there is nothing. */
  #pending = null;
  #reading = null;
  #tab = Math.random().toString(36).slice(2);

  /** The `file` has `read()`, which promises its content, and `add(facts)`, which may reject. */
  constructor(name, file) {
    this.file = file;
    this.others = new BroadcastChannel(name);
    this.others.onmessage = announce;
    this.keeper = new Keeper(name, this);
    this.ready = this.keeper.recover();
  }

  /** Promises the file's content, with what is not saved yet. */
  async read() {
    await this.ready;
    const before = this.#pending ?? {};
    // All problems and levels of a lesson ask at about the same time.
    this.#reading ??= this.file.read().finally(() => { this.#reading = null; });
    const saved = await this.#reading;
    return joined(this.#pending ?? {}, joined(before, saved));
  }

  add(facts) {
    this.#pending = joined(facts, this.#pending ?? {});
    this.keeper.changed();
    if (!facts.attempts) this.keeper.save(); // only attempts come at every keystroke
  }

  /** A listener for the FACT_EVENTS. */
  async hear({ type, detail }) {
    if (type === 'distsys-attempt-wanted') detail(await this.read());
    else if (type === 'distsys-level-solved') this.add({ levels: { [detail]: { solved: true } } });
    else if (type === 'distsys-record') this.add(this.#signed(detail));
    else this.add({ review: { [detail.id]: { [detail.day]: detail.isRight } } });
  }

  /** A saved output may have a script that names no writer. Its keystrokes are no conflicts. */
  #signed(facts) {
    const attempts = Object.entries(facts.attempts ?? {})
      .map(([key, state]) => [key, { by: `${this.#tab} ${state.version}`, ...state }]);
    return attempts.length ? { attempts: Object.fromEntries(attempts) } : facts;
  }

  unsaved() { return this.#pending; }

  recover(facts) {
    this.#pending = joined(this.#pending ?? {}, facts);
    queueMicrotask(announce);
  }

  async exchange() {
    const facts = this.#pending;
    if (!facts) return;
    await this.file.add(facts);
    if (this.#pending === facts) this.#pending = null;
    this.#reading = null; // it may have begun before this save
    this.others.postMessage('saved');
    announce();
  }
}
