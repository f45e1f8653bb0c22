// A prebuilt extension of JupyterLab, as small as its loader allows:
// https://jupyterlab.readthedocs.io/en/stable/extension/extension_dev.html,
// "Prebuilt Extensions". JupyterLab calls init with the packages that it shares, and get for the plugin. So nothing has to be bundled.
(() => {
  const name = 'distsys-course', here = document.currentScript.src;
  // After Shift-Enter, JupyterLab scrolls to the next cell. A folded one has no position, so the page would jump to its top.
  const FOLDED = `.jp-Notebook .jp-Cell.lm-mod-hidden {
    display: block !important; visibility: hidden; height: 0; min-height: 0; margin: 0; border: 0; padding: 0; overflow: hidden;
  }`;
  let packages;

  async function shared(wanted) {
    const versions = Object.values(packages[wanted]);
    return (await versions.at(-1).get())();
  }

  /** Shift-Enter on a folded heading selects the hidden cell below it, so this opens the headings above that cell. */
  function openFolds(tracker, actions) {
    document.head.append(Object.assign(document.createElement('style'), { textContent: FOLDED }));
    tracker.activeCellChanged.connect((_, cell) => {
      const notebook = tracker.currentWidget?.content;
      for (let opened = -1; notebook && cell?.isHidden; ) {
        let heading = notebook.widgets.indexOf(cell) - 1;
        while (heading >= 0 && notebook.widgets[heading].isHidden) heading--;
        if (heading <= opened) return; // hidden for another reason
        actions.setHeadingCollapse(notebook.widgets[heading], false, notebook);
        opened = heading;
      }
    });
  }

  /**
   * Shift-Enter scrolls to the next cell before the picture of this one is there; then the picture may end up above the page. Pictures
   * change their height as they go live, so the output is watched for a number of frames, unless the reader does something first.
   */
  function keepInView(actions) {
    const FRAMES = 60;
    let watched = null;
    for (const input of ['wheel', 'touchstart', 'pointerdown', 'keydown']) {
      addEventListener(input, () => { watched = null; }, { capture: true, passive: true });
    }
    actions.executed.connect((_, { notebook, cell }) => {
      const next = notebook.activeCellIndex, passed = notebook.widgets.slice(notebook.widgets.indexOf(cell) + 1, next);
      const isNext = next > notebook.widgets.indexOf(cell) && passed.every(({ node }) => node.matches('.distsys-silent, .distsys-check'));
      if (!isNext) return; // the reader is somewhere else
      watched = cell;
      const look = (left) => requestAnimationFrame(() => {
        if (watched !== cell || notebook.activeCellIndex !== next || left === 0) return;
        look(left - 1);
        const output = cell.node.querySelector('.jp-Cell-outputArea');
        if (!output) return;
        const [page, seen] = [notebook.node.getBoundingClientRect(), output.getBoundingClientRect()];
        if (seen.height > 0 && (seen.top < page.top - 1 || seen.bottom > page.bottom + 1)) {
          output.scrollIntoView({ block: seen.height > page.height ? 'start' : 'nearest' });
        }
      });
      look(FRAMES);
    });
  }

  /** JupyterLab shows a text cell's source on a double click, but stays in command mode, where typing an answer would delete cells. */
  function editOnDoubleClick({ content }) {
    content.node.addEventListener('dblclick', () => requestAnimationFrame(() => {
      const { model, rendered, editor } = content.activeCell ?? {};
      if (model?.type !== 'markdown' || rendered) return;
      content.mode = 'edit';
      // Typing replaces the placeholder, which is YOURS in tools/course/content/copies.py.
      const source = model.sharedModel.getSource();
      if (source !== '*Your answer: a double click on this line opens the cell.*') return;
      editor?.setSelection({ start: { line: 0, column: 0 }, end: { line: 0, column: source.length } });
    }));
  }

  /** None in JupyterLite, or on a server that does not show the desk. */
  async function pluginsForInstalledCourse() {
    const { PageConfig } = await shared('@jupyterlab/coreutils'), lessons = PageConfig.getOption('distsysLessons');
    if (!lessons) return [];
    const [{ prepare }, { ILayoutRestorer }, { ICommandPalette }, { INotebookTracker }] = await Promise.all([
      import(new URL('installed.js', here)), ...['application', 'apputils', 'notebook'].map((one) => shared(`@jupyterlab/${one}`))]);
    const activate = await prepare(shared, JSON.parse(lessons));
    return [{
      id: `${name}:installed`, autoStart: true, requires: [INotebookTracker], optional: [ILayoutRestorer, ICommandPalette],
      activate: (app, tracker, restorer, palette) => activate({ app, tracker, restorer, palette }),
    }];
  }

  globalThis._JUPYTERLAB ??= {};
  globalThis._JUPYTERLAB[name] = {
    init: (scope) => {
      packages = scope;
    },
    get: async () => {
      const [{ INotebookTracker, NotebookActions }, { connectOutputs }, { supplyScripts }, { offerRemaining }, { hideHelpers },
        { offerNext }, { openLinkedFolds }, { supportIncidents }, { goOnFromOutputs }, { offerPrinting }, { timeLongCells },
        installed, ...ui] = await Promise.all([
        shared('@jupyterlab/notebook'), import(new URL('outputs.js', here)), import(new URL('scripts.js', here)),
        import(new URL('remaining.js', here)), import(new URL('helpers.js', here)),
        import(new URL('route.js', here)), import(new URL('anchors.js', here)), import(new URL('incidents.js', here)),
        import(new URL('going-on.js', here)), import(new URL('summaries.js', here)), import(new URL('long-cells.js', here)),
        pluginsForInstalledCourse(), shared('@jupyterlab/apputils'), shared('@lumino/widgets')]);
      const plugin = {
        id: `${name}:reading`, autoStart: true, requires: [INotebookTracker],
        activate: ({ commands }, tracker) => {
          goOnFromOutputs(commands, tracker);
          openFolds(tracker, NotebookActions);
          keepInView(NotebookActions);
          tracker.widgetAdded.connect((_, panel) => editOnDoubleClick(panel));
          connectOutputs(tracker, NotebookActions);
          hideHelpers(tracker, NotebookActions);
          supplyScripts(tracker);
          offerRemaining(tracker, ...ui);
          offerNext(tracker);
          offerPrinting(tracker);
          openLinkedFolds(tracker);
          supportIncidents(tracker);
          timeLongCells(tracker);
        },
      };
      return () => ({ default: [plugin, ...installed], __esModule: true });
    },
  };
})();
