// Plays a level with the page's rules, for LevelsTest. It reads the script, a table, and the index of each move of some games.
const { script, table, games } = JSON.parse(require('node:fs').readFileSync(0, 'utf8'));
const rules = new Function(`${script}; return Rules;`)()(table);

const positions = new Map([[JSON.stringify(table.start), table.start]]);
for (const at of positions.values()) {
  for (const { to, isIdle } of rules.turns(at, false)) if (!isIdle) positions.set(JSON.stringify(to), to);
}
const search = rules.solve(table.start);
let found = search.next();
while (!found.done) found = search.next();
console.log(`${positions.size} ${(found.value ?? []).map(({ text }) => text).join('; ')}`);

for (const game of games) {
  let at = table.start;
  for (const index of game) {
    const turns = rules.turns(at);
    at = turns[index].to;
    console.log(`${turns.map(({ text }) => text).join('; ')} ${JSON.stringify(at)} ${rules.isWon(at)}`);
  }
}
