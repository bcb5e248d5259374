import type { Trace, TraceRecord } from '../../trace/record.ts';
import { byName } from '../../text/names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { countUntil, setFrom, timeline, type Timeline } from '../reading/timeline.ts';
import { alone, wordsFor, type StateWords, type Words } from '../reading/words.ts';
import { faultOf } from '../../facts/faults.ts';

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
  const firstMs = (name: string, matches: (state: StateWords) => boolean): number => {
    const line = activity.get(name);
    return line?.timesMs[line.values.findIndex(matches)] ?? Infinity;
  };
  const beginsAt = (name: string) => firstMs(name, ({ mark }) => mark !== 'idle' && mark !== 'waits');
  const doneAt = (name: string) => firstMs(name, ({ mark }) => mark === 'done');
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
export function frontAt(order: CallerOrder, atMs: number, rows: number, selected: string | null): string[] {
  const { names, throughMs } = order;
  const step = Math.max(1, rows - 1);
  const front = Math.min(countUntil(throughMs, atMs), names.length - 1);
  const first = Math.max(0, Math.min(names.length - rows, step * Math.floor(front / step) - 1));
  const page = names.slice(first, first + rows);
  if (selected === null || page.includes(selected) || !names.includes(selected)) return page;
  return names.indexOf(selected) < first ? [selected, ...page.slice(1)] : [...page.slice(0, -1), selected];
}

/** What each participant does over time, according to its most important machine that isn't idle. */
export type Activity = ReadonlyMap<string, Timeline<StateWords>>;

/** Most important first. Machines that aren't listed come after these. */
const priorities = ['kill', 'pause', 'election', 'worker', 'lock', 'quorum', 'log', 'caller', 'client', 'calls'];

export function activityOf({ records }: Trace, words: Words): Activity {
  const lines = new Map<string, Timeline<StateWords>>();
  const machines = new Map<string, Map<string, StateWords>>();
  for (const record of records) {
    const change = stateAfter(record, words);
    if (!change) continue;
    const { who, machine, doing } = change;
    const own = machines.get(who) ?? new Map<string, StateWords>();
    const line = lines.get(who) ?? timeline<StateWords>();
    machines.set(who, own.set(machine, doing));
    const [last, next] = [line.values.at(-1), mainState(own)];
    // Reuse the last object for an equal description, so that the timeline merges the two.
    setFrom(line, record.atMs, last?.word === next.word ? last : next);
    lines.set(who, line);
  }
  return lines;
}

/** Faults of a process and the role of a server are treated as if they were machines. */
function stateAfter(record: TraceRecord, words: Words) {
  const who = participantOf(record.actor);
  if (record.kind === 'step')
    return { who, machine: machineOf(record.actor), doing: alone(wordsFor(words, record.actor, record.to)) };
  if (record.kind === 'ensemble') {
    const doing = serverDoing[record.change];
    return doing && { who, machine: 'server', doing };
  }
  if (record.kind !== 'fault') return undefined;
  const { type, process } = faultOf(record);
  const doing = faultDoing[type];
  if (!doing || typeof process !== 'string') return undefined;
  return { who: process, machine: type, doing: record.change === 'begins' ? doing : idle };
}

const idle: StateWords = { mark: 'idle', word: 'idle' };
const faultDoing: Readonly<Record<string, StateWords>> = {
  kill: { mark: 'lost', word: 'dead' },
  pause: { mark: 'still', word: 'frozen' },
};
const serverDoing: Readonly<Record<string, StateWords>> = {
  looking: { mark: 'waits', word: 'looks for a leader' },
  following: { mark: 'other', word: 'follows' },
  leading: { mark: 'holds', word: 'leads' },
};

function mainState(machines: ReadonlyMap<string, StateWords>): StateWords {
  const others = [...machines.keys()].filter((machine) => machine !== 'session' && !(machine in faultDoing));
  // The session counts only for a participant that has no other machine.
  const order = [...priorities, ...(others.length > 0 ? others : ['session'])];
  const first = order.find((machine) => (machines.get(machine) ?? idle).mark !== 'idle');
  return machines.get(first ?? '') ?? idle;
}
