// An import, edits in two tabs or a worked solution can leave a cell with a second version. It is shown above the one in use.
import { element } from './element.js';
import { counted, notice, withdraw } from './notice.js';
import { asTyped } from './written-text.js';

/** By the id of the saved cell. */
const boxes = new Map();
/** The boxes that the notice is about. A version that the learner has knowingly replaced is no news. */
let conflicts = [];

function newBox(id, isProse, drafts) {
  const version = () => drafts.otherVersions.find(one => one.id === id);
  const discard = () => confirm('Delete this version for good?') && drafts.discard(version());
  return element('div', { className: 'version', role: 'group', ariaLabel: 'Your other version', tabIndex: -1 },
    element('p', {}, element('b', {}, 'You also wrote this version.'), ' The one below this box is in use.'),
    element('pre', isProse ? { style: 'font: inherit; white-space: pre-wrap' } : { className: 'code' }),
    element('p', { className: 'controls' }, element('button', { onclick: () => drafts.switchTo(version()) }, 'Switch to this version'),
      element('button', { onclick: discard, className: 'quiet' }, 'Delete this version')));
}

/** The box with the latest other version of the cell at this place, if it has one. */
export const versionAbove = place => [...boxes.values()].find(box => box.nextElementSibling === place);

export function goToVersion(box) {
  dispatchEvent(new Event('distsys-lesson-wanted'));
  for (let fold = box.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true;
  box.scrollIntoView();
  box.focus();
}

const goToNext = () => goToVersion(conflicts.find(box => box.getBoundingClientRect().top > innerHeight / 2) ?? conflicts[0]);

/** `versions` are among `drafts.otherVersions`, and `placeOf(id)` is the element of a lesson's cell. */
export function showVersions(versions, placeOf, drafts) {
  const before = conflicts.length;
  for (const id of [...boxes.keys()].filter(known => !versions.some(one => one.id === known))) {
    boxes.get(id).remove();
    boxes.delete(id);
  }
  for (const { id, source, owner, isProse } of versions) {
    if (!boxes.has(id)) {
      boxes.set(id, newBox(id, isProse, drafts));
      placeOf(owner).before(boxes.get(id));
    }
    const listing = boxes.get(id).querySelector('pre'), shown = isProse ? asTyped(source) : source;
    if (listing.textContent !== shown) listing.textContent = shown;  // a save must not clear the reader's selection
  }
  conflicts = versions.filter(one => !one.isKept).map(one => boxes.get(one.id));
  if (!conflicts.length) {
    withdraw('versions');
  } else if (conflicts.length !== before) {
    notice('versions', `This page has ${counted(conflicts.length, 'other version')} of your work.`, { actions: { 'Show me': goToNext } });
  }
}
