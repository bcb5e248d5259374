/**
 * Adds markers to a reader's code, which core/guest/markers.ts implements. It adds no line break, so every line keeps its number.
 *
 *   $$.line(3, 57)             a statement in line 3, at offset 57, begins
 *   $$.resume(3, await …)      line 3 goes on
 *   f(a, $$.call(3, 'f', b))   line 3 calls `f`, whichever lines its arguments have run
 *   if ($$.condition(…))       the code makes a decision
 *   $$.caught(error)           a `catch` is about to get this error
 *   $$.thrown(error)           it leaves an async function or meets a `finally`, so it may get lost
 *   $$.discard(f())            nobody keeps this value, so a rejection would be unhandled
 *   $$.discarding(callback)    nobody keeps what this callback returns
 */

import {
  getLineInfo,
  parse,
  type AnyNode,
  type CallExpression,
  type Function as FunctionNode,
  type Node,
  type Program,
} from 'acorn';
import { full } from 'acorn-walk';
import { designLimits } from '../../machines/program/design-protocol.ts';
import { programLimits } from '../../machines/program/protocol.ts';
import { formatCount } from '../../text/count.ts';
import type { ProgramSource } from '../../trace/record.ts';
import { accessorCopies } from './accessor-copies.ts';
import { designWraps } from './design-wraps.ts';
import { ProgramError } from './program-error.ts';
import { syntaxMessage, type ParseFailure } from './syntax-message.ts';
import { lineOf, type Wrap } from './wrap.ts';

export type ProgramKind = 'exercise' | 'design';

/** @throws {ProgramError} if the code is too long, doesn't parse, or uses what the sandbox lacks. */
export function instrument(source: string, part: keyof ProgramSource, kind: ProgramKind = 'exercise'): string {
  checkLength(source, part, kind);
  const program = parseProgram(source, part, kind);
  const extraWraps = kind === 'design' ? designWraps(program) : undefined;
  const accessors = kind === 'design' ? accessorCopies(program) : undefined;
  const opening = new Map<number, string>();
  const closing = new Map<number, string>();
  // Children are visited first, so a later wrap goes around the earlier ones.
  full(program, (node) => {
    const refusal = refusalOf(node, kind);
    if (refusal !== undefined) throw new ProgramError(refusal, part, lineOf(node));
    const wraps = [...(accessors?.wrapsOf(node) ?? []), ...wrapsOf(node, source, kind), ...(extraWraps?.(node) ?? [])];
    for (const [{ start, end }, before, after] of wraps) {
      opening.set(start, before + (opening.get(start) ?? ''));
      closing.set(end, (closing.get(end) ?? '') + after);
    }
  });
  const markersAt = (index: number) => (closing.get(index) ?? '') + (opening.get(index) ?? '');
  const pieces = Array.from({ length: source.length + 1 }, (_, index) => markersAt(index) + source.charAt(index));
  const textOf = ({ start, end }: Node): string => pieces.slice(start, end).join('') + (closing.get(end) ?? '');
  return accessors?.addTo(pieces.join(''), textOf) ?? pieces.join('');
}

/** @throws {ProgramError} */
export function checkLength(source: string, part: keyof ProgramSource, kind: ProgramKind): void {
  const { characters } = kind === 'design' ? designLimits : programLimits;
  if (source.length > characters)
    throw new ProgramError(`The code is too long: the limit is ${formatCount(characters)} characters.`, part);
}

const noImports = (kind: ProgramKind): string => `There is nothing to import: the ${kind}’s calls are already defined.`;

const noTypes = 'This looks like TypeScript. Exercises are plain JavaScript, so remove the types.';
const typeName = /(?:string|number|boolean|void|any|unknown|never|object|[A-Z][a-z]\w*|T)\b(?![.(])/.source;
const typeArguments = new RegExp(String.raw`<${typeName}[\w\s,|<>[\]]*>\(`);

/** Matches a line in which `§` marks where the parser gave up. */
const typeSyntax = new RegExp(
  [
    String.raw`§\??\s*:\s*(?:${typeName}|\(.*=>|\{ *\w+\??: *${typeName})`,
    /(?:const|let|var) \w+ ?§:|§ ?(?:as|satisfies|implements) |[\w)\]]§!/.source,
    /§(?:interface|enum|private|public) \w|\b(?:type|declare|abstract|private|public|protected|readonly) §\w/.source,
  ].join('|'),
);

/** @throws {ProgramError} */
export function parseProgram(source: string, part: keyof ProgramSource, kind: ProgramKind): Program {
  const parsed = tryParse(source, part);
  if ('body' in parsed) return parsed;
  throw syntaxError(source, parsed, part, kind);
}

export function tryParse(source: string, part: keyof ProgramSource): Program | ParseFailure {
  try {
    return parse(source, {
      ecmaVersion: 2025,
      strict: true,
      locations: true,
      preserveParens: true,
      allowHashBang: false,
      allowReturnOutsideFunction: true,
      allowAwaitOutsideFunction: part === 'code',
    });
  } catch (error) {
    const { message, pos = 0 } = error as Partial<ParseFailure> & Error;
    return { message, pos };
  }
}

