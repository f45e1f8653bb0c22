// Links into and out of the notebook.
import { opened } from './saving.js';
import settings from './settings.js';

const SITE = new URL('../', import.meta.url);
/** JupyterLab resolves a link that leaves the lessons as if the top of the file browser were the top of the course. */
const OUTSIDE = /\/run\/files\/((?:docs|notebooks|exercises|lib)\/[^#]*|[A-Z]+\.md)(#.*)?$/;
/** The files that the site shows as pages: see LISTINGS in site_pages.py. */
const PAGE = /(\.(md|ipynb|java|jsh|py|go|rs|c|js|mjs|sh|xml|toml|yml|yaml|json|jsonl|edn|tla|txt)|\/[^./]*)$/;

/** A page of the site links to `?path=…&run=ID`: this runs the cells up to that one, and shows it. */
async function runUpTo(panel, id, actions) {
  await Promise.all([opened(panel.context), panel.sessionContext.ready]);
  const notebook = panel.content, index = notebook.widgets.findIndex(cell => cell.model.id === id);
  if (index < 0) return;
  const target = notebook.widgets[index], show = () => notebook.scrollToCell(target, 'start');
  notebook.activeCellIndex = index;  // web/lab opens the folds above it
  show();
  const cells = notebook.widgets.slice(0, index + 1).filter(cell => cell.model.type === 'code');
  // A cell that fails would cancel all that were sent with it, and some are meant to fail, or need an installation.
  for (const cell of cells) {
    const succeeded = await actions.runCells(notebook, [cell], panel.sessionContext).catch(() => false);
    if (!succeeded && !cell.model.getMetadata('tags')?.some(tag => tag === 'live' || tag === 'raises-exception')) {
      notebook.activeCellIndex = notebook.widgets.indexOf(cell);
      return notebook.scrollToCell(cell, 'start');
    }
  }
  if (notebook.activeCell === target) show();
}

/** The manual is not in the file browser, so a link that leaves the lessons leads to the site's page (place_of in site_pages.py). */
function openOutside(event) {
  const [, file, anchor] = OUTSIDE.exec(event.target.closest?.('a')?.href) ?? [];
  if (!file) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  const page = file.replace(/^README\.md$/, 'about.md').replace(/README\.md$/, 'index.md').replace(/\.(md|ipynb)$/, '');
  open(new URL(`${page}${PAGE.test(file) ? '.html' : ''}${anchor ?? ''}`, SITE), '_blank');
}

/** A lesson's attachments are not in the file browser either, so the browser opens them. */
function openAttachment(event) {
  const address = event.target.closest?.('a')?.href, [, path] = /\/run\/files\/([^#?]*)/.exec(address) ?? [];
  if (!path || !settings.attachments.includes(decodeURIComponent(path))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  open(address, '_blank');
}

/** `notebook` is the module @jupyterlab/notebook. */
export const linksPlugin = ({ INotebookTracker, NotebookActions }) => ({
  id: 'distsys-tab:links', autoStart: true, requires: [INotebookTracker],
  activate(app, tracker) {
    for (const listener of [openOutside, openAttachment]) addEventListener('click', listener, { capture: true });
    const address = new URL(location), id = address.searchParams.get('run');
    if (!id) return;
    address.searchParams.delete('run');  // a reload must not run anything
    history.replaceState(history.state, '', address);
    const once = (_, panel) => {
      tracker.widgetAdded.disconnect(once);
      runUpTo(panel, id, NotebookActions);
    };
    tracker.widgetAdded.connect(once);
  },
});
