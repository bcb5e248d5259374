/** Which names a piece of code takes from outside. The code may be TypeScript, incomplete or wrong. */

import { parse, type AnyNode, type Program } from 'acorn';
import { parse as parseLoosely } from 'acorn-loose';
import { fullAncestor } from 'acorn-walk';
import { declaredIn } from './declarations.ts';

export interface GlobalUses {
  /** The names that it reads, but neither declares nor imports from another package than Zootrope. */
  read: Set<string>;
  /** Those of them that it calls, as in `claim(…)` or `claim.always(…)`. */
  called: Set<string>;
  /** Whether it imports, exports or requires anything. */
  isModule: boolean;
}

/** @throws {RangeError} if the code is nested too deeply. */
export function globalUses(code: string): GlobalUses {
  const program = parseTolerantly(code);
  const imported = new Set(program.body.flatMap(foreignImports));
  const declared = new Map<AnyNode, Set<string>>();
  const read = new Set<string>();
  const called = new Set<string>();
  const declares = (scope: AnyNode, name: string): boolean => {
    if (!declared.has(scope)) declared.set(scope, new Set(declaredIn(scope)));
    return declared.get(scope)!.has(name);
  };
  fullAncestor(program, (node, _, ancestors) => {
    if (node.type !== 'Identifier' || imported.has(node.name)) return;
    if (ancestors.some((scope) => declares(scope, node.name))) return;
    read.add(node.name);
    if (isCalled(ancestors)) called.add(node.name);
  });
  return {
    read,
    called,
    isModule: called.has('require') || program.body.some(({ type }) => /^(Im|Ex)port/.test(type)),
  };
}

/** The loose parser guesses from indentation, and so can misread valid code. */
function parseTolerantly(code: string): Program {
  const options = { ecmaVersion: 'latest', sourceType: 'module', allowReturnOutsideFunction: true } as const;
  try {
    return parse(code, options);
  } catch {
    return parseLoosely(code, options);
  }
}

function foreignImports(node: AnyNode): string[] {
  if (node.type !== 'ImportDeclaration' || String(node.source.value).startsWith('zootrope')) return [];
  return node.specifiers.map(({ local }) => local.name);
}

/** @param path from the program to a name. */
function isCalled(path: readonly AnyNode[]): boolean {
  const [parent, node] = path.slice(-2);
  if (parent?.type === 'MemberExpression' && parent.object === node) return isCalled(path.slice(0, -1));
  // Type arguments, as in `participant<Till>(…)`, parse as comparisons.
  if (parent?.type === 'BinaryExpression') return parent.operator === '<' && parent.left === node;
  return parent?.type === 'CallExpression' && parent.callee === node;
}
