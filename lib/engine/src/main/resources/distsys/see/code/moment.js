// What is known at a moment of a tape: a step, and a cursor, which is one of its visits or null for its end. Nothing here draws.

const EFFECTS = {set: "timer set: ", cancel: "timer canceled: ", log: "logged "};
const hasPassed = (visit, cursor) => !cursor || visit.index <= cursor.index;

/** Notes in words: `text` is the three `parts`, of which the second matters most. `field` or `event` is what one can ask about. */
function worded(notes) {
  return notes.filter(note => note.kind !== "tested").map(({kind, name, value, truth, values, event}) => {
    const note = (kind, parts, more) => ({kind, parts, text: parts.join(""), ...more});
    if (kind === "decided") return note(String(truth), [values && values + " is ", String(truth), ""]);
    if (kind === "field" || kind === "disk") return note("field", [name + " = ", value, ""], {field: name});
    if (name !== undefined) return note("local", [name + " = ", value, ""]);
    if (!event) return note(kind, [kind === "threw" ? "✗ " : kind + " ", value, ""]);
    if (event.kind === "send") return note("send", ["", event.payload, " → " + event.to], {event});
    if (event.kind === "crash" || event.kind === "fail") return note("threw", ["", event.kind + "ed here", ""]);
    if (event.kind === "sync") return note("effect", ["", "synced", ""]);
    return note("effect", [EFFECTS[event.kind] ?? event.kind + " ", event.payload, ""], event.kind === "set" ? {event} : {});
  });
}

/** The lines that have run so far in a step, each with the notes of its latest pass. Ranges are offsets into the file's text. */
function linesAt(step, cursor) {
  const latest = new Map(step.visits.filter(visit => hasPassed(visit, cursor)).map(visit => [visit.line, visit.pass]));
  return [...latest].map(([source, pass]) => {
    const passes = step.passes.filter(one => one.line === source);
    const notes = pass.visits.filter(visit => hasPassed(visit, cursor)).flatMap(visit => visit.notes);
    const decided = notes.filter(note => note.kind === "decided");
    // A loop on one line may have taken both branches.
    const wentOneWay = note => decided.every(other => other.range[0] !== note.range[0] || other.truth === note.truth);
    return {source, file: source.file.name, line: source.number, index: source.index, isCurrent: cursor?.line === source,
      order: passes.filter(one => hasPassed(one.visits[0], cursor)).map(one => one.order),
      pass: passes.indexOf(pass) + 1, passes: passes.length, notes: worded(notes),
      tests: notes.filter(note => note.kind === "tested").map(({range, truth}) => ({range, truth})),
      skipped: decided.filter(note => note.skipped.length && wentOneWay(note)).map(note => note.skipped)};
  });
}

const isWrittenBy = (write, step, cursor) => write.step.index < step.index
  || write.step === step && (write.visit ? hasPassed(write.visit, cursor) : !cursor);

/** A node's fields, beginning with those that the step writes. `value` is undefined where it is not known at this line. */
function fieldsAt(tape, node, step, cursor) {
  return [...tape.fields.get(node)?.values() ?? []].map(field => {
    const {name, writes} = field, own = writes.filter(write => write.step === step), isTraced = "traced" in field;
    // An earlier write says nothing if a later one may be missing, or if it was to another object.
    const isTrusted = write => write.step === step || isTraced
      || tape.hasRun && tape.coverage !== "CUT" && !(write.visit?.index < write.step.gap?.before);
    const last = writes.findLast(write => isWrittenBy(write, step, cursor)), old = writes.findLast(write => write.step.index < step.index);
    const gap = step.node === node ? step.gap?.before : undefined;
    const isInGap = (cursor ? cursor.index >= gap : gap >= 0 && !isTraced) && !(last?.visit?.index >= gap);
    const isUnseen = cursor && own.length > 0 && !own[0].visit;
    // A key that a crash has erased stays in the list, because its writes often explain the failure.
    const previous = writes.findLast(write => write.value !== undefined && isWrittenBy(write, step, cursor));
    const isLost = isOnDisk(name) && isTraced && previous && previous !== last && previous.value.endsWith(" (not synced)");
    if (isLost && !isInGap && !isUnseen) return {name, value: "lost in a crash", isWritten: false, matters: false};
    return {name, value: !last || !isTrusted(last) || isInGap || isUnseen ? undefined : last.value,
      before: old && isTrusted(old) ? old.value : undefined, isWritten: last?.step === step,
      matters: own.some(write => write.value !== undefined)};
  }).filter(field => field.value !== undefined || field.matters).sort((a, b) => b.matters - a.matters);
}
