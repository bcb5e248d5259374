/** Warns of code that is accepted, but has no effect in a design. */

import type { AnyNode, CallExpression, Program } from 'acorn';
import { full } from 'acorn-walk';
import { counted } from '../../text/count.ts';
import { propertyName } from './source-names.ts';
import { lineOf } from './wrap.ts';

export const unrefWarning =
  'unref() has no effect, since a participant stays up like a server. Clear the timer instead.';

/** The names that don't check their number of arguments themselves. */
const parameters = new Map(
  Object.entries({
    participant: ['name', '{ … }'],
    store: ['name', '{ … }'],
    zookeeper: ['name', '{ … }'],
    runUntil: ['time'],
    cases: ['{ … }'],
    sleep: ['time', 'label'],
    timeout: ['time', '() => …'],
    retry: ['{ … }', '() => …'],
    breaker: ['{ … }'],
    claim: ['text', '() => …'],
    'claim.always': ['text', '() => …'],
    'claim.bug': ['text', '() => …'],
    highlight: ['() => …'],
    'highlight.good': ['() => …'],
    'highlight.bad': ['() => …'],
    'fault.kill': ['who', '{ … }'],
    'fault.pause': ['who', 'time', 'label'],
    'fault.partition': ['who', 'other', 'time', 'label'],
    'fault.drop': ['from', 'to', '{ … }'],
    'fault.delay': ['from', 'to', 'time', '{ … }'],
    'fault.fail': ['from', 'to', '{ … }'],
    'fault.duplicate': ['from', 'to', 'time', '{ … }'],
    'fault.skew': ['who', 'time'],
    'fault.seed': ['number'],
    'fault.startAt': ['who', 'time', '{ … }'],
  }),
);

export function ignoredCode(program: Program): { line: number; message: string }[] {
  const calls: CallExpression[] = [];
  const declared = new Set<string>();
  const breakers = new Set<string>();
  full(program, (node) => {
    if (node.type === 'CallExpression') calls.push(node);
    if (
      node.type === 'VariableDeclarator' &&
      node.init?.type === 'CallExpression' &&
      pathOf(node.init.callee) === 'breaker'
    )
      breakers.add(pathOf(node.id));
    for (const name of namesDeclaredBy(node)) declared.add(pathOf(name));
  });

  function parametersOf(name: string): string[] | undefined {
    if (breakers.has(name) && !declared.has('breaker')) return ['() => …'];
    return declared.has(name.split('.')[0]!) ? undefined : parameters.get(name);
  }

  return calls.flatMap((call) => {
    const { callee, arguments: given } = call;
    const line = lineOf(call);
    if (
      callee.type === 'MemberExpression' &&
      propertyName(callee) === 'unref' &&
      given.length === 0 &&
      !declared.has('unref')
    )
      return { line, message: unrefWarning };
    const name = pathOf(callee);
    const taken = parametersOf(name);
    if (!taken || given.length <= taken.length) return [];
    const usage = `${name}(${taken.join(', ')})`;
    return { line, message: `${usage} takes ${counted(taken.length, 'arguments')}, and ignores the rest.` };
  });
}

/** @returns `name` or `name.member`; empty for any other expression. */
function pathOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name;
  if (node.type !== 'MemberExpression' || node.object.type !== 'Identifier') return '';
  return `${node.object.name}.${propertyName(node) ?? ''}`;
}

/** Regardless of scope, so a name of the author's own is never taken for ours. */
function namesDeclaredBy(node: AnyNode): AnyNode[] {
  if (node.type === 'AssignmentPattern') return [node.left];
  if (node.type === 'ObjectPattern') return node.properties.map((each) => ('value' in each ? each.value : each));
  if (node.type === 'MethodDefinition' || (node.type === 'Property' && node.method)) return [node.key];
  return [...('id' in node && node.id ? [node.id] : []), ...('params' in node ? node.params : [])];
}
