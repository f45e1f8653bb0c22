// Fields, methods, constructors and proxies. Access is checked only where the library depends on being refused: in setAccessible.
import { arrayWith, outOfBounds } from '../arrays.js';
import { Assembler, generateClass } from '../assembler.js';
import { allocate, allocator, call, construct, described, initialize, isInstance, load, named, select } from '../classes.js';
import { BOXES, FINAL, OBJECT, PUBLIC, STATIC, dotted, packageOf, signature } from '../classfile.js';
import { caught, raise } from '../errors.js';
import { compiled, resumable } from '../methods.js';
import { intern, string } from '../strings.js';
import { accept, box, widen } from './boxes.js';
import { isOfJdk, mirror, mirrors, rawAttribute, textAttribute } from './classes.js';
import { implement } from './registry.js';

const REFLECT = 'java/lang/reflect/', ANNOTATIONS = 'RuntimeVisibleAnnotations';
/** The method into which JShell puts a statement of a cell. Nothing that was started before it can be what it waits for. */
const CELL = 'do_it$';
/** Every field and method that reflection has seen; its `slot` is its place here. */
const slots = [];
export const memberOf = reflected => slots[reflected.slot];

function reflect(kind, member, more) {
  const { owner, flags, name, at } = member;
  return Object.assign(allocate(REFLECT + kind), {
    clazz: mirror(owner), modifiers: flags, slot: slots.push(member) - 1, signature: textAttribute(owner.file, 'Signature', at),
    annotations: rawAttribute(owner.file, ANNOTATIONS, at),
  }, kind === 'Constructor' ? {} : { name: intern(name) }, more);
}

function executable(kind, method) {
  const { owner, owner: { file }, at } = method, { parameters, result } = signature(method.type);
  return reflect(kind, method, {
    parameterTypes: mirrors(parameters.map(type => described(type, owner))),
    exceptionTypes: mirrors(file.classNames(file.attribute('Exceptions', at)).map(name => named(name, owner))),
    parameterAnnotations: rawAttribute(file, 'RuntimeVisibleParameterAnnotations', at),
    ...kind === 'Method' && {
      returnType: mirror(described(result, owner)), annotationDefault: rawAttribute(file, 'AnnotationDefault', at),
    },
  });
}

const visible = (members, publicOnly) => [...members].filter(member => !publicOnly || member.flags & PUBLIC);
const declared = (kind, wanted) => function (publicOnly) {
  return arrayWith(REFLECT + kind, visible(load(this.$of).methods.values(), publicOnly).filter(wanted).map(one => executable(kind, one)));
};
const isTrusted = ({ flags, owner }) => flags & FINAL && (flags & STATIC || owner.hidden || owner.parent.name === 'java/lang/Record');

implement('java/lang/Class', {
  getDeclaredMethods0: declared('Method', method => method.name[0] !== '<'),
  getDeclaredConstructors0: declared('Constructor', method => method.name === '<init>'),
  getDeclaredFields0(publicOnly) {
    return arrayWith(`${REFLECT}Field`, visible(load(this.$of).fields, publicOnly).map(field =>
      reflect('Field', field, { type: mirror(described(field.type, field.owner)), trustedFinal: +Boolean(isTrusted(field)) })));
  },
  getRecordComponents0() {
    const type = load(this.$of), { file } = type, all = [];
    for (let at = file.attribute('Record') + 2, left = file.u2(at - 2); left > 0; left--) {
      const name = file.text(file.u2(at)), descriptor = file.text(file.u2(at + 2));
      all.push(Object.assign(allocate(`${REFLECT}RecordComponent`), {
        clazz: this, name: intern(name), type: mirror(described(descriptor, type)),
        accessor: executable('Method', type.methods.get(`${name}()${descriptor}`)),
        signature: textAttribute(file, 'Signature', at + 4), annotations: rawAttribute(file, ANNOTATIONS, at + 4),
      }));
      at = file.afterAttributes(at + 4);
    }
    return arrayWith(`${REFLECT}RecordComponent`, all);
  },
});

