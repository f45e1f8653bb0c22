// What the extension adds where the course is installed on the server.
// JupyterLite loads the extension too, but without this module.
import { keepFacts, keepLesson } from './autosave.js';
import { addCoursePanel } from './course-panel.js';
import { Course, UNREACHABLE } from './course.js';
import { element } from './element.js';
import { addExercisePanel } from './exercise-panel.js';
import { notice, withdraw } from './notice.js';
import { runPrerequisites } from './prerequisites.js';
import { showForReading } from './reading.js';
import { useServer } from './remaining.js';
import { addReview } from './review-tab.js';
import { noteTyping } from './typing.js';
import { hideOutputsUntil } from './withheld.js';

const SETUP = {
  running: { message: 'Java is still being set up. Start reading; the lesson’s cells will wait for it.', type: 'in-progress' },
  stopped: { message: 'Set-up has stopped. The terminal says why.', type: 'error' },
  done: { message: 'Java is ready.', type: 'success', autoClose: 3000 },
};

/** Errors and the debugger cite lines by number. The View menu can still hide them. */
function showLineNumbers({ content }) {
  content.editorConfig = { ...content.editorConfig, code: { ...content.editorConfig.code, lineNumbers: true } };
}

/** JupyterLab restores yesterday's tabs, and would start a JVM for each. A lesson gets its kernel when it is first shown. */
function startKernelWhenShown({ context, sessionContext }, { app, tracker }) {
  const initialize = sessionContext.initialize.bind(sessionContext);
  sessionContext.initialize = async () => {
    await app.restored;
    while (!tracker.find((view) => view.context === context && view.isVisible)) {
      if (context.isDisposed) return false; // no kernel is to be chosen
      await new Promise((resolve) => { setTimeout(resolve, 100); });
    }
    return initialize();
  };
}

/** The first `./course lab` opens the lesson before there is a kernel: tools/course/install/first_start.py. */
async function waitForSetup({ sessions }, course, Notification) {
  // The server would wait too, but after a reload it would then start two kernels for one notebook.
  const startNew = sessions.startNew.bind(sessions);
  sessions.startNew = (...options) => course.untilReady().then(() => startNew(...options));
  let shown, id;
  const show = (notice) => {
    if (notice === shown) return;
    if (shown) Notification.dismiss(id);
    shown = notice;
    id = Notification.emit(notice.message, notice.type, { autoClose: notice.autoClose ?? false });
  };
  await course.untilReady((hasStopped) => show(hasStopped ? SETUP.stopped : SETUP.running));
  if (shown) show(SETUP.done);
}

/**
 * JupyterLab's dialog about a lost connection comes back every few seconds, and takes the keys that the learner is typing. Its main
 * plugin connects it to this signal: packages/application-extension/src/index.tsx.
 */
async function warnWithoutDialog({ restored, serviceManager }, Signal) {
  await restored;
  let timer;
  Signal.disconnectSender(serviceManager);
  serviceManager.connectionFailure.connect(() => {
    // JupyterLab's own notifications load their code from the server.
    notice('connection', UNREACHABLE);
    clearTimeout(timer);
    timer = setTimeout(() => withdraw('connection'), 10_000);
  });
}

/** The README and the units' front pages link to notebooks/, where a lesson has no exercise panel and earns no tick. */
function offerOwnCopy(panel, { commands }, course, Notification) {
  const lesson = Object.keys(course.paths).find((one) => `/${panel.context.path}`.endsWith(`/notebooks/${one}`));
  if (!lesson) return;
  const callback = () => commands.execute('docmanager:open', { path: course.paths[lesson] });
  const id = Notification.info('This is our copy of the lesson, with its results. Work in your own.',
    { autoClose: false, actions: [{ label: 'Open my copy', callback }] });
  panel.disposed.connect(() => Notification.dismiss(id));
}

/** Promises the function that activates it. `shared(name)` promises one of JupyterLab's modules; for `paths`, see course.js. */
export async function prepare(shared, paths) {
  const [{ Dialog, Notification }, { CodeCell }, { NotebookActions }, outputarea, { ServerConnection }, { LabIcon }] = await Promise.all(
    ['apputils', 'cells', 'notebook', 'outputarea', 'services', 'ui-components'].map((name) => shared(`@jupyterlab/${name}`)));
  const { Widget } = await shared('@lumino/widgets'), course = new Course(paths, ServerConnection);
  const { PageConfig } = await shared('@jupyterlab/coreutils'), desk = PageConfig.getOption('distsysDesk');
  const { Signal } = await shared('@lumino/signaling');
  document.head.append(...['tokens', 'installed', 'exercise', 'exercise-run', 'exercise-panel', 'lesson', 'reading']
    .map((name) => element('link', { rel: 'stylesheet', href: new URL(`${name}.css`, import.meta.url) })));
  return (services) => {
    waitForSetup(services.app.serviceManager, course, Notification);
    // A hub's dialog is also the way to start the server again.
    if (!PageConfig.getOption('hubPrefix')) warnWithoutDialog(services.app, Signal);
    useServer(course);
    course.facts = keepFacts(course, desk);
    noteTyping(services.tracker, course);
    addReview(services, course, Widget);
    addCoursePanel(services, course, { LabIcon, NotebookActions, Widget });
    const prerequisitesOf = runPrerequisites(services.tracker, course, CodeCell, { Dialog, Widget });
    addExercisePanel(services, { course, prerequisitesOf, shared }, { NotebookActions, Widget });
    services.tracker.widgetAdded.connect((_, panel) => {
      if (!course.lessonIn(panel)) return offerOwnCopy(panel, services.app, course, Notification);
      keepLesson(panel, services.app, desk);
      startKernelWhenShown(panel, services);
      hideOutputsUntil(panel, showForReading(panel, course, { NotebookActions, Widget, outputarea, ...services }));
      panel.revealed.then(() => panel.isDisposed || showLineNumbers(panel));
    });
  };
}
