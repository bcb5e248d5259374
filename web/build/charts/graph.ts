/** Reads the states and arrows of a chart from a machine's definition. */
import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import {
  arrowKey,
  type ChartGraph,
  type ChartArrow,
  type ChartState,
  eventName,
  shownState,
} from '../../../core/pictures/statechart/chart.ts';
import { machineWords } from '../../../core/pictures/statechart/word-table.ts';
import { type ChartTrigger, meansSuccess, shortWords } from '../../../core/pictures/statechart/words.ts';
import type { Tone } from '../../../core/pictures/timeline/timeline.ts';
import { spaced, type StateMark } from '../../../core/pictures/words/state-words.ts';
import { guardName } from '../../../core/kernel/guards.ts';

const tones: Partial<Record<StateMark, Tone>> = {
  holds: 'holds',
  waits: 'waits',
  'backs-off': 'waits',
  calls: 'calls',
  doubtful: 'doubtful',
};

/** @param merged by path, the other states that count as that one. */
export function graphOf({ id, root }: AnyStateMachine, merged = machineWords[id]?.merged ?? {}): ChartGraph {
  const leaves = descendantsOf(root).filter((node) => childrenOf(node).length === 0 && !isTransient(node));
  const resting = [...new Set([...restsAfter(root), ...leaves])];
  const states = [...new Set(resting.map(describedAround))]
    .map(stateOf)
    .filter(({ path }) => !Object.values(merged).flat().includes(path))
    .map((state): ChartState => ({ ...state, ...(merged[state.path] && { includes: merged[state.path] }) }));
  const arrows = new Map<string, ChartArrow>();
  for (const leaf of resting) {
    const from = shownState(states, pathOf(leaf))!.path;
    for (const { end, trigger } of exitsOf(leaf)) {
      const entered = shownState(states, pathOf(end))!.path;
      if (entered === from) continue;
      const isSuccess = meansSuccess(id, trigger);
      const outcome = outcomeOf(id, entered, isSuccess);
      if (outcome && !states.some(({ path }) => path === outcome.path)) states.push(outcome);
      const ends = { from, to: outcome?.path ?? entered, ...(isSuccess && { isSuccess }) };
      const arrow = arrows.get(arrowKey(ends)) ?? { ...ends, triggers: [] };
      arrows.set(arrowKey(arrow), arrow);
      if (!arrow.triggers.some((other) => JSON.stringify(other) === JSON.stringify(trigger)))
        arrow.triggers.push(trigger);
    }
  }
  return { id, states, arrows: [...arrows.values()] };
}

function outcomeOf(machine: string, path: string, isSuccess: boolean): ChartState | undefined {
  const name = isSuccess ? 'succeeded' : 'failed';
  const words = machineWords[machine]?.outcomes?.[path]?.[name];
  return words === undefined
    ? undefined
    : {
        path: `${path}:${name}`,
        words,
        short: shortWords(machine, `${path}:${name}`),
        tone: isSuccess ? 'holds' : 'done',
      };
}

/** The transitions that apply in a leaf state, each with a state in which the machine can come to rest after it. */
function exitsOf(leaf: AnyStateNode): { end: AnyStateNode; trigger: ChartArrow['triggers'][number] }[] {
  return withAncestors(leaf).flatMap((node) =>
    transitionsOf(node).flatMap((transition) => {
      const trigger = { source: pathOf(node), ...triggerOf(transition) };
      return (transition.target ?? []).flatMap((target) => restsAfter(target)).map((end) => ({ end, trigger }));
    }),
  );
}

/** The leaf states in which a machine can rest after it enters a state, and takes any transitions that need no event. */
function restsAfter(node: AnyStateNode, passed = new Set<AnyStateNode>()): AnyStateNode[] {
  if (passed.has(node)) return [];
  passed.add(node);
  const children = childrenOf(node);
  const entered = node.type === 'compound' ? (node.initial.target as AnyStateNode[]) : children;
  const onward = (node.always ?? []).flatMap(({ target = [] }) => target);
  const rests = children.length === 0 && !isTransient(node) ? [node] : [];
  return [...rests, ...[...entered, ...onward].flatMap((next) => restsAfter(next, passed))];
}

/** A state that is always left at once never appears in a trace. */
function isTransient({ always = [] }: AnyStateNode): boolean {
  return always.some(({ guard, target }) => guard === undefined && target !== undefined);
}

/** The innermost state around a leaf that has words of its own, or else the outermost. */
function describedAround(leaf: AnyStateNode): AnyStateNode {
  const around = withAncestors(leaf).slice(0, -1);
  // A process is in one box at a time, so the regions of a parallel state get none.
  const outside = around.slice(
    Math.max(
      0,
      around.findLastIndex(({ type }) => type === 'parallel'),
    ),
  );
  return outside.find((node) => ownWords(node) !== undefined) ?? around.at(-1)!;
}

export function ownWords(node: AnyStateNode): string | undefined {
  return machineWords[node.machine.id]?.states?.[pathOf(node)] ?? node.description;
}

function stateOf(node: AnyStateNode): ChartState {
  return {
    path: pathOf(node),
    words: ownWords(node) ?? spaced(node.key),
    short: shortWords(node.machine.id, pathOf(node)),
    tone: toneOf(node),
  };
}

export function toneOf(node: AnyStateNode): Tone {
  const [mark] = withAncestors(node).flatMap(({ tags }) => tags as StateMark[]);
  return tones[mark ?? 'other'] ?? 'done';
}

export function triggerOf({ eventType, guard }: AnyTransitionDefinition): ChartTrigger {
  return { event: eventName(String(eventType)), ...(guard !== undefined && { guard: guardName(guard) }) };
}

export function transitionsOf(node: AnyStateNode): AnyTransitionDefinition[] {
  return [...node.transitions.values(), node.always ?? []].flat();
}

export function pathOf(node: AnyStateNode): string {
  return node.path.join('.');
}

export function childrenOf(node: AnyStateNode): AnyStateNode[] {
  return Object.values(node.states);
}

export function descendantsOf(node: AnyStateNode): AnyStateNode[] {
  return childrenOf(node).flatMap((child) => [child, ...descendantsOf(child)]);
}

export function withAncestors(node: AnyStateNode): AnyStateNode[] {
  return node.parent ? [node, ...withAncestors(node.parent)] : [node];
}
