// Which names in a snippet refer to something outside it? https://docs.oracle.com/javase/specs/jls/se25/html/jls-6.html#jls-6.3
// Where a scope takes more than syntax to work out, as with inherited fields, the name counts as free.
import { childOf, childrenOf } from './syntax.js';

const BODY = /^(?:Class|Record|Interface|Enum|AnnotationType)Body$|^EnumBodyDeclarations$/;
const FIELD = /^(?:FieldDeclaration|ConstantDeclaration|EnumConstant|EnumBodyDeclarations)$/;
/** These declare variables for the nodes that follow them in their parent, or consist of nodes that do. */
const DECLARES = new RegExp('^(?:LocalVariableDeclaration|VariableDeclarator|(?:Formal|Inferred)Parameters|'
  + '(?:Formal|Spread|CatchFormal)Parameter|Record(?:Header|Component)|Resource(?:Specification)?|ForSpec)$');
const JUMP = /^(?:Return|Throw|Break|Continue|Yield)Statement$/;

/** The variables that a declaration, or a list of them, introduces. */
export function variablesOf(node) {
  return node.children.flatMap(one => {
    if (one.type === 'Definition') return one.text;
    return DECLARES.test(one.type) || FIELD.test(one.type) ? variablesOf(one) : [];
  });
}

/** The pattern variables that are in scope if a condition is `outcome`: JLS 6.3.1. */
function bindings(node, outcome) {
  const [first, second, third] = node.children;
  switch (node.type) {
    case 'SwitchLabel': case 'ParenthesizedExpression':
      return second ? bindings(second, outcome) : [];
    case 'UnaryExpression':
      return first.text === '!' ? bindings(second, !outcome) : [];
    case 'InstanceofExpression':
      return outcome ? childrenOf(node, 'TypePattern').flatMap(variablesOf) : [];
    case 'BinaryExpression':
      return second.text === (outcome ? '&&' : '||') ? [first, third].flatMap(one => bindings(one, outcome)) : [];
    default:
      return [];
  }
}

/** What `if (!(x instanceof A a)) return;` introduces for the rest of its block: JLS 6.3.2.2. */
function bindingsAfter({ children: [, condition, then, otherwise] }) {
  const last = then.type === 'Block' ? then.children.at(-2) : then;
  return !otherwise && JUMP.test(last.type) ? bindings(condition, false) : [];
}

/** The variables that a node introduces for its later siblings. */
function declaredBy(node, parent) {
  if (node.type === 'Definition') return parent.type === 'LambdaExpression' ? [node.text] : [];
  if (node.type === 'IfStatement') return parent.type === 'Block' ? bindingsAfter(node) : [];
  return DECLARES.test(node.type) ? variablesOf(node) : [];
}

/** The pattern variables that a node introduces for its child at this position. */
function boundAt({ type, children: [first, second] }, at) {
  if (type === 'IfStatement' && at >= 2) return bindings(second, at === 2);
  if (type === 'WhileStatement' && at === 2) return bindings(second, true);
  if (type === 'TernaryExpression' && at >= 2) return bindings(first, at === 2);
  if (type === 'SwitchRule' && at >= 1) return bindings(first, true);
  const isShortCircuit = type === 'BinaryExpression' && at === 2 && ['&&', '||'].includes(second.text);
  return isShortCircuit ? bindings(first, second.text === '&&') : [];
}

/** Whether the child at this position is named relative to something else, as `b` is in `a.b` and `a::b`. */
function isMember(node, at) {
  const isName = ['Identifier', 'TypeName', 'MethodName'].includes(node.children[at].type);
  return isName && at > 0 && (node.type === 'MethodReference' || Boolean(childOf(node, '.')));
}

/** The nodes of a tree that name a variable, a method or a type, other than a variable that the tree itself declares. */
export function freeNames(tree) {
  const found = new Set();

  function visit(node, outer) {
    if (node.type === 'MethodName') found.add(node.children[0]);  // no variable hides a method or a type
    else if (node.type === 'TypeName' || node.type === 'Identifier' && !outer.includes(node.text)) found.add(node);
    else visitChildren(node, outer);
  }

  function visitChildren(node, outer) {
    let locals = BODY.test(node.type) ? [...outer, ...variablesOf(node)] : outer;
    for (const [at, child] of node.children.entries()) {
      // A `finally` or `catch` is outside the scope of the resources.
      const visible = /^(?:Catch|Finally)Clause$/.test(child.type) ? outer : locals;
      if (!isMember(node, at)) visit(child, visible.concat(boundAt(node, at)));
      // The variables of a snippet such as `int a = 1, b = a;` are not local.
      if (tree.type !== 'FieldDeclaration' || node !== tree) locals = locals.concat(declaredBy(child, node));
    }
  }

  visit(tree, []);
  return found;
}
