// Combines two copies of the same version of a notebook. This is tools/course/desk/combine.py; test_tab.py keeps the two equal.
import { says, setAside, text } from './cell-text.js';
import { same } from './update.js';

/** `cells`, with each of `others` that they lack placed after its predecessor. */
export function order(cells, others) {
  const found = [...cells];
  let at = 0;
  for (const cell of others) {
    const place = found.findIndex(one => one.id === cell.id);
    if (place < 0) found.splice(at, 0, cell);
    at = (place < 0 ? at : place) + 1;
  }
  return found;
}

/** A change that one side has made is kept. If `both` have changed a cell, their version goes above mine, with a note. */
export function combine(base, mine, theirs) {
  const [before, here, there] = [base, mine, theirs].map(all => new Map(all.map(cell => [cell.id, cell])));
  const haveMoved = !same([...here.keys()].filter(id => before.has(id)), [...before.keys()].filter(id => here.has(id)));
  const cells = [];
  let both = 0;
  for (const { id } of haveMoved ? order(mine, theirs) : order(theirs, mine)) {
    const was = before.get(id), my = here.get(id), their = there.get(id);
    if (!my || !their) {
      if (says(my ?? their) !== says(was)) cells.push(my ?? their);  // deleting loses against editing
    } else if (says(my) === says(their)) {
      cells.push(same(my, was) ? their : my);
    } else if ([says(my), says(their)].includes(says(was))) {
      cells.push(says(my) === says(was) ? their : my);
    } else {
      const aside = setAside(their, text(their));
      if (![...mine, ...theirs].some(cell => says(cell) === says(aside))) {
        let number = 0;
        do aside.id = `${id.slice(0, 50)}-also-${++number}`; while (here.has(aside.id) || there.has(aside.id));
        cells.push(aside);
        both++;
      }
      cells.push(my);
    }
  }
  return { cells, both };
}
