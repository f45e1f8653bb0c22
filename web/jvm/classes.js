// Loading, linking and initialization (JVMS chapter 5).
//
// Everything is lazy, because a first cell touches thousands of classes and uses little of each. Translated code simply reads a
// property: `list.size$$7()`, `statics.MAX`. If the property is missing, the lookup ends at a Proxy at the end of the prototype chain,
// which resolves the member, stores it in front of itself and is never asked for it again.
import {
  ABSTRACT, ClassFile, INTERFACE, OBJECT, PRIVATE, PROTECTED, PUBLIC, STATIC, dotted, isPrimitive, nameOf, packageOf,
} from './classfile.js';
import { valueOf } from './dynamic.js';
import { REFUSAL, caught, exception, raise } from './errors.js';
import { compiled, resumable } from './methods.js';
import { checkImplementations } from './natives/registry.js';
import { intern, string, textOf } from './strings.js';
import { current, enter, exit, holds, tryEnter } from './threads.js';

export const NAMED = 0, LOADED = 1, INITIALIZING = 2, READY = 3, FAILED = 4;
const PRIMITIVES = { Z: 'boolean', B: 'byte', C: 'char', S: 'short', I: 'int', J: 'long', F: 'float', D: 'double', V: 'void' };
/** Fields that natives keep in objects of these classes. */
const HIDDEN_FIELDS = {
  'java/lang/String': ['$text'], 'java/lang/AbstractStringBuilder': ['$text'], 'java/lang/Class': ['$of'],
  'java/lang/Thread': ['$thread'], 'java/lang/ThreadLocal': ['$thread', '$value'],
};

/** What the machine was started with: `packs` has the class files, and `host` is the way out (see machine.js). */
export const world = { packs: null, host: null, transform: (name, bytes) => bytes, initializing: 0, starting: true };

const packed = new Map();
const members = new Map();  // what each property name stands for

const define = (object, name, value) => Object.defineProperty(object, name, { value, writable: true, configurable: true })[name];
const missing = find => new Proxy({}, { get: (_, name, receiver) => find(receiver, name) });

const OBJECTS = missing((object, name) => {
  const member = members.get(name);
  if (!member) return undefined;
  const type = object.$class;
  return define(type.prototype, name, member.key ? member.form(select(type, member)) : isSubtype(type, member.owner));
});

const STATICS = missing((statics, name) => {
  const type = statics.$class, shared = Object.getPrototypeOf(statics), member = members.get(name);
  if (name === '$new') return define(shared, name, allocator(initialize(type)));
  if (!member) return staticField(type, name).owner.statics[name];
  const method = resolve(type, member.key);
  if (method.flags & STATIC) initialize(method.owner);
  return define(shared, name, member.form(method));
});

// A store into a static field can be the first use of its class, too.
const STATIC_STORES = new Proxy(STATICS, {
  set(_, name, value, statics) {
    staticField(statics.$class, name).owner.statics[name] = value;
    return true;
  },
});

/** A class, an interface, an array class or a primitive type. It exists as soon as it is named; `load` fills it in. */
export class Type {
  constructor(name, loader) {
    this.name = name;
    /** The ClassLoader object that defined it; null for classes from the packs. */
    this.loader = loader;
    this.state = NAMED;
    this.flags = 0;
    this.file = this.parent = this.component = this.array = this.mirror = this.domain = this.host = null;
    this.interfaces = this.fields = this.methods = this.supertypes = this.selectors = null;
    this.prototype = this.allocator = this.staticMembers = this.test = null;
    /** The descriptor of a primitive type. */
    this.primitive = null;
    this.hidden = false;
    /** For the class of a lambda, the call site that made it. */
    this.site = null;
    /** Once its initializer has failed: what it threw, and the Thread object that ran it. */
    this.failure = null;
  }

  /** The object that holds its static fields. Its prototype holds the methods that are called without dispatch. */
  get statics() {
    if (!this.staticMembers) define(this.staticMembers = Object.create(Object.create(STATIC_STORES)), '$class', this);
    return this.staticMembers;
  }

  get descriptor() { return this.primitive ?? (this.component ? this.name : `L${this.name};`); }
}

function builtIn(name, flags, parent, interfaces) {
  return Object.assign(new Type(name, null), { state: READY, flags, parent, interfaces, fields: [], methods: new Map() });
}

