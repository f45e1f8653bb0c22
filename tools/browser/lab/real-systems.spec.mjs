// Which prerequisites run, and which need consent, when a real system is involved. lesson.spec.mjs tests the dialog itself.
import { expect, test } from '@playwright/test';
import { Ledger, analyze, parse, planAroundRealSystems } from '../planner.mjs';

const START = 'var service = start(); // live', SET = 'service.call("SET")', GET = 'service.call("GET")';
const KILL = 'var victim = service.leader(); service.kill(victim) // live';

/** Each case has the cells above the target, each with its expected fate, and then the target. A cell that is "done" has already run. */
const CASES = {
  'a write is not repeated': [['done', START], ['skipped', SET], GET],
  'nor after a restart': [['asked', START], ['skipped', SET], GET],
  'the lesson does not act on a running system': [['done', START], ['skipped', KILL], GET],
  'a system that the learner starts': [['asked', 'var service = Service.start(code);'], ['skipped', SET], GET],
  'one that is assigned': [['run', 'Service service;'], ['asked', 'service = Service.start(code);'], ['skipped', SET], GET],
  'an alias': [['done', START], ['done', 'Service s;'], ['done', 's = service;'], ['skipped', 's.call("SET")'], GET],
  'a list': [['done', START], ['done', 'var all = new ArrayList<Service>();'], ['done', 'all.add(service);'],
    ['skipped', 'all.get(0).call("SET")'], GET],
  'a method declared above': [['done', `void set() { ${SET}; }`], ['done', START], ['skipped', 'set();'], GET],
  'a declared result': [['done', START], ['asked', `var value = ${GET};`], 'value'],
  'an assigned result': [['asked', START], ['run', 'String value;'], ['asked', `value = ${GET}.toString();`], 'value'],
  'collected results': [['asked', START], ['run', 'var all = new ArrayList<>();'], ['asked', `all.add(${GET});`], 'all'],
  'a result that is there': [['done', START], ['skipped', KILL], ['done', `var value = ${GET};`], 'value'],
  'a result that is only shown': [['done', START], ['skipped', `var value = ${GET};`], ['skipped', 'value'], GET],
  'a result of a result': [['done', START], ['asked', `var value = ${GET};`], ['asked', 'var copy = value;'], 'copy'],
  'a second start': [['done', START], ['skipped', KILL], ['done', 'service = Service.start(code);'], GET],
  'a start without a variable': [['run', 'var e = Etcd.of(3);'], ['asked', 'Wild.start(e);'], ['skipped', 'e.put(1)'], 'e.get()'],
  'an ordinary cell': [['done', START], ['run', 'String key = "order";'], 'service.call("GET", key)'],
};

for (const [name, rows] of Object.entries(CASES)) {
  test(`prerequisites and real systems: ${name}`, () => {
    const cellOf = ([fate, source]) => ({ fate, source, parsed: parse(source), isLive: source.endsWith('// live') });
    const above = rows.slice(0, -1).map(cellOf), target = cellOf(['run', rows.at(-1)]), analysis = analyze([...above, target]);
    const ledger = new Ledger(), missing = (matters) => ledger.missing(target, analysis, matters);
    for (const cell of above) if (cell.fate === 'done') ledger.begin(cell, analysis)();
    expect(analysis.get(target).plan).toEqual(expect.arrayContaining(above));
    const { toRun, real } = planAroundRealSystems(target, analysis, { isOwn: (cell) => !cell.isLive, missing });
    expect(toRun.map((cell) => [real.has(cell) ? 'asked' : 'run', cell.source]))
      .toEqual(rows.slice(0, -1).filter(([fate]) => fate === 'asked' || fate === 'run'));
  });
}
