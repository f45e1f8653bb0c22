// Reads what distsys.see.view.Code writes: files with lines, steps with visits, events, and the history of each field.
// Steps have the numbers of the film's steps. Without a run, each call is a step. Step 0 is what came before.

const tableOf = (columns = []) => (columns[0] ?? []).map((_, row) => columns.map(column => column[row]));
const decides = notes => notes.some(note => note.kind === "decided");
const isOnDisk = name => name.startsWith('disk["');

function readFile([name, text, firstLine, methods, runnable], number) {
  const file = {name, text, number, methods: methods.map(([name, first, last]) => ({name, first, last}))}, canRun = new Set(runnable);
  let next = 0;
  file.lines = text.trimEnd().split("\n").map((source, index) => {
    const at = next, around = file.methods.filter(m => m.first <= index + 1 && index < m.last).sort((a, b) => b.first - a.first);
    next += source.length + 1;
    return {file, index, at, number: firstLine + index, text: source.trimEnd(), method: around[0], passes: [],
      canRun: canRun.has(index + 1) && source.trim() !== "}"};
  });
  for (const method of file.methods) {
    method.lines = file.lines.slice(method.first - 1, method.last);
    method.header = method.lines.find(line => !/^\s*@\w+(\([^)]*\))?$/.test(line.text));
  }
  return file;
}

function Tape(json) {
  const data = JSON.parse(json), {texts, coverage} = data, files = data.files.map(readFile), hasRun = "events" in data;
  const steps = [], visits = [], events = new Map(), fields = new Map();
  const addStep = event => steps[steps.length] = {index: steps.length, event, node: event?.node ?? "", visits: [], passes: [], ends: []};

  function readEvents() {
    let seq = 0;
    for (const [later, beginsStep, ...rest] of tableOf(data.events)) {
      const [kind, node, from, to, payload] = rest.map(k => texts[k]), back = rest[5];
      const event = {seq: seq += later, kind, node, from, to, payload, cause: back ? events.get(seq - back) : null, effects: []};
      event.step = beginsStep ? addStep(event) : steps.at(-1);
      event.cause?.effects.push(event);
      events.set(seq, event);
    }
  }

  function readNote([kind, first, second, values, skipped], seq) {
    if (kind === "caused") return {kind, event: events.get(seq + first)};
    if (kind === "tested" || kind === "decided") return {kind, truth: first, range: second, values: texts[values], skipped};
    const name = texts[second];
    return {kind, value: texts[first], name: kind === "disk" && !isOnDisk(name) ? `disk["${name}"]` : name};
  }

  /** A pass over a line is a visit together with those that resume it after calls. */
  function readHandler(step, seq, gapAt, omitted, own) {
    let open = [];
    own.forEach((k, position) => {
      const [file, number, depth, resumes, ...rest] = data.visits[k], line = files[file].lines[number - 1];
      const notes = rest.map(note => readNote(note, seq)).filter(note => note.kind !== "caused" || note.event);
      if (omitted && position === gapAt) {
        open = [];
        step.gap = {omitted, before: visits.length};
      }
      if (!line || !notes.length && line.text.trim() === "}") return;
      // The test that ends a for-each loop assigns nothing, and would count as one more pass.
      if (!notes.length && /^\s*for\s*\([^;]*:/.test(line.text) && line.passes.at(-1)?.step === step) return;
      const isSameLine = open[depth]?.line === line, last = visits.at(-1);
      // The update of a for loop and the test after it are one pass.
      const joins = isSameLine && last.pass === open[depth] && /^\s*for\b.*;.*;/.test(line.text) && decides(notes) && !decides(last.notes);
      if (!joins && !(resumes && isSameLine)) {
        open[depth] = {line, step, order: step.passes.length + 1, visits: []};
        step.passes.push(open[depth]);
        line.passes.push(open[depth]);
      }
      const visit = joins ? last : {index: visits.length, step, line, pass: open[depth], notes: []};
      visit.notes = visit.notes.concat(notes);
      for (const {event} of notes) if (event) event.visit = visit;
      if (!joins) for (const list of [visits, step.visits, visit.pass.visits]) list.push(visit);
    });
    if (omitted) step.gap ??= {omitted, before: visits.length};
  }

  /** A write is {step, value}, with a visit if a recorded line made it. The trace adds the value at the end of a step. */
  function readFields() {
    const fieldsOf = node => fields.get(node) ?? fields.set(node, new Map()).get(node);
    const field = (node, name) => fieldsOf(node).get(name) ?? fieldsOf(node).set(name, {name, node, writes: []}).get(name);
    let index = 0;
    for (const [later, node, name, value] of tableOf(data.fields)) {
      steps[index += later].ends.push([field(texts[node], texts[name]), texts[value]]);
    }
    for (const step of steps) {
      for (const visit of step.visits) {
        for (const {kind, name, value} of visit.notes) {
          if (kind === "field" || kind === "disk") field(step.node, name).writes.push({step, visit, value});
        }
      }
      const kind = step.event?.kind, ends = new Map(step.ends);
      for (const [one, value] of ends) one.traced = value;
      for (const one of kind === "crash" || kind === "restart" ? fieldsOf(step.node).values() : []) {
        // A crash lists the keys that have survived it.
        if (kind === "crash") ends.set(one, isOnDisk(one.name) ? ends.get(one) : undefined);
        // A trace lists only what differs from the values before the crash.
        else if ("traced" in one && !isOnDisk(one.name)) ends.set(one, one.traced);
      }
      for (const [one, value] of ends) one.writes.push({step, value});
    }
  }

  addStep(null);
  readEvents();
  let seq = 0;
  for (const [later, ...rest] of tableOf(data.handlers)) {
    seq += later;
    const step = hasRun ? events.get(seq)?.step : addStep(null);
    if (step) readHandler(step, seq, ...rest);
  }
  readFields();
  // The header of a method that was never entered stands for all its lines.
  for (const {header, lines} of files.flatMap(file => file.methods)) {
    if (header && lines.some(line => line.canRun) && lines.every(line => !line.passes.length)) header.canRun = true;
  }
  seq = 0;
  return {files, steps, visits, fields, hasRun, coverage, notice: data.notice, failure: data.failure, slots: data.slots,
    sends: data.sends?.map(later => events.get(seq += later)),
    prints: visits.flatMap(visit => visit.notes.filter(note => note.kind === "printed").map(note => ({visit, note})))};
}

/** Where the event of a step came from, as {step, visit}; null if that is not in the part that is shown. */
function causeOf(step) {
  const origin = step.event?.visit ? step.event : step.event?.cause, from = origin?.visit?.step ?? origin?.step;
  return from?.index && from.index < step.index ? {step: from, visit: origin.visit} : null;
}

/** This step if it ran recorded lines; else the nearest cause that did, the last earlier step that did, or the first later one. */
function decisive(tape, step) {
  for (let cause = step; cause; cause = causeOf(cause)?.step) if (cause.visits.length) return cause;
  return (tape.visits.findLast(visit => visit.step.index < step.index) ?? tape.visits[0])?.step ?? step;
}
