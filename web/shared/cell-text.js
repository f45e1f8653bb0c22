// The text of a notebook's cells, and the mark on a second version of one.

const NOTE = {
  code: '// You also wrote this version of the cell below, in another tab or copy.\n',
  markdown: '*You also wrote this version of the cell below, in another tab or copy.*\n\n',
  raw: '',
};

export const text = cell => [cell.source ?? ''].flat().join('');
export const says = cell => cell && `${cell.cell_type}\n${text(cell)}`;

/** If this cell has been set aside, what the learner wrote in it; otherwise null. */
export function writtenAside(cell) {
  const note = NOTE[cell.cell_type];
  return note && text(cell).startsWith(note) ? text(cell).slice(note.length) : null;
}

/** The cell with this source, under the note that marks it as another version of the cell below. */
export const setAside = (cell, source) =>
  ({ ...cell, source: NOTE[cell.cell_type] + source, metadata: {} });