export const primitives = Object.fromEntries(Object.entries(PRIMITIVES).map(([descriptor, name]) =>
  [descriptor, Object.assign(builtIn(name, 0x411, null, []), { primitive: descriptor })]));

export function arrayOf(component) {
  return component.array ??= Object.assign(
    builtIn(`[${component.descriptor}`, 0x411, loaded(OBJECT), [loaded('java/lang/Cloneable'), loaded('java/io/Serializable')]),
    { component, loader: component.loader });
}

export const definedBy = loader => loader.$types ?? define(loader, '$types', new Map());

/** The type that `name` means in the code of class `from`. Only a learner's class loader is asked at once. */
export function named(name, from = null) {
  if (name[0] === '[') return arrayOf(described(name.slice(1), from));
  if (from?.hidden && name === from.name) return from;
  if (from?.loader && !world.packs.has(`${name}.class`)) {
    try {
      return definedBy(from.loader).get(name) ?? askLoader(from.loader, name);
    } catch (absent) {
      if (!isInstance(caught(absent), named('java/lang/ClassNotFoundException'))) throw absent;
      return new Type(name, from.loader);
    }
  }
  let type = packed.get(name);
  if (!type) packed.set(name, type = new Type(name, null));
  return type;
}

export const askLoader = (loader, name) => call(loader, 'loadClass(Ljava/lang/String;)Ljava/lang/Class;', string(dotted(name))).$of;
export const described = (descriptor, from) => isPrimitive(descriptor) ? primitives[descriptor] : named(nameOf(descriptor), from);
export const loaded = (name, from) => load(named(name, from));

/** Defines a class for a ClassLoader object. Its supertypes are loaded later, so the order of definitions does not matter. */
export function defineClass(loader, bytes, domain) {
  const name = new ClassFile(bytes).name, known = definedBy(loader);
  if (!known.has(name)) {
    const file = new ClassFile(world.transform(name, bytes));
    known.set(name, Object.assign(new Type(name, loader), { file, domain }));
  }
  return known.get(name);
}

export function load(type) {
  if (type.state !== NAMED) return type;
  const file = type.file ??= new ClassFile(world.packs.read(`${type.name}.class`) ?? raise('NoClassDefFoundError', type.name));
  if (!type.loader) checkImplementations(type.name, file.methods);
  type.flags = file.flags;
  type.parent = file.superName && loaded(file.superName, type);
  type.interfaces = file.interfaces.map(name => loaded(name, type));
  type.fields = file.fields.map(({ flags, name, type: descriptor, at }) =>
    ({ owner: type, flags, name, type: descriptor, at, property: propertyOf(type, name, flags) }));
  type.methods = new Map();
  for (const { flags, name, type: descriptor, at, code = null } of file.methods) {
    type.methods.set(name + descriptor, { owner: type, flags, name, type: descriptor, at, code, plain: null, resumable: null });
  }
  type.state = LOADED;
  return type;
}

export const identifier = name => name === 'constructor' || name === '__proto__' ? `${name}$$`
  : /^[\w$]+$/.test(name) ? name : name.replace(/[^\w$]/g, character => `_${character.charCodeAt(0)}`);

/** A field keeps its name, so that natives can use it, unless it hides a field of a superclass. */
function propertyOf(type, name, flags) {
  const hidden = !(flags & STATIC) && type.parent && findField(type.parent, name);
  return hidden ? `${hidden.property}$` : identifier(name);
}

/** Field lookup (section 5.4.3.2), by name alone: javac never gives two fields of a class the same name. */
export function findField(type, name) {
  for (const field of load(type).fields) if (field.name === name) return field;
  for (const other of type.interfaces) {
    const found = findField(other, name);
    if (found) return found;
  }
  return type.parent && findField(type.parent, name);
}

/** Initializes the field's class. A field that is named through a subclass is forwarded to from there. */
function staticField(type, property) {
  const field = [type, ...supertypes(type)].flatMap(one => one.fields).find(one => one.property === property && one.flags & STATIC)
    ?? raise('NoSuchFieldError', `${dotted(type.name)}.${String(property)}`);
  const statics = initialize(field.owner).statics;
  if (field.owner !== type) {
    Object.defineProperty(type.statics, property, { get: () => statics[property], set: value => { statics[property] = value; } });
  }
  return field;
}