/** Whether a real JVM, started like the installed kernel (Add-Opens in lib/course/pom.xml), lets other code into the class. */
export const isOpen = type => !isOfJdk(type) || ['java/util', 'jdk/jshell'].includes(packageOf(type.name));

implement(`${REFLECT}AccessibleObject`, {
  'checkCanSetAccessible(Ljava/lang/Class;Ljava/lang/Class;Z)'(from, declaring, throws) {
    const isPublic = declaring.modifiers & this.modifiers & PUBLIC;
    if (isPublic || isOpen(declaring.$of) || isOfJdk(from.$of) || from.$of.name.startsWith('distsys/tab/')) return 1;
    return throws ? raise(`${REFLECT}InaccessibleObjectException`, `${dotted(packageOf(declaring.$of.name))} is not open`) : 0;
  },
});

function receiver(member, object) {
  if (member.flags & STATIC) return initialize(member.owner).statics;
  if (object === null) raise('NullPointerException');
  return isInstance(object, member.owner) ? object : raise('IllegalArgumentException', 'object is not an instance of declaring class');
}

function accepted({ parameterTypes: types }, args) {
  const count = args?.length ?? 0;
  if (count !== types.length) raise('IllegalArgumentException', `wrong number of arguments: ${count} expected: ${types.length}`);
  return types.map((type, i) => accept(args[i], type.$of));
}

const wrapped = thrown => construct(`${REFLECT}InvocationTargetException`, '(Ljava/lang/Throwable;)V', caught(thrown));

function invoke(method, object, values) {
  try {
    return box(signature(method.type).result, compiled(method).apply(object, values));
  } catch (thrown) {
    throw wrapped(thrown);
  }
}

/** The method that runs, its receiver and its arguments. */
function prepared(reflected, object, args) {
  const method = memberOf(reflected), { owner, name, type, flags } = method, self = receiver(method, object);
  const selected = flags & STATIC || self.$class === owner ? method : select(self.$class, { owner, key: name + type });
  return [selected, self, accepted(reflected, args)];
}

implement(`${REFLECT}Method`, {
  'invoke(Ljava/lang/Object;[Ljava/lang/Object;)': {
    plain(object, args) { return invoke(...prepared(this, object, args)); },
    // The grader calls a learner's client through a proxy, in a thread that must stay resumable.
    *resumable(object, args) {
      const [method, self, values] = prepared(this, object, args);
      if (method.name === CELL) return invoke(method, self, values);
      try {
        return box(signature(method.type).result, yield* resumable(method).apply(self, values));
      } catch (thrown) {
        throw wrapped(thrown);
      }
    },
  },
});

function newInstance(args) {
  const owner = this.$creates ?? memberOf(this).owner;
  if (owner.flags & 0x400) raise('InstantiationException');
  const object = new (allocator(initialize(owner)))();
  invoke(memberOf(this), object, accepted(this, args));
  return object;
}

implement(`${REFLECT}Constructor`, { newInstance, newInstanceWithCaller: newInstance });
// A superclass's constructor that creates objects of a subclass. The explorer copies nodes with it.
implement('jdk/internal/reflect/ReflectionFactory', {
  generateConstructor: (type, inherited) => Object.assign(executable('Constructor', memberOf(inherited)), { $creates: type.$of }),
});
implement(`${REFLECT}Executable`, {
  getParameters0() {
    const { owner: { file }, at } = memberOf(this), table = file.attribute('MethodParameters', at);
    return table ? arrayWith(`${REFLECT}Parameter`, Array.from({ length: file.bytes[table] }, (_, i) =>
      construct(`${REFLECT}Parameter`, `(Ljava/lang/String;IL${REFLECT}Executable;I)V`,
        file.u2(table + 1 + 4 * i) ? string(file.text(file.u2(table + 1 + 4 * i))) : null, file.u2(table + 3 + 4 * i), this, i))) : null;
  },
});

function read(reflected, object) {
  const field = memberOf(reflected);
  return receiver(field, object)[field.property];
}

