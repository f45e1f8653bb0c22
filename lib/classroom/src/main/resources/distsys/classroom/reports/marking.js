// The script of MarkingPage.java. It keeps what is typed in a draft until the gradebook has it.
import { Draft, draftNames } from '../../see/draft.js';
import {
  FIELDS, markOf, merged, migrated, newEntry, number, rebased, same, textOf, typedOver,
} from './typed-marks.js';

const bar = document.getElementById('bar');
const count = document.getElementById('count');
const save = document.getElementById('save');
const next = document.getElementById('next');
const forms = [...document.querySelectorAll('form[data-student]')];
const formOf = new Map(forms.map((form) => [form.dataset.student, form]));
const { question, command } = bar.dataset;
const thisTab = String(Math.random()), openedAt = Date.now();
/** The file's time has whole seconds: https://html.spec.whatwg.org/#dom-document-lastmodified */
const writtenBy = Date.parse(document.lastModified) + 1_000;

/** By student, what all tabs have typed: see typed-marks.js. */
const entries = new Map();
const draft = new Draft(`marks ${location.pathname}`);
const otherTabs = openChannel();
/**
 * If a file: page touches localStorage before Chromium's browser process has committed the
 * navigation, it silently gets an empty one that saves nothing: see IsRequestValid in
 * content/browser/dom_storage/dom_storage_context_wrapper.cc. That process answers a query about
 * locks only after the commit, so we wait for its answer.
 */
const storageReady = Promise.allSettled([navigator.locks?.query()]);
let isStorageBlocked = false;

const typed = ({ points, comment }) => markOf(points.value, comment.value);
const inGradebook = ({ points, comment }) => markOf(points.defaultValue, comment.defaultValue);
const entryOf = (form) =>
  entries.get(form.dataset.student) ?? newEntry(inGradebook(form), form.dataset.answer);
/** The marks that a download may replace; HandMarks.java keeps any other. */
const known = (form) => entryOf(form).known.map(({ mark }) => mark);
/** Any download may have been entered by now, so going back to the page's mark is a change too. */
const isChanged = (form) => ('outdated' in form.dataset
  ? entryOf(form).isConfirmed : known(form).some((mark) => !same(mark, typed(form))));
const fingerprint = ([points, comment]) => `(${points === '' ? '' : Math.round(points * 100) / 100}`
  + `:${comment.replace(/[\p{Cc}\p{Cf}\p{Z}]/gu, '')})`;

/** It differs between two tabs if grading has changed the page in between. */
const edition = JSON.stringify(forms.map((form) => [{ ...form.dataset }, inGradebook(form)]));

function validate(form) {
  const { points } = form;
  const text = points.value.trim();
  const isFine = text === '' || /^(\d+([.,]\d+)?|[.,]\d+)$/.test(text)
    && number(text) <= Number(points.dataset.most);
  points.setCustomValidity(isFine ? '' : `Enter a number from 0 to ${points.dataset.most}.`);
  form.querySelector('.wrong').textContent = points.validationMessage;
  return isFine;
}

function refresh() {
  const marked = forms.filter((form) => {
    const hasMark = validate(form) && form.points.value.trim() !== ''
      && (!('outdated' in form.dataset) || isChanged(form));
    form.classList.toggle('unmarked', !hasMark);
    return hasMark;
  });
  const changed = forms.filter(isChanged).length;
  count.textContent = `${marked.length} of ${forms.length} marked`
    + (changed === 0 ? '' : ` · ${changed} not in the gradebook yet`);
  save.disabled = changed === 0;
}

/** As Platforms.java writes a cell, so that no spreadsheet takes it for a formula. */
function cell(value) {
  return `"${String(value).replace(/^(?=[=+@\t\r-].)/s, '\'').replaceAll('"', '""')}"`;
}

