/**
 * A guide words and arranges the diagram of a machine that people use directly, for someone who has to configure it or handle its
 * events. It invents nothing: `guides.test.ts` checks that it draws only the machine's transitions, and names all that it leaves out.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { apiName } from '../../../../core/pictures/statechart/chart.ts';
import { type Diagram, flatDiagram } from '../../../../core/pictures/statechart/diagram.ts';
import { meansSuccess } from '../../../../core/pictures/statechart/words.ts';
import { childrenOf, descendantsOf, pathOf, toneOf, transitionsOf, triggerOf, withAncestors } from '../graph.ts';

export interface Guide {
  title: string;
  /** Follows the title, for example to say whose defaults are shown. */
  subtitle: string;
  /** From top to bottom as a phone shows them, the initial state first. */
  states: readonly GuideState[];
  arrows: readonly GuideArrow[];
  omissions: readonly Omission[];
}

export interface GuideState {
  /** Dotted. An outcome follows a colon, as in `idle:failed`, and is drawn as a final state. */
  path: string;
  /** Other states that count as this one. Those nested in it always do. */
  includes?: readonly string[];
  /** Each of several begins a line. */
  words: string | string[];
  code?: string[];
  isFailure?: true;
  /** In the wide form. `x` and `width` are pixels. */
  place: { row: number; x: number; width: number };
}

export interface GuideArrow {
  from: string;
  to: string;
  /** The transitions that its words describe: `event`, `event [guard]`, `after delay`, or `always [guard]`. */
  on: readonly string[];
  /** What happens, in a few words. */
  heading: string;
  /** When exactly, and with what effect. Several are alternatives. */
  words?: string | string[];
  code?: string[];
  /**
   * In the wide form. An arrow between two rows runs vertically at `x`, and turns where that is beside a state. Its label is `width`
   * wide, and by default to the right of it and next to its source; `row` puts it beneath that row. An arrow within a row needs no route.
   */
  route?: { x: number; width: number; label?: 'left' | 'above'; row?: number };
}

/** A part of the footnote, and what it accounts for. */
interface Omission {
  words: string;
  /** By path, with all their transitions. */
  states?: readonly string[];
  /** Transitions from one state to another, or all on an event. */
  arrows?: readonly (readonly [from: string, to: string])[];
  events?: readonly string[];
}

/** A transition of the machine between two of a guide's states. A state that the guide lacks has its outermost name. */
export interface GuideMove {
  from: string;
  to: string;
  event: string;
  /** As in `GuideArrow.on`. */
  trigger: string;
}

export function guidedDiagram(machine: AnyStateMachine, guide: Guide): Diagram {
  const moves = movesOf(machine, guide);
  const states = guide.states.map(({ path, words, code, isFailure }) => {
    const [own, outcome] = path.split(':');
    const node = descendantsOf(machine.root).find((other) => pathOf(other) === own)!;
    const tone = isFailure ? 'harm' : outcome === 'succeeded' ? 'holds' : toneOf(node);
    const name = apiName({ path });
    return {
      path,
      name,
      tone,
      isFailure,
      details: [words].flat(),
      code,
      isFinal: !moves.some(({ from }) => from === path),
    };
  });
  const arrows = guide.arrows.map(({ from, to, heading, words, code }) => ({
    from,
    to,
    heading,
    labels: [words ?? []].flat(),
    code,
  }));
  const diagram = flatDiagram(guide.title, states, arrows, boxOf(firstLeaf(machine.root), guide));
  const note = `Not shown: ${guide.omissions.map(({ words }) => words).join('; ')}.`;
  return { ...diagram, root: { ...diagram.root, details: [guide.subtitle] }, note };
}

export function movesOf({ id, root }: AnyStateMachine, guide: Guide): GuideMove[] {
  const leaves = descendantsOf(root).filter((node) => childrenOf(node).length === 0);
  return leaves.flatMap((leaf) =>
    withAncestors(leaf)
      .flatMap(transitionsOf)
      .flatMap((transition) => {
        const { event, guard } = triggerOf(transition);
        const outcome = meansSuccess(id, { event, guard }) ? 'succeeded' : 'failed';
        const trigger = `${event || 'always'}${guard === undefined ? '' : ` [${guard}]`}`;
        return (transition.target ?? []).map((target) => {
          const entered = boxOf(firstLeaf(target), guide);
          const to = guide.states.find(({ path }) => path === `${entered}:${outcome}`)?.path ?? entered;
          return { from: boxOf(leaf, guide), to, event, trigger };
        });
      })
      .filter(({ from, to }) => from !== to),
  );
}

function firstLeaf(node: AnyStateNode): AnyStateNode {
  const [child] = node.type === 'compound' ? node.initial.target : childrenOf(node);
  return child ? firstLeaf(child) : node;
}

function boxOf(leaf: AnyStateNode, { states }: Guide): string {
  const around = withAncestors(leaf).map(pathOf);
  const box = states.find(({ path, includes = [] }) => [path, ...includes].some((one) => around.includes(one)));
  return box?.path ?? leaf.path[0]!;
}
