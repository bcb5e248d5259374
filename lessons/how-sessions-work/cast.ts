import { registered } from '../../core/simulator/cast/registries.ts';
import { sessionActor } from '../../core/simulator/cast/session.ts';
import { clientPresets } from '../../core/machines/session/behaviour.ts';
import type { Scenario } from '../../core/simulator/scenario/scenario.ts';

export const latencyMs = 500;
export const timeoutMs = 12_000;

/** Ana and her session. @param registers when she creates the ephemeral znode `/ana`. */
export function oneClient(registers: 'never' | 'once' | 'inEverySession'): Scenario {
  const recovers = registers === 'inEverySession';
  const behaviour = { ...clientPresets.zooKeeper38, afterExpiry: recovers ? 'opensAnother' : 'ends' } as const;
  const client = { timeoutMs, servers: 1, behaviour };
  return {
    actors:
      registers === 'never'
        ? sessionActor('ana', client, [])
        : registered('ana', { path: '/ana', strategy: recovers ? 'ownEntry' : 'once' }, client),
    // Expiry is rounded up to a tick. With a short one, the session ends as its countdown does.
    ensemble: { tickTimeMs: 20, timeoutsMs: [timeoutMs, timeoutMs] },
    script: [],
    faults: [],
    network: { latencyMs: [latencyMs, latencyMs], loss: 0 },
    endMs: 60_000,
  };
}
