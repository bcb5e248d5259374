import type { Trace } from '../../trace/record.ts';
import { byName } from '../../text/names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { countUntil } from '../reading/timeline.ts';
import type { Activity } from './activity.ts';

/** The participants of a run, grouped as the views show them. */
export interface Cast {
  /** The participants that call a service. In a run without a service, all that take a step. */
  callers: readonly string[];
  /** True if the run has no service, only machines that exchange messages. */
  peers?: boolean;
  /** The actors they talk to: servers, then gates, with the service last. */
  others: readonly string[];
  /** The service that they call, if any. */
  service: (typeof services)[number] | null;
  endMs: number;
}

const services = ['model', 'resource', 'service'] as const;

export function castOf({ records }: Trace): Cast {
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
    ...(!isCalled && { peers: true }),
    others: [...[...new Set(others)].sort(byName), ...(service ? [service] : [])],
    service,
    endMs: records.at(-1)?.atMs ?? 0,
  };
}

/** The order in which callers are drawn, and when they finish. */
export interface CallerOrder {
  names: readonly string[];
  /** `throughMs[i]`: when the first `i + 1` are all done. Ascending. */
  throughMs: readonly number[];
}

/** Callers in the order in which they get to call; if nothing makes them wait, in the order in which they begin. */
export function callerOrder(activity: Activity, cast: Cast): CallerOrder {
  const beginsAt = (name: string): number => {
    const line = activity.get(name);
    return line?.timesMs[line.values.findIndex(({ mark }) => mark !== 'idle' && mark !== 'waits')] ?? Infinity;
  };
  const doneAt = (name: string): number => {
    const line = activity.get(name);
    return line?.timesMs[line.values.findIndex(({ mark }) => mark === 'done')] ?? Infinity;
  };
  // If all begin together, their order is random, and sorting by it would only shuffle the names.
  const began = new Map(cast.callers.map((name) => [name, beginsAt(name)]));
  const spread = Math.max(...began.values()) - Math.min(...began.values());
  const names =
    spread < togetherMs || cast.peers
      ? cast.callers
      : [...cast.callers].sort((a, b) => (began.get(a) ?? 0) - (began.get(b) ?? 0));
  let through = 0;
  return { names, throughMs: names.map((name) => (through = Math.max(through, doneAt(name)))) };
}

const togetherMs = 1000;

/**
 * Which callers to draw now: a page of the line that turns when all but its last are done, so that lanes stay put while
 * something happens in them. A finished caller stays on top, so that the handover is visible.
 *
 * @param selected is always among them.
 */
export function frontAt(
  { names, throughMs }: CallerOrder,
  atMs: number,
  rows: number,
  selected: string | null,
): string[] {
  const step = Math.max(1, rows - 1);
  const front = Math.min(countUntil(throughMs, atMs), names.length - 1);
  const first = Math.max(0, Math.min(names.length - rows, step * Math.floor(front / step) - 1));
  const page = names.slice(first, first + rows);
  if (selected === null || page.includes(selected) || !names.includes(selected)) return page;
  return names.indexOf(selected) < first ? [selected, ...page.slice(1)] : [...page.slice(0, -1), selected];
}
