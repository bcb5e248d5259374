/** The statements that no run has begun, leaving out those that the author can't have meant to run. */

import type { AnyNode, IfStatement, Program } from 'acorn';
import { findNodeAt, full, fullAncestor } from 'acorn-walk';
import { formatFirst, formatList } from '../../text/sentence.ts';
import { isClaim, propertyName, textOf } from './source-names.ts';

const maxPlaces = 6;
const maxExcerpt = 30;

export interface CodeCoverage {
  code: string;
  program: Program;
  /** The offsets of the statements that have run. */
  ran: number[];
}

/** The rest of a block, from its first statement that never ran. */
interface Stretch {
  first: AnyNode;
  last: AnyNode;
  /** The statements before it in its block. */
  before: AnyNode[];
  /** From the program down to the node that holds it. */
  path: AnyNode[];
}

/** @param alarms the fields that a claim requires to stay unset. @returns a sentence, unless all has run. */
export function describeUnrun(coverage: CodeCoverage, alarms: readonly string[]): string[] {
  const places = stretchesMeantToRun(coverage)
    .filter((each) => !raisesAlarm(each, alarms))
    .sort((a, b) => a.first.start - b.first.start)
    .map((each) => placeOf(each, coverage.code));
  if (places.length === 0) return [];
  return [`Never ran: ${places.length > maxPlaces ? formatFirst(places, maxPlaces) : formatList(places)}.`];
}

/** @returns the faults that never ran, and the claims and assertions that didn't although no condition guards them. */
export function unreachedCalls(coverage: CodeCoverage): { name: 'fault' | 'claim' | 'assertion'; line: number }[] {
  const stretches = stretchesMeantToRun(coverage);
  const flags = flagsOf(coverage.program);
  const calls: ReturnType<typeof unreachedCalls> = [];
  fullAncestor(coverage.program, (node, _, ancestors) => {
    const name = nameOfCall(node);
    if (!name || !stretches.some((stretch) => contains(stretch, node))) return;
    if (isSwitchedOff({ first: node, last: node, before: [], path: ancestors.slice(0, -1) }, flags)) return;
    const isConditional = ancestors.some(({ type }) => ['IfStatement', 'CatchClause', 'SwitchCase'].includes(type));
    if (name === 'fault' || !isConditional) calls.push({ name, line: node.loc!.start.line });
  });
  return calls;
}

/** Whether a function that has begun reads or changes this property, other than in a claim. */
export function isUsedByCodeThatRan({ program, ran }: CodeCoverage, name: string): boolean {
  const hasBegun = (node: AnyNode): boolean => {
    const [first] = node.type.includes('Function') && 'body' in node ? blocksOf(node.body as AnyNode).flat() : [];
    return first === undefined || ran.includes(first.start);
  };
  let isUsed = false;
  fullAncestor(program, (node, _, ancestors) => {
    const names =
      node.type === 'ObjectPattern'
        ? node.properties.map(textOf)
        : [node.type === 'MemberExpression' ? propertyName(node) : node.type === 'Literal' && node.value];
    isUsed ||= names.includes(name) && !ancestors.some(isClaim) && ancestors.every(hasBegun);
  });
  return isUsed;
}

/** @returns the name of a function at the top level that no other code mentions. */
export function uncalledFunction(program: Program): string | undefined {
  const mentions: string[] = [];
  full(program, (node) => {
    if (node.type === 'Identifier') mentions.push(node.name);
  });
  const declared = program.body.flatMap((statement) => {
    if (statement.type === 'FunctionDeclaration') return statement.id.name;
    const variables = statement.type === 'VariableDeclaration' ? statement.declarations : [];
    return variables.flatMap(({ id, init }) =>
      id.type === 'Identifier' && init?.type.includes('Function') ? id.name : [],
    );
  });
  // The declaration is the first mention.
  return declared.find((name) => mentions.indexOf(name) === mentions.lastIndexOf(name));
}

