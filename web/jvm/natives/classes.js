// java.lang.Class and class loaders. There are no named modules: each loader has its unnamed one.
import { arrayWith, signed, unsigned } from '../arrays.js';
import {
  NAMED, allocate, allocator, arrayOf, askLoader, call, callStatic, construct, defineClass, definedBy, initialize, isInstance, isSubtype,
  load, named, primitives, staticsOf, world,
} from '../classes.js';
import { dotted, packageOf } from '../classfile.js';
import { frames, raise } from '../errors.js';
import { intern, string, stringOrNull, textOf } from '../strings.js';
import { implement, nothing } from './registry.js';

const CLASS_TYPE = 'java/lang/Class', SUPER = 0x20;
let bootModule = null;

export const isOfJdk = type => !type.loader && (type.component || type.host ? isOfJdk(type.component ?? type.host)
  : type.primitive !== null || world.packs.isOfJdk(packageOf(type.name)));

const systemLoader = () => staticsOf('distsys/tab/Loader').INSTANCE;
const loaderOf = type => type.loader ?? (isOfJdk(type) ? null : systemLoader());
const moduleOf = loader => loader ? loader.unnamedModule : bootModule ??= construct('java/lang/Module', '(Ljava/lang/ClassLoader;)V', null);

/** The entries of the InnerClasses attribute (JVMS section 4.7.6). */
function innerClasses(type) {
  const { file } = type;
  return file ? file.table(file.attribute('InnerClasses'), 8, at => ({
    inner: file.className(file.u2(at)), outer: file.className(file.u2(at + 2)), name: file.text(file.u2(at + 4)), flags: file.u2(at + 6),
  })) : [];
}

const ownEntry = type => innerClasses(type).find(entry => entry.inner === type.name);
export const simpleName = type => ownEntry(type)?.name ?? type.name.slice(type.name.lastIndexOf('/') + 1);

/** The Class object. For a class that a learner's loader has just defined, the supertypes are not loaded yet. */
export function mirror(type) {
  if (type.mirror) return type.mirror;
  if (!type.file) load(type);
  const object = new (allocator(named(CLASS_TYPE)))();
  object.$of = type;
  object.primitive = +(type.primitive !== null);
  object.componentType = type.component && mirror(type.component);
  object.modifiers = type.component ? object.componentType.modifiers & 7 | 0x410 : (ownEntry(type) ?? type.file ?? type).flags & ~SUPER;
  object.classLoader = loaderOf(type);
  return type.mirror = object;
}

export const mirrors = types => arrayWith(CLASS_TYPE, types.map(mirror));

/** The content of an attribute as a byte[], or null. */
export function rawAttribute(file, name, table) {
  const at = file?.attribute(name, table);
  return at ? signed(file.bytes.subarray(at, at + (file.u2(at - 4) << 16 | file.u2(at - 2)))) : null;
}

export function textAttribute(file, name, table) {
  const at = file?.attribute(name, table);
  return at ? string(file.text(file.u2(at))) : null;
}

function listed(type, attribute) {
  const at = type.file?.attribute(attribute);
  return at ? type.file.classNames(at).map(name => named(name, type)) : null;
}

function nestHost(type) {
  const at = type.file?.attribute('NestHost');
  return type.host ? nestHost(type.host) : at ? named(type.file.className(type.file.u2(at)), type) : type;
}

function find(name, loader) {
  if (name[0] === '[') return arrayOf(primitives[name.slice(1)] ?? find(name.slice(1).replace(/^L(.*);$/, '$1'), loader));
  if (world.packs.has(`${name}.class`)) return named(name);
  return loader ? definedBy(loader).get(name) ?? askLoader(loader, name) : raise('ClassNotFoundException', dotted(name));
}

const slashed = name => textOf(name).replaceAll('/', '?').replaceAll('.', '/');

function findPacked(name) {
  return world.packs.has(`${slashed(name)}.class`) ? mirror(named(slashed(name))) : null;
}