export const zero = descriptor => descriptor === 'J' ? 0n : isPrimitive(descriptor) ? 0 : null;

/** The classes of learners whose initializers are running. The thread that runs one holds the monitor of its Type. */
const underway = new Set();

/** The class or supertype that another thread is initializing, if the current thread must wait for one. */
function initializedElsewhere(type) {
  for (const one of underway) if (type.state !== READY && !holds(one) && isSubtype(type, one)) return one;
  return null;
}

/** The statics of a class, once no other thread is initializing it. */
export function* awaitStatics(type) {
  for (let busy; (busy = initializedElsewhere(type)); exit(busy)) yield* enter(busy);
  return type.statics;
}

/** The same for plain code, which cannot wait: an initializer is plain too, so its thread is buried under this one (see threads.js). */
export const demandStatics = type => initializedElsewhere(type)
  ? raise(REFUSAL, 'This way of waiting for a class that another thread is initializing') : type.statics;

/** A refusal stays one, however often a cell is run. Anything else is reported as HotSpot does. */
function failAgain({ name, failure: { thrown, thread } }) {
  for (let one = thrown, seen = new Set(); one && !seen.has(one); seen.add(one), one = one.cause) {
    if (one.$class.name === REFUSAL) throw one;
  }
  const error = exception('NoClassDefFoundError', `Could not initialize class ${dotted(name)}`);
  error.cause = exception('ExceptionInInitializerError', `Exception ${valueOf(thrown)} [in thread "${textOf(thread.name)}"]`);
  throw error;
}

/**
 * Section 5.5. Threads take turns, and an initializer keeps its turn unless it blocks. Only those of learners do, so only their classes
 * are locked. Their code checks the lock before it uses a class (`staticsFor` in instructions.js).
 */
export function initialize(type) {
  if (type.state === FAILED) failAgain(type);
  if (type.loader) demandStatics(type);
  if (load(type).state !== LOADED) return type;
  const initializer = type.methods.get('<clinit>()V'), code = initializer && compiled(initializer);
  for (const field of type.fields) {
    if (!(field.flags & STATIC)) continue;
    const at = type.file.attribute('ConstantValue', field.at), value = at ? type.file.constant(type.file.u2(at)) : zero(field.type);
    define(type.statics, field.property, typeof value === 'string' ? intern(value) : value);
  }
  type.state = INITIALIZING;
  world.initializing++;
  try {
    if (type.loader && tryEnter(type)) underway.add(type);
    if (type.parent) initialize(type.parent);
    for (const other of type.flags & INTERFACE ? [] : type.interfaces) initializeIfDefaults(other);
    code?.();
  } catch (problem) {
    type.state = FAILED;
    type.failure = { thrown: globalThis.$overflow, thread: current.object };  // if there is no room to convert the problem
    for (const holder of [type.statics, Object.getPrototypeOf(type.statics)]) {
      for (const name of Object.getOwnPropertyNames(holder)) if (name !== '$class') delete holder[name];
    }
    const thrown = type.failure.thrown = caught(problem);
    throw isInstance(thrown, named('java/lang/Error')) ? thrown
      : construct('java/lang/ExceptionInInitializerError', '(Ljava/lang/Throwable;)V', thrown);
  } finally {
    world.initializing--;
    if (underway.delete(type)) exit(type);
  }
  type.state = READY;
  return type;
}

function initializeIfDefaults(type) {
  type.interfaces.forEach(initializeIfDefaults);
  if (type.methods.has('<clinit>()V') && [...type.methods.values()].some(method => !(method.flags & (ABSTRACT | STATIC)))) initialize(type);
}

/** A JavaScript constructor for objects of the class, with every field at its default value. */
export function allocator(type) {
  if (type.allocator) return type.allocator;
  const fields = [['$hash', 0]];
  for (let one = load(type); one; one = one.parent) {
    const own = one.fields.filter(field => !(field.flags & STATIC))
      .map(field => [field.property, field.type === 'J' ? '0n' : zero(field.type)]);
    fields.splice(1, 0, ...own, ...(HIDDEN_FIELDS[one.name] ?? []).map(name => [name, null]));
  }
  // Class fields, because an assignment would search the prototype chain as far as the Proxy, which takes Firefox thirty times as long.
  // The comment keeps the engine from sharing code, and with it type feedback, between classes that have the same fields.
  const made = (0, eval)(`(class{/*${identifier(type.name)}*/${fields.map(([name, value]) => `${name}=${value}`).join(';')}})`);
  define(type.prototype = Object.setPrototypeOf(made.prototype, OBJECTS), '$class', type);
  return type.allocator = made;
}

