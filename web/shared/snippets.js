// Finds the names that each snippet of a cell declares, uses and assigns.
import { CHANGES_RESULT, OUTSIDE_METHOD, OUTSIDE_TYPE, SAVE, WRITES_ARRAY } from './library.js';
import { freeNames, variablesOf } from './scopes.js';
import { childOf, childrenOf, descendants, isWord, nesting, snippetsOf, textOf } from './syntax.js';

/**
 * Among the names that code assigns, these stand for the elements of any array, the parts of any result
 * (see library.js), and files and settings of the JVM.
 */
export const ELEMENTS = '(elements)', PARTS = '(parts)', OUTSIDE = '(outside)';

const TYPE_DECLARATION = /^(?:Class|Record|Interface|Enum|AnnotationType)Declaration$/;
const TYPE_KEYWORDS = ['class', 'record', 'interface', 'enum', '@interface'];
const MODIFIER = /^(?:public|protected|private|static|final|abstract|sealed|non|-)$/;
const TYPES = ['void', 'PrimitiveType', 'TypeName', 'ScopedTypeName', 'GenericType', 'ArrayType'];
const SIMPLE_TYPE = /^(?:int|long|double|boolean|String)$/;
const CONSTANT_TYPE = /^(?:int|long|double|boolean|String|Duration|Comparator)$/;
const OF_LITERALS = /^(?:(?:Integer|FloatingPoint|Boolean|String)Literal|BinaryExpression|ArithOp)$/;
const BEFORE_USE = ['new', 'extends', 'implements', 'permits', 'throws', 'return', 'instanceof'];
const AFTER_DECLARED_NAME = ['=', ',', ';', '(', '['];
const NOTHING = { declares: [], sets: [], uses: [], assigns: [], assignsPartsOf: [], suspects: [], type: '', chain: [] };
const TYPE = '(type)';
const parsed = new Map();

const nameOf = declaration => childOf(declaration, 'Definition', 'Identifier').text;
const hasModifier = (node, modifier) => Boolean(childOf(childOf(node, 'Modifiers'), modifier));
const initializerOf = declarator => childOf(declarator, 'AssignOp') && declarator.children.at(-1);

/** The type of a variable or of a method's result, as in "int[]" or "List". It is empty for a form such as `int n, xs[]`. */
function typeOf(declaration) {
  const type = childOf(declaration, ...TYPES);
  const declarators = childrenOf(declaration, 'VariableDeclarator');
  if ([declaration, ...declarators].some(one => childOf(one, 'Dimension'))) return '';
  return textOf(type.type === 'GenericType' ? type.children[0] : type);
}

/** The name of the method that a node calls or refers to, if any. */
function methodOf(node) {
  if (node.type === 'MethodReference') return node.children.at(-1).text;
  return node.type === 'MethodInvocation' ? textOf(childOf(node, 'MethodName')) : '';
}

/** What is before the dot in `a.b` or `a.b()`. */
const receiverOf = node => childOf(node, '.') && node.children[0];

/** The names in `a().b.c()`. Any other kind of expression starts with an empty one. */
function chainOf(node) {
  if (node.type === 'Identifier') return [node.text];
  if (node.type !== 'MethodInvocation' && node.type !== 'FieldAccess') return [''];
  return [...receiverOf(node) ? chainOf(receiverOf(node)) : [], methodOf(node) || node.children.at(-1).text];
}

/** The variable, field or element that a node assigns, if any. */
function targetOf(node) {
  if (node.type !== 'AssignmentExpression' && node.type !== 'UpdateExpression') return null;
  let target = node.children.find(one => one.type !== 'UpdateOp');
  while (target.type === 'ParenthesizedExpression') target = target.children[1];
  return target;
}

/** Whether an expression is `….seeds(…)`, with any number of measures after it. */
function isNewSweep(node) {
  if (node?.type !== 'MethodInvocation' || !receiverOf(node)) return false;
  return methodOf(node) === 'measure' ? isNewSweep(receiverOf(node)) : methodOf(node) === 'seeds';
}

