/** Reads a machine into boxes and arrows. It may come from another copy of XState. */
import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';
import type { Diagram, DiagramArrow, DiagramState } from '../../pictures/statechart/diagram.ts';
import { nodesOf } from '../../kernel/xstate.ts';

export interface DiagramLabels {
  state: (node: AnyStateNode) => Pick<DiagramState, 'details' | 'tone'>;
  /** @param rivals the state's transitions for the same event. @returns undefined to leave the transition out. */
  transition: (transition: AnyTransitionDefinition, rivals: readonly AnyTransitionDefinition[]) => string | undefined;
}

export function diagramOf(root: AnyStateNode, name: string, words: DiagramLabels): Diagram {
  const ids = new Map(nodesOf(root).map((node, index) => [node, `s${index}`]));
  const arrows = new Map<string, DiagramArrow>();
  const connect = (from: string, target: AnyStateNode, ...labels: string[]) => {
    const to = ids.get(target)!;
    arrows.set(from + to, { from, to, labels: [...new Set([...(arrows.get(from + to)?.labels ?? []), ...labels])] });
  };

  function stateOf(node: AnyStateNode): DiagramState {
    const id = ids.get(node)!;
    const extra = (kind: 'start' | 'any', name: string) => ({ id: id + kind, kind, name, details: [], children: [] });
    const initial = node.type === 'compound' ? node.initial.target[0] : historyDefault(node);
    if (initial) connect(node.type === 'compound' ? `${id}start` : id, initial);
    const children = Object.values(node.states).map(stateOf);
    if (node.type === 'compound') children.unshift(extra('start', 'the start'));

    const { details, tone } = words.state(node);
    const inner = nodesOf(node).slice(1);
    for (const rivals of [...node.transitions.values(), node.always ?? []])
      for (const transition of rivals) {
        const label = words.transition(transition, rivals);
        if (label === undefined) continue;
        if (!transition.target?.length) details.push(label);
        for (const target of transition.target ?? []) {
          const isInward = inner.includes(target);
          if (isInward && children.at(-1)?.kind !== 'any') children.push(extra('any', 'any state'));
          connect(isInward ? `${id}any` : id, target, label);
        }
      }
    return {
      id,
      kind: node.type,
      name: node.parent ? node.key : name,
      path: node.path.join('.'),
      tone,
      details,
      children,
    };
  }
  return { root: stateOf(root), initial: ids.get(initialLeaf(root))!, arrows: [...arrows.values()] };
}

function initialLeaf(node: AnyStateNode): AnyStateNode {
  const [child] = node.type === 'compound' ? node.initial.target : Object.values(node.states);
  return child ? initialLeaf(child) : node;
}

function historyDefault({ config: { target }, parent, machine }: AnyStateNode): AnyStateNode | undefined {
  if (typeof target !== 'string' || !parent) return undefined;
  if (target.startsWith('#')) return machine.getStateNodeById(target);
  return nodesOf(parent).find(({ path }) => path.slice(parent.path.length).join('.') === target);
}
