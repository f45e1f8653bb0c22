// Tells the learner something about their saved work, on a page or in the notebook, without taking the keyboard from them.

const STYLE = 'position: fixed; inset: auto 0 0; z-index: 10000; font: 15px/1.4 system-ui, sans-serif';
const LINE = 'display: flex; flex-wrap: wrap; gap: .5em 1em; align-items: center; padding: .6em 1em; border-top: 1px solid #fff';
const shown = new Map();
let list = null;

const button = (label, onclick) => Object.assign(document.createElement('button'), { textContent: label, onclick, style: 'font: inherit' });

/** Its height is in the CSS property --notices, so that an exercise's screen can keep its buttons above it. */
function newList() {
  const made = document.body.appendChild(Object.assign(document.createElement('div'), { style: STYLE }));
  const publish = () => document.body.style.setProperty('--notices', `${made.offsetHeight}px`);
  new ResizeObserver(() => requestAnimationFrame(publish)).observe(made);
  return made;
}

export function withdraw(topic) {
  shown.get(topic)?.remove();
  shown.delete(topic);
}

/** Replaces the earlier notice on this topic. An `alarm` cannot be dismissed. `actions` maps the labels of buttons to functions. */
export function notice(topic, sentence, { alarm = false, actions = {} } = {}) {
  if (shown.get(topic)?.firstChild.textContent === sentence) return;
  withdraw(topic);
  const line = Object.assign(document.createElement('div'), { className: 'distsys-notice' });
  line.setAttribute('role', alarm ? 'alert' : 'status');
  line.style.cssText = `${LINE}; color: #fff; background: ${alarm ? '#a4161a' : '#1d3557'}`;
  line.append(Object.assign(document.createElement('span'), { textContent: sentence, style: 'flex: 1 1 20em' }),
    ...Object.entries({ ...actions, ...!alarm && { Close: () => withdraw(topic) } }).map(([label, action]) => button(label, action)));
  list ??= newList();
  shown.set(topic, list.appendChild(line));
}

export const counted = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

export function offerDownload(name, blob) {
  Object.assign(document.createElement('a'), { href: URL.createObjectURL(blob), download: name }).click();
}
