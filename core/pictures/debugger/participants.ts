import type { Trace } from '../../trace/record.ts';
import { byName } from '../../text/names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';

/** The participants of a run, grouped by what they do. */
export interface ViewCast {
  /** The participants that call a service. In a run without a service, all that take a step. */
  callers: readonly string[];
  /** The actors they talk to: servers, then gates, with the service last. */
  others: readonly string[];
  endMs: number;
}

const services = ['model', 'resource', 'service'] as const;

export function castOf({ records }: Trace): ViewCast {
  const calling = new Set<string>();
  const stepping = new Set<string>();
  /** Participants with more than a session. The rest only set up the run, and are listed last. */
  const busy = new Set<string>();
  const messaging = new Set<string>();
  for (const record of records) {
    const [machine, who] = [machineOf(record.actor), participantOf(record.actor)];
    if (machine === 'caller' || machine === 'client') calling.add(who);
    if (record.kind === 'step') stepping.add(who);
    if (record.kind === 'step' && machine !== 'session') busy.add(who);
    if (record.kind === 'send') messaging.add(who).add(participantOf(record.to));
    if (record.kind === 'ensemble') messaging.add(who);
  }
  const service = services.find((each) => stepping.has(each) || messaging.has(each)) ?? null;
  const peers = [...stepping].filter((who) => who !== service);
  peers.sort((a, b) => Number(busy.has(b)) - Number(busy.has(a)) || byName(a, b));
  const isCalled = calling.size > 0 && service !== null;
  const callers = isCalled ? [...calling].sort(byName) : peers;
  const others = [...messaging, ...stepping].filter((who) => who !== service && !callers.includes(who));
  return {
    callers,
    others: [...[...new Set(others)].sort(byName), ...(service ? [service] : [])],
    endMs: records.at(-1)?.atMs ?? 0,
  };
}
