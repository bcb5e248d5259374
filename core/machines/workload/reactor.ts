/** Builds a machine from event handlers, for a participant that is a few lines of application code and has no modes. */

import { type AnyStateMachine, type AnyStateNodeConfig, createMachine, type MachineContext } from 'xstate';
import { planAction, type Plan } from '../plan.ts';

export type ReactorPlan<State> = Plan<State, { type: string }>;

/** @param handlers by the type of event. The machine's input is its first state. */
export function reactor<State extends MachineContext>(
  id: string,
  handlers: Readonly<Record<string, (state: State, event: never) => ReactorPlan<State>>>,
): AnyStateMachine {
  const on = Object.entries(handlers).map(([type, handle]) => [type, { actions: planAction(handle) }] as const);
  const config: AnyStateNodeConfig = {
    id,
    initial: 'running',
    states: { running: { on: Object.fromEntries(on) } },
  };
  return createMachine({ ...config, context: ({ input }: { input: unknown }) => input as State });
}
