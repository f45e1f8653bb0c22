// Compares an answer with what distsys.see.problem.Part has computed. It uses no element of the page.
// A mark is {isRight, reason}; or {unread}, a sentence, if there is nothing to mark yet. That costs the learner nothing.

const RIGHT = {isRight: true}, wrong = reason => ({isRight: false, reason});
const LONGEST_ANSWER = 200;

function markTyped(part, typed) {
  if (!typed.trim()) return {unread: "Type an answer."};
  if (typed.length > LONGEST_ANSWER) return {unread: `An answer has at most ${LONGEST_ANSWER} characters.`};
  const plain = words => words.normalize("NFKC").toLowerCase().replace(/[−–—]/g, "-").trim();
  const isSingle = part.form === "number";
  const readings = !part.answer.some(isNumber) ? [{text: plain(typed)}]
    : readingsOf(plain(typed), isSingle).map(text => withoutUnits(text, plain(part.question), isSingle));
  const marks = readings.map(reading => markReading(part, reading));
  const fitting = readings.findIndex(({text}) => text?.match(/\d*\.?\d+/g)?.length === part.answer.length);
  return marks.find(one => one.isRight) ?? marks[Math.max(0, fitting)];
}

function markReading(part, {text, unread, remark = ""}) {
  if (unread) return {unread};
  const given = part.form === "number" ? numberIn(text) : valuesIn(text, part), answer = lower(part.answer);
  if (typeof given === "string") return {unread: given};
  const keyOf = values => String(part.form === "set" ? [...new Set(values)].sort() : values);
  if (keyOf(given) === keyOf(answer)) return RIGHT;
  const mistake = part.mistakes.find(one => keyOf(lower(one.given)) === keyOf(given));
  if (mistake) return wrong(mistake.reason);
  const reasonFor = key => Object.hasOwn(part.reasons, key) ? part.reasons[key] : part.hint;
  if (part.form === "number") {
    return wrong(`${remark}${given[0]} is too ${Number(given[0]) < Number(answer[0]) ? "low" : "high"}. ${part.hint}`);
  }
  if (part.form === "set") {
    const extra = given.find(value => !answer.includes(value)), missing = answer.find(value => !given.includes(value));
    return wrong(extra ? `${remark}“${extra}” does not belong. ${reasonFor(extra)}` : `Something is missing. ${reasonFor(missing)}`);
  }
  const at = answer.findIndex((value, i) => value !== given[i]);
  if (at < 0) return wrong(`That is too many values. ${part.hint}`);
  return wrong(`${at < given.length ? `The first mistake is in position ${at + 1}.` : "That is too few values."} ${reasonFor(at)}`);
}

/** `chosen` are indexes of options; null if the learner has clicked nothing, not even "None of them". */
function markChoice(part, chosen) {
  if (!chosen) return {unread: "Choose an answer."};
  const right = part.answer.map(label => part.offered.indexOf(label));
  const extra = chosen.find(at => !right.includes(at)), missing = right.find(at => !chosen.includes(at));
  if (extra !== undefined) return wrong(part.reasons[extra]);
  return missing === undefined ? RIGHT : wrong(`Something is missing. ${part.reasons[missing]}`);
}

function markOrder(part, order) {
  if (!order.length) return {unread: "Click the steps in order."};
  const length = 1 + order.findIndex((_, at) => order.slice(0, at + 1).join("") in part.endings);
  if (!length) return {unread: "Your order is not complete yet. Add another step."};
  const objection = part.reasons[part.endings[order.slice(0, length).join("")]];
  if (objection) return {...wrong(`At step ${length}: ${objection}`), step: length};
  return length < order.length ? {...RIGHT, reason: `Your first ${length} steps are enough, so the rest were not checked.`} : RIGHT;
}

const mark = (part, given) => (part.form === "order" ? markOrder : part.offered.length ? markChoice : markTyped)(part, given);