implement(CLASS_TYPE, {
  forName0(name, initializes, loader) {
    const type = find(slashed(name), loader);
    return mirror(initializes ? initialize(type) : type);
  },
  'forName(Ljava/lang/Module;Ljava/lang/String;)': (module, name) => findPacked(name),
  getPrimitiveClass: name => mirror(Object.values(primitives).find(type => type.name === textOf(name))),
  initClassName() { return this.name = intern(dotted(this.$of.name)); },
  isInstance(object) { return +isInstance(object, this.$of); },
  isAssignableFrom(other) { return +isSubtype(other.$of, this.$of); },
  isHidden() { return +(this.$of.host !== null); },
  isRecord0() { return +Boolean(this.$of.file.attribute('Record')); },
  getSuperclass() { return load(this.$of).parent && !call(this, 'isInterface()Z') ? mirror(this.$of.parent) : null; },
  getInterfaces0() { return mirrors(load(this.$of).interfaces); },
  getModule() { return this.module ??= moduleOf(this.classLoader); },
  getProtectionDomain() {
    const type = this.$of.host ?? this.$of;
    return type.domain ??= callStatic('distsys/tab/Loader', 'domain(Ljava/lang/Class;)Ljava/security/ProtectionDomain;', mirror(type));
  },
  getDeclaringClass0() {
    const outer = ownEntry(this.$of)?.outer;
    return outer ? mirror(named(outer, this.$of)) : null;
  },
  getDeclaredClasses0() {
    return mirrors(innerClasses(this.$of).filter(entry => entry.outer === this.$of.name).map(entry => named(entry.inner, this.$of)));
  },
  getSimpleBinaryName0() { return stringOrNull(ownEntry(this.$of)?.name); },
  getEnclosingMethod0() {
    const { file } = this.$of, at = file?.attribute('EnclosingMethod');
    if (!at) return null;
    const { name, type } = file.u2(at + 2) ? file.nameAndType(file.u2(at + 2)) : {};
    return arrayWith('java/lang/Object', [mirror(named(file.className(file.u2(at)), this.$of)), stringOrNull(name), stringOrNull(type)]);
  },
  getGenericSignature0() { return textAttribute(this.$of.file, 'Signature'); },
  getRawAnnotations() { return rawAttribute(this.$of.file, 'RuntimeVisibleAnnotations'); },
  getRawTypeAnnotations: () => null,
  getConstantPool() { return Object.assign(allocate('jdk/internal/reflect/ConstantPool'), { constantPoolOop: this }); },
  getNestHost0() { return mirror(nestHost(this.$of)); },
  getNestMembers0() { return mirrors([nestHost(this.$of), ...listed(nestHost(this.$of), 'NestMembers') ?? []]); },
  getPermittedSubclasses0() {
    const permitted = listed(this.$of, 'PermittedSubclasses');
    return permitted && mirrors(permitted);
  },
  getClassAccessFlagsRaw0() { return load(this.$of).flags; },
  getClassFileVersion0() { return this.$of.file?.bytes ? this.$of.file.u2(6) : 69; },
  // As the installed kernel's -ea options say (tools/course/install/kernel.py).
  desiredAssertionStatus() { return +/^(distsys|REPL)\//.test(this.$of.name); },
});

const constant = (owner, index) => owner.$of.file.constant(index);

implement('jdk/internal/reflect/ConstantPool', {
  getIntAt0: constant, getLongAt0: constant, getFloatAt0: constant, getDoubleAt0: constant,
  getUTF8At0: (owner, index) => string(owner.$of.file.text(index)),
});

/** The class whose code called the innermost translated method; with `skipped` 0, the class of that method. */
export function caller(skipped = 1) {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 12;
  const error = new Error();
  Error.stackTraceLimit = limit;
  return frames(error)[skipped]?.method.owner ?? named('distsys/tab/Kernel');
}

implement('jdk/internal/reflect/Reflection', {
  getCallerClass: () => mirror(caller()),
  getClassAccessFlags: type => load(type.$of).flags,
  areNestMates: (one, other) => +(nestHost(one.$of) === nestHost(other.$of)),
});

export const defineFrom = (loader, bytes, from, length, domain) =>
  mirror(defineClass(loader, unsigned(bytes, from, length).slice(), domain));

implement('java/lang/ClassLoader', {
  defineClass1: (loader, name, bytes, from, length, domain) => defineFrom(loader, bytes, from, length, domain),
  findBootstrapClass: findPacked,
  findLoadedClass0(name) {
    const type = definedBy(this).get(slashed(name));
    return type && (type.file || type.state !== NAMED) ? mirror(type) : null;
  },
  getSystemClassLoader: systemLoader, getPlatformClassLoader: systemLoader, getBuiltinAppClassLoader: systemLoader,
});
implement('jdk/internal/loader/ClassLoaders', { '<clinit>': nothing, platformClassLoader: () => null, appClassLoader: systemLoader });
implement('jdk/internal/loader/BootLoader', {
  '<clinit>': nothing, loadLibrary: nothing, hasClassPath: () => 1, getUnnamedModule: () => moduleOf(null),
  loadClassOrNull: findPacked, loadClass: (module, name) => findPacked(name),
  getClassLoaderValueMap: () => call(systemLoader(), 'createOrGetClassLoaderValueMap()Ljava/util/concurrent/ConcurrentHashMap;'),
  definePackage: type => call(systemLoader(), 'definePackage(Ljava/lang/Class;)Ljava/lang/Package;', type),
});
implement('jdk/internal/loader/NativeLibraries', { '<clinit>': nothing, newInstance: () => null });
// The packs list the providers of the JDK's modules in META-INF/services.
implement('java/util/ServiceLoader', {
  newLookupIterator() { return construct('java/util/ServiceLoader$LazyClassPathLookupIterator', '(Ljava/util/ServiceLoader;)V', this); },
});
