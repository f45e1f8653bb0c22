// Which cells does a cell need in order to give the result of a run from the top? Code is taken to change every object that it can reach.
//
// This is the planner, which uses neither the DOM nor the kernel. syntax.js splits a cell into
// snippets and parses them, scopes.js tells local variables from top-level ones, and snippets.js
// finds what each snippet declares, uses and assigns. library.js lists the types that cells can
// share without changing them. docs/site.md says what the planner misses.
import { KEEPS_KIND, MAKES_RESULT, MAKES_VALUE, RESULT, VALUE } from './library.js';
import { ELEMENTS, OUTSIDE, PARTS, parse } from './snippets.js';

const PLAIN = /^(?:boolean|byte|char|short|int|long|float|double|String|Duration)$/;
const ARRAY = /^(?:boolean|int|long|double|String)(?:\[])+$/;

/** Of two kinds, the one that can change in more ways. */
const leastStable = (one, other) => ['object', 'result', 'value'].find(kind => kind === one || kind === other);

function kindMadeBy(name, makesValue) {
  if (makesValue.test(name)) return 'value';
  return MAKES_RESULT.test(name) ? 'result' : 'object';
}

/** The top-level names at one point of a run from the top. */
class Scope {
  /**
   * For each name: the last cell that may have changed it, its `writer`; the names that it `reaches` and those that it `assigns`, through
   * its code or its references; its `kind`: "code", "plain" data, an "array" of that, a "lambda", a "value" or a "result"
   * (see library.js), or any other "object"; and the kind that it `gives` at the start of an expression.
   */
  names = new Map();
  /** The types that cells have declared, and the variables of those types. */
  own = new Set();

  /** The snippet with OUTSIDE among what it assigns, if one of its suspects may be the JDK's or the library's. */
  resolve(snippet) {
    return snippet.suspects.every(name => this.own.has(name)) ? snippet : { ...snippet, assigns: [...snippet.assigns, OUTSIDE] };
  }

  reachableFrom(uses) {
    const found = new Set(uses.filter(name => this.names.has(name)));
    for (const name of found) for (const next of this.names.get(name).reaches) if (this.names.has(next)) found.add(next);
    return [...found];
  }

  /** "value", "result" or "object". A type that a cell declares hides the library's. */
  kindOfType(type) {
    if (this.names.has(type)) return this.names.get(type).isPlainEnum ? 'value' : 'object';
    if (VALUE.test(type)) return 'value';
    return RESULT.test(type) ? 'result' : 'object';
  }

  /** The same for an expression such as `cluster(…).seed(…).run()`. */
  kindOfChain([first, ...members]) {
    const start = this.names.get(first)?.gives ?? kindMadeBy(first, MAKES_VALUE);
    return members.map(name => kindMadeBy(name, KEEPS_KIND)).reduce(leastStable, start);
  }

  kindOf({ type, isLambda, chain }) {
    if (PLAIN.test(type)) return 'plain';
    if (ARRAY.test(type)) return 'array';
    if (isLambda) return 'lambda';
    return type === 'var' && chain.length ? this.kindOfChain(chain) : this.kindOfType(type);
  }

  /** Whether something would be left of this name after a declaration with this signature: an overload, a type or a variable. */
  outlives(name, signature) {
    const { signatures = [], isVariable } = this.names.get(name) ?? {};
    return isVariable || signatures.some(other => other !== signature);
  }

  /** Adds to what is known of the name, since it may be that of an overload or a variable as well. */
  declare({ declares: [name], signature, type, uses, assigns, hasStatics, isType, isEnum }) {
    if (isType) this.own.add(name);
    const old = this.outlives(name, signature) ? this.names.get(name) : { kind: 'code', reaches: [], assigns: [], gives: 'value' };
    this.names.set(name, {
      isVariable: old.isVariable, signatures: [...old.signatures ?? [], signature ?? []].flat(),
      kind: hasStatics ? 'object' : old.kind, gives: leastStable(old.gives, this.kindOfType(type)),
      reaches: new Set([...old.reaches, ...uses]), assigns: [...old.assigns, ...assigns], isPlainEnum: isEnum && !hasStatics,
    });
    return [name];
  }

  hasCode(name) { return this.names.get(name)?.signatures?.length > 0; }

  /** The names that a snippet may assign, itself or through the code that it has `reached`. */
  assignedBy(snippet, reached) {
    return new Set([snippet, ...reached.map(name => this.names.get(name))].flatMap(one => one.assigns));
  }

