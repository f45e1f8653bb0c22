// invokedynamic. The four bootstrap classes that javac uses are implemented here: the JDK's own would load hundreds of classes.
import { Assembler, generateClass } from './assembler.js';
import { allocator, callStatic, described, findField, isInstance, named, selector } from './classes.js';
import { OBJECT, dotted, isPrimitive, nameOf, signature } from './classfile.js';
import { raise } from './errors.js';
import { string, textOf } from './strings.js';
import { simpleName } from './natives/classes.js';

// The kinds of method handles: JVMS section 5.4.3.5.
const INVOCATIONS = { 5: 'virtual', 6: 'static', 7: 'special', 8: 'special', 9: 'virtual' }, STATIC_HANDLE = 6, CONSTRUCTOR = 8;
const SERIALIZABLE = 1, MARKERS = 2, BRIDGES = 4;  // LambdaMetafactory.FLAG_…
let lambdas = 0;

/** Compiles `source`, in which the keys of `values` are names. */
const build = (values, source) => new Function(...Object.keys(values), `"use strict";return ${source}`)(...Object.values(values));
const objectMethod = key => selector(named(OBJECT), key);

/**
 * The installed kernel compiles cells with -XDforceSerializable. Here that is not needed, and would only slow javac down, because
 * natives/lambdas.js reads a lambda back without the method that javac would add to its class.
 */
export const isSerializable = (caller, { args: [, , , flags] }) => flags & SERIALIZABLE || caller.name.startsWith('REPL/');

function writeReplace() {
  const any = `L${OBJECT};`, code = new Assembler().self().invoke('static', 'distsys/tab/Jdk', 'serialForm', `(${any})${any}`);
  return ['writeReplace', `()${any}`, code.finish(any, [any])];
}

function lambda(caller, site) {
  const { name, type, args: [erased, target, instantiated, flags = 0, ...rest] } = site, serializable = isSerializable(caller, site);
  const { parameters: captured, result } = signature(type), counted = () => rest.splice(0, rest.shift());
  const markers = flags & MARKERS ? counted().map(marker => marker.className) : [], bridges = flags & BRIDGES ? counted() : [];
  const interfaces = new Set([nameOf(result), ...markers, ...serializable ? ['java/io/Serializable'] : []]);
  const className = `${caller.name}$$Lambda$${++lambdas}`, fields = captured.map((descriptor, i) => [`arg$${i + 1}`, descriptor]);
  const called = signature(target.type), exact = signature(instantiated.type), owner = named(target.owner, caller).descriptor;
  const wanted = target.kind === STATIC_HANDLE || target.kind === CONSTRUCTOR ? called.parameters : [owner, ...called.parameters];
  const methods = [erased, ...bridges].map(({ type: descriptor }) => {
    const own = signature(descriptor), code = new Assembler();
    if (target.kind === CONSTRUCTOR) code.create(target.owner);
    for (const field of fields) code.field(className, ...field);
    code.loadAll(own.parameters, 1, (given, i) => {
      const needed = wanted[captured.length + i];
      code.convert(given, exact.parameters[i]);
      if (isPrimitive(needed) || isPrimitive(exact.parameters[i])) code.convert(exact.parameters[i], needed);
    });
    code.invoke(INVOCATIONS[target.kind], target.owner, target.name, target.type);
    code.convert(target.kind === CONSTRUCTOR ? owner : called.result, own.result);
    return [name, descriptor, code.finish(own.result, [owner, ...own.parameters])];
  });
  if (serializable) methods.push(writeReplace());
  const generated = generateClass(className, caller.loader, OBJECT, [...interfaces], fields, methods), Lambda = allocator(generated);
  generated.host = caller;
  generated.site = site;
  if (fields.length === 0) {
    const only = new Lambda();
    return () => only;
  }
  const names = fields.map(([field]) => field), stores = names.map(field => `o.${field}=${field};`).join('');
  return build({ Lambda }, `(${names})=>{/*${lambdas}*/const o=new Lambda();${stores}return o}`);
}

/** The source of what String.valueOf gives for a value of this type, as a JavaScript string. It uses the names in TEXTS. */
function asText(type, source) {
  if (type === 'Z') return `(${source}?"true":"false")`;
  if (type === 'C') return `String.fromCharCode(${source})`;
  if (type === 'F' || type === 'D') return `decimal("${type}",${source})`;
  return isPrimitive(type) ? source : `valueOf(${source})`;
}

let toStringName;

export function valueOf(object) {
  const text = object === null ? null : object[toStringName ??= objectMethod('toString()Ljava/lang/String;')]();
  return text === null ? 'null' : textOf(text);
}

