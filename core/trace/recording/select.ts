/** Selects what a trace about one lock shows: its entries, and the faults and gaps around them. */

import type { RecordingGap, Typed } from '../record.ts';
import type { Entry } from './entry.ts';
import type { Histories } from './histories.ts';
import type { SeenLock } from './seen-locks.ts';
import type { ProcessLife } from './process-life.ts';
import { participantAt } from './roster.ts';
import { union, type HostPeriod } from './host-period.ts';
import type { HistoryExcerpt } from './bounded-history.ts';

/** A fault or a gap, on the host's clock. It lasts to the end if `toMs` is Infinity. */
export interface RecordedDisturbance extends HostPeriod {
  actor: string;
  fault: Typed;
}

export interface Selection {
  entries: Entry[];
  /** Those entries that are there only to put a machine in the right state after a gap. */
  lastSteps: ReadonlySet<Entry>;
  requests: Entry[];
  disturbances: RecordedDisturbance[];
  /** The processes of each participant, oldest first. */
  processes: Map<string, ProcessLife[]>;
  /** Before this time, neither the lock nor the calls are complete. */
  completeMs: number;
}

export interface Wanted {
  locks: readonly SeenLock[];
  period: HostPeriod;
  withRequests: boolean;
}

export function select(histories: Histories, { locks, period, withRequests }: Wanted): Selection {
  const { fromMs } = period;
  const { observer } = histories;
  const calls = histories.calls.excerpt(fromMs);
  const ofLocks = locks.map(({ history }) => history.excerpt(fromMs));
  const ofSessions = [histories.sessions.excerpt(fromMs), histories.messages.excerpt(fromMs)];
  const requests = withRequests ? histories.requests.excerpt(fromMs) : { entries: [], lastSteps: [], gaps: [] };

  const turns = ofLocks.flatMap(({ entries }) => entries).filter(({ place }) => place || observer.exists);
  const entries = new Set([...calls.entries, ...turns]);
  for (const connected of locks.flatMap(({ contenders }) => contenders.describe(entries))) entries.add(connected);
  const lastSteps = [calls, ...ofLocks, ...ofSessions].flatMap((excerpt) => excerpt.lastSteps);
  const sessions = new Set([...entries, ...lastSteps].map(({ place }) => place?.session));
  for (const entry of ofSessions.flatMap((excerpt) => excerpt.entries)) {
    const { firstLock, session } = entry.place!;
    if (firstLock !== undefined && !sessions.has(session) && !locks.some(({ path }) => path === firstLock)) continue;
    entries.add(entry);
    sessions.add(session);
  }
  for (const session of sessions) for (const entry of session?.entries ?? []) entries.add(entry);

  const onlyForState = new Set(lastSteps.filter((entry) => !entries.has(entry)));
  const all = [...entries, ...onlyForState];
  const processes = processesAmong([...all, ...requests.entries]);
  const unobserved = observer.exists ? locks.flatMap(({ contenders }) => contenders.unobserved(period.toMs)) : [];
  const disturbances = [
    ...[...processes].flatMap(([participant, lives]) => lives.flatMap((life) => disturbancesOf(participant, life))),
    ...trimmed([calls, requests], 'calls'),
    ...trimmed(ofLocks, 'lock'),
    ...trimmed(ofSessions, 'sessions'),
    ...union([...observer.gaps, ...unobserved]).map((each) => gap(each, 'server', 'unobserved')),
  ];
  const stories = [calls, ...ofLocks].filter(({ entries }) => entries.length > 0);
  const completeMs = Math.min(...(stories.length > 0 ? stories : ofSessions).map(firstCompleteMs));
  return { entries: all, lastSteps: onlyForState, requests: requests.entries, disturbances, processes, completeMs };
}

/** A process that has no entry in a selection may have used its lock in the records that were dropped. @returns those gaps. */
export function droppedOutside({ processes }: Selection, lives: readonly ProcessLife[]): RecordedDisturbance[] {
  const selected = new Set([...processes.values()].flat());
  return lives
    .filter((life) => !selected.has(life))
    .flatMap((process) =>
      process.interruptions
        .filter(({ why }) => why === 'dropped')
        .map((period) => gap(period, 'all', 'dropped', participantAt({ process, name: undefined }))),
    );
}

function trimmed(excerpts: readonly HistoryExcerpt[], of: RecordingGap['of']): RecordedDisturbance[] {
  return union(excerpts.flatMap(({ gaps }) => gaps)).map((period) => gap(period, of, 'trimmed'));
}

function firstCompleteMs({ gaps: [first] }: HistoryExcerpt): number {
  return first?.fromMs === -Infinity && first.toMs < Infinity ? first.toMs : -Infinity;
}

function processesAmong(entries: readonly Entry[]): Map<string, ProcessLife[]> {
  const processes = new Map<string, ProcessLife[]>();
  for (const place of new Set(entries.flatMap(({ place }) => place ?? []))) {
    const participant = participantAt(place);
    const lives = processes.get(participant) ?? [];
    if (!lives.includes(place.process)) lives.push(place.process);
    processes.set(participant, lives);
  }
  for (const lives of processes.values()) lives.sort((a, b) => a.fromMs - b.fromMs);
  return processes;
}

function disturbancesOf(process: string, { interruptions, end, restartsMs }: ProcessLife): RecordedDisturbance[] {
  const found = interruptions.map(({ why, fromMs, toMs }) =>
    why === 'frozen'
      ? { actor: process, fromMs, toMs, fault: { type: 'pause', process } }
      : gap({ fromMs, toMs }, 'all', why, process),
  );
  if (!end) return found;
  const toMs = restartsMs.get(process) ?? Infinity;
  return [...found, { actor: process, fromMs: end.atMs, toMs, fault: { type: end.type, process } }];
}

function gap(
  { fromMs, toMs }: HostPeriod,
  of: RecordingGap['of'],
  why: RecordingGap['why'],
  process?: string,
): RecordedDisturbance {
  const fault = { type: 'gap', of, ...(process !== undefined && { process }), why };
  return { actor: process ?? 'run', fromMs, toMs, fault };
}
