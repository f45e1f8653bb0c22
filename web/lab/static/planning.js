// Presents a notebook to the planner of web/shared/.

let loading;
const entries = new WeakMap();

/** Promises the planner's exports; null if set-up could not download its grammar. */
export const loadPlanner = () => loading ??= Promise.all([import('./needs.js'), import('./ledger.js'), import('./snippets.js')])
  .then((modules) => Object.assign({}, ...modules), () => null);

/** The code cells as they now read. The planner goes by identity, so a cell keeps its object if it is moved or shown in a second view. */
export function cellsOf({ model, widgets }) {
  if (!entries.has(model)) entries.set(model, new Map());
  const byId = entries.get(model);
  return widgets.filter((widget) => widget.model?.type === 'code').map((widget) => {
    const { id, sharedModel } = widget.model, tags = [widget.model.getMetadata('tags')].flat();
    if (!byId.has(id)) byId.set(id, {});
    return Object.assign(byId.get(id), {
      widget, source: sharedModel.getSource(),
      isSetup: tags.includes('setup'), isLive: tags.includes('live'), mayFail: tags.includes('raises-exception'),
    });
  });
}

/** By cell, the one of the `built` lesson's cells that has the same code, if any. Equal cells are matched in order. */
export function originalsOf(cells, built) {
  const unmatched = new Set(built);
  return new Map(cells.map((cell) => {
    const original = [...unmatched].find((one) => one.source === cell.source);
    unmatched.delete(original);
    return [cell, original];
  }));
}