function write(reflected, object, value) {
  const field = memberOf(reflected);
  if (field.flags & FINAL && (reflected.trustedFinal || !reflected.override)) {
    raise('IllegalAccessException', `Can not set final field ${dotted(field.owner.name)}.${field.name}`);
  }
  receiver(field, object)[field.property] = value;
}

const elementType = (array, index) => index >>> 0 < array.length ? array.$class.component : outOfBounds(array, index);

implement(`${REFLECT}Field`, {
  get(object) { return box(memberOf(this).type, read(this, object)); },
  set(object, value) { write(this, object, accept(value, this.type.$of)); },
});
implement(`${REFLECT}Array`, {
  get: (array, index) => box(elementType(array, index).descriptor, array[index]),
  set(array, index, value) { array[index] = accept(value, elementType(array, index)); },
});
for (const [type, [, word]] of Object.entries(BOXES)) {
  const suffix = word[0].toUpperCase() + word.slice(1);
  implement(`${REFLECT}Field`, {
    [`get${suffix}`](object) { return widen(read(this, object), memberOf(this).type, type); },
    [`set${suffix}`](object, value) { write(this, object, widen(value, type, memberOf(this).type)); },
  });
  implement(`${REFLECT}Array`, {
    [`get${suffix}`]: (array, index) => widen(array[index], elementType(array, index).descriptor, type),
    [`set${suffix}`](array, index, value) { array[index] = widen(value, type, elementType(array, index).descriptor); },
  });
}

implement('java/io/ObjectStreamClass', { initNative: () => {}, hasStaticInitializer: type => +load(type.$of).methods.has('<clinit>()V') });

// Proxies

const proxyClasses = new Map(), ids = new Map();
const ANY = `L${OBJECT};`, METHODS = `[L${REFLECT}Method;`;

function proxyClass(interfaces) {
  const name = `jdk/proxy/$Proxy${proxyClasses.size}`, byKey = new Map();
  const candidates = [named(OBJECT), ...interfaces].flatMap(type => [...call(mirror(type), `getMethods()${METHODS}`)]);
  for (const reflected of candidates.filter(method => !(method.modifiers & (STATIC | FINAL)))) {
    const key = memberOf(reflected).name + memberOf(reflected).type;
    if (!byKey.has(key)) byKey.set(key, reflected);
  }
  const reflectedMethods = [...byKey.values()], methods = reflectedMethods.map((reflected, number) => {
    const { name: methodName, type } = memberOf(reflected), { parameters, result } = signature(type), code = new Assembler();
    code.self().field(name, 'methods', METHODS).element(number).parametersAsArray(parameters);
    code.invoke('static', 'distsys/tab/Jdk', 'invokeHandler', `(${ANY}L${REFLECT}Method;[${ANY})${ANY}`).convert(ANY, result);
    return [methodName, type, code.finish(result, [ANY, ...parameters])];
  });
  const own = interfaces.find(type => type.loader)?.loader ?? null;
  const type = generateClass(name, own, `${REFLECT}Proxy`, interfaces.map(one => one.name), [['methods', METHODS]], methods);
  return { type, methods: arrayWith(`${REFLECT}Method`, reflectedMethods) };
}

implement(`${REFLECT}Proxy`, {
  '<clinit>': () => {},
  'newProxyInstance(Ljava/lang/ClassLoader;[Ljava/lang/Class;Ljava/lang/reflect/InvocationHandler;)'(loader, classes, handler) {
    const key = classes.map(one => ids.get(one) ?? ids.set(one, ids.size).get(one)).join();
    if (!proxyClasses.has(key)) proxyClasses.set(key, proxyClass(classes.map(one => one.$of)));
    const { type, methods } = proxyClasses.get(key);
    return Object.assign(new (allocator(type))(), { h: handler, methods });
  },
  invokeDefault: (proxy, reflected, args) =>
    box(reflected.returnType.$of.descriptor, compiled(memberOf(reflected)).apply(proxy, accepted(reflected, args))),
  isProxyClass: type => +(type.$of.parent?.name === `${REFLECT}Proxy`),
});
