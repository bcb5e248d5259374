import type { Actors } from '../../kernel/actor.ts';
import { sessionMachine } from '../../machines/session/session.ts';
import type { SessionInput } from '../../machines/session/events.ts';

/** A client's session at `name/session`. Its effects go to `subscribers`, except those that are wired elsewhere. */
export function sessionActor(
  name: string,
  input: SessionInput,
  subscribers: string[],
  others: Record<string, string[]> = {},
): Actors {
  const effects = ['connected', 'suspended', 'expired', 'replied', 'notified'];
  const subscribed = Object.fromEntries(effects.map((effect) => [effect, subscribers]));
  const wires = { ...subscribed, closed: [], authFailed: [], ...others };
  return { [`${name}/session`]: { machine: sessionMachine, input, wires } };
}
