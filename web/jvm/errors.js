// Java's exceptions are thrown as they are. JavaScript's own errors become Java's where they are caught, so the JDK's code needs no
// null checks, and no code needs stack checks.
import { construct } from './classes.js';
import { withLines } from './lines.js';
import { string } from './strings.js';

/** The methods that have been translated. Number n is the JavaScript function `Jn_…`, which is how stack traces lead back to it. */
export const translated = [];

/** What a browser cannot do. Its argument is the subject of a sentence. */
export const REFUSAL = 'distsys/tab/NeedsInstallation';

/** A class without a package is in java.lang. */
export function exception(name, message = null) {
  return construct(name.includes('/') ? name : `java/lang/${name}`, '(Ljava/lang/String;)V', message === null ? null : string(message));
}

export function raise(name, message) {
  throw exception(name, message);
}

// V8 writes "at Object.J12_… (eval at …, <anonymous>:3:5)", SpiderMonkey "J12_…@… > eval:3:5".
// JavaScriptCore leaves out the position: see lines.js.
const FRAME = /^(?:\s+at (?:\S+\.)?)?J(\d+)_[\w$]*(?![\w$.])(?:.*:(\d+):\d+\)?$)?/gm;

/** Below the function `life` of threads.js are the frames of other threads. */
const THREAD_START = /^(?:\s+at )?life\b/m;

/** The Java frames of a JavaScript error, innermost first. `line` is -1 where it is not known. */
export function frames(error) {
  let next = 0;
  return Array.from(error.stack.split(THREAD_START)[0].matchAll(FRAME), ([, number, line]) => {
    const { method, lines } = translated[number];
    if (!error.recorded) return { method, line: lines?.[line - 1] ?? -1 };
    // A method that overflows the stack on entry has no record yet.
    return { method, line: error.recorded[next]?.method === method ? error.recorded[next++].line : -1 };
  }).filter(frame => !frame.method.owner.hidden);
}

function converted(error) {
  if (error instanceof TypeError && /\bnull\b/.test(error.message)) return exception('NullPointerException');
  if (/call stack|too much recursion/i.test(error.message)) return exception('StackOverflowError');
  if (/alloc|out of memory|Invalid (string|typed array) length/i.test(error.message ?? error)) {
    return exception('OutOfMemoryError', 'Java heap space');
  }
  return exception('InternalError', `the JVM in this tab failed: ${error}\n${error.stack}`);
}

/** Whatever a `catch` received, as a Throwable. */
export function caught(thrown) {
  if (thrown.$class) return thrown;
  const throwable = converted(thrown);
  if (thrown.stack) throwable.backtrace = withLines(thrown);
  return throwable;
}
