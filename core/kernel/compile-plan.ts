import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { type CompiledAction, compileAction, compileGuard, type CompiledGuard } from './compile-actions.ts';
import { entrySet, exitSet, type Edge } from './configuration.ts';

/** A transition of the definition, ready to be taken. */
export interface Transition extends Edge {
  /** From 0, in the order of the definition. */
  id: number;
  /** `[this]`, kept so that selecting a single transition allocates nothing. */
  alone: readonly Transition[];
  guard: CompiledGuard | undefined;
  actions: readonly CompiledAction[];
}

/** A state node, ready to be entered and exited. */
export interface CompiledState {
  node: AnyStateNode;
  entry: readonly CompiledAction[];
  exit: readonly CompiledAction[];
  transitions: ReadonlyMap<string, readonly Transition[]>;
  always: readonly Transition[];
}

/** The result of taking a set of transitions from a configuration. */
export interface TransitionPlan {
  actions: readonly CompiledAction[];
  nodes: readonly AnyStateNode[];
  isDone: boolean;
}

/** @throws, naming the state, for features that no machine here uses. XState itself then steps the machine. */
export function compileStates(machine: AnyStateMachine): Map<AnyStateNode, CompiledState> {
  let count = 0;
  const compileTransition = ({ source, target, reenter, guard, actions }: AnyTransitionDefinition): Transition => {
    const compiledGuard = guard === undefined ? undefined : compileGuard(machine, guard);
    const compiledActions = actions.map((action) => compileAction(machine, action));
    const alone: Transition[] = [];
    const transition = { id: count++, alone, source, target, reenter, guard: compiledGuard, actions: compiledActions };
    alone.push(transition);
    return transition;
  };

  function compileState(node: AnyStateNode): CompiledState {
    if (node.type === 'history') throw new Error('is a history state');
    if (node.output !== undefined) throw new Error('has an output');
    if (node.invoke.length > 0) throw new Error('invokes an actor');
    if (node.type === 'final' && node.parent !== machine.root) throw new Error('is a nested final state');
    if (node.type === 'compound' && node.initial.actions.length > 0)
      throw new Error('has actions on its initial transition');
    if ([...node.transitions.keys()].some((event) => event.includes('*'))) throw new Error('has a wildcard transition');
    const compileAll = (actions: readonly unknown[]) => actions.map((action) => compileAction(machine, action));
    return {
      node,
      entry: compileAll(node.entry),
      exit: compileAll(node.exit),
      transitions: new Map(
        [...node.transitions].map(([event, transitions]) => [event, transitions.map(compileTransition)]),
      ),
      always: (node.always ?? []).map(compileTransition),
    };
  }

  const states = new Map<AnyStateNode, CompiledState>();
  const visit = (node: AnyStateNode): void => {
    try {
      states.set(node, compileState(node));
    } catch (error) {
      throw new Error(`state "${node.id}" ${(error as Error).message}`, { cause: error });
    }
    Object.values(node.states).forEach(visit);
  };
  visit(machine.root);
  return states;
}

/** @param isInitial the machine is starting: nothing is exited, and the root is entered. */
export function planTransitions(
  states: ReadonlyMap<AnyStateNode, CompiledState>,
  active: readonly AnyStateNode[],
  transitions: readonly (Edge & { actions: readonly CompiledAction[] })[],
  isInitial: boolean,
): TransitionPlan {
  const nodes = new Set(active);
  const stateOf = (node: AnyStateNode) => states.get(node)!;
  const exiting = isInitial ? [] : [...exitSet(transitions, nodes)].sort((a, b) => b.order - a.order);
  for (const node of exiting) nodes.delete(node);
  const entering = [...entrySet(transitions)].sort((a, b) => a.order - b.order);
  for (const node of entering) nodes.add(node);
  const actions = [
    ...exiting.flatMap((node) => stateOf(node).exit),
    ...transitions.flatMap((transition) => transition.actions),
    ...entering.flatMap((node) => stateOf(node).entry),
  ];
  return { actions, nodes: [...nodes], isDone: entering.some(({ type }) => type === 'final') };
}
