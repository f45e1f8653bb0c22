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

/** Catches up with a choice in another tab, or in imported work. Promises the route's id; undefined if there is nothing to choose. */
export async function followRoute() {
  if (settings.routes.length < 2) return undefined;
  const { route } = await progress();
  dataset.route = stored() ?? dataset.chosen ?? known(route) ?? dataset.route;
  window.showRoute();  // in tools/templates/site/route-choice.html
  return dataset.route;
}

addEventListener('change', ({ target }) => target.matches('.ways input, .picker select') && record({ route: target.value }));
progress().then(({ route }) => stored() && stored() !== route && record({ route: stored() }));
