// The script of MarkingPage.java. It keeps what is typed in the browser until the gradebook has it.
const bar = document.getElementById('bar');
const count = document.getElementById('count');
const save = document.getElementById('save');
const next = document.getElementById('next');
const forms = [...document.querySelectorAll('form[data-student]')];
const { question, command } = bar.dataset;
/** By form, the marks that were downloaded for it. */
const downloaded = new Map();
/** The forms whose answer has changed since it was marked, and whose mark was typed again. */
const confirmed = new Set();
let isDownloaded = true;
let isStorageReady = false;

const number = (text) => (text.trim() === '' ? '' : Number(text.trim().replace(',', '.')));
const typed = ({ points, comment }) => [number(points.value), comment.value.trim()];
const inGradebook = ({ points, comment }) =>
  [number(points.defaultValue), comment.defaultValue.trim()];
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const isChanged = (form) =>
  ('outdated' in form.dataset ? confirmed.has(form) : !same(typed(form), inGradebook(form)));
/** The marks that a download may replace; HandMarks.java keeps any other. */
const known = (form) => [inGradebook(form), ...downloaded.get(form) ?? []];
const fingerprint = ([points, comment]) => `(${points === '' ? '' : Math.round(points * 100) / 100}`
  + `:${comment.replace(/[\p{Cc}\p{Cf}\p{Z}]/gu, '')})`;

// One key for each answer, so that two tabs don't overwrite each other's marks.
const key = (form) => `distsys-marks ${location.pathname} ${form.dataset.student}`;

function withStorage(use) {
  try {
    if (isStorageReady) use(localStorage);
  } catch {
    // Without it, the warning on leaving the page still protects what was typed.
  }
}

function remember(form) {
  const draft = {
    bases: known(form), answer: form.dataset.answer,
    points: form.points.value, comment: form.comment.value,
  };
  withStorage((storage) => {
    if (isChanged(form)) storage.setItem(key(form), JSON.stringify(draft));
    else storage.removeItem(key(form));
  });
}

/**
 * A draft is dropped if the gradebook has since got a mark from somewhere else. Of a draft for
 * another version of the answer, only the comment is kept. What has just been typed stays.
 */
function restore(form) {
  const fill = (field, value) => {
    if (field.value === field.defaultValue) field.value = value;
  };
  withStorage((storage) => {
    const draft = JSON.parse(storage.getItem(key(form)));
    if (!draft?.bases.some((base) => same(base, inGradebook(form)))) return;
    fill(form.comment, draft.comment);
    if (draft.answer !== form.dataset.answer) return;
    fill(form.points, draft.points);
    if ('outdated' in form.dataset) confirmed.add(form);
    downloaded.set(form, draft.bases.slice(1));
  });
}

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
    known(form).map(fingerprint).join(''), form.dataset.answer]);
  const table = [['student', 'exercise', 'points', 'comment', 'replaces', 'answer'], ...rows];
  const text = table.map((row) => `${row.map(cell).join(',')}\n`).join('');
  // A browser would rename a second file of the same name, and the command would read the first.
  const stamp = new Date().toISOString().slice(5, 19).replace(/[-:]/g, '').replace('T', '-');
  const link = document.createElement('a');
  link.download = `${question}-marks-${stamp}.csv`;
  link.href = URL.createObjectURL(new Blob(['\uFEFF', text], { type: 'text/csv' }));
  link.click();
  for (const form of changed) {
    downloaded.set(form, [...downloaded.get(form) ?? [], typed(form)]);
    remember(form);
  }
  isDownloaded = true;
  next.querySelector('code').textContent = `${command} --marks ~/Downloads/${link.download}`;
  next.hidden = false;
}

/**
 * If a file: page touches localStorage before Chromium's browser process has committed the
 * navigation, it silently gets an empty one that saves nothing: see IsRequestValid in
 * content/browser/dom_storage/dom_storage_context_wrapper.cc. That process answers a query about
 * locks only after the commit, so we wait for its answer.
 */
async function loadDrafts() {
  await Promise.allSettled([navigator.locks?.query()]);
  isStorageReady = true;
  for (const form of forms) {
    restore(form);
    remember(form);
  }
  refresh();
}

forms.forEach((form, index) => {
  form.addEventListener('input', () => {
    if ('outdated' in form.dataset) confirmed.add(form);
    isDownloaded = false;
    next.hidden = true;
    remember(form);
    refresh();
  });
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    (forms[index + 1]?.points ?? save).focus();
  });
});
save.addEventListener('click', download);
addEventListener('beforeunload', (event) => {
  if (!isDownloaded && forms.some(isChanged)) event.preventDefault();
});
refresh();
loadDrafts();
