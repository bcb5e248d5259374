/**
 * The markers that only a design gets, which core/guest/design/design-markers.ts implements.
 *
 *   $$.enter($$.suspend(3), await …)       line 3 waits, and goes on in the same scope
 *   $$.variable(3, 'n', false, () => n)    a variable that functions can reach
 *   if ($$.tested(f(), true))              a value that shouldn't be a promise
 *   $$.unassigned(x, 'n', false).n         reads a name that no line assigns
 *   $$.unread(x, 'n').n = …                assigns a name that no line reads
 *   $$.left(a) < $$.right(b)               a comparison that may decide a claim
 *   $$.intended(new TypeError())           the author's own error, which is no mistake
 */

import type { AnyNode, MemberExpression, Node, Pattern, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { editDistance } from '../../text/did-you-mean.ts';
import { namesOf } from './declarations.ts';
import { ProgramError } from './program-error.ts';
import { isClaim, propertyName, sourceNames, textOf, wordsIn, type SourceNames } from './source-names.ts';
import { lineOf, type Wrap } from './wrap.ts';

const isFunction = ({ type }: Node): boolean => type.includes('Function');

/** @returns the wraps of a node. @throws {ProgramError} for what a design can't have. */
export function designWraps(program: Program): (node: AnyNode) => Wrap[] {
  const names = sourceNames(program);
  const withFunctions = new Set<Node>();
  const constructors = new Set<Node>();
  const results = new Set<string>();
  const inClaims = new Set<Node>();
  let hasClock = false;
  fullAncestor(program, (node, _, ancestors) => {
    const refusal = refusalOf(node, ancestors) ?? misspeltHook(node, names);
    if (refusal !== undefined) throw new ProgramError(refusal, 'code', lineOf(node));
    if (ancestors.some(isClaim)) inClaims.add(node);
    if (node.type === 'Identifier' && ['Date', 'performance'].includes(node.name)) hasClock = true;
    if (isFunction(node)) for (const outer of ancestors.slice(0, -1)) withFunctions.add(outer);
    // A marker in `new a.b.C()` would become the constructor.
    if (ancestors.some((outer) => outer.type === 'NewExpression' && outer.callee.start === node.start))
      constructors.add(node);
    if (node.type === 'VariableDeclaration' && node.kind === 'const')
      for (const { id, init } of node.declarations)
        if (id.type === 'Identifier' && init && isNewResult(init)) results.add(id.name);
  });
  return (node) => [
    ...scopeWraps(node),
    ...testedIn(node).flatMap((tested) => testedWraps(tested, results)),
    ...errorWraps(node),
    // A claim may compare the clock in any function that it calls.
    ...(hasClock || inClaims.has(node) ? comparisonWraps(node) : []),
    ...(withFunctions.has(node) ? variableWraps(node) : []),
    ...(node.type === 'MemberExpression' && !constructors.has(node) ? memberWraps(node, names) : []),
  ];
}

function refusalOf(node: AnyNode, ancestors: readonly Node[]): string | undefined {
  const isAction = node.type === 'AwaitExpression' || node.type === 'ReturnStatement';
  if (isAction && !ancestors.some(isFunction))
    return 'The top level only declares. Put this in at(time, who, async () => { … }).';
  if (node.type === 'ThisExpression' && !ancestors.some(({ type }) => /^(Function|Class)/.test(type)))
    return 'An arrow function has no "this". Write a method, name() { … }, or in at() write (me) => me.field.';
  if (node.type === 'PropertyDefinition' && node.key.type === 'PrivateIdentifier')
    return 'Claims and restarts can’t see a private field. Use an ordinary one.';
  return undefined;
}

/** Nothing would call such a method, so the recovery would go untested. */
function misspeltHook(node: AnyNode, { read }: SourceNames): string | undefined {
  const isMethod = (node.type === 'Property' || node.type === 'MethodDefinition') && isFunction(node.value);
  const name = isMethod ? textOf(node) : '';
  if (name === 'onRestart' || !/^on/i.test(name) || read.has(name)) return undefined;
  const isClose = editDistance(name.toLowerCase(), 'onrestart') <= 2 || /^on(Recover|Reboot|Crash)/.test(name);
  return isClose ? `Nothing calls "${name}". The method that runs after a crash is onRestart().` : undefined;
}

function errorWraps(node: AnyNode): Wrap[] {
  const isError =
    node.type === 'NewExpression' && node.callee.type === 'Identifier' && node.callee.name.endsWith('Error');
  return isError ? [[node, ' $$.intended(', ')']] : [];
}

function comparisonWraps(node: AnyNode): Wrap[] {
  if (node.type !== 'BinaryExpression' || !/^([<>]=?|[!=]==?)$/.test(node.operator)) return [];
  const hasNoGap = (side: AnyNode): boolean => side.type === 'Literal' && typeof side.value !== 'number';
  if (hasNoGap(node.left) || hasNoGap(node.right)) return [];
  return [
    [node.left, ' $$.left(', ')'],
    [node.right, ' $$.right(', `,${/^[!=]/.test(node.operator)})`],
  ];
}

function scopeWraps(node: AnyNode): Wrap[] {
  if (node.type === 'AwaitExpression') return [[node, `$$.enter($$.suspend(${lineOf(node)}),`, ')']];
  if (node.type !== 'TryStatement') return [];
  // An `await` that throws skips its marker.
  const blocks = [node.block, ...(node.handler && node.finalizer ? [node.handler.body] : [])];
  return blocks.map((block) => [block, '{const $$scope=$$.scope();try', 'catch(e){throw $$.enter($$scope,e)}}']);
}

function testedIn(node: AnyNode): AnyNode[] {
  if ('test' in node) return node.test ? [node.test] : [];
  if (node.type === 'UnaryExpression' && node.operator === '!') return [node.argument];
  if (node.type === 'LogicalExpression') return [node.left];
  return node.type === 'BinaryExpression' && /^[!=]=/.test(node.operator) ? [node.left, node.right] : [];
}

/** Whether it is a call, other than one that looks into a collection. */
function isNewResult(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') return false;
  const method = node.callee.type === 'MemberExpression' ? propertyName(node.callee) : undefined;
  return !['get', 'at', 'find', 'pop', 'shift'].includes(method ?? '');
}

/** @param results the constants that hold the result of a call. */
function testedWraps(node: AnyNode, results: ReadonlySet<string>): Wrap[] {
  if (!['ParenthesizedExpression', 'LogicalExpression', 'Identifier', 'CallExpression'].includes(node.type)) return [];
  const last = node.type === 'LogicalExpression' && node.operator === '&&' ? node.right : node;
  return [[node, ' $$.tested(', `,${last.type === 'Identifier' ? results.has(last.name) : isNewResult(last)})`]];
}

function variableWraps(node: AnyNode): Wrap[] {
  if (node.type === 'Program' || node.type === 'BlockStatement')
    return node.body.flatMap((statement): Wrap[] => {
      if (statement.type === 'ClassDeclaration' || statement.type === 'FunctionDeclaration')
        return [[statement, '', `;${variableMarkers([statement.id], true)};`]];
      if (statement.type !== 'VariableDeclaration') return [];
      const patterns = statement.declarations.map(({ id }) => id);
      return [[statement, '', `;${variableMarkers(patterns, statement.kind === 'const')};`]];
    });
  if (node.type === 'ForStatement' && node.init?.type === 'VariableDeclaration') {
    const patterns = node.init.declarations.map(({ id }) => id);
    return [[node.body, `{${variableMarkers(patterns, false)};`, '}']];
  }
  if (!('params' in node) || node.async) return [];
  const markers = variableMarkers(node.params, false);
  if (markers === '') return [];
  if (node.body.type !== 'BlockStatement') return [[node.body, `(${markers},`, ')']];
  return node.body.body.slice(0, 1).map((first) => [first, `${markers};`, '']);
}

function variableMarkers(patterns: readonly Pattern[], isConstant: boolean): string {
  return patterns
    .flatMap((pattern) =>
      namesOf(pattern).map((name) => `$$.variable(${lineOf(pattern)},'${name}',${isConstant},()=>${name})`),
    )
    .join();
}

function memberWraps(node: MemberExpression, names: SourceNames): Wrap[] {
  const use = names.uses.get(node);
  const name = propertyName(node) ?? '';
  if (!use || node.object.type === 'Super' || isOptional(node.object)) return [];
  if (use === 'assigned') return names.read.has(name) ? [] : [[node.object, ' $$.unread(', `,'${name}')`]];
  const mayBeComputed = names.hasComputedWrites && wordsIn(name).every((word) => names.words.has(word));
  return names.assigned.has(name) ? [] : [[node.object, ' $$.unassigned(', `,'${name}',${mayBeComputed})`]];
}

/** A marker in the middle of `a?.b.c` would end its short circuit. */
function isOptional(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isOptional(node.object);
  return node.type === 'CallExpression' && (node.optional || isOptional(node.callee));
}
