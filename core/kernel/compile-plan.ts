import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { type Act, compileAction, compileGuard, type Test } from './compile-actions.ts';
import { entrySet, exitSet, type Leap } from './configuration.ts';

/** A transition of the definition, ready to be taken. */
export interface Move extends Leap {
  /** From 0, in the order of the definition. */
  id: number;
  /** It, and no other. */
  alone: readonly Move[];
  test: Test | undefined;
  acts: readonly Act[];
}

/** A state node, ready to be entered and exited. */
export interface CompiledState {
  node: AnyStateNode;
  entry: readonly Act[];
  exit: readonly Act[];
  moves: ReadonlyMap<string, readonly Move[]>;
  always: readonly Move[];
}

/** The result of taking a set of transitions from a configuration. */
export interface TransitionPlan {
  acts: readonly Act[];
  nodes: readonly AnyStateNode[];
  isDone: boolean;
}

/** @throws, naming the state, for features that no machine here uses. XState itself then steps the machine. */
export function compileStops(machine: AnyStateMachine): Map<AnyStateNode, CompiledState> {
  let moves = 0;
  const moveOf = ({ source, target, reenter, guard, actions }: AnyTransitionDefinition): Move => {
    const test = guard === undefined ? undefined : compileGuard(machine, guard);
    const acts = actions.map((action) => compileAction(machine, action));
    const alone: Move[] = [];
    const move = { id: moves++, alone, source, target, reenter, test, acts };
    alone.push(move);
    return move;
  };

  function stopOf(node: AnyStateNode): CompiledState {
    if (node.type === 'history') throw new Error('remembers where it was');
    if (node.output !== undefined) throw new Error('has an output');
    if (node.invoke.length > 0) throw new Error('invokes an actor');
    if (node.type === 'final' && node.parent !== machine.root) throw new Error('ends only a part of the machine');
    if (node.type === 'compound' && node.initial.actions.length > 0) throw new Error('does something on its way in');
    if ([...node.transitions.keys()].some((event) => event.includes('*'))) throw new Error('hears whatever comes');
    const acts = (actions: readonly unknown[]) => actions.map((action) => compileAction(machine, action));
    return {
      node,
      entry: acts(node.entry),
      exit: acts(node.exit),
      moves: new Map([...node.transitions].map(([event, transitions]) => [event, transitions.map(moveOf)])),
      always: (node.always ?? []).map(moveOf),
    };
  }

  const stops = new Map<AnyStateNode, CompiledState>();
  const visit = (node: AnyStateNode): void => {
    try {
      stops.set(node, stopOf(node));
    } catch (error) {
      throw new Error(`state "${node.id}" ${(error as Error).message}`, { cause: error });
    }
    Object.values(node.states).forEach(visit);
  };
  visit(machine.root);
  return stops;
}

/** @param isInitial the machine is starting: nothing is exited, and the root is entered. */
export function plan(
  stops: ReadonlyMap<AnyStateNode, CompiledState>,
  active: readonly AnyStateNode[],
  moves: readonly (Leap & { acts: readonly Act[] })[],
  isInitial: boolean,
): TransitionPlan {
  const nodes = new Set(active);
  const stopOf = (node: AnyStateNode) => stops.get(node)!;
  const left = isInitial ? [] : [...exitSet(moves, nodes)].sort((a, b) => b.order - a.order);
  for (const node of left) nodes.delete(node);
  const entering = [...entrySet(moves)].sort((a, b) => a.order - b.order);
  for (const node of entering) nodes.add(node);
  const acts = [
    ...left.flatMap((node) => stopOf(node).exit),
    ...moves.flatMap((move) => move.acts),
    ...entering.flatMap((node) => stopOf(node).entry),
  ];
  return { acts, nodes: [...nodes], isDone: entering.some(({ type }) => type === 'final') };
}
