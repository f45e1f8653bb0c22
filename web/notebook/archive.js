// All of a learner's work as one zip, laid out like a desk. tools/course/desk/importing.py imports it into an installed course.
import './jszip.js';
import { baseOf, brought, findBase, keepOld, lessonAt, oldCopies, withBase } from './bases.js';
import { text, writtenAside } from './cell-text.js';
import { combine } from './combine.js';
import { saveAll } from './copy.js';
import { joined } from './merge.js';
import { counted, notice, offerDownload } from './notice.js';
import { withMoves } from './progress.js';
import { facts, progressText } from './record.js';
import { isEdited, isRewritten } from './rewriting.js';
import settings from './settings.js';
import { PROGRESS, answer, bytesOf, jsonIn, notebookIn, put, saves, stored, transaction } from './storage.js';
import { withTicks } from './ticks.js';
import { update } from './update.js';

const { JSZip } = globalThis;
const MOST_BYTES = 200_000_000, MOST_FILES = 5_000;
const TOO_MUCH = `holds more than ${MOST_BYTES / 1e6} MB or ${MOST_FILES.toLocaleString('en-US')} files`;
const OUTSIDE = /^\/|^[A-Za-z]:|\\|(^|\/)\.\.(\/|$)/, HIDDEN = /(^|\/)(\.(?!given\/)|__MACOSX\/)/;
/** Safari unpacks downloads, and packing that folder again puts it around everything. */
const WRAPPER = /^(?!\d-|\.given\/)[^/]+\/(?=\d-[^/]*\/|progress\.json$)/;
/** Where a desk keeps the bases of its copies. */
const GIVEN = '.given/';

/** Its message continues a sentence that begins with the file's name. */
class Refusal extends Error {}

const savedFiles = async () => (await transaction('readonly', store => answer(store.getAll()))).filter(one => one.type !== 'directory');

/** For a copy of a lesson, its notebook with its base, and the lesson; otherwise null. `given` is the record of its base on a desk. */
async function asCopy(record, given) {
  const notebook = notebookIn(record), lesson = notebook && await lessonAt(record.path);
  const base = lesson && (notebookIn(given)?.cells ?? await findBase(record.path, notebook, lesson));
  return base && { lesson, notebook: withBase(notebook, base, record.path) };
}

export async function downloadAll() {
  try {
    const zip = new JSZip(), unsaved = await saveAll();
    await facts.keeper.recover();
    await facts.keeper.save();
    if (facts.unsaved()) unsaved.push({ path: PROGRESS, format: 'text', content: await progressText() });
    const saved = await savedFiles().catch(problem => unsaved.length ? [] : Promise.reject(problem)), records = [...saved, ...unsaved];
    if (!records.length) return notice('archive', 'You have not saved any work in this browser yet.');
    for (const record of records) {
      const copy = await asCopy(record);
      const date = new Date(record.last_modified ?? Date.now());
      zip.file(record.path, bytesOf(copy ? { format: 'json', content: copy.notebook } : record), { date });
    }
    offerDownload('my-work.zip', await zip.generateAsync({ type: 'blob', compression: 'DEFLATE' }));
  } catch (problem) {
    notice('archive', `Your work could not be downloaded (${problem.message}).`);
  }
}

/** A zip may lie about its sizes, so they are counted: https://stuk.github.io/jszip/documentation/api_streamhelper.html */
const sizeOf = (entry, most) => new Promise((resolve, reject) => {
  let size = 0;
  const stream = entry.internalStream('uint8array').on('error', reject).on('end', () => resolve(size));
  stream.on('data', chunk => {
    if ((size += chunk.length) <= most) return;
    stream.pause();
    reject(new Refusal(TOO_MUCH));
  }).resume();
});

/**
 * Promises records like those in storage.
 * JSZip takes ".." out of names, but keeps the originals: https://stuk.github.io/jszip/documentation/api_jszip/load_async.html
 */
