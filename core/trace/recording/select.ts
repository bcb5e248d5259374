/** Selects what a trace shows: its entries, and the faults and gaps around them. */

import type { RecordingGap, Typed } from '../record.ts';
import type { Entry, MachinePlace } from './entry.ts';
import type { KeptFailure } from './failures.ts';
import type { Histories } from './histories.ts';
import { promptlyMs } from './lease-evidence.ts';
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
  /** Before this time, neither the lock nor the calls are complete, and no failure is kept. */
  completeMs: number;
  /** If the entries are about several locks, `places` has the machines of each. */
  locks: { path: string; turns: number; places?: MachinePlace[] }[];
}

export interface Wanted {
  /** The locks to list. Their failures are always selected. */
  locks: readonly SeenLock[];
  /** The path of the one that pictures show. */
  shown: string | undefined;
  everyLock: boolean;
  failures: readonly KeptFailure[];
  period: HostPeriod;
  withRequests: boolean;
}

export function select(histories: Histories, wanted: Wanted): Selection {
  const { shown, everyLock, failures, period, withRequests } = wanted;
  const { fromMs } = period;
  const whole = new Set(wanted.locks.flatMap(({ path }) => (everyLock || path === shown ? path : [])));
  const ofLocks = new Map<SeenLock, HistoryExcerpt>();
  for (const lock of wanted.locks) {
    const own = failures.filter(({ call, place }) => (call ? lock.path === shown : place === lock.path));
    if (whole.has(lock.path) || own.length > 0)
      ofLocks.set(lock, lock.history.excerpt(fromMs, own, whole.has(lock.path)));
  }
  const calls = histories.calls.excerpt(fromMs, failures);
  const ofSessions = [histories.sessions.excerpt(fromMs), histories.messages.excerpt(fromMs)];
  const requests = withRequests ? histories.requests.excerpt(fromMs) : { entries: [], lastSteps: [], gaps: [] };

  const turns = new Map([...ofLocks].map(([lock, { entries }]) => [lock, described(histories, lock, entries)]));
  const entries = new Set([...calls.entries, ...[...turns.values()].flat()]);
  const lastSteps = [calls, ...ofLocks.values(), ...ofSessions].flatMap((excerpt) => excerpt.lastSteps);
  const sessions = new Set([...entries, ...lastSteps].map(({ place }) => place?.session));
  for (const entry of ofSessions.flatMap((excerpt) => excerpt.entries)) {
    const { firstLock, session } = entry.place!;
    if (firstLock !== undefined && !sessions.has(session) && !whole.has(firstLock)) continue;
    entries.add(entry);
    sessions.add(session);
  }
  for (const session of sessions) for (const entry of session?.entries ?? []) entries.add(entry);

  const onlyForState = new Set(lastSteps.filter((entry) => !entries.has(entry)));
  const all = [...entries, ...onlyForState];
  const processes = processesAmong([...all, ...requests.entries]);
  const disturbances = [
    ...disturbancesAmong(processes),
    ...trimmed([calls, requests], { of: 'calls' }),
    ...[...ofLocks].flatMap(([{ path }, excerpt]) =>
      trimmed([excerpt], { of: 'lock', ...(ofLocks.size > 1 && { lock: path }) }),
    ),
    ...trimmed(ofSessions, { of: 'sessions' }),
    ...unobserved(histories, [...ofLocks.keys()], period.toMs),
  ];
  const stories = [calls, ...[...ofLocks].flatMap(([{ path }, excerpt]) => (path === shown ? excerpt : []))].filter(
    (story) => story.entries.length > 0,
  );
  const failedMs = failures.flatMap((failure) => (failure.call || failure.place === shown ? failure.fromMs : []));
  const completeMs = Math.min(...(stories.length > 0 ? stories : ofSessions).map(firstCompleteMs), ...failedMs);
  const sessionPlaces = [...sessions].flatMap((session) => session?.entries[0]?.place ?? []);
  const locks = wanted.locks.map((lock) => {
    const own = ofLocks.size > 1 && ofLocks.get(lock);
    if (!own) return { path: lock.path, turns: lock.turns };
    const places = [...turns.get(lock)!, ...own.lastSteps].flatMap(({ place }) => place ?? []);
    const used = new Set(places.map(({ session }) => session));
    places.push(...sessionPlaces.filter(({ session, firstLock }) => used.has(session) || firstLock === lock.path));
    return { path: lock.path, turns: lock.turns, places };
  });
  return {
    entries: all,
    lastSteps: onlyForState,
    requests: requests.entries,
    disturbances,
    processes,
    completeMs: Math.max(fromMs, completeMs),
    locks,
  };
}

