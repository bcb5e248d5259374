import { tokenizer } from 'acorn';

const designGlobals = ['participant', 'store', 'zookeeper', 'at', 'claim'];

/** An author may try to import a design's functions, which doesn't make them a module's own. */
const importOfGlobals = /\{[^{}]*\}\s*(?:from|=\s*require\()\s*(['"])zootrope(?:\/design)?\1/g;

/** Whether it calls one of a design's functions without defining or importing it, as no working module does. */
export function usesDesignGlobals(source: string): boolean {
  const tokens = tokensOf(source.replace(importOfGlobals, ''));
  const isCall = (at: number): boolean => tokens[at + 1] === '(' && !['function', '*'].includes(tokens[at - 1] ?? '');
  // A method's definition looks like a call too, but takes no literal.
  const takesLiteral = (at: number): boolean => /^['"`\d]/.test(tokens[at + 2] ?? '');
  return designGlobals.some((name) => {
    const uses = [...tokens.keys()].filter((at) => tokens[at] === name && !/^\??\.$/.test(tokens[at - 1] ?? ''));
    return uses.every(isCall) && uses.some(takesLiteral);
  });
}

/** Tokens and not a tree, since it may be TypeScript or have a syntax error. */
function tokensOf(source: string): string[] {
  const tokens: string[] = [];
  try {
    for (const { start, end } of tokenizer(source, { ecmaVersion: 'latest' })) tokens.push(source.slice(start, end));
  } catch {
    // The tokens so far decide. Node runs no part of a file that it can't parse.
  }
  return tokens;
}
