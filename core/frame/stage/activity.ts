import type { Trace, TraceRecord } from '../../trace/record.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { setFrom, timeline, type Timeline } from '../reading/timeline.ts';
import { alone, wordsFor, type StateWords, type Words } from '../reading/words.ts';
import { faultOf } from '../../facts/faults.ts';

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
function stateAfter(
  record: TraceRecord,
  words: Words,
): { who: string; machine: string; doing: StateWords } | undefined {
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