/** Selects all that a judge has yet to see of one lock. Nothing of that has been trimmed, so only lost records make a gap. */
export function selectUnjudged(histories: Histories, lock: SeenLock, nowMs: number): Selection {
  const episodes = lock.history.unjudged().flatMap((episode) => [episode, ...(episode.parts ?? [])]);
  const entries = new Set(
    described(
      histories,
      lock,
      episodes.flatMap((episode) => episode.entries),
    ),
  );
  for (const session of new Set(Array.from(entries, ({ place }) => place?.session)))
    for (const entry of session?.entries ?? []) entries.add(entry);
  const processes = processesAmong([...entries]);
  const disturbances = [...disturbancesAmong(processes), ...unobserved(histories, [lock], nowMs)];
  return {
    entries: [...entries],
    lastSteps: new Set(),
    requests: [],
    disturbances: disturbances.filter(({ fault }) => fault['why'] !== 'trimmed'),
    processes,
    completeMs: -Infinity,
    locks: [{ path: lock.path, turns: lock.turns }],
  };
}

/** @returns a lock's entries with the steps that tell who owns its znodes, or without its znodes if nobody observes the server. */
function described({ observer }: Histories, { contenders }: SeenLock, entries: readonly Entry[]): Entry[] {
  if (!observer.exists) return entries.filter(({ place }) => place);
  return [...entries, ...contenders.describe(new Set(entries))];
}

function unobserved({ observer }: Histories, locks: readonly SeenLock[], nowMs: number): RecordedDisturbance[] {
  const unseen = observer.exists ? locks.flatMap(({ contenders }) => contenders.unobserved(nowMs)) : [];
  // A stall hides nothing if the clients have dated every change in it, which shows once the observer has caught up.
  const stalls = observer.stalls.filter(
    (stall) => stall.toMs > nowMs - promptlyMs || locks.some(({ contenders }) => contenders.hasUndatedChange(stall)),
  );
  return union([...observer.gaps, ...stalls, ...unseen]).map((period) =>
    gap(period, { of: 'server', why: 'unobserved' }),
  );
}

/** A process that has no entry in a selection may have used its lock in the records that were dropped. @returns those gaps. */
export function droppedOutside({ processes }: Selection, lives: readonly ProcessLife[]): RecordedDisturbance[] {
  const selected = new Set([...processes.values()].flat());
  return lives
    .filter((life) => !selected.has(life))
    .flatMap((process) =>
      process.interruptions
        .filter(({ why }) => why === 'dropped')
        .map((period) =>
          gap(period, { of: 'all', process: participantAt({ process, name: undefined }), why: 'dropped' }),
        ),
    );
}

function trimmed(excerpts: readonly HistoryExcerpt[], part: Pick<RecordingGap, 'of' | 'lock'>): RecordedDisturbance[] {
  return union(excerpts.flatMap(({ gaps }) => gaps)).map((period) => gap(period, { ...part, why: 'trimmed' }));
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

function disturbancesAmong(processes: Selection['processes']): RecordedDisturbance[] {
  return [...processes].flatMap(([participant, lives]) => lives.flatMap((life) => disturbancesOf(participant, life)));
}

function disturbancesOf(process: string, { interruptions, end, restartsMs }: ProcessLife): RecordedDisturbance[] {
  const found = interruptions.map(({ why, fromMs, toMs }) =>
    why === 'frozen'
      ? { actor: process, fromMs, toMs, fault: { type: 'pause', process } }
      : gap({ fromMs, toMs }, { of: 'all', process, why }),
  );
  if (!end) return found;
  const toMs = restartsMs.get(process) ?? Infinity;
  return [...found, { actor: process, fromMs: end.atMs, toMs, fault: { type: end.type, process } }];
}

function gap(
  { fromMs, toMs }: HostPeriod,
  about: Pick<RecordingGap, 'of' | 'process' | 'lock' | 'why'>,
): RecordedDisturbance {
  return { actor: about.process ?? 'run', fromMs, toMs, fault: { type: 'gap', ...about } };
}
