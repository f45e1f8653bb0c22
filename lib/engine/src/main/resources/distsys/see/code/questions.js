// The answers to a reader's questions. Each is {title, rows, remark}; a row is a place to go: {step, visit, words, notes, isAlarm}.

const times = count => count === 1 ? "once" : count.toLocaleString("en") + " times";
const placeOf = (visit, notes) => ({step: visit.step, visit, notes: worded(notes)});
/** By coverage: what can be said of a line without a visit, and what a list leaves out. */
const UNVISITED = {WHOLE_RUN: "never ran", PART: "did not run in this part", CUT: "is not in the recording"};
const CAVEATS = {WHOLE_RUN: "", PART: "This covers only the part that is shown.", CUT: "The recording is incomplete; there may be more."};

function aboutMessage(sent) {
  const isTimer = sent.kind === "set", fates = {drop: "never received it", cancel: "canceled it", fire: "handled it"};
  const origin = {step: sent.step, visit: sent.visit, words: isTimer ? "set it" : "sent it"};
  return {title: sent.payload + (isTimer ? " on " + sent.node : ` from ${sent.from} to ${sent.to}`), sent,
    rows: [...sent.step.index ? [origin] : [],
      ...sent.effects.map(({step, visit, kind}) => ({step, visit, words: fates[kind] ?? "received it", isAlarm: kind === "drop"}))],
    remark: !sent.step.index ? "It was sent before the part that is shown." : !sent.visit ? `No recorded line ${origin.words}.`
      : sent.effects.length ? "" : `It did not ${isTimer ? "fire" : "arrive"} in the steps that are shown.`};
}

function aboutField(tape, node, name) {
  const writes = tape.fields.get(node)?.get(name)?.writes ?? [];
  const rows = writes.flatMap(({step, visit, value}, k) => {
    const kind = step.event?.kind, notes = [{kind: "field", parts: ["= ", value, ""]}];
    const isErased = !isOnDisk(name) || value === undefined && writes[k - 1]?.value?.endsWith(" (not synced)");
    if (kind === "crash") return [{step, isAlarm: true, words: isErased ? "crashed, which erased it" : "crashed"}];
    if (visit) return [{step, visit, notes}];
    if (!step.index || writes[k - 1]?.step === step) return [];
    return [{step, notes, where: kind === "start" || kind === "restart" ? "at " + kind : "no recorded line"}];
  });
  return {title: `Writes of ${node && node + "’s "}${name}`, rows, remark: CAVEATS[tape.coverage]};
}

function aboutLine(tape, line) {
  const rows = line.passes.map(({visits, step}) => {
    const place = placeOf(visits[0], visits.flatMap(visit => visit.notes));
    return {...place, where: "", words: place.notes.length || !step.event ? "" : "on " + (step.event.payload || step.event.kind)};
  });
  return {title: `Line ${line.number} of ${line.file.name} ${rows.length ? "ran " + times(rows.length) : UNVISITED[tape.coverage]}`,
    line, rows, remark: CAVEATS[tape.coverage] || (line.passes.some(pass => pass.step.gap) ? CAVEATS.CUT : "")};
}

function aboutPrints(tape) {
  return {title: "Printed lines", rows: tape.prints.map(({visit, note}) => ({step: visit.step, visit, words: note.value})),
    remark: CAVEATS[tape.coverage]};
}

/** `sentence` says what happened in a step. */
function aboutCauses(step, title, sentence) {
  const rows = [];
  for (let place = {step}; place; place = causeOf(place.step)) {
    // Of a timer that keeps setting itself, only the last round is listed.
    const words = sentence(place.step), repeats = place.step.event?.kind === "fire" && rows.at(-1)?.words === words;
    if (!repeats) rows.push({...place, words, where: ""});
  }
  return {title, rows: rows.reverse()};
}

function aboutNode(tape, node, sentence) {
  return {title: "Steps of " + node.name, node,
    rows: tape.steps.filter(step => step.node === node.name).map(step => ({step, words: sentence(step)}))};
}