/** Whether a call only looks like a change: `measure` on a sweep that has just been made, or `toArray` with no existing array. */
function isHarmless(call, method) {
  if (call.type !== 'MethodInvocation') return false;
  if (method === 'measure') return isNewSweep(call);
  const [, argument] = childOf(call, 'ArgumentList').children;
  return method === 'toArray' && [')', 'MethodReference', 'ArrayCreationExpression'].includes(argument.type);
}

/** Which of ELEMENTS, PARTS and OUTSIDE a node assigns by calling a method or by referring to one. */
function assignedByCall(node) {
  const method = methodOf(node);
  if (!method || isHarmless(node, method)) return [];
  if (WRITES_ARRAY.test(method)) return [ELEMENTS];
  if (node.type === 'MethodInvocation' && !receiverOf(node)) return [];
  if (CHANGES_RESULT.test(method)) return [PARTS];
  return OUTSIDE_METHOD.test(method) ? [OUTSIDE] : [];
}

function assignedByOperator(node, free) {
  const target = targetOf(node);
  if (!target || target.type === 'FieldAccess') return [];  // any use of an object counts as a change
  if (target.type === 'ArrayAccess') return [ELEMENTS];
  const names = descendants(target).filter(one => free.has(one)).map(one => one.text);
  // Valid code has no other target than a name, unless the grammar has grouped it wrongly.
  return target.type === 'Identifier' ? names : [...names, ELEMENTS];
}

/** The name with which the target of `a[0] = …` or `a.b = …` begins. */
function ownerOfTarget(node, free) {
  const target = targetOf(node), first = target && descendants(target).find(one => one.text);
  return free.has(first) ? [first.text] : [];
}

/** The variable of a statement such as `n = 5;`, whose old value then no longer matters. */
function overwrittenBy(program, free) {
  const assignment = childOf(childOf(program, 'ExpressionStatement'), 'AssignmentExpression');
  const [target, operator] = assignment?.children ?? [];
  const isPlain = operator?.text === '=' && [...free].filter(one => one.text === target.text).length === 1;
  return isPlain ? target.text : undefined;
}

const assignedByName = ({ text }) => text === 'Array' ? [ELEMENTS] : [];  // java.lang.reflect.Array

/** The class in `new A(…)`, if the node is of that form. */
const createdBy = node => node.type === 'ObjectCreationExpression' ? typeOf(node) : '';

/** The type of each variable with this name that a node declares. It is OUTSIDE where the code does not show it. */
function typesDeclared(node, name) {
  if (['MethodDeclaration', 'VariableDeclarator'].includes(node.type)) return [];
  const declarators = [node, ...childrenOf(node, 'VariableDeclarator')];
  return declarators.filter(one => childrenOf(one, 'Definition').some(({ text }) => text === name)).map(declarator => {
    const type = childOf(node, ...TYPES) ? typeOf(node) : 'var', value = initializerOf(declarator);
    return (type === 'var' ? value && createdBy(value) : type) || OUTSIDE;
  });
}

/** The types that `a`, `this.a` or `new A()` may have. Scopes are ignored, so every declaration of `a` among the nodes counts. */
function typesOfReceiver(receiver, nodes) {
  if (receiver.type === 'Identifier') return nodes.flatMap(node => typesDeclared(node, receiver.text));
  if (receiver.type !== 'FieldAccess' || receiver.children[0].type !== 'this') return [createdBy(receiver) || OUTSIDE];
  const fields = nodes.filter(node => ['FieldDeclaration', 'RecordComponent'].includes(node.type));
  return fields.flatMap(node => typesDeclared(node, receiver.children.at(-1).text));
}

/** What a node calls `save` on, if the call looks like `Run.save(file)`: a top-level name, the receiver's types, or else OUTSIDE. */
function savedBy(node, nodes, free) {
  if (methodOf(node) !== SAVE) return [];
  const isReference = node.type === 'MethodReference', receiver = isReference ? node.children[0] : receiverOf(node);
  if (!receiver || ['this', 'super'].includes(receiver.type)) return [];  // Run is final
  if (!isReference) {
    const list = childOf(node, 'ArgumentList');
    if (list.children[1].type === ')' || childOf(list, ',')) return [];
  }
  if (free.has(receiver)) return [receiver.text];
  const types = typesOfReceiver(receiver, nodes);
  return types.length > 0 ? types : [OUTSIDE];
}

