/** The property names in a design's source. They tell a misspelt field from one that just hasn't been set yet. */

import type { AnyNode, MemberExpression, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { lineOf } from './wrap.ts';

export interface SourceNames {
  /** As in `x.name = …`. Updating it, as `+=` does, needs a first value, and so counts as reading. */
  assigned: Set<string>;
  /** Those of them whose object isn't `this`. */
  assignedOutsideMethods: Set<string>;
  read: Set<string>;
  /** Those that claims read, with their lines. */
  claimed: Map<string, number>;
  /** The keys of object literals, and the members of classes. */
  keys: Set<string>;
  /** The words of strings and object keys outside claims, from which a computed name can be made. */
  words: Set<string>;
  /** Whether there is any `x[key] = …` or `Object.assign`. */
  hasComputedWrites: boolean;
  /** How each member expression with a plain name is used. */
  uses: Map<AnyNode, 'read' | 'assigned'>;
}

export const wordsIn = (text: string): string[] => text.match(/\p{L}+/gu) ?? [];

export function propertyName({ computed, property }: MemberExpression): string | undefined {
  return !computed && property.type === 'Identifier' ? property.name : undefined;
}

export function sourceNames(program: Program): SourceNames {
  const names: SourceNames = {
    assigned: new Set(),
    assignedOutsideMethods: new Set(),
    read: new Set(),
    claimed: new Map(),
    keys: new Set(),
    words: new Set(),
    hasComputedWrites: false,
    uses: new Map(),
  };
  fullAncestor(program, (node, _, ancestors) => {
    if (node.type === 'MemberExpression') addMember(names, node, ancestors.at(-2)!);
    const destructured = node.type === 'ObjectPattern' ? node.properties.map(textOf) : [];
    for (const name of destructured) names.read.add(name);
    if ('key' in node) names.keys.add(textOf(node));
    if (ancestors.some(isClaim)) {
      const read = node.type === 'MemberExpression' && names.uses.has(node) ? [propertyName(node)!] : destructured;
      for (const name of read) names.claimed.set(name, lineOf(node));
      return;
    }
    // The code may change the case of a string, but hardly that of a key.
    const text = textOf(node);
    const forms = 'key' in node ? text : `${text} ${text.toLowerCase()} ${text.toUpperCase()}`;
    for (const word of wordsIn(forms)) names.words.add(word);
  });
  return names;
}

function addMember(names: SourceNames, node: MemberExpression, parent: AnyNode): void {
  const name = propertyName(node);
  const isAssigned = assigns(parent, node);
  if (name === 'assign' || (name === undefined && isAssigned)) names.hasComputedWrites = true;
  if (name === undefined) return;
  names[isAssigned ? 'assigned' : 'read'].add(name);
  if (isAssigned && node.object.type !== 'ThisExpression') names.assignedOutsideMethods.add(name);
  if (!('callee' in parent && parent.callee === node)) names.uses.set(node, isAssigned ? 'assigned' : 'read');
}

function assigns(parent: AnyNode, node: AnyNode): boolean {
  switch (parent.type) {
    case 'AssignmentExpression':
      return parent.left === node && ['=', '??=', '||='].includes(parent.operator);
    case 'AssignmentPattern':
    case 'ForInStatement':
    case 'ForOfStatement':
      return parent.left === node;
    default:
      return ['ArrayPattern', 'ObjectPattern', 'RestElement'].includes(parent.type);
  }
}

export function textOf(node: AnyNode): string {
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value : '';
  if (node.type === 'TemplateElement') return node.value.cooked ?? '';
  if (!('key' in node)) return '';
  return node.key.type === 'Identifier' ? node.key.name : textOf(node.key);
}

/** How often the code has this name as a property, a key or a text, other than in its claims. */
export function mentionsOutsideClaims(program: Program, name: string): number {
  let count = 0;
  fullAncestor(program, (node, _, ancestors) => {
    const mentioned = node.type === 'MemberExpression' ? propertyName(node) : textOf(node);
    if (mentioned === name && !ancestors.some(isClaim)) count++;
  });
  return count;
}

/** Whether the code changes this property only under an `if`, as a check that raises an alarm does. */
export function isSetOnlyUnderIf(program: Program, name: string): boolean {
  const isUnderIf: boolean[] = [];
  fullAncestor(program, (node, _, ancestors) => {
    const target = node.type === 'AssignmentExpression' ? node.left : node.type === 'UpdateExpression' && node.argument;
    if (!target || target.type !== 'MemberExpression' || propertyName(target) !== name) return;
    isUnderIf.push(
      ancestors.some((outer, depth) => outer.type === 'IfStatement' && outer.test !== ancestors[depth + 1]),
    );
  });
  return isUnderIf.length > 0 && isUnderIf.every(Boolean);
}

export function isClaim(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') return false;
  const name = node.callee.type === 'MemberExpression' ? node.callee.object : node.callee;
  return name.type === 'Identifier' && name.name === 'claim';
}