  /** Takes in a statement, an expression or a variable's declaration. Returns the names that it may change. */
  execute(snippet, reached) {
    const assigned = this.assignedBy(snippet, reached);
    const mayChange = { object: true, array: assigned.has(ELEMENTS), result: assigned.has(PARTS) };
    const changed = reached.filter(name => {
      const entry = this.names.get(name);
      return mayChange[entry.kind] || entry.kind !== 'code' && assigned.has(name);
    });
    // What replaces a lambda may have state of its own.
    for (const entry of changed.map(name => this.names.get(name))) if (entry.kind === 'lambda') entry.kind = 'object';
    const kind = this.kindOf(snippet), gives = kind === 'value' || kind === 'result' ? kind : 'object';
    const isOwn = this.own.has(snippet.type === 'var' ? snippet.created : snippet.type);
    for (const name of snippet.sets) {
      if (isOwn) this.own.add(name);
      else this.own.delete(name);
      const old = this.names.get(name);
      const method = this.hasCode(name) && { ...old, gives: leastStable(old.gives, gives) };
      this.names.set(name, { reaches: new Set(), assigns: [], gives, ...method, kind, isVariable: true });
    }
    // Any of these may now refer to any other, or hold a lambda from this snippet.
    const holders = [...changed, ...snippet.sets].filter(name => this.names.get(name).kind !== 'plain');
    for (const holder of holders.map(name => this.names.get(name))) {
      for (const name of [...reached, ...holders]) holder.reaches.add(name);
      if (holder.kind !== 'array') holder.assigns = [...new Set([...holder.assigns, ...snippet.assigns])];
    }
    return [...changed, ...snippet.sets, ...assigned.has(OUTSIDE) ? [OUTSIDE] : []];
  }
}

function effectsOf(cell, scope) {
  const reads = new Map(), writes = new Set(), assignments = [];
  for (const parsed of parse(cell.source).snippets) {
    const snippet = scope.resolve(parsed);
    const overloads = [...snippet.declares.filter(name => scope.outlives(name, snippet.signature)),
      ...snippet.sets.filter(name => scope.hasCode(name))];
    const reached = scope.reachableFrom([...snippet.uses, ...overloads]);
    for (const name of reached) if (!writes.has(name) && !cell.ownVariables?.includes(name)) reads.set(name, scope.names.get(name).writer);
    if (!snippet.declares.length && !snippet.isGuessed) {
      for (const name of new Set([...scope.assignedBy(snippet, reached), ...snippet.assignsPartsOf])) {
        // In `n = next();`, the method may read the old value.
        const overwrites = name === snippet.overwrites && !scope.reachableFrom(snippet.uses.filter(one => one !== name)).includes(name);
        assignments.push({ name, text: snippet.text, overwrites });
      }
    }
    const changed = snippet.declares.length ? scope.declare(snippet) : scope.execute(snippet, reached);
    // The lesson was written without the cells that a learner adds. Such a cell is needed for what it names, not for what it may do.
    const isNamed = name => [...snippet.declares, ...snippet.sets, ...snippet.assignsPartsOf].includes(name)
      || !parse(cell.source).isGuessed && snippet.uses.includes(name) && snippet.assigns.includes(name);
    for (const name of cell.isAdded ? changed.filter(isNamed) : changed) {
      if (name !== OUTSIDE) scope.names.get(name).writer = cell;
      writes.add(name);
    }
  }
  if (cell.isSetup) writes.add(OUTSIDE);
  return { reads, writes, assignments };
}

/**
 * A map from each cell to its `source`; the names that it `writes`; its `assignments`, each with its variable's `name`, its
 * statement's `text`, and whether it `overwrites` the old value; the names that it `reads`, each with the cell that wrote it last;
 * and its `plan`: the cells that it needs, in their order, and then itself.
 * A cell also needs its `declarations`, if it has such a cell. That one lists the other's variables as its `ownVariables`, and needs no
 * earlier ones of those names.
 */
export function analyze(cells) {
  const scope = new Scope(), found = new Map();
  let outside = null;
  for (const cell of cells) {
    const { reads, writes, assignments } = effectsOf(cell, scope);
    if (outside) reads.set(OUTSIDE, outside);  // any cell may depend on it
    if (writes.has(OUTSIDE)) outside = cell;
    const needs = new Set([...new Set(reads.values()), cell.declarations ?? []].flat().flatMap(writer => found.get(writer).plan));
    found.set(cell, { source: cell.source, reads, writes, assignments, plan: [...cells.filter(one => needs.has(one)), cell] });
  }
  return found;
}
