// JShell's shortcuts. Compiling is half of the time that a cell takes in a tab, and JShell does much of it twice or for nothing.
// They must not change what a cell shows: tools/browser/tab/java-cells.txt compares that with the installed kernel's.
import { call, callStatic, construct, world } from '../classes.js';
import { string, textOf } from '../strings.js';
import { around, implement } from './registry.js';

const SHELL = 'jdk/jshell/', CODE = 'com/sun/tools/javac/code/', UNITS = 'Ljava/util/Collection;';
const elements = collection => call(collection, 'toArray()[Ljava/lang/Object;');
const isA = (snippet, kind) => snippet?.$class.name === `${SHELL}${kind}Snippet`;
const isOfSnippet = name => textOf(call(name, 'toString()Ljava/lang/String;')).startsWith('REPL.');

function assumeValid(unit) {
  call(unit, `setDiagnostics(L${SHELL}DiagList;)V`, construct(`${SHELL}DiagList`, '()V'));
  call(unit, `setStatus(L${SHELL}TaskFactory$AnalyzeTask;)V`, null);  // only a method's status needs the task
}

const hasStatus = (snippet, status) => textOf(snippet.status.name) === status;
const dependentsOf = (snippet, shell) => elements(call(shell.maps, `getDependents(L${SHELL}Snippet;)Ljava/util/List;`, snippet))
  .filter(one => one.status.isActive);

/** Without comments and white space. This may also hide an edit inside a string, which then only takes the slower path. */
const essence = snippet => textOf(snippet.source).replace(/\/\/.*|\/\*[^]*?\*\/|\s/g, '');

/**
 * JShell compiles an edited declaration under its old class name, finds that it cannot be redefined, and compiles it again under a new
 * one. We start with the new name, unless other snippets depend on it: they would be reset even if its bytecode had stayed the same.
 */
function replaceIfEdited(unit) {
  const { si: now, siOld: old, state } = unit;
  const isEdited = old && hasStatus(old, 'VALID') && essence(old) !== essence(now);
  if (isEdited && dependentsOf(old, state).every(one => one === old)) call(unit, 'markForReplacement()V');
}

// JShell analyzes a snippet, and if that finds no error, compiles it, which analyzes it again. We compile first, and make up for the
// analysis only if that fails. `round` has the snippets whose analysis is next, and `postponed` is the analysis that was left out.
let round = [], postponed = null, evaluating = 0, isSettled = false;
const compilesFirst = unit => ['Var', 'Expression', 'Statement', 'TypeDecl'].some(kind => isA(unit?.si, kind));

implement(`${SHELL}Eval`, {
  'eval(Ljava/lang/String;)': around(original => function (source) {
    evaluating++;
    try {
      return original.call(this, source);
    } finally {
      evaluating--;
    }
  }),
  // JJava drops a snippet that has been overwritten, so JShell compiles its dependents once more, against the same successor.
  // A class that mentions its own name is among them.
  drop: around(original => function (snippet) {
    isSettled = hasStatus(snippet, 'OVERWRITTEN') && dependentsOf(snippet, this.state).every(one => hasStatus(one, 'VALID'));
    try {
      return original.call(this, snippet);
    } finally {
      isSettled = false;
    }
  }),
  'compileAndLoad(Ljava/util/Set;)': around(original => function (units) {
    if (isSettled) return callStatic('java/util/Set', 'of()Ljava/util/Set;');
    const [unit, ...others] = elements(units), alone = others.length ? null : unit;
    if (world.starting && isA(alone?.si, 'Import')) {  // the twenty that every kernel starts with are known to be valid
      call(unit, 'initialize()V');
      call(unit, `setWrap(${UNITS}${UNITS})V`, units, units);
      assumeValid(unit);
      call(unit, 'finish()V');
      round = [];
      return units;
    }
    if (compilesFirst(alone)) replaceIfEdited(alone);
    try {
      return original.call(this, units);
    } finally {
      postponed = null;
      round = [];
    }
  }),
});

implement(`${SHELL}TaskFactory`, {
  [`analyze(${UNITS}L${SHELL}TaskFactory$Worker;)`]: around(original => function (wraps, worker) {
    const hopeful = round.length === 1 && compilesFirst(round[0]) ? round[0] : null;
    round = [];
    postponed = hopeful && (() => original.call(this, wraps, worker));
    if (!hopeful) return original.call(this, wraps, worker);
    assumeValid(hopeful);
    return null;
  }),
});

implement(`${SHELL}Unit`, {
  initialize: around(original => function () {
    round.push(this);
    original.call(this);
  }),
  // True makes JShell try again with the snippets that are still defined.
  smashingErrorDiagnostics: around(original => function (task) {
    const analyze = postponed;
    postponed = null;
    if (!analyze) return original.call(this, task);
    analyze();
    return 1;
  }),
});

const EARLIER = /import static REPL\.\$JShell\$\w+\.([^;]+); {2}/g;
/** A name can be spelled with Unicode escapes, and with characters that javac ignores (JLS sections 3.3 and 3.8). */
const DISGUISE = /\\u|\p{Cf}|[^\P{Cc}\s]/u;

implement(`${SHELL}OuterWrapMap`, {
  // Each snippet imports all earlier ones, and javac reads the class file of each. We import those whose names occur in it, or in the
  // inferred type of a variable that does, or in another import, with which they would clash. Completion needs them all.
  wrappedInClass: around(original => function (name, imports, wraps) {
    let source = elements(wraps).map(wrap => textOf(call(wrap, 'wrapped()Ljava/lang/String;'))).join();
    if (!evaluating || DISGUISE.test(source)) return original.call(this, name, imports, wraps);
    source += elements(this.state.maps.snippets).filter(one => isA(one, 'Var') && one.fullTypeName && source.includes(textOf(one.unitName)))
      .map(one => textOf(one.fullTypeName)).join() + textOf(imports).replace(EARLIER, '');
    return original.call(this, name, string(textOf(imports).replace(EARLIER, (line, one) => source.includes(one) ? line : '')), wraps);
  }),
});

// For each import, javac tries "java.util" as a class before it tries it as a package. Each failure is an exception, and those are slow
// in JavaScript. The packs never change, so outside the snippets' package, a name that was no class will never be one.
const notClasses = new WeakSet();

implement('com/sun/tools/javac/comp/Resolve', {
  loadClass: around(original => function (scope, name, recovery) {
    if (recovery !== this.noRecovery) return original.call(this, scope, name, recovery);
    if (notClasses.has(name)) return this.typeNotFound;
    const found = original.call(this, scope, name, recovery);
    if (found === this.typeNotFound && !isOfSnippet(name)) notClasses.add(name);
    return found;
  }),
});

// After each task, JShell searches all of javac's thousands of classes for those of snippets, to remove them. Only annotation
// processing, which JShell switches off, asks for all of them too.
const ofSnippets = new WeakMap();

implement(`${CODE}Symtab`, {
  doEnterClass: around(original => function (module, type) {
    original.call(this, module, type);
    if (!isOfSnippet(type.flatname)) return;
    if (!ofSnippets.has(this)) ofSnippets.set(this, construct('java/util/ArrayList', '()V'));
    call(ofSnippets.get(this), 'add(Ljava/lang/Object;)Z', type);
  }),
  getAllClasses() {
    const types = ofSnippets.get(this) ?? callStatic('java/util/List', 'of()Ljava/util/List;');
    ofSnippets.delete(this);
    return types;
  },
});
