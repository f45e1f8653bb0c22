// Runs a link's cells and shows the last one's outputs, inside the frame that shared.js makes. tools/course/site/linking.py packs it.
import { connect, watch } from './live.js';
import { show } from './outputs.js';
import { Requests } from './requests.js';

const tell = message => parent.postMessage(message, '*');

async function runShared({ cells, steps, worker, packs }) {
  const spawn = () => new Worker(URL.createObjectURL(new Blob([worker], { type: 'text/javascript' })));
  const kernel = new Requests(spawn, { folder: '/desk', environment: { DISTSYS_DESK: '' }, packs },
    (type, name) => type === 'lacks' && tell({ lacks: name }));
  const joining = new Map();
  watch(output => joining.set(output, connect(output, question => kernel.answer(question), document.body)));
  await kernel.ready;
  for (const [index, source] of cells.entries()) {
    tell({ cell: index + 1 });
    await kernel.execute(source, [], (type, content) => {
      if (type === 'error' || index === cells.length - 1) show(document.body, type, content);
    });
  }
  for (const [index, output] of document.querySelectorAll('distsys-live').entries()) {
    if (await joining.get(output) && steps[index]?.length) await output.replay?.(steps[index]);
  }
}

new ResizeObserver(() => tell({ height: document.body.offsetHeight + 2 })).observe(document.body);
// The page sends the run once, and the name of its theme whenever that changes.
addEventListener('message', ({ source, data }) => {
  if (source !== parent) return;
  if (typeof data === 'string') document.documentElement.style.colorScheme = data;
  else runShared(data)
    .catch(problem => show(document.body, 'error', { text: `The link’s changes could not be repeated (${problem.message}).` }))
    .then(() => tell({ isDone: true }));
});
