// The reader's route. A page needs it before its first paint, so it is in localStorage; progress.json has it for notebooks and downloads.
import { progress, record } from './record.js';
import settings from './settings.js';

const { dataset } = document.documentElement, KEY = `distsys route ${new URL('../', import.meta.url).pathname}`;
const known = id => settings.routes.find(route => route.id === id)?.id;

function stored() {
  try {
    return known(localStorage.getItem(KEY));
  } catch {
    return undefined;
  }
}

/** The id that the reader has chosen in this browser, if any. Otherwise their progress decides. */
export const chosenRoute = () => stored() ?? dataset.chosen;

export function showRoute(id) {
  dataset.route = id;
  window.showRoute?.();  // tools/templates/site/route-choice.html defines it if there are several routes
}

addEventListener('change', ({ target }) => target.matches('.ways input, .picker select') && record({ route: target.value }));
progress().then(({ route }) => stored() && stored() !== route && record({ route: stored() }));