export function syntaxError(
  source: string,
  failure: ParseFailure,
  part: keyof ProgramSource,
  kind: ProgramKind,
): ProgramError {
  const { line, column } = getLineInfo(source, Math.min(failure.pos, source.trimEnd().length));
  const text = source.split('\n')[line - 1] ?? '';
  const marked = `${text.slice(0, column)}§${text.slice(column)}`;
  const error = (message: string): ProgramError => new ProgramError(message, part, line);
  if (/^\s*(await\s+)?using\s/.test(text)) return error('“using” isn’t supported here. Use try and finally.');
  if (/^\s*import\b/.test(text)) return error(noImports(kind));
  if (/^\s*export\b/.test(text)) return error('Nothing needs exporting. Remove “export”.');
  if (kind === 'exercise' && (typeSyntax.test(marked) || typeArguments.test(text))) return error(noTypes);
  if (part === 'code' && /\bawait\s+§[\w$]/.test(marked))
    return error('SyntaxError: await needs an async function. Put async before the function or method.');
  return error(syntaxMessage(source, failure));
}

function refusalOf(node: AnyNode, kind: ProgramKind): string | undefined {
  if (node.type === 'Identifier' && node.name === '$$') return 'The name $$ is reserved. Choose another.';
  return node.type === 'ImportExpression' ? noImports(kind) : undefined;
}

const lineMarker = (node: Node): string => `$$.line(${lineOf(node)},${node.start})`;
const asBlock = (node: Node): Wrap => [node, `{${lineMarker(node)};`, '}'];
const asExpression = (node: Node): Wrap => [node, `(${lineMarker(node)},`, ')'];
const discarded = (node: Node): Wrap => [node, ' $$.discard(', ')'];
const discarding = (node?: Node): Wrap[] =>
  node && node.type !== 'SpreadElement' ? [[node, '$$.discarding(', ')']] : [];

function wrapsOf(node: AnyNode, source: string, kind: ProgramKind): Wrap[] {
  switch (node.type) {
    case 'Program':
    case 'BlockStatement':
    case 'StaticBlock':
      return statementWraps(node.body);
    case 'SwitchCase':
      return statementWraps(node.consequent);
    case 'IfStatement':
      return [[node.test, '$$.condition((', '))'], ...branchWraps(node.consequent), ...branchWraps(node.alternate)];
    // A loop's body counts as a line even when it is empty.
    case 'WhileStatement':
    case 'DoWhileStatement':
    case 'ForStatement':
      return [asBlock(node.body), ...(node.test ? [asExpression(node.test)] : [])];
    case 'ForInStatement':
    case 'ForOfStatement':
      return [asBlock(node.body)];
    case 'TryStatement':
      return [[node.block, '{try', `catch(e){throw $$.${node.handler ? 'caught' : 'thrown'}(e)}}`]];
    case 'ArrowFunctionExpression':
    case 'FunctionDeclaration':
    case 'FunctionExpression':
      return [...(node.expression ? [asExpression(node.body)] : []), ...(node.async ? asyncWraps(node, source) : [])];
    case 'AwaitExpression':
      return [[node, `$$.resume(${lineOf(node)},`, ')']];
    case 'ExpressionStatement':
      return /^(Call|Chain|New|Logical|Conditional)Expression$/.test(node.expression.type)
        ? [discarded(node.expression)]
        : [];
    // `new Promise<string>(…)` parses as two comparisons, and would fail with a puzzling message.
    case 'BinaryExpression':
      return kind === 'exercise' && node.operator === '<' && source.slice(node.left.end).search(typeArguments) === 0
        ? [[node, `((()=>{throw new SyntaxError('${noTypes}')})(),`, ')']]
        : [];
    case 'UnaryExpression':
      return node.operator === 'void' ? [discarded(node.argument)] : [];
    case 'NewExpression':
      return node.callee.type === 'Identifier' && node.callee.name === 'Promise' ? discarding(node.arguments[0]) : [];
    case 'CallExpression':
      return callWraps(node, source);
    default:
      return [];
  }
}

function asyncWraps({ body }: FunctionNode, source: string): Wrap[] {
  const handler = 'catch(e){throw $$.thrown(e)}}';
  if (body.type !== 'BlockStatement') return [[body, '{try{return', `}${handler}`]];
  // A function's body may declare a function's name twice, but a `try` block may not.
  const names = body.body.flatMap((node) => (node.type === 'FunctionDeclaration' ? node.id.name : []));
  const mayClash = new Set(names).size < names.length || (names.length > 0 && /\bvar\b/.test(source));
  return mayClash ? [] : [[body, '{try', handler]];
}

function branchWraps(branch?: Node | null): Wrap[] {
  return branch && branch.type !== 'BlockStatement' ? [asBlock(branch)] : [];
}

function statementWraps(statements: readonly Node[]): Wrap[] {
  return statements
    .filter(({ type }) => type !== 'FunctionDeclaration' && type !== 'EmptyStatement')
    .map((statement) => [statement, `;${lineMarker(statement)};`, '']);
}

function callWraps({ callee, arguments: given, end }: CallExpression, source: string): Wrap[] {
  const name = /[\w$]*(\.[\w$]+)?$/.exec(source.slice(callee.start, callee.end).slice(-60))![0] || 'this';
  const marker = `$$.call(${callee.loc!.end.line},'${name}',`;
  const last = given.at(-1);
  if (!last) return [[{ start: end - 1, end: end - 1 }, `...${marker}[])`, '']];
  return [
    ...(name.endsWith('.forEach') ? discarding(given[0]) : []),
    [last.type === 'SpreadElement' ? last.argument : last, marker, ')'],
  ];
}
