// Shows, below the cell that a reader is waiting for, how long the kernel has been at work.
import { stopwatch } from './stopwatch.js';

const STYLE = `.jp-CodeCell[data-still-running]::after {
  content: attr(data-still-running); display: block; margin: 4px 0 0 46px;
  color: var(--jp-ui-font-color2); font: var(--jp-ui-font-size1) var(--jp-ui-font-family);
}`;

function watch({ sessionContext, content }) {
  let stop, shown;
  const show = (text) => {
    delete shown?.node.dataset.stillRunning;
    // If the running cell is a hidden one, the reader is waiting for a later one.
    shown = text && content.widgets.find((cell) =>
      cell.model?.executionState === 'running' && !cell.hasClass('distsys-silent')) || null;
    if (shown) shown.node.dataset.stillRunning = text;
  };
  sessionContext.statusChanged.connect((_, status) => {
    stop?.();
    show('');
    if (status === 'busy') stop = stopwatch(show);
  });
  content.disposed.connect(() => stop?.());
}

export function timeLongCells(tracker) {
  document.head.append(Object.assign(document.createElement('style'), { textContent: STYLE }));
  tracker.widgetAdded.connect((_, panel) => watch(panel));
}
