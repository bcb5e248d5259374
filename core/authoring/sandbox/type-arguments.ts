import type { AnyNode, BinaryExpression, Program } from 'acorn';
import { full } from 'acorn-walk';
import { designNames } from '../../machines/program/design-protocol.ts';

const builtInType = /^(?:string|number|boolean|bigint|symbol|object|any|unknown|never|(?!Infinity$|NaN$)[A-Z]\w*)$/;

/**
 * `new Promise<string>(…)` is TypeScript that also parses as JavaScript, as two comparisons. It counts as TypeScript only if
 * the comparison makes no sense, so `f(a < b, c > (d))` keeps its meaning.
 */
export function hasTypeArguments(program: Program, source: string): boolean {
  const comparisons: BinaryExpression[] = [];
  const variables = new Set<string>();
  full(program, (node) => {
    if (node.type === 'BinaryExpression' && node.operator === '<') comparisons.push(node);
    for (const name of declaredBy(node)) variables.add(name);
  });
  return comparisons.some(
    ({ left, right }) =>
      /^\s*<[^;]*>\s*\(/.test(source.slice(left.end)) &&
      (isCallable(left, variables) || isType(right, variables, source)),
  );
}

/** A class is left out, since its name is also a type. */
function declaredBy(node: AnyNode): string[] {
  const patterns = node.type === 'VariableDeclarator' ? [node.id] : 'params' in node ? node.params : [];
  const names: string[] = [];
  for (const pattern of patterns) full(pattern, (part) => part.type === 'Identifier' && names.push(part.name));
  return names;
}

function isCallable(node: AnyNode, variables: ReadonlySet<string>): boolean {
  if (node.type === 'AwaitExpression') return isCallable(node.argument, variables);
  if (node.type === 'NewExpression') return node.end === node.callee.end;
  return node.type === 'Identifier' && !variables.has(node.name) && designNames.some((name) => name === node.name);
}

function isType(node: AnyNode, variables: ReadonlySet<string>, source: string): boolean {
  if (node.type === 'Identifier') return builtInType.test(node.name) && !variables.has(node.name);
  if (node.type === 'Literal')
    return typeof node.value !== 'number' && /^\s*(?:>|\|(?!\|))/.test(source.slice(node.end));
  if (node.type === 'UnaryExpression') return node.operator === 'typeof';
  return node.type === 'ObjectExpression' || node.type === 'ArrayExpression';
}
