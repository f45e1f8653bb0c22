// Presents a notebook to the planner of web/shared/.

let loading;
const entries = new WeakMap();

/** Promises the planner's exports; null if set-up could not download its grammar. */
export const loadPlanner = () => loading ??= Promise.all([import('./needs.js'), import('./ledger.js'), import('./snippets.js')])
  .then((modules) => Object.assign({}, ...modules), () => null);

/** The code cells as they now read. The planner tells cells apart by identity, so a cell's `widget` always has the same object. */
export const cellsOf = (notebook) => notebook.widgets.filter(({ model }) => model?.type === 'code').map((widget) => {
  if (!entries.has(widget)) entries.set(widget, { widget });
  const tags = [widget.model.getMetadata('tags')].flat();
  return Object.assign(entries.get(widget), {
    source: widget.model.sharedModel.getSource(),
    isSetup: tags.includes('setup'), isLive: tags.includes('live'), mayFail: tags.includes('raises-exception'),
  });
});

/** By cell, the one of the `built` lesson's cells that has the same code, if any. Equal cells are matched in order. */
export function originalsOf(cells, built) {
  const unmatched = new Set(built);
  return new Map(cells.map((cell) => {
    const original = [...unmatched].find((one) => one.source === cell.source);
    unmatched.delete(original);
    return [cell, original];
  }));
}
