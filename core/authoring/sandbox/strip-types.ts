/** Sucrase is large, so import this module only when it is needed. */
import { tokenizer } from 'acorn';
import { transform } from 'sucrase';
import { ProgramError } from './program-error.ts';
import type { ParseFailure } from './syntax-message.ts';

const namespace = /^\s*(?:export\s+)?(?:namespace|module)\s+[\w$.]+\s*(?:\{|$)/;
/** `export {}` only makes a file a module, and `import {} from …` is what remains of `import { type A } from …`. */
const emptyClause = /^[ \t]*(?:export\s*\{\s*\}|import\s*\{\s*\}\s*from\s*(['"]).*?\1)/gm;

/**
 * Removes types, and compiles enums and parameter properties. Every line keeps its number.
 *
 * @throws {ProgramError} for a namespace.
 */
export function stripTypes(source: string): string | ParseFailure {
  const code = transformed(source);
  // Sucrase lets a string run on into later lines, and so notices a missing quote too late.
  if (typeof code !== 'string') return lexicalFailure(source, code.pos) ?? code;
  refuseNamespace(source, code);
  return withLeadingSemicolons(source, code).replace(emptyClause, (clause) => clause.replace(/.+/g, ''));
}

function transformed(source: string): string | ParseFailure {
  try {
    return transform(source, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true }).code;
  } catch (error) {
    const { message, pos = 0 } = error as Partial<ParseFailure> & Error;
    return failureInArrow(source, pos) ?? { message, pos };
  }
}

/** After an error in an arrow function's body, Sucrase backtracks and blames its head. The body alone gives the real place. */
function failureInArrow(source: string, pos: number): ParseFailure | undefined {
  const before = source.slice(0, pos).trimEnd();
  // It stops after the parameters, or after the first type parameter.
  const toArrow = before.endsWith(')') ? /^(?::[^=]*)?=>/ : /^(?:,|extends\b)[^]*?=>(?=\s*\{|[^=\n]*\n)/;
  const [arrow] = toArrow.exec(source.slice(pos)) ?? [];
  if (arrow === undefined || !/(?:\)|<\w+)$/.test(before)) return undefined;
  const failure = transformed('_=>'.padStart(pos + arrow.length) + source.slice(pos + arrow.length));
  return typeof failure === 'string' ? undefined : failure;
}

/** In code without semicolons, the one in `;[a, b].forEach(…)` would be removed with a type in the line above. */
function withLeadingSemicolons(source: string, code: string): string {
  const written = source.split('\n');
  const isLost = (text: string, at: number): boolean => /^\s*;[[(`]/.test(written[at]!) && /^\s*[[(`]/.test(text);
  return code
    .split('\n')
    .map((text, at) => (isLost(text, at) ? `;${text}` : text))
    .join('\n');
}

/** Sucrase drops a namespace in silence, with any code in it. */
function refuseNamespace(source: string, code: string): void {
  const kept = code.split('\n');
  const index = source.split('\n').findIndex((text, at) => namespace.test(text) && !namespace.test(kept[at]!));
  if (index !== -1)
    throw new ProgramError('A design can’t have a namespace. Move its contents to the top level.', 'code', index + 1);
}

function lexicalFailure(source: string, upTo: number): ParseFailure | undefined {
  try {
    for (const { start } of tokenizer(source, { ecmaVersion: 'latest' })) if (start > upTo) break;
    return undefined;
  } catch (error) {
    return error as ParseFailure;
  }
}