const decimal = (type, value) => textOf(callStatic('java/lang/String', `valueOf(${type})Ljava/lang/String;`, value));
const texts = () => ({ string, valueOf, decimal });

function concatenation(caller, { type, args: [recipe, ...constants] }) {
  const { parameters } = signature(type);
  let taken = 0;
  const parts = recipe.split(/([\x01\x02])/).map(part =>
    part === '\x01' ? asText(parameters[taken], `a${taken++}`) : JSON.stringify(part === '\x02' ? constants.shift() : part));
  return build(texts(), `(${parameters.map((_, i) => `a${i}`)})=>string(${parts.join('+')})`);
}

/** toString, hashCode and equals of a record, with the results of java.lang.runtime.ObjectMethods. */
function recordMethod(record, { name, args: [, , ...getters] }) {
  const fields = getters.map(getter => findField(record, getter.name));
  const boxed = (type, key, ...args) => callStatic(type === 'F' ? 'java/lang/Float' : 'java/lang/Double', key, ...args);
  const hash = ({ type, property }) => {
    const value = `a.${property}`;
    if (!isPrimitive(type)) return `(${value}===null?0:${value}.${objectMethod('hashCode()I')}())`;
    if (type === 'F' || type === 'D') return `boxed("${type}","hashCode(${type})I",${value})`;
    return type === 'J' ? `Number($signed(32,${value}^${value}>>32n))` : type === 'Z' ? `(${value}?1231:1237)` : value;
  };
  const same = ({ type, property }) => {
    const [a, b] = [`a.${property}`, `b.${property}`];
    if (!isPrimitive(type)) return `(${a}===${b}||${a}!==null&&${a}.${objectMethod('equals(Ljava/lang/Object;)Z')}(${b})!==0)`;
    return type === 'F' || type === 'D' ? `Object.is(${a},${b})` : `${a}===${b}`;
  };
  const shown = (field, i) => `+${JSON.stringify(`${i ? ', ' : ''}${field.name}=`)}+${asText(field.type, `a.${field.property}`)}`;
  const source = name === 'hashCode' ? fields.reduce((sum, field) => `($imul(${sum},31)+${hash(field)}|0)`, '0')
    : name === 'equals' ? `${['b!==null&&b.$class===record', ...fields.map(same)].join('&&')}?1:0`
      : `string(${JSON.stringify(`${simpleName(record)}[`)}${fields.map(shown).join('')}+"]")`;
  return build({ ...texts(), record, boxed }, `(a,b)=>/*${++lambdas}*/${source}`);
}

/** The index of the first label from `restart` on that matches: java.lang.runtime.SwitchBootstraps. */
function patternSwitch(caller, { name, args }) {
  const tests = args.map(label => {
    if (label.className) {
      const type = named(label.className, caller);
      return object => isInstance(object, type);
    }
    if (typeof label === 'number') return object => object.value === label;
    if (typeof label === 'string') return object => name === 'enumSwitch' ? textOf(object.name) === label
      : object.$class.name === 'java/lang/String' && textOf(object) === label;
    // EnumDesc.of(ClassDesc.of(class), constant)
    const [, { args: [, className] }, constant] = label.args, type = described(`L${className.replaceAll('.', '/')};`, caller);
    return object => isInstance(object, type) && textOf(object.name) === constant;
  });
  const first = (object, restart) => {
    while (restart < tests.length && !tests[restart](object)) restart++;
    return restart;
  };
  if (!args.every(label => label.className)) return (object, restart) => object === null ? -1 : first(object, restart);
  const known = new Map();
  return (object, restart) => {
    if (object === null) return -1;
    if (restart > 0) return first(object, restart);
    let found = known.get(object.$class);
    if (found === undefined) known.set(object.$class, found = first(object, 0));
    return found;
  };
}

const BOOTSTRAPS = {
  'java/lang/invoke/LambdaMetafactory': lambda, 'java/lang/invoke/StringConcatFactory': concatenation,
  'java/lang/runtime/ObjectMethods': recordMethod, 'java/lang/runtime/SwitchBootstraps': patternSwitch,
};

/** An object whose `target` is linked at its first call. */
export function callSite(caller, description) {
  const site = {
    target(...args) {
      const { owner } = description.bootstrap;
      site.target = (BOOTSTRAPS[owner] ?? raise('BootstrapMethodError', `${dotted(owner)} is not supported`))(caller, description);
      return site.target(...args);
    },
  };
  return site;
}