/** The names through which code may reach files. OUTSIDE stands for one that no cell can hide, as in `java.io.File`. */
function suspectsIn(nodes, free) {
  const declared = nodes.filter(node => TYPE_DECLARATION.test(node.type)).map(nameOf);
  const types = nodes.filter(node => node.type !== 'Definition' && OUTSIDE_TYPE.test(node.text));
  const suspects = [...types.map(node => free.has(node) ? node.text : OUTSIDE), ...nodes.flatMap(node => savedBy(node, nodes, free))];
  return suspects.filter(name => !declared.includes(name));
}

/** Whether a type has state of its own: a static block, a static field other than a constant, or an enum with members. */
function hasStatics(tree, nodes) {
  const components = childrenOf(childOf(tree, 'RecordHeader'), 'RecordComponent');
  const isPlainRecord = tree.type === 'RecordDeclaration' && components.every(one => SIMPLE_TYPE.test(typeOf(one)));
  const isImmutable = type => CONSTANT_TYPE.test(type) || isPlainRecord && type === nameOf(tree);
  return nodes.some(node => {
    if (node.type === 'ConstantDeclaration') return !isImmutable(typeOf(node));
    if (node.type === 'FieldDeclaration' && hasModifier(node, 'static')) {
      return !hasModifier(node, 'final') || !isImmutable(typeOf(node));
    }
    if (node.type === 'EnumConstant') return Boolean(childOf(node, 'ClassBody'));
    return node.type === 'StaticInitializer' || node.type === 'EnumBodyDeclarations';
  });
}

/** The type that `var` stands for, where literals show it. Every primitive type counts as "double". */
function literalType(node) {
  const types = new Set(descendants(node).map(one => one.type));
  if (![...types].every(type => OF_LITERALS.test(type))) return 'var';
  return types.has('StringLiteral') ? 'String' : 'double';
}

function variables(declaration) {
  const sets = variablesOf(declaration), type = typeOf(declaration);
  const value = sets.length === 1 && initializerOf(childOf(declaration, 'VariableDeclarator'));
  if (!value) return { sets, type };
  return {
    sets, type: type === 'var' ? literalType(value) : type,
    created: createdBy(value), chain: chainOf(value), isLambda: value.type === 'LambdaExpression',
  };
}

/** A method's parameter types, as they are written. */
const signatureOf = method => (childOf(method, 'FormalParameters')?.children ?? [])
  .map(parameter => parameter.children.filter(one => one.type !== 'Definition').map(textOf).join('')).join();

function described(tree) {
  const nodes = descendants(tree), free = freeNames(tree);
  const uses = new Set([...free].map(one => one.text));
  const assigns = new Set([
    ...nodes.flatMap(node => assignedByOperator(node, free)),
    ...nodes.flatMap(assignedByCall), ...nodes.flatMap(assignedByName),
  ]);
  const assignsPartsOf = nodes.flatMap(node => ownerOfTarget(node, free));
  const snippet = { ...NOTHING, uses: [...uses], assigns: [...assigns], assignsPartsOf, suspects: suspectsIn(nodes, free) };
  if (tree.type === 'Program') return { ...snippet, text: textOf(tree), overwrites: overwrittenBy(tree, free) };
  if (tree.type === 'FieldDeclaration') return { ...snippet, text: textOf(tree), ...variables(tree) };
  const isType = TYPE_DECLARATION.test(tree.type);
  return {
    ...snippet, declares: [nameOf(tree)], type: isType ? '' : typeOf(tree),
    signature: isType ? TYPE : signatureOf(tree), isType, isEnum: tree.type === 'EnumDeclaration', hasStatics: hasStatics(tree, nodes),
  };
}

