// The course in the left sidebar: the route, what is done, and where to continue. It needs no kernel.
import { goTo } from './anchors.js';
import { element } from './element.js';
import { sourceOf } from './exercise-cells.js';
import { GRADED } from './exercise-task.js';
import { lessonTitle } from './titles.js';

const ICON = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24" width="16"><path class="jp-icon3" fill="#616161"
  d="M12 3 1 9l11 6 9-5v7h2V9zM5 13v4l7 4 7-4v-4l-7 4z"/></svg>`;
const ID = 'distsys-course', SHOWN_KEY = 'distsys course panel shown';
/** In milliseconds, so that Run All does not ask the server after every cell. */
const PAUSE = 500;

const headingOf = (title, stops) => title ? element('h2', {}, title, stops.every((one) => one.done) ? ' ✓' : '') : '';

class CoursePanel {
  node = element('nav', { className: ID, ariaLabel: 'Course' });
  standing = null;
  shown = '';
  requests = 0;

  constructor(commands, tracker, course) {
    Object.assign(this, { commands, tracker, course });
  }

  async refresh(route) {
    const request = ++this.requests, standing = await this.course.standing(route);
    const due = await this.course.review().catch(() => []);
    if (request !== this.requests) return;
    this.standing = { ...standing, due };
    const parts = standing.problem ? [element('p', {}, standing.problem)] : this.parts();
    const html = parts.map((part) => part.outerHTML).join('');
    if (html === this.shown) return; // the learner's focus and open lists stay
    const focused = [...this.node.querySelectorAll('button, select')].indexOf(document.activeElement);
    this.shown = html;
    this.node.replaceChildren(...parts);
    this.node.querySelectorAll('button, select')[focused]?.focus();
  }

  parts() {
    const { route, routes, lessons } = this.standing, named = (name) => lessons.find((one) => one.lesson === name);
    const onRoute = [route.stops, ...Object.values(route.electives)].flat();
    const choice = element('select', { ariaLabel: 'Route', onchange: () => this.refresh(choice.value) },
      ...routes.map(({ id, title }) => element('option', { value: id, defaultSelected: id === route.id }, title)));
    return [
      routes.length > 1 ? choice : element('h2', {}, route.title),
      element('label', {}, `${route.done} of ${route.stops.length} ${route.implicit ? 'lessons' : 'stops'} done`,
        element('progress', { value: route.done, max: route.stops.length })),
      this.continuation(),
      this.review(),
      ...route.units.map(({ title, stops }) => element('section', {}, headingOf(title, stops.map(named)), this.list(stops.map(named)),
        this.folded('Electives', stops.flatMap((stop) => route.electives[stop] ?? []).map(named)))),
      element('section', {}, this.folded('Not on this route', lessons.filter((one) => !onRoute.includes(one.lesson)))),
    ];
  }

  continuation() {
    const { next, where } = this.standing;
    if (!next) return element('p', {}, '✓ You have finished this route.');
    return element('button', { className: 'distsys-continue', onclick: () => this.continue() },
      element('b', {}, where ? 'Continue' : 'Your first stop'), ' ', lessonTitle(next));
  }

  review() {
    const { due: { length }, lessons } = this.standing;
    if (!length && lessons.every((one) => one.state === 'new' && !one.tried)) return element('span', {});
    return element('button', { className: length ? 'distsys-due' : '', onclick: () => this.commands.execute('distsys:review') },
      element('b', {}, 'Review'), ' ', length ? `${length} ${length === 1 ? 'question' : 'questions'} for today` : 'nothing due today');
  }

  list(lessons) {
    const current = this.course.lessonIn(this.tracker.currentWidget);
    return element('ol', {}, ...lessons.map((lesson) => {
      const [ariaLabel, sign] = lesson.done ? ['done', '✓'] : lesson.state === 'new' ? ['not begun', '○'] : ['begun', '◐'];
      return element('li', {}, element('button',
        { ariaCurrent: lesson.notebook === current ? 'page' : null, onclick: () => this.open(lesson) },
        element('span', { role: 'img', ariaLabel, title: ariaLabel }, sign), element('span', {}, lessonTitle(lesson))));
    }));
  }

  folded(title, lessons) {
    if (!lessons.length) return '';
    const list = this.list(lessons), open = Boolean(list.querySelector('[aria-current]'));
    return element('details', { open }, element('summary', {}, `${title} (${lessons.length})`), list);
  }

  open({ notebook }) { return this.commands.execute('docmanager:open', { path: this.course.paths[notebook] }); }

  /** Opens the next stop; if the learner was last there, at the cell that they ran last. */
  async continue() {
    const { next, where } = await this.course.standing(), panel = next && await this.open(next);
    if (!panel || where?.lesson !== next.lesson || !where.cell) return;
    await panel.revealed;
    // An exercise's check is hidden, so show the answer above it.
    const cells = panel.content.widgets, at = cells.findIndex(({ model }) => model.id === where.cell);
    const isBelowAnswer = GRADED.test(cells[at] ? sourceOf(cells[at]).trim() : '') && cells[at - 1]?.model.type === 'code';
    goTo(panel.content, isBelowAnswer ? cells[at - 1].model.id : where.cell);
  }
}

/** JupyterLab cannot restore an exercise's sidebar, so a learner who leaves during an exercise would return to none at all. */
export function noteCovered(isCovered) {
  try {
    localStorage.setItem(SHOWN_KEY, isCovered ? 'covered' : 'yes');
  } catch {
    // Storage is blocked, and the panel is still one click away.
  }
}

/** On the first visit, and in place of an exercise. Otherwise, JupyterLab restores whichever sidebar the learner has chosen. */
function opensByItself(shell) {
  try {
    const noted = localStorage.getItem(SHOWN_KEY), opens = !noted || noted === 'covered' && shell.leftCollapsed;
    if (opens) noteCovered(false);
    return opens;
  } catch {
    return false;
  }
}

/** `restorer` and `palette` are null in a front end without them. */
export function addCoursePanel({ app, tracker, restorer, palette }, course, { LabIcon, NotebookActions, Widget }) {
  const panel = new CoursePanel(app.commands, tracker, course), widget = new Widget({ node: panel.node });
  widget.id = ID;
  Object.assign(widget.title, { caption: 'Course', icon: new LabIcon({ name: `${ID}:route`, svgstr: ICON }) });
  app.shell.add(widget, 'left', { rank: 0 });
  restorer?.add(widget, ID);

  const commands = {
    show: ['Show the Course', () => app.shell.activateById(ID)],
    continue: ['Continue the Course', () => panel.continue()],
  };
  for (const [name, [label, execute]] of Object.entries(commands)) {
    app.commands.addCommand(`distsys:${name}`, { label, execute });
    palette?.addItem({ command: `distsys:${name}`, category: 'Course' });
  }

  let timer;
  const refreshSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(() => panel.refresh(), PAUSE);
  };
  NotebookActions.executed.connect(refreshSoon);
  tracker.currentChanged.connect(refreshSoon);
  for (const type of ['focus', 'distsys-guessed', 'distsys-progress']) addEventListener(type, refreshSoon);
  app.restored.then(() => {
    if (opensByItself(app.shell)) app.shell.activateById(ID);
    panel.refresh();
  });
}