async function unpacked(file) {
  if (file.size > MOST_BYTES) throw new Refusal(TOO_MUCH);
  const entries = (await JSZip.loadAsync(file)).filter((_, entry) => !entry.dir);
  if (entries.length > MOST_FILES) throw new Refusal(TOO_MUCH);
  if (entries.some(entry => OUTSIDE.test(entry.unsafeOriginalName))) throw new Refusal('holds a path that leads outside its folder');
  let room = MOST_BYTES;
  for (const entry of entries) room -= await sizeOf(entry, room);
  const checked = (await JSZip.loadAsync(file, { checkCRC32: true })).filter((path, entry) => !entry.dir && !HIDDEN.test(path));
  if (!checked.length) throw new Refusal('is empty');
  const top = checked.map(entry => WRAPPER.exec(entry.name)?.[0]).find(Boolean) ?? '';
  const skipped = checked.every(entry => entry.name.startsWith(top)) ? top.length : 0;
  // A folder with this file is a service's (ServiceFolder.java). Its password and key must not end up in work that is handed in.
  const services = checked.flatMap(entry => /^(.+\/)distsys-service$/.exec(entry.name)?.[1] ?? []);
  const wanted = checked.filter(entry => !services.some(folder => entry.name.startsWith(folder)));
  return Promise.all(wanted.map(async entry => ({ path: entry.name.slice(skipped), ...stored(await entry.async('uint8array')) })));
}

function progressIn(record) {
  try {
    const progress = jsonIn(record);
    return progress.version === 1 ? withMoves(withTicks(progress), settings.lessons) : null;
  } catch {
    return null;
  }
}

/** The class that a cell declares, or else its first words. */
const nameOf = source => /^(?:\w+ )*(?:class|record) (\w+)/m.exec(source)?.[1] ?? `“${source.trim().split('\n')[0].slice(0, 40)}”`;

/** Names the cells that now have two versions. `known` is the saved copy as it was before the transaction, for its base. */
async function addLesson(store, path, { lesson, notebook }, saved, known) {
  const shelf = { store, path, kept: await oldCopies(store, path) };
  const bring = (copy, base) => isRewritten(base, lesson.cells)
    ? brought(copy.cells, base, lesson.cells, keepOld(shelf, copy, base, lesson.cells)) : update(base, copy.cells, lesson.cells);
  const here = saved ? bring(saved, baseOf(saved) ?? baseOf(known?.notebook ?? notebook)) : lesson;
  const there = bring(notebook, baseOf(notebook));
  const { cells } = combine(lesson.cells, there.cells, here.cells);
  put(store, path, 'json', withBase({ ...saved ?? notebook, cells }, lesson.cells, path));
  const before = new Set([...here.cells, ...there.cells].map(cell => cell.id));
  const names = cells.filter(cell => !before.has(cell.id)).map(cell => nameOf(writtenAside(cell) ?? text(cell)));
  if (there.both) names.push(`${counted(there.both, 'cell')} that the course has changed`);
  return names.map(name => `${name} in lesson ${path.split('/').at(-1).split('-')[0]}`);
}

/** Under its own name, unless that would overwrite something else. Returns whether it got another name. */
async function addFile(store, record) {
  const notebook = record.path.endsWith('.ipynb') && notebookIn(record);
  const { format, content } = notebook ? { format: 'json', content: notebook } : record;
  const fingerprint = one => stored(bytesOf(one)).content;
  for (let number = 0; ; number++) {
    const path = !number ? record.path : record.path.replace(/(?=\.[^./]*$)|$/, ` (imported${number > 1 ? ` ${number}` : ''})`);
    const taken = await answer(store.get(path));
    if (taken && (taken.type === 'directory' || fingerprint(taken) !== fingerprint({ format, content }))) continue;
    put(store, path, format, content);
    return number > 0;
  }
}

