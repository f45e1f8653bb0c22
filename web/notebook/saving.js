// How JupyterLite saves. By itself it would let a second tab or a rename overwrite a notebook, and never update a lesson.
import { lessonAt, resembles } from './bases.js';
import { bringUpToDate, Copy } from './copy.js';
import { FACT_EVENTS } from './facts.js';
import { notice } from './notice.js';
import { hear } from './record.js';
import { notebookOf, showCells, textsIn } from './shared-cells.js';
import { answer, notebookIn, transaction } from './storage.js';

const copies = new WeakMap();
/** By path, as they were when their notebooks were loaded. */
const lessons = new Map();

/** Promises that the notebook of this document context is loaded and up to date. */
export async function opened(context) {
  await context.ready;  // the tracker announces a notebook before its extensions are made
  await (await copies.get(context)).ready;
}

function copyOf(context) {
  const { model } = context;
  model.sharedModel.nbformat_minor = 5;  // below that, toJSON leaves the ids out
  return new Copy({
    get path() { return context.path; },
    read: () => notebookOf(model),
    cells: () => textsIn(model.sharedModel),
    show: cells => showCells(model.sharedModel, cells),
    onSaved() { model.dirty = false; },
    warnsEarly: true,
  }, lessons.get(context.path));
}

/** Takes over saving, because Jupyter's own compares times, and then asks a question that the next keystroke answers. */
function keepNotebook(context) {
  let copy = null;
  const start = () => copies.set(context, context.ready.then(() => copy = copyOf(context))).get(context);
  const revert = context.revert.bind(context);
  start();
  context.model.contentChanged.connect(() => copy?.changed());
  context.disposed.connect(() => copy?.close());
  context.save = async () => {
    (await copies.get(context)).changed();
    await copy.save();
  };
  // What is loaded may be another version of the lesson, and is not a change that this tab has made.
  context.revert = async () => {
    await revert();
    copy.keeper.discard();
    copy.close();
    await start();
  };
}

function updateBeforeLoading(contents) {
  const get = contents.get.bind(contents);
  contents.get = async (path, options) => {
    if (options?.type === 'notebook' && options.content) lessons.set(path, await bringUpToDate(path));
    return get(path, options);
  };
}

/** A text file has no cells to merge, so what another tab has saved in it is kept as a copy. */
function keepText(context, contents) {
  const save = context.save.bind(context);
  context.lastModifiedCheckMargin = Infinity;
  context.save = async () => {
    const now = await contents.get(context.path, { content: false }).catch(() => null);
    if (now && now.last_modified !== context.contentsModel.last_modified) {
      const { name } = await contents.copy(context.path, context.path.split('/').slice(0, -1).join('/'));
      notice('both', `This file has also been changed somewhere else. That version is now called ${name}.`);
    }
    await save();
  };
}

/** A lesson's name is always taken, by the site's file. If the learner has no copy there, a backup of that lesson may have it. */
async function isRestore(from, to) {
  const [source, target] = await transaction('readonly', store => Promise.all([from, to].map(path => answer(store.get(path)))));
  const lesson = !target && notebookIn(source) && await lessonAt(to);
  return lesson && resembles(lesson.cells, notebookIn(source));
}

/** With status 409, JupyterLab would offer to overwrite, which fails halfway for a lesson: renameFile in docmanager/src/dialogs.ts. */
function guardRenames(contents) {
  const rename = contents.rename.bind(contents);
  contents.rename = async (from, to) => {
    const taken = await contents.get(to, { content: false }).catch(() => null);
    if (taken && from === to) return taken;
    if (!taken || await isRestore(from, to)) return rename(from, to);
    throw Object.assign(new Error(`“${to}” already exists. Choose another name.`), { response: { status: 400 } });
  };
}

function addCommands(app, menu) {
  const archive = () => import('./archive.js');
  app.commands.addCommand('distsys:download-all', { label: 'Download All My Work', execute: async () => (await archive()).downloadAll() });
  app.commands.addCommand('distsys:import', { label: 'Import My Work…', execute: async () => (await archive()).chooseAndImport() });
  menu.fileMenu.addGroup([{ command: 'distsys:download-all' }, { command: 'distsys:import' }], 6);
}

/** `menus` is the module @jupyterlab/mainmenu. */
export const savingPlugin = ({ IMainMenu }) => ({
  id: 'distsys-tab:saving', autoStart: true, requires: [IMainMenu],
  activate(app, menu) {
    const { contents } = app.serviceManager;
    guardRenames(contents);
    updateBeforeLoading(contents);
    app.docRegistry.addWidgetExtension('Notebook', { createNew: (_, context) => void (copies.has(context) || keepNotebook(context)) });
    app.docRegistry.addWidgetExtension('Editor', { createNew: (_, context) => keepText(context, contents) });
    addCommands(app, menu);
    for (const type of FACT_EVENTS) addEventListener(type, hear);
  },
});