function download() {
  if (!forms.every((form) => form.reportValidity())) return;
  const changed = forms.filter(isChanged);
  const rows = changed.map((form) => [form.dataset.student, question, ...typed(form),
    [...new Set(known(form).map(fingerprint))].join(''), form.dataset.answer]);
  const table = [['student', 'exercise', 'points', 'comment', 'replaces', 'answer'], ...rows];
  const text = table.map((row) => `${row.map(cell).join(',')}\n`).join('');
  // A browser would rename a second file of the same name, and the command would read the first.
  const stamp = new Date().toISOString().slice(5, 19).replace(/[-:]/g, '').replace('T', '-');
  const link = document.createElement('a');
  link.download = `${question}-marks-${stamp}.csv`;
  link.href = URL.createObjectURL(new Blob(['\uFEFF', text], { type: 'text/csv' }));
  link.click();
  for (const form of changed) {
    entryOf(form).known.push({ time: Date.now(), mark: typed(form) });
  }
  share();
  next.querySelector('code').textContent = `${command} --marks ~/Downloads/${link.download}`;
  next.hidden = false;
}

/** Null in a Firefox that blocks storage, where the page must still work. */
function openChannel() {
  try {
    return new BroadcastChannel(`distsys ${draft.name}`);
  } catch {
    return null;
  }
}

function keep() {
  draft.set(entries.size === 0 ? null : [...entries]);
  storageReady.then(draftNames).then((names) => {
    isStorageBlocked = entries.size > 0 && !names.has(draft.name);
  });
  refresh();
}

/** With `wantsReply`, the other tabs answer with what they have. */
function tell(wantsReply = false) {
  otherTabs?.postMessage({ edition, openedAt, wantsReply, entries });
}

function share() {
  keep();
  tell();
}

function record(form, field) {
  const entry = entryOf(form);
  const writes = typedOver(entry[field], thisTab, form[field].value);
  entries.set(form.dataset.student, { ...entry, [field]: writes, isConfirmed: true });
}

function takeIn(student, theirs) {
  const entry = merged(entries.get(student) ?? theirs, theirs), form = formOf.get(student);
  entries.set(student, entry);
  for (const field of form ? FIELDS : []) {
    const text = textOf(entry, field) ?? form[field].defaultValue;
    if (form[field].value === text) continue;
    form[field].value = text;
    next.hidden = true;
  }
}

/** Takes in a closed tab's entry, unless the gradebook has all of it. */
function restore(student, left) {
  const form = formOf.get(student);
  if (!form) return takeIn(student, left); // the student may be on a later page again
  const mark = inGradebook(form);
  const entry = rebased(left, { mark, answer: form.dataset.answer, writtenBy });
  const shown = markOf(...FIELDS.map((field) => textOf(entry, field) ?? form[field].defaultValue));
  const isEntered = same(shown, mark) && entry.known.every((each) => same(each.mark, mark))
    && !('outdated' in form.dataset && entry.isConfirmed);
  if (!isEntered) takeIn(student, entry);
}

/** Release 2c00e5c0 kept one draft for each student in localStorage. */
function migrate() {
  for (const student of formOf.keys()) {
    const key = `distsys-marks ${location.pathname} ${student}`;
    try {
      const left = localStorage.getItem(key);
      if (left === null) continue;
      restore(student, migrated(JSON.parse(left)));
      share();
      localStorage.removeItem(key);
    } catch {
      // Storage is blocked, or this draft is damaged.
    }
  }
}

async function loadDrafts() {
  await storageReady;
  migrate();
  await draft.adopt((left) => {
    for (const [student, entry] of left) restore(student, entry);
    share();
  });
}

otherTabs?.addEventListener('message', ({ data }) => {
  if (data.edition !== edition) {
    // The older tab shows old marks or answers. Its draft brings back what was typed there.
    if (data.openedAt > openedAt) location.reload();
    return;
  }
  for (const [student, entry] of data.entries) takeIn(student, entry);
  keep();
  if (data.wantsReply) tell();
  loadDrafts();
});
forms.forEach((form, index) => {
  for (const field of FIELDS) {
    // A module runs only after the whole page has loaded, and typing may have begun by then.
    if (form[field].value !== form[field].defaultValue) record(form, field);
    form[field].addEventListener('input', () => {
      record(form, field);
      next.hidden = true;
      share();
    });
  }
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    (forms[index + 1]?.points ?? save).focus();
  });
});
save.addEventListener('click', download);
addEventListener('focus', loadDrafts);
addEventListener('beforeunload', (event) => {
  if (isStorageBlocked && next.hidden && forms.some(isChanged)) event.preventDefault();
});
keep();
tell(true);
loadDrafts();
