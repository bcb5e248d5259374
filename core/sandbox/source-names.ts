/** The property names in a design's source. They tell a misspelt field from one that just hasn't been set yet. */

import type { AnyNode, MemberExpression, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';

export interface SourceNames {
  /** As in `x.name = …`. Updating it, as `+=` does, needs a first value, and so counts as reading. */
  assigned: Set<string>;
  /** Those of them whose object isn't `this`. */
  assignedOutsideMethods: Set<string>;
  read: Set<string>;
  /** The words of strings and object keys outside claims, from which a computed name can be made. */
  words: Set<string>;
  /** Whether there is any `x[key] = …` or `Object.assign`. */
  hasComputedWrites: boolean;
  /** How each member expression with a plain name is used. */
  uses: Map<AnyNode, 'read' | 'assigned'>;
}

export const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];

export function propertyName({ computed, property }: MemberExpression): string | undefined {
  return !computed && property.type === 'Identifier' ? property.name : undefined;
}

export function sourceNames(program: Program): SourceNames {
  const names: SourceNames = {
    assigned: new Set(),
    assignedOutsideMethods: new Set(),
    read: new Set(),
    words: new Set(),
    hasComputedWrites: false,
    uses: new Map(),
  };
  fullAncestor(program, (node, _, ancestors) => {
    if (node.type === 'MemberExpression') addMember(names, node, ancestors.at(-2)!);
    if (node.type === 'ObjectPattern') for (const property of node.properties) names.read.add(textOf(property));
    const words = wordsIn(textOf(node));
    if (words.length > 0 && !ancestors.some(isClaim)) for (const word of words) names.words.add(word);
  });
  return names;
}

function addMember(names: SourceNames, node: MemberExpression, parent: AnyNode): void {
  const name = propertyName(node);
  const isAssigned =
    parent.type === 'AssignmentExpression'
      ? parent.left === node && ['=', '??=', '||='].includes(parent.operator)
      : parent.type === 'ArrayPattern' || parent.type === 'ObjectPattern';
  if (name === 'assign' || (name === undefined && isAssigned)) names.hasComputedWrites = true;
  if (name === undefined) return;
  names[isAssigned ? 'assigned' : 'read'].add(name);
  if (isAssigned && node.object.type !== 'ThisExpression') names.assignedOutsideMethods.add(name);
  if (!('callee' in parent && parent.callee === node)) names.uses.set(node, isAssigned ? 'assigned' : 'read');
}

function textOf(node: AnyNode): string {
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value : '';
  if (node.type === 'TemplateElement') return node.value.cooked ?? '';
  if (node.type !== 'Property') return '';
  return node.key.type === 'Identifier' ? node.key.name : textOf(node.key);
}

function isClaim(node: AnyNode): boolean {
  if (node.type !== 'CallExpression') return false;
  const name = node.callee.type === 'MemberExpression' ? node.callee.object : node.callee;
  return name.type === 'Identifier' && name.name === 'claim';
}