/** Whether the token at this position comes after what may be a type, and before what may follow a declared name. */
function looksDeclared(tokens, at) {
  const previous = tokens[at - 1] ?? '';
  const followsType = isWord(previous) && !BEFORE_USE.includes(previous) || /^(?:>+|]|,)$/.test(previous);
  return followsType && AFTER_DECLARED_NAME.includes(tokens[at + 1] ?? ';');
}

/**
 * What stands in for a snippet that cannot be parsed, so that in doubt its cell runs: it uses and changes whatever it names,
 * and declares whatever looks declared. Names in brackets are local, unless the brackets do not match.
 */
function guessed(tokens) {
  const uses = [...new Set(tokens.filter((token, at) => isWord(token) && tokens[at - 1] !== '.'))];
  const isMagic = tokens[0] === '%';
  const members = tokens.filter((_, at) => ['.', '::'].includes(tokens[at - 1]));
  const actsOutside = isMagic || tokens.some(token => OUTSIDE_METHOD.test(token))
    || members.some(name => name === SAVE || OUTSIDE_TYPE.test(name));
  const suspects = uses.filter(name => OUTSIDE_TYPE.test(name));
  const assigns = [...uses, ELEMENTS, PARTS, ...actsOutside ? [OUTSIDE] : []];
  const effects = { ...NOTHING, uses, suspects, assigns, isGuessed: true };
  const isBalanced = tokens.reduce((sum, token) => sum + nesting(token), 0) === 0;
  const declarations = [];
  let depth = 0;
  for (const [at, token] of tokens.entries()) {
    const isType = TYPE_KEYWORDS.includes(tokens[at - 1]), isTopLevel = depth <= 0 || !isBalanced;
    if (isWord(token) && isTopLevel && (isType || looksDeclared(tokens, at))) {
      declarations.push({ ...effects, declares: [token], signature: isType ? TYPE : undefined, isType, hasStatics: true });
    }
    depth += nesting(token);
  }
  return [...declarations, effects];
}

const isImport = ({ tree }) => tree?.type === 'ImportDeclaration';

/** As in "import static a.B.*;". */
const importOf = ({ tokens }) => `${tokens.filter(token => token !== ';').join(' ').replaceAll(' . ', '.')};`;

/**
 * A cell's `imports`, its other `snippets`, and the `names` of its types, methods and variables.
 * A snippet `declares` a type or a method, or `sets` variables, or neither. It `uses` and `assigns` names from outside itself.
 * It also assigns OUTSIDE, unless each of its `suspects` is a type that a cell declares, or a variable of such a type.
 */
export function parse(source) {
  if (parsed.has(source)) return parsed.get(source);
  const all = snippetsOf(source);
  const snippets = all.filter(one => !isImport(one)).flatMap(({ tokens, tree }) => tree ? described(tree) : guessed(tokens));
  const names = snippets.flatMap(one => [...one.declares, ...one.sets]);
  const cell = { imports: all.filter(isImport).map(importOf), snippets, names, isGuessed: all.some(one => !one.tree && !isImport(one)) };
  return parsed.set(source, cell).get(source);
}

/** A type that cannot be parsed has a mistake, but it is still no statement. */
function isCode({ tokens, tree }) {
  if (tree) return tree.type !== 'Program' && tree.type !== 'FieldDeclaration';
  return TYPE_KEYWORDS.includes(tokens.find(token => !MODIFIER.test(token))) || tokens[0] === 'import';
}

/**
 * A cell as two: its `code`, which is its imports, types and methods, and its `statements`, with its variables. Either may be empty.
 * Both keep their lines and columns, which errors and the debugger cite.
 */
export function divided(source) {
  const all = snippetsOf(source), blank = text => text.replace(/\S/g, ' ');
  const without = some => some.length === all.length ? ''
    : some.reduce((text, { from, to }) => text.slice(0, from) + blank(text.slice(from, to)) + text.slice(to), source).trimEnd();
  return { code: without(all.filter(one => !isCode(one))), statements: without(all.filter(isCode)) };
}
