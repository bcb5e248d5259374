import type { Trace, TraceRecord } from '../../trace/record.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { setFrom, timeline, type Timeline } from '../reading/timeline.ts';
import { alone, wordsFor, type StateWords, type Words } from '../reading/words.ts';

/** What each participant does, over time: as the one of its machines says that speaks for it. */
export type Activity = ReadonlyMap<string, Timeline<StateWords>>;

/** Of several machines that aren't idle, the first of these speaks, or else any other. */
const speakers = ['kill', 'pause', 'election', 'worker', 'lock', 'quorum', 'log', 'caller', 'client', 'calls'];

export function activityOf({ records }: Trace, words: Words): Activity {
  const lines = new Map<string, Timeline<StateWords>>();
  const machines = new Map<string, Map<string, StateWords>>();
  for (const record of records) {
    const said = saidBy(record, words);
    if (!said) continue;
    const { who, machine, doing } = said;
    const own = machines.get(who) ?? new Map<string, StateWords>();
    const line = lines.get(who) ?? timeline<StateWords>();
    machines.set(who, own.set(machine, doing));
    const [last, next] = [line.values.at(-1), speaking(own)];
    // Equal words are one stretch, though each may be an object of its own.
    setFrom(line, record.atMs, last?.word === next.word ? last : next);
    lines.set(who, line);
  }
  return lines;
}

/** A process that is stopped, and a server that leads or follows, are told as if by a machine of their own. */
function saidBy(record: TraceRecord, words: Words): { who: string; machine: string; doing: StateWords } | undefined {
  const who = participantOf(record.actor);
  if (record.kind === 'step')
    return { who, machine: machineOf(record.actor), doing: alone(wordsFor(words, record.actor, record.to)) };
  if (record.kind === 'ensemble') {
    const doing = serverDoing[record.change];
    return doing && { who, machine: 'server', doing };
  }
  if (record.kind !== 'fault') return undefined;
  const { type, process } = record.fault;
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

function speaking(machines: ReadonlyMap<string, StateWords>): StateWords {
  const others = [...machines.keys()].filter((machine) => machine !== 'session' && !(machine in faultDoing));
  // A session speaks for a participant that has nothing else.
  const order = [...speakers, ...(others.length > 0 ? others : ['session'])];
  const speaker = order.find((machine) => (machines.get(machine) ?? idle).mark !== 'idle');
  return machines.get(speaker ?? '') ?? idle;
}
