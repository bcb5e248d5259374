/** XState 6 has another interface for actor logic, so neither version can run the other's. Both ways fail in one clear line. */
import type { AnyActorLogic } from 'xstate';
import { isPromiseLogic } from '../../kernel/xstate-internals.ts';
import { ArgumentError } from '../wire/argument-error.ts';

const advice = 'use XState 5 (npm install xstate@5)';

function refuseToStart(): never {
  throw new TypeError(`XState 6 can't run Zootrope's actors and machines; ${advice}`);
}

/** Version 6 starts an actor with `initialTransition`, which version 5 doesn't have. */
export function needingVersion5<Logic extends AnyActorLogic>(logic: Logic): Logic {
  return 'initialTransition' in logic ? logic : Object.assign(logic, { initialTransition: refuseToStart });
}

/** @throws {ArgumentError} for actor logic of XState 6. */
export function requireVersion5(logic: AnyActorLogic, subject: string): void {
  const { initialTransition = refuseToStart } = logic as { initialTransition?: unknown };
  // The last two tests keep version 5 working if one of its minor versions gains that method.
  if (initialTransition === refuseToStart || 'implementations' in logic || isPromiseLogic(logic)) return;
  throw new ArgumentError(`${subject} comes from XState 6, which Zootrope can't run; ${advice}`);
}
