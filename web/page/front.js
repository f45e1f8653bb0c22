// The cluster on the front page. The build has computed its first three crashes and the lines that run; any other change needs Java.
import { connect } from './live.js';
import { copyLink } from './links-to-runs.js';

const stage = document.querySelector('.stage'), output = stage.querySelector('distsys-live'), view = output.querySelector('.ds-view');
const [button, story, status, share] = ['.crash', '.story', '.status', '.share'].map(selector => stage.querySelector(selector));
const mayMove = !matchMedia('(prefers-reduced-motion: reduce)').matches;
/** See tools/course/site/site_front.py. */
const { lesson, cells, hello, crashes, recordings } = JSON.parse(document.querySelector('#front').textContent);
const STORIES = [story.textContent,
  'Without heartbeats, a follower times out and calls an election. When it has won, crash it too.',
  'Three of the five servers are left. That is still a majority, so they can elect a leader. Crash that one, too.',
  'Two servers are no majority. They will call elections forever, and never have a leader. Click a crashed server to restart it.'];
/** The first run starts this long before its first timeout, in hundredths of a second. */
const LEAD_IN = 40;
/** As a fraction of the listing's height, from its top. */
const SEND_LINE_AT = 0.55;
let java = null;

/** Promises a function that answers a question about the same run. */
const startJava = () => java ??= import('./runner.js').then(async ({ Runner }) => {
  const runner = new Runner(lesson, cells.map((source, i) => ({ source, isSetup: !i })), undefined, { DISTSYS_DESK: '' });
  let name;
  const hear = (_, content) => { name ??= /<distsys-live name="([^"]+)"/.exec(content['text/html'])?.[1]; };
  const { error } = await runner.run(runner.cells.at(-1), { say() {}, hear });
  return async question => error ? JSON.stringify({ problem: error }) : runner.answer(JSON.stringify({ ...question, name }));
});

/** How many of the computed crashes these changes are; -1 if they are something else. */
const depthOf = changes => changes.length ? 1 + crashes.findIndex(one => JSON.stringify(one.changes) === JSON.stringify(changes)) || -1 : 0;
const depth = () => depthOf(output.steps().at(-1)?.[1] ?? []);

async function send(text) {
  const question = JSON.parse(text), count = depthOf(question.changes ?? []);
  if (question.hello) return hello;
  const known = question.code ? recordings[count] : !question.still && crashes[count - 1]?.answer;
  if (known) return unpacked(known);
  return (await startJava())(question);
}

const unpacked = word => new Response(new Blob([Uint8Array.from(atob(word), one => one.charCodeAt(0))]).stream()
  .pipeThrough(new DecompressionStream('deflate'))).text();

/** Starts over if there is no leader left to crash. */
async function crash() {
  const next = crashes[depth()];
  if (view.querySelector('.ds-stage').getBoundingClientRect().bottom > innerHeight) stage.scrollIntoView();
  if (next) return view.changer.change(`crashed the leader, ${next.name}`, next.changes, next.changes.at(-1).at);
  view.changer.retreat(1);
  return replay();
}

/** From the latest change, or from just before the first timeout. */
function replay() {
  const { player } = view, { steps } = player.film, at = output.steps().at(-1)?.[2];
  const changed = at && steps.find(step => step.time >= at);
  player.seek(changed ? player.film.positionOf(changed) : (steps.find(step => step.isStop)?.at ?? 0) - LEAD_IN);
  if (mayMove) player.play(true);
}

// Every handler begins with the same dispatch, so a new step scrolls on to the line that sends a message.
let shownStep = null;
view.addEventListener('ds-lines', ({ detail: { step } }) => {
  const isNew = step !== shownStep, listing = view.querySelector('.ds-listing'), line = listing?.querySelector('.ds-lit:has(.ds-is-send)');
  shownStep = step;
  if (isNew && line && !listing.querySelector('.ds-here')) listing.scrollTop = line.offsetTop - SEND_LINE_AT * listing.clientHeight;
});

await connect(output, send, stage);
await output.replay([]);
replay();
Object.assign(button, { disabled: false, onclick: crash });
share.onclick = () => copyLink({ lesson, cells, steps: [output.steps()] }, status);

view.addEventListener('click', event => {
  const name = event.target.closest('.ds-node')?.dataset.node, { player } = view, node = player.film.nodes.find(one => one.name === name);
  const leads = node && player.stage.values(node, player.film.stepAt(player.position)).some(({ words }) => /\bleader\b/i.test(words));
  if (!leads || name !== crashes[depth()]?.name) return;
  event.stopPropagation();
  crash();
}, { capture: true });

new MutationObserver(() => {
  story.textContent = STORIES[depth()] ?? 'This run is your own, computed by Java in your browser.';
  button.textContent = crashes[depth()] ? 'Crash the leader' : 'Start over';
}).observe(output, { attributeFilter: ['data-shown'] });

// A run that has reached its end plays again, unless the reader has taken over the controls or made a run of their own.
let isWatching = mayMove;
for (const type of ['pointerdown', 'keydown']) {
  view.addEventListener(type, ({ target }) => { isWatching &&= !target.closest('.ds-controls, .ds-code'); });
}
const hasEnded = () => view.player.position >= view.player.film.length && !view.querySelector('.ds-panel > *, .ds-answer.ds-open');
setInterval(() => isWatching && depth() >= 0 && hasEnded() && replay(), 500);
stage.addEventListener('click', () => navigator.connection?.saveData || setTimeout(startJava, 300), { capture: true, once: true });
