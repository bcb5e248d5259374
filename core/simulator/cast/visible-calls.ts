/** Users who call a service, slowly enough to follow by eye, and the knobs that can be turned meanwhile. */

import type { Actors } from '../../kernel/actor.ts';
import { arrivalsMachine } from '../../machines/workload/arrivals.ts';
import type { Cue, Scenario } from '../scenario/scenario.ts';
import type { Knobs, Typed } from '../../trace/record.ts';

const latencyMs = 700;
export const serviceMs = 600;

/** The values of the knob `service`. `half-broken` fails every other call, and `flaky` half of them at random. */
export const healths = ['healthy', 'slow', 'down', 'hung', 'half-broken', 'flaky'] as const;
const outages: Partial<Record<string, string>> = { down: 'broke', hung: 'hung', 'half-broken': 'lostInstance' };

type Turn = Omit<Cue, 'atMs'>[];
const tell = (to: string, ...events: Typed[]): Turn => events.map((event) => ({ to, event }));

export const callTurns = {
  send: (calls: number): Turn => tell('users', { type: 'burst', calls }),
  traffic: (perSecond: number): Turn =>
    perSecond > 0 ? tell('users', { type: 'pace', gapMs: 1000 / perSecond }, { type: 'start' }) : [],
  service: (health: number): Turn =>
    tell(
      'service',
      { type: 'slow', serviceMs: healths[health] === 'slow' ? 4 * serviceMs : serviceMs },
      { type: outages[healths[health]!] ?? 'recovered' },
      { type: 'fails', failing: healths[health] === 'flaky' ? 0.5 : 0 },
    ),
};

/** @param to the actors that the users call, in turn. */
export function visibleCalls(actors: Actors, to: string[], { service = 0, traffic = 0, send = 0 }: Knobs): Scenario {
  const input = { name: 'users', gapMs: 1000, spread: { kind: 'uniform', halfWidth: 0.25 }, to };
  const cues = [...callTurns.service(service), ...callTurns.traffic(traffic), ...(send ? callTurns.send(send) : [])];
  return {
    actors: { users: { machine: arrivalsMachine, input, wires: { call: to } }, ...actors },
    script: cues.map((cue) => ({ atMs: 0, ...cue })),
    faults: [],
    network: { latencyMs: [latencyMs, latencyMs], loss: 0 },
    endMs: 60_000,
  };
}
