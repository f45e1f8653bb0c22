// A method has up to two JavaScript forms: a plain function, and a generator for threads that must be resumable (see threads.js).
import { Assembler } from './assembler.js';
import { callStatic, world } from './classes.js';
import { NATIVE, STATIC, dotted, signature } from './classfile.js';
import { raise } from './errors.js';
import { string } from './strings.js';
import { runToEnd } from './threads.js';
import { translate } from './translate.js';
import { keyOf, natives, nothing } from './natives/registry.js';

/**
 * Code that never waits for a thread that was started before its own. A resumable thread runs it as plain functions, which are several
 * times as fast and need not be translated a second time.
 */
const PLAIN = new RegExp('^(java/lang/(String|StringBuilder|Math|StrictMath|Integer|Long|Double|Character|Boolean|System|Class)$'
  + '|java/time/|java/util/(regex/|Formatter)|com/sun/|jdk/jshell/|com/fasterxml/|distsys/(Sweep|kernel/WarmUp|model/(Node|Steps)'
  + '|trace/Canon|progress/|run/(sim|explore)/|run/tape/(Hooks|Probes|Transcript)))');
export const staysPlain = className => PLAIN.test(className);

const isGenerator = implementation => implementation?.[Symbol.toStringTag] === 'GeneratorFunction';

function implementationOf({ owner, name, type }) {
  const own = owner.loader ? undefined : natives.get(owner.name);
  return own && (own[keyOf(name, type)] ?? own[name]);
}

/** The method's bytecode, or a call of the Java method that replaces it (see distsys.tab.Replaces). */
function codeOf(method) {
  const replacement = world.packs.replacements[`${method.owner.name}.${method.name}${method.type}`];
  if (!replacement) return method.code ?? method.owner.file.code(method);
  const [owner, name, type] = replacement, { parameters, result } = signature(method.type), code = new Assembler();
  const all = method.flags & STATIC ? parameters : [method.owner.descriptor, ...parameters];
  code.loadAll(all.slice(0, signature(type).parameters.length));
  return code.invoke('static', owner, name, type).finish(result, all);
}

function fromBytecode(method, resumes) {
  const code = codeOf(method), name = `${dotted(method.owner.name)}.${method.name}`;
  if (code) return translate(method, code, resumes);
  if (method.name === 'registerNatives' || method.name === 'initIDs') return nothing;
  if (!(method.flags & NATIVE)) return () => raise('AbstractMethodError', name);
  return () => { throw callStatic('distsys/tab/NeedsInstallation', 'ofNative(Ljava/lang/String;)Ljava/lang/Error;', string(name)); };
}

export function compiled(method) {
  if (method.plain) return method.plain;
  const own = implementationOf(method);
  if (own?.plain) return method.plain = own.plain;
  if (isGenerator(own)) return method.plain = function (...args) { return runToEnd(own.apply(this, args)); };
  if (!own?.make) return method.plain = own ?? fromBytecode(method, false);
  let original;
  return method.plain = own.make(function (...args) { return (original ??= fromBytecode(method, false)).apply(this, args); }, method);
}

export function resumable(method) {
  if (method.resumable) return method.resumable;
  const own = implementationOf(method);
  if (isGenerator(own) || own?.resumable) return method.resumable = own.resumable ?? own;
  if (!own && !staysPlain(method.owner.name) && codeOf(method)) return method.resumable = fromBytecode(method, true);
  const plain = compiled(method);
  return method.resumable = function* (...args) { return plain.apply(this, args); };
}