/** All proper supertypes, superclasses first. */
function supertypes(type) {
  if (type.supertypes) return type.supertypes;
  const all = new Set();
  for (let one = load(type).parent; one; one = one.parent) all.add(one);
  for (const direct of type.parent ? [...type.interfaces, type.parent] : []) {
    for (const one of [direct, ...supertypes(direct)]) all.add(one);
  }
  return type.supertypes = all;
}

export function isSubtype(type, other) {
  if (type === other) return true;
  return type.component && other.component ? isSubtype(type.component, other.component) : supertypes(type).has(other);
}

export const isInstance = (object, type) => object !== null && isSubtype(object.$class, type);

/** The property that tells whether an object is an instance of the type. Arrays do not have it. */
export function instanceTest(type) {
  if (!type.test) members.set(type.test = `$is${members.size}`, { owner: type, key: null, form: null });
  return type.test;
}

/** The property under which a method is called through `owner`; `key` is its name and descriptor. */
export function selector(owner, key, resumes = false) {
  const known = owner.selectors ??= new Map(), variant = resumes ? `*${key}` : key;
  let name = known.get(variant);
  if (!name) {
    known.set(variant, name = `${identifier(key.slice(0, key.indexOf('(')))}$$${members.size}`);
    members.set(name, { owner, key, form: resumes ? resumable : compiled });
  }
  return name;
}

/** Method resolution (sections 5.4.3.3 and 5.4.3.4). */
export function resolve(type, key) {
  for (let one = load(type); one; one = one.parent) if (one.methods.has(key)) return one.methods.get(key);
  return inherited(type, key) ?? raise('NoSuchMethodError', `${dotted(type.name)}.${key}`);
}

/** The most specific method of the interfaces; one with a body if there is a choice. */
function inherited(type, key) {
  const all = [];
  for (const one of supertypes(type)) {
    const method = one.flags & INTERFACE && one.methods.get(key);
    if (method && !(method.flags & (STATIC | PRIVATE))) all.push(method);
  }
  const best = all.filter(method => !all.some(other => other !== method && isSubtype(other.owner, method.owner)));
  return best.find(method => !(method.flags & ABSTRACT)) ?? best[0];
}

/** Method selection (section 5.4.6). */
export function select(type, { owner, key }) {
  const resolved = resolve(owner, key), home = packageOf(resolved.owner.name);
  if (resolved.flags & PRIVATE) return resolved;
  const visible = (one, method) => method && (method.flags & (PUBLIC | PROTECTED) ? true : packageOf(one.name) === home);
  // A method that is visible in its package only can be overridden from outside once a subclass in the package has widened it.
  const widened = from =>
    from && (packageOf(from.name) === home && from.methods.get(key)?.flags & (PUBLIC | PROTECTED) || widened(from.parent));
  for (let one = type; one; one = one.parent) {
    const method = one.methods.get(key);
    if (!visible(one, method) || method.flags & (PRIVATE | STATIC)) continue;
    if (resolved.flags & (PUBLIC | PROTECTED) || packageOf(one.name) === home || widened(one)) return method;
  }
  return inherited(type, key) ?? raise('AbstractMethodError', `${dotted(type.name)}.${key}`);
}

// For natives that call Java.
export const call = (object, key, ...args) => compiled(resolve(object.$class, key)).apply(object, args);
export const staticsOf = name => initialize(named(name)).statics;
export const staticMethod = (name, key) => compiled(resolve(initialize(named(name)), key));
export const callStatic = (name, key, ...args) => staticMethod(name, key)(...args);
export const allocate = name => new (allocator(initialize(named(name))))();

export function construct(name, descriptor, ...args) {
  const object = allocate(name);
  call(object, `<init>${descriptor}`, ...args);
  return object;
}