/** Whether the code has a `catch` or an `onRestart`, which only a fault may lead to. */
export function handlesFaults(program: Program): boolean {
  return hasNode(
    program,
    (node) =>
      node.type === 'CatchClause' ||
      (node.type === 'MemberExpression' ? propertyName(node) === 'catch' : textOf(node) === 'onRestart'),
  );
}

export function hasAssertion(program: Program): boolean {
  return hasNode(program, (node) => nameOfCall(node) === 'assertion');
}

function hasNode(root: AnyNode, isWanted: (node: AnyNode) => boolean): boolean {
  return findNodeAt(root, undefined, undefined, (_, node) => isWanted(node)) !== undefined;
}

/** Whether some code never ran because the `await` before it never returned. */
export function hasSkippedCode(coverage: CodeCoverage): boolean {
  return stretchesMeantToRun(coverage).some(({ before }) => {
    const previous = before.at(-1);
    const has = (types: RegExp): boolean => hasNode(previous!, ({ type }) => types.test(type));
    return previous !== undefined && has(/^Await/) && !has(/^(Return|Throw|Break|Continue)/);
  });
}

function nameOfCall(node: AnyNode): 'fault' | 'claim' | 'assertion' | undefined {
  if (isClaim(node)) return 'claim';
  const callee = node.type === 'CallExpression' ? node.callee : undefined;
  if (callee?.type !== 'MemberExpression' || callee.object.type !== 'Identifier') return undefined;
  if (callee.object.name === 'fault') return 'fault';
  return callee.object.name === 'console' && propertyName(callee) === 'assert' ? 'assertion' : undefined;
}

function stretchesMeantToRun({ program, ran }: CodeCoverage): Stretch[] {
  const stretches = unrunStretches(program, new Set(ran));
  const flags = flagsOf(program);
  const off = stretches.filter((stretch) => isSwitchedOff(stretch, flags));
  const unused = usedOnlyIn(program, off);
  return stretches.filter((each) => !off.includes(each) && !unused.has(functionName(each)));
}

/** Only the outermost, and none in a claim. */
function unrunStretches(program: Program, ran: ReadonlySet<number>): Stretch[] {
  const stretches: Stretch[] = [];
  fullAncestor(program, (node, _, ancestors) => {
    for (const block of blocksOf(node)) {
      const index = block.findIndex(({ start }) => !ran.has(start));
      if (index < 0 || ancestors.some(isClaim)) continue;
      stretches.push({
        first: block[index]!,
        last: block.at(-1)!,
        before: block.slice(0, index),
        path: [...ancestors],
      });
    }
  });
  return stretches.filter((inner) => !stretches.some((outer) => outer !== inner && contains(outer, inner.first)));
}

const contains = ({ first, last }: Stretch, { start }: AnyNode): boolean => first.start <= start && start < last.end;

/** The lists of statements directly in a node. Those have markers, as in instrument.ts. */
function blocksOf(node: AnyNode): AnyNode[][] {
  const isMarked = ({ type }: AnyNode): boolean => type !== 'FunctionDeclaration' && type !== 'EmptyStatement';
  if (node.type === 'BlockStatement' || node.type === 'Program') return [node.body.filter(isMarked)];
  if (node.type === 'SwitchCase') return [node.consequent.filter(isMarked)];
  const isLoop = /^(While|For\w*)Statement$/.test(node.type) && 'body' in node;
  const bodies = node.type === 'IfStatement' ? [node.consequent, node.alternate] : isLoop ? [node.body as AnyNode] : [];
  return bodies.flatMap((body) => (body && body.type !== 'BlockStatement' && isMarked(body) ? [[body]] : []));
}

/** The top level's `const isFixed = true`, with which an author chooses between versions. */
function flagsOf({ body }: Program): Map<string, boolean> {
  const constants = body.flatMap((each) => (each.type === 'VariableDeclaration' ? each.declarations : []));
  return new Map(
    constants.flatMap(({ id, init }) =>
      id.type === 'Identifier' && init?.type === 'Literal' && typeof init.value === 'boolean'
        ? [[id.name, init.value]]
        : [],
    ),
  );
}

