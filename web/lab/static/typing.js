// Typing counts as where the learner left off, even if no cell has run since: docs/progress.md.

const NOTE_EVERY_MS = 30_000;

/** `tracker` is an INotebookTracker, and `course` a Course. */
export function noteTyping(tracker, course) {
  let notedAt = -Infinity;
  tracker.currentChanged.connect(() => { notedAt = -Infinity; });
  addEventListener('beforeinput', ({ target }) => {
    const lesson = course.nameOf(tracker.currentWidget);
    if (!lesson || !target.closest('.jp-Notebook, .distsys-exercise, .distsys-answer')) return;
    if (performance.now() - notedAt < NOTE_EVERY_MS) return;
    notedAt = performance.now();
    course.facts.add({ lessons: { [lesson]: { typedAt: new Date().toISOString() } } });
  }, true);
}
