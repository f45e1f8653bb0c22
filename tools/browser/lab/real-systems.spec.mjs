// Which prerequisites run when a real system is involved. lesson.spec.mjs tests the dialog itself.
import { expect, test } from '@playwright/test';
import { Ledger, analyze, parse, planAroundRealSystems } from '../planner.mjs';

const START = 'var service = start(); // live', GET = 'service.call("GET")';
const KILL = 'var victim = service.leader(); service.kill(victim) // live';
const SET = 'service.call("SET") // live', VALUE = `var value = ${GET}; // live`;

/** Each case has the cells above the target, each with its expected fate, and then the target. A cell that is "done" has already run. */
const CASES = {
  'a write is not repeated': [['done', START], ['skipped', SET], GET],
  'after a restart, the story begins again': [['run', START], ['run', SET], GET],
  'the lesson does not act on a running system': [['done', START], ['skipped', KILL], GET],
  'a declared result': [['done', START], ['run', VALUE], 'value'],
  'an assigned result': [['done', START], ['run', 'String value;'], ['run', `value = ${GET}.toString(); // live`], 'value'],
  'a result that is there': [['done', START], ['skipped', KILL], ['done', VALUE], 'value'],
  'a result that is not used': [['done', START], ['skipped', VALUE], GET],
  'an ordinary cell': [['done', START], ['run', 'String key = "order";'], 'service.call("GET", key)'],
};

for (const [name, rows] of Object.entries(CASES)) {
  test(`prerequisites and real systems: ${name}`, () => {
    const cellOf = ([fate, source]) => ({ fate, source, parsed: parse(source), isLive: source.endsWith('// live') });
    const above = rows.slice(0, -1).map(cellOf), target = cellOf(['run', rows.at(-1)]), analysis = analyze([...above, target]);
    const ledger = new Ledger(), missing = (matters) => ledger.missing(target, analysis, matters);
    for (const cell of above) if (cell.fate === 'done') ledger.begin(cell, analysis)();
    expect(analysis.get(target).plan).toEqual(expect.arrayContaining(above));
    expect(planAroundRealSystems(target, analysis, missing)).toEqual(above.filter(({ fate }) => fate === 'run'));
  });
}