/** @returns undefined unless the flags decide it. */
function valueOf(test: AnyNode, flags: ReadonlyMap<string, boolean>): boolean | undefined {
  if (test.type === 'Identifier') return flags.get(test.name);
  if (test.type === 'ParenthesizedExpression') return valueOf(test.expression, flags);
  if (test.type === 'UnaryExpression' && test.operator === '!') {
    const value = valueOf(test.argument, flags);
    return value === undefined ? undefined : !value;
  }
  if (test.type !== 'LogicalExpression' || test.operator === '??') return undefined;
  const left = valueOf(test.left, flags);
  const right = valueOf(test.right, flags);
  const decisive = test.operator === '||';
  return left === decisive || right === decisive ? decisive : left === right ? left : undefined;
}

/** Whether the flags always take a branch of this `if` that ends in a `return` or the like. */
function leaves({ test, consequent, alternate }: IfStatement, flags: ReadonlyMap<string, boolean>): boolean {
  const value = valueOf(test, flags);
  const taken = value === undefined ? undefined : value ? consequent : alternate;
  const last = taken?.type === 'BlockStatement' ? taken.body.at(-1) : taken;
  return /^(Return|Throw|Break|Continue)/.test(last?.type ?? '');
}

function isSwitchedOff({ first, before, path }: Stretch, flags: ReadonlyMap<string, boolean>): boolean {
  if (before.some((each) => each.type === 'IfStatement' && leaves(each, flags))) return true;
  return path.some((node, depth) => {
    if (node.type !== 'IfStatement' && node.type !== 'ConditionalExpression') return false;
    const value = valueOf(node.test, flags);
    return value !== undefined && (path[depth + 1] ?? first) === (value ? node.alternate : node.consequent);
  });
}

/** @returns the names of the variables and methods that these stretches use, and no other code. */
function usedOnlyIn(program: Program, stretches: readonly Stretch[]): Set<string | undefined> {
  const inside = new Set<string>();
  const outside = new Set<string>();
  full(program, (node) => {
    const member = node.type === 'MemberExpression' ? (propertyName(node) ?? textOf(node.property)) : undefined;
    const name = node.type === 'Identifier' ? node.name : member;
    if (name !== undefined) (stretches.some((stretch) => contains(stretch, node)) ? inside : outside).add(name);
  });
  return new Set([...inside].filter((name) => !outside.has(name)));
}

/** @returns undefined unless it lies directly in a named function or a method. */
function functionName({ path }: Stretch): string | undefined {
  const owner = path.at(-2);
  const holder = path.at(-3);
  if (owner?.type === 'FunctionDeclaration') return owner.id?.name;
  if (!holder || !owner?.type.includes('Function')) return undefined;
  return holder.type === 'VariableDeclarator' && holder.id.type === 'Identifier' ? holder.id.name : textOf(holder);
}

/** In a correct design, `if (isStale) this.isOverwritten = true` never runs, and its claim says just that. */
function raisesAlarm({ first, last, before, path }: Stretch, alarms: readonly string[]): boolean {
  const holder = path.findLast(({ type }) => type !== 'BlockStatement');
  if (before.length > 0 || holder?.type !== 'IfStatement') return false;
  const names: string[] = [];
  full(holder, (node) => {
    if (node.type === 'MemberExpression' && first.start <= node.start && node.end <= last.end)
      names.push(propertyName(node) ?? '');
  });
  return names.some((name) => alarms.includes(name));
}

/** A stretch that begins in the middle of a line is quoted. */
function placeOf({ first, last }: Stretch, code: string): string {
  const { line, column } = first.loc!.start;
  const lastLine = last.loc!.end.line;
  const lines = line === lastLine ? `line ${line}` : `lines ${line}–${lastLine}`;
  if (code.slice(first.start - column, first.start).trim() === '') return lines;
  const text = code.slice(first.start, first.end).replace(/\s+/g, ' ').replace(/;$/, '');
  return `“${text.length > maxExcerpt ? `${text.slice(0, maxExcerpt).trimEnd()}…` : text}” in ${lines}`;
}
