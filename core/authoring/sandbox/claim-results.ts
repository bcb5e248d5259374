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
  const answers = new Set(tests.map((test) => ofCalling(test, definitionsIn(program))));
  return answers.size === 1 ? [...answers][0]! : 'unknown';
}

/** By a variable's name, all that is assigned to it. */
type Definitions = ReadonlyMap<string, readonly AnyNode[]>;

/** Leaves out the functions inside it, which have variables of their own. */
function definitionsIn(body: AnyNode): Definitions {
  const definitions = new Map<string, AnyNode[]>();
  function define(target: AnyNode | null | undefined, value: AnyNode | null | undefined): void {
    if (target?.type === 'Identifier' && value)
      definitions.set(target.name, [...(definitions.get(target.name) ?? []), value]);
  }
  recursive(body, undefined, {
    Function: (node) => define(node.id, node as AnyNode),
    VariableDeclarator: ({ id, init }) => define(id, init),
    AssignmentExpression: (node) => define(node.left, node.operator === '=' ? node.right : node),
  });
  return definitions;
}

/** Follows a name to its definitions, but not twice, since one may refer to itself. */
function ofName(name: string, definitions: Definitions, of: typeof ofValue): CanBeFalse {
  const others = new Map([...definitions].filter(([other]) => other !== name));
  return ofEither(definitions.get(name)?.map((value) => of(value, others)) ?? ['unknown']);
}

function ofCalling(callee: AnyNode, definitions: Definitions): CanBeFalse {
  if ('params' in callee) return ofFunction(callee, definitions);
  if (callee.type === 'MemberExpression') return lookups.includes(propertyName(callee) ?? '') ? 'yes' : 'unknown';
  return callee.type === 'Identifier' ? ofName(callee.name, definitions, ofCalling) : 'unknown';
}

function ofFunction({ body }: FunctionNode, outer: Definitions): CanBeFalse {
  if (body.type !== 'BlockStatement') return ofValue(body, outer);
  const definitions = new Map([...outer, ...definitionsIn(body)]);
  const last = body.body.at(-1);
  const mayFallThrough = last?.type === 'IfStatement' ? !last.alternate : /^(For|While)/.test(last?.type ?? '');
  const answers: CanBeFalse[] = mayFallThrough ? ['yes'] : [];
  recursive(body, undefined, {
    Function() {},
    ReturnStatement: ({ argument }) => void answers.push(argument ? ofValue(argument, definitions) : 'yes'),
  });
  return ofEither(answers);
}

function ofEither(answers: readonly CanBeFalse[]): CanBeFalse {
  return answers.includes('yes') ? 'yes' : answers.includes('unknown') ? 'unknown' : 'no';
}

function ofValue(node: AnyNode, definitions: Definitions): CanBeFalse {
  const of = (part: AnyNode): CanBeFalse => ofValue(part, definitions);
  switch (node.type) {
    case 'Literal':
      return node.value ? 'no' : 'yes';
    case 'TemplateLiteral':
      return node.quasis.some(({ value }) => value.raw !== '') ? 'no' : 'unknown';
    case 'ObjectExpression':
    case 'NewExpression':
      return 'no';
    case 'Identifier':
      return node.name === 'undefined' ? 'yes' : ofName(node.name, definitions, ofValue);
    case 'ChainExpression':
      return 'yes';
    case 'UnaryExpression':
      return node.operator === '!' ? 'yes' : 'unknown';
    case 'BinaryExpression':
      if (node.operator === '+') return isText(node.left) || isText(node.right) ? 'no' : 'unknown';
      // A comparison, or a difference that can be 0.
      return /^([<>]=?|[!=]==?|in|instanceof|[-%])$/.test(node.operator) ? 'yes' : 'unknown';
    case 'LogicalExpression':
      return node.operator === '&&' && of(node.left) !== 'no' ? 'yes' : of(node.right);
    case 'ConditionalExpression':
      return ofEither([of(node.consequent), of(node.alternate)]);
    case 'ParenthesizedExpression':
      return of(node.expression);
    case 'CallExpression':
      return ofCalling(node.callee, definitions);
    default:
      return 'unknown';
  }
}

function isText(node: AnyNode): boolean {
  if (node.type === 'BinaryExpression') return node.operator === '+' && (isText(node.left) || isText(node.right));
  return node.type === 'Literal' && typeof node.value === 'string' && node.value !== '';
}
