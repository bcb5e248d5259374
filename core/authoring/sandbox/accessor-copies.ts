/**
 * Lets any process recreate the getters and setters of an object literal, which core/guest/design/accessors.ts needs for
 * claims and restarts. Their code is repeated after the last line, in a factory that takes the variables they capture.
 *
 *   $$.withAccessors(0, () => [max], { n: 0, get left() { return max - this.n; } })
 *   (max) => $$.withAccessors(0, () => [max], { get left() { return max - this.n; } })
 */

import type { AnyNode, Node, ObjectExpression, Program } from 'acorn';
import { full, fullAncestor } from 'acorn-walk';
import { declaredIn, namesOf } from './declarations.ts';
import type { Wrap } from './wrap.ts';

interface AccessorCopies {
  wrapsOf(node: Node): Wrap[];
  /** @param textOf gives a node's code with its markers. */
  addTo(code: string, textOf: (node: Node) => string): string;
}

/** @returns undefined if no literal has a getter. */
export function accessorCopies(program: Program): AccessorCopies | undefined {
  const literals = new Map<Node, { opening: string; captured: string; accessors: Node[] }>();
  fullAncestor(program, (node, _, ancestors) => {
    const accessors = node.type === 'ObjectExpression' ? copyableAccessors(node) : [];
    if (accessors.length === 0) return;
    const visible = new Set(ancestors.flatMap(variablesOf));
    const used = accessors.flatMap(nodesIn).flatMap((each) => (each.type === 'Identifier' ? each.name : []));
    const captured = [...new Set(used)].filter((name) => visible.has(name)).join();
    literals.set(node, { opening: ` $$.withAccessors(${literals.size},()=>[${captured}],`, captured, accessors });
  });
  if (literals.size === 0) return undefined;
  return {
    wrapsOf: (node) => (literals.has(node) ? [[node, literals.get(node)!.opening, ')']] : []),
    addTo(code, textOf) {
      const factories = [...literals.values()].map(
        ({ opening, captured, accessors }) => `(${captured})=>${opening}{${accessors.map(textOf).join()}})`,
      );
      return `$$.declareAccessors($$factories());${code}\n;function $$factories(){return [${factories.join()}]}`;
    },
  };
}

function nodesIn(root: Node): AnyNode[] {
  const nodes: AnyNode[] = [];
  full(root, (node) => nodes.push(node));
  return nodes;
}

/** A computed key or `super` would mean something else in a factory. */
function copyableAccessors({ properties }: ObjectExpression): Node[] {
  const accessors = properties.filter((each) => each.type === 'Property').filter(({ kind }) => kind !== 'init');
  const isBound = accessors.some((each) => each.computed || nodesIn(each).some(({ type }) => type === 'Super'));
  return isBound ? [] : accessors;
}

/** The variables that a node declares for the code inside it. A factory sees the top level's functions by itself. */
function variablesOf(node: AnyNode): string[] {
  if (node.type !== 'Program') return declaredIn(node);
  return node.body
    .flatMap((each) => (each.type === 'VariableDeclaration' ? each.declarations : []))
    .flatMap(({ id, init }) => (/Function|Class/.test(init?.type ?? '') ? [] : namesOf(id)));
}
