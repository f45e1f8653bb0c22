// A Java virtual machine in JavaScript, with the course's kernel running on it.
// There is one per JavaScript realm, which it fills with globals: give it a worker of its own.
//
// An ahead-of-time compiler such as TeaVM would not do. It brings its own class library, so results
// could differ from the JVM's. It cannot load the classes that cells define. And JShell and the
// explorer's reflection would each need a second implementation.
//
// classes.js loads and links classes. translate.js turns a method into a function, with the help of
// instructions.js, flow.js and dynamic.js. A learner's classes get more checks than others: only
// their loops let another thread take a turn (threads.js). PLAIN in methods.js lists by name the
// code that never waits, so update it when you move such a class. natives/ has the native methods,
// and the JDK's methods that would be too slow. lines.js finds the lines of errors in Safari.
//
// The Java side is in web/src/distsys/tab/, and tools/course/site/tab.py builds it all. docs/tab.md
// says how to test a change.
import { prepareArrays, signed, unsigned } from './arrays.js';
import { allocator, call, callStatic, construct, initialize, named, staticsOf, world } from './classes.js';
import { valueOf } from './dynamic.js';
import { caught, exception, frames } from './errors.js';
import { Packs } from './packs.js';
import { prepareStrings, string } from './strings.js';
import { installSupport } from './support.js';
import { anyReady, attachMain, runReady, whenStopped } from './threads.js';
import { strings } from './natives/page.js';
import './natives/jshell.js';
import './natives/lambdas.js';
import './natives/lang.js';
import './natives/numbers.js';
import './natives/text.js';
import './natives/threads.js';
import './natives/zip.js';

const KERNEL = 'distsys/tab/Kernel', TEXT = 'Ljava/lang/String;';
/** After a cell, threads that are ready get this many turns: enough to save progress, and an end for those that never block. */
const LAST_TURNS = 100;

/** What HotSpot does before it runs a program (Threads::create_vm), without the module system. */
function boot() {
  Error.stackTraceLimit = 100;
  installSupport();
  prepareStrings();
  prepareArrays();
  const main = new (allocator(named('java/lang/Thread')))();
  attachMain(main);
  for (const name of ['String', 'System', 'Class', 'Thread', 'ref/Reference', 'reflect/AccessibleObject']) {
    initialize(named(`java/lang/${name}`));
  }
  const group = construct('java/lang/ThreadGroup', '()V');
  call(main, `<init>(Ljava/lang/ThreadGroup;${TEXT})V`, group, string('main'));
  main.holder.threadStatus = 5;
  callStatic('java/lang/System', 'initPhase1()V');
  staticsOf('jdk/internal/misc/VM').initLevel = 4;
  globalThis.$overflow = exception('StackOverflowError');
}

/** Turns an exception that the kernel let through into a JavaScript error that can be read. */
function reporting(action) {
  try {
    return action();
  } catch (problem) {
    if (!problem.$class && !staticsOf('jdk/internal/misc/VM').initLevel) throw problem;
    const lines = [];
    for (let thrown = caught(problem), last = null; thrown && thrown !== last; last = thrown, thrown = thrown.cause) {
      const stack = thrown.backtrace ? frames(thrown.backtrace).slice(0, 25) : [];
      lines.push(valueOf(thrown), ...stack.map(({ method }) => `    at ${method.owner.name}.${method.name}`));
    }
    throw new Error(lines.join('\n'), { cause: problem });
  }
}

const callKernel = (key, ...args) => reporting(() => callStatic(KERNEL, key, ...args));

/**
 * Starts the JVM and the kernel, and returns what can be asked of it. All of it is synchronous, and answers go to `host.send`.
 *
 * - `host.download(name)`: the inflated bytes of a file in the folder of the packs
 * - `host.send(type, content)`: stream, display, result, error, answer, completions, help or saved
 * - `host.isStopped()`: whether the stop button was pressed since the last call
 * - `host.overview(progress)`, `host.hasSolution(file)` and `host.solution(file)`: see distsys.tab.Page
 * - `host.pause(milliseconds)`: returns after about that time
 *
 * `folder` is the working directory, `environment` has the environment variables, and `files` maps paths to bytes.
 */
export function startKernel(host, { folder, environment, files = {} }) {
  Object.assign(world, { host, packs: new Packs(host.download) });
  const receive = (path, content) => callKernel(`receive(${TEXT}[B)V`, string(path), content && signed(content));
  reporting(() => {
    boot();
    callStatic('distsys/tab/Jdk', `environment([${TEXT})V`, strings(Object.entries(environment).flat()));
    callStatic('java/lang/System', `setProperty(${TEXT}${TEXT})${TEXT}`, string('user.dir'), string(folder));
  });
  for (const [path, content] of [[`${folder}/.`, null], ...Object.entries(files)]) receive(path, content);
  world.transform = (name, bytes) => {
    const changed = callStatic(KERNEL, `transform(${TEXT}[B)[B`, string(name), signed(bytes));
    return changed ? unsigned(changed) : bytes;
  };
  whenStopped(() => callStatic(KERNEL, 'interrupt()V'));
  callKernel('start()V');
  world.starting = false;
  const running = method => text => {
    callKernel(`${method}(${TEXT})V`, string(text));
    for (let turn = 0; turn < LAST_TURNS && anyReady(); turn++) reporting(runReady);
    callKernel('saveFiles()V');
  };
  return {
    receive,
    warmUp: () => callKernel('warmUp()V'),
    execute: running('execute'),
    ask: running('ask'),
    drop: name => callKernel(`drop(${TEXT})V`, string(name)),
    complete: (source, cursor) => callKernel(`complete(${TEXT}I)V`, string(source), cursor),
    inspect: (source, cursor, whole) => callKernel(`inspect(${TEXT}IZ)V`, string(source), cursor, +whole),
  };
}
