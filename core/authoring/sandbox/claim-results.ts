/** Reads from a claim's code whether it can be false. That matters only for a claim that returns no boolean. */

import type { AnyNode, Function as FunctionNode, Program } from 'acorn';
import { full, recursive } from 'acorn-walk';
import { isClaim, propertyName } from './source-names.ts';

/** `unknown`: it depends on the values, as with a field or a sum. */
export type CanBeFalse = 'yes' | 'no' | 'unknown';

/** The methods whose result is falsy when they find nothing. */
const lookups = ['find', 'findLast', 'get', 'at', 'match', 'exec', 'has', 'includes', 'some', 'every'];

/** @param line where the claim is declared. */
export function canClaimBeFalse(program: Program, line: number): CanBeFalse {
  const tests: AnyNode[] = [];
  full(program, (node) => {
    if (node.type === 'CallExpression' && isClaim(node) && node.callee.loc!.end.line === line)
      tests.push(...node.arguments.slice(1, 2));
  });
  const answers = new Set(tests.map((test) => ofCalling(test, namedFunctions(program))));
  return answers.size === 1 ? [...answers][0]! : 'unknown';
}

type Functions = ReadonlyMap<string, FunctionNode>;

function namedFunctions({ body }: Program): Functions {
  const functions = new Map<string, FunctionNode>();
  for (const node of body) {
    if (node.type === 'FunctionDeclaration') functions.set(node.id.name, node);
    for (const { id, init } of node.type === 'VariableDeclaration' ? node.declarations : [])
      if (id.type === 'Identifier' && init && 'params' in init) functions.set(id.name, init);
  }
  return functions;
}

function ofCalling(callee: AnyNode, functions: Functions): CanBeFalse {
  if ('params' in callee) return ofFunction(callee, functions);
  if (callee.type === 'MemberExpression') return lookups.includes(propertyName(callee) ?? '') ? 'yes' : 'unknown';
  const named = callee.type === 'Identifier' ? functions.get(callee.name) : undefined;
  // A function may call itself.
  return named ? ofFunction(named, new Map([...functions].filter(([, other]) => other !== named))) : 'unknown';
}

function ofFunction({ body }: FunctionNode, functions: Functions): CanBeFalse {
  if (body.type !== 'BlockStatement') return ofValue(body, functions);
  const last = body.body.at(-1);
  const mayFallThrough = last?.type === 'IfStatement' ? !last.alternate : /^(For|While)/.test(last?.type ?? '');
  const answers: CanBeFalse[] = mayFallThrough ? ['yes'] : [];
  recursive(body, undefined, {
    Function() {},
    ReturnStatement: ({ argument }) => void answers.push(argument ? ofValue(argument, functions) : 'yes'),
  });
  return ofEither(answers);
}

function ofEither(answers: readonly CanBeFalse[]): CanBeFalse {
  return answers.includes('yes') ? 'yes' : answers.includes('unknown') ? 'unknown' : 'no';
}

function ofValue(node: AnyNode, functions: Functions): CanBeFalse {
  const of = (part: AnyNode): CanBeFalse => ofValue(part, functions);
  switch (node.type) {
    case 'Literal':
      return node.value ? 'no' : 'yes';
    case 'TemplateLiteral':
      return node.quasis.some(({ value }) => value.raw !== '') ? 'no' : 'unknown';
    case 'ObjectExpression':
    case 'NewExpression':
      return 'no';
    case 'Identifier':
      return node.name === 'undefined' ? 'yes' : 'unknown';
    case 'ChainExpression':
      return 'yes';
    case 'UnaryExpression':
      return node.operator === '!' ? 'yes' : 'unknown';
    case 'BinaryExpression':
      if (node.operator === '+') return isText(node.left) || isText(node.right) ? 'no' : 'unknown';
      return /^([<>]=?|[!=]==?|in|instanceof)$/.test(node.operator) ? 'yes' : 'unknown';
    case 'LogicalExpression':
      return node.operator === '&&' && of(node.left) !== 'no' ? 'yes' : of(node.right);
    case 'ConditionalExpression':
      return ofEither([of(node.consequent), of(node.alternate)]);
    case 'ParenthesizedExpression':
      return of(node.expression);
    case 'CallExpression':
      return ofCalling(node.callee, functions);
    default:
      return 'unknown';
  }
}

function isText(node: AnyNode): boolean {
  if (node.type === 'BinaryExpression') return node.operator === '+' && (isText(node.left) || isText(node.right));
  return node.type === 'Literal' && typeof node.value === 'string' && node.value !== '';
}