async function checkFolders(store, records) {
  const paths = new Set([PROGRESS, ...records.map(record => record.path)]);
  for (const folder of new Set([...paths].flatMap(path => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index))))) {
    const isFile = paths.has(folder) || ((await answer(store.get(folder)))?.type ?? 'directory') !== 'directory';
    if (isFile) throw new Refusal(`needs a folder ${folder}, which is the name of a file`);
  }
}

/** The copy of a lesson that has moved goes to its new place, unless the zip has that too: then see `rejoin` in copy.js. */
function inTodaysPlaces(records) {
  const moves = new Map(settings.lessons.filter(({ notebook, former }) => former && records.every(({ path }) => path !== notebook))
    .flatMap(({ notebook, former }) => ['', GIVEN].map(top => [top + former, top + notebook])));
  return records.map(record => ({ ...record, path: moves.get(record.path) ?? record.path }));
}

/** All in one transaction, so that a failure changes nothing. Promises the sentence for the learner. */
export async function add(given) {
  const all = inTodaysPlaces(given);
  const byPath = new Map(all.map(record => [record.path, record])), records = all.filter(record => !record.path.startsWith(GIVEN));
  if (records.some(record => record.path === PROGRESS && !progressIn(record))) {
    throw new Refusal(`holds a ${PROGRESS} that is damaged or from a newer version of the course`);
  }
  const copies = async (some, bases) => new Map(await Promise.all(
    some.map(async record => [record.path, await asCopy(record, bases?.get(GIVEN + record.path))])));
  const [theirs, known] = await Promise.all([copies(records, byPath), savedFiles().then(copies)]);
  const both = [];
  const isOld = ([, copy]) => copy && isRewritten(baseOf(copy.notebook), copy.lesson.cells)
    && isEdited(baseOf(copy.notebook), copy.notebook.cells);
  let renamed = 0;
  await transaction('readwrite', async store => {
    await checkFolders(store, records);
    for (const record of records) {
      const { path } = record, own = await answer(store.get(path));
      const isCopy = theirs.get(path) && (!own || notebookIn(own));
      if (isCopy) both.push(...await addLesson(store, path, theirs.get(path), notebookIn(own), known.get(path)));
      else if (path !== PROGRESS || !progressIn(own)) renamed += await addFile(store, record);
      else put(store, path, 'text', JSON.stringify(joined(progressIn(own), progressIn(record)), null, 2));
    }
  });
  // A channel does not hear itself, and this tab may have one of the notebooks open.
  const messenger = new BroadcastChannel(saves.name);
  for (const { path } of records) messenger.postMessage(path);
  const named = new Intl.ListFormat('en').format(both.length > 4 ? [...both.slice(0, 3), 'others'] : both);
  facts.others.postMessage('saved');
  const hasWork = records.some(({ path }) => path === PROGRESS || theirs.get(path));
  return [hasWork ? `Imported ${counted(records.length, 'file')}.`
    : `This zip has no lessons and no progress. Added ${counted(records.length, 'file')} to the notebook’s file browser.`,
    named && `Both versions of ${named} were kept. The imported one is in use; the lesson shows the other above it.`,
    [...theirs].some(isOld) && 'Some lessons have been rewritten. Your answers have moved along; any other edits are in copies of the '
      + 'earlier editions, under “Your files” on the progress page.',
    renamed && 'Where a name was already in use, “(imported)” was added.'].filter(Boolean).join(' ');
}

export async function importFile(file) {
  try {
    const records = await unpacked(file).catch(problem => {
      throw problem instanceof Refusal ? problem : new Refusal('is damaged, encrypted or not a zip file');
    });
    notice('archive', await add(records));
    dispatchEvent(new Event('distsys-progress'));
  } catch (problem) {
    const why = problem instanceof Refusal ? problem.message : `could not be saved in this browser (${problem.name})`;
    notice('archive', `${file.name} ${why}, so nothing was imported.`);
  }
}

export function chooseAndImport() {
  const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.zip' });
  input.onchange = () => importFile(input.files[0]);
  input.click();
}
