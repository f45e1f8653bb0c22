// JavaScriptCore, Safari's engine, gives no positions in evaluated code, and drops the frame of a
// function that ends in a call (https://webkit.org/blog/6240/). There, each method of a learner
// keeps a record of the line that it has reached, and no method ends in a call.

const probe = (0, eval)(`"use strict";(function(){
  function inner() { return new Error().stack; }
  return function outerFrame() { return inner(); };
})()`)();

export const dropsFrames = !probe.includes('outerFrame');
export const lacksPositions = !/inner.*:2:\d+/.test(probe);

/** `top` is the running thread's innermost record: its `method`, `line` and `caller`'s record. */
export const records = { top: null };

/** Wraps a method's source, in which `at` is its record. The other arguments are source too. */
export function recording(body, method, all) {
  // JavaScript's own errors are converted only where they are caught, so they take the record.
  return `const at=${all}.top={method:${method},line:-1,caller:${all}.top};`
    + `try{${body}}catch(e){if(!e.$class)e.thrownAt??=at;throw e}finally{${all}.top=at.caller}`;
}

/** Copies the records into a JavaScript error, before their methods go on. */
export function withLines(error) {
  if (!lacksPositions || error.recorded) return error;
  const recorded = [];
  let at = error.thrownAt ?? records.top;
  for (; at && recorded.length < Error.stackTraceLimit; at = at.caller) {
    recorded.push({ method: at.method, line: at.line });
  }
  return Object.assign(error, { recorded });
}
