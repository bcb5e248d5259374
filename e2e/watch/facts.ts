/** What the picture of one lock has to show, computed from the server's records and the processes' own logs. */
import { noticeableMs } from '../../core/analysis/facts/beliefs.ts';
import { beatMs } from '../../core/trace/recording/line.ts';
import type { Fact } from './match.ts';
import { jobsOf, sessionTimeoutMs, tryTimeoutMs } from './plan.ts';
import type { Bracket, Life, LogEntry, ServerZnode, Truth } from './truth.ts';

type Period = Fact & { to: Bracket; who: string };

const never: Bracket = [Infinity, Infinity];
/** A shorter silence need not be drawn as a freeze. */
const longFreezeMs = 1500;

const later = (a: Bracket, b: Bracket): Bracket => [Math.max(a[0], b[0]), Math.max(a[1], b[1])];
const earlier = (a: Bracket, b: Bracket): Bracket => [Math.min(a[0], b[0]), Math.min(a[1], b[1])];

export function factsOf(truth: Truth, path: string): Fact[] {
  const holders = holdersOf(truth, path);
  const beliefs = truth.lives.flatMap((life) => beliefsOf(life, path));
  return [
    ...holders,
    ...beliefs,
    ...overlapsOf(beliefs),
    ...falseBeliefsOf(beliefs, holders),
    ...expiriesOf(truth, path),
    ...truth.lives.flatMap((life) => [...triesOf(life, path), ...breakerStatesOf(life, path), ...faultsOf(life)]),
  ];
}

const queueOf = ({ znodes }: Truth, path: string): ServerZnode[] =>
  znodes.filter((znode) => znode.path.startsWith(`${path}/`));

/** A znode holds the lock from when all older ones are gone until it is deleted. */
function holdersOf(truth: Truth, path: string): Period[] {
  let vacated: Bracket = [0, 0];
  return queueOf(truth, path).flatMap(({ session, created, deleted = never }): Period[] => {
    const from = later(created, vacated);
    vacated = later(vacated, deleted);
    if (deleted[0] <= from[0]) return [];
    const who = truth.sessions.find(({ id }) => id === session)!.name!;
    // It may have been too short for a picture in whole milliseconds.
    return [
      {
        kind: 'holder',
        what: [who, 'unknown'],
        who,
        from,
        to: deleted,
        is: deleted[0] - from[1] > 1 ? 'certain' : 'possible',
      },
    ];
  });
}

/** A killed process ends somewhere between its last sign of life and its death. */
function endOf({ killed, recordedUntilMs }: Life): Bracket {
  return killed ? [recordedUntilMs, killed[1]] : [recordedUntilMs, Infinity];
}

function certainty(life: Life, { at }: LogEntry): Fact['is'] {
  return !life.killed || at[1] <= life.recordedUntilMs ? 'certain' : 'unrecorded';
}

/** The step in which a process was killed may be in its recording, and not yet in its log. */
function lastMoment({ killed, log }: Life): Bracket | undefined {
  return killed && [log.findLast(({ type }) => type === 'beat')?.at[0] ?? 0, killed[1]];
}

/** @returns when something ended that the log says ended with `entry`, allowing for the lines that a killed process took with it. */
function ending(life: Life, entry: LogEntry | undefined): Bracket {
  if (entry && certainty(life, entry) === 'certain') return entry.at;
  const end = endOf(life);
  return [Math.min(end[0], (entry?.at ?? lastMoment(life) ?? end)[0]), end[1]];
}

function beliefsOf(life: Life, path: string): Period[] {
  const entries = life.log.filter(({ job, type }) => job === path && ['believes', 'stops', 'givesUp'].includes(type));
  const belief = { kind: 'belief', what: [life.name], who: life.name };
  const last = lastMoment(life);
  return [
    ...entries.flatMap((entry, at): Period[] => {
      if (entry.type === 'givesUp') return [{ ...belief, from: entry.at, to: entry.at, is: 'possible' }];
      if (entry.type !== 'believes') return [];
      const to = ending(life, entries[at + 1]);
      const is = certainty(life, entry);
      const done = successWithin(life, entry, entries[at + 1]);
      if (!done) return [{ ...belief, from: entry.at, to, is }];
      // After its work, `withLock` checks its znode. If the answer is late, its machine doubts and believes again, unseen by the program.
      const check: Bracket = [Math.min(done.at[0], to[0]), to[1]];
      return [
        { ...belief, from: entry.at, to: check, is },
        { ...belief, from: check, to: check, is: 'possible' },
      ];
    }),
    ...(last ? [{ ...belief, from: last, to: last, is: 'possible' as const }] : []),
  ];
}

function successWithin({ style, log }: Life, begun: LogEntry, ended: LogEntry | undefined): LogEntry | undefined {
  if (style !== 'withLock' && style !== 'twoLocks') return undefined;
  const meanwhile = log.slice(log.indexOf(begun), ended && log.indexOf(ended));
  return meanwhile.find(({ job, outcome }) => job === begun.job && outcome === 'succeeded');
}

/** Overlaps that touch are one excess, which begins with the first of them and ends with the last. */
function overlapsOf(beliefs: readonly Period[]): Fact[] {
  const pairs = beliefs.flatMap((a, at) =>
    beliefs.slice(at + 1).flatMap((b) => {
      const [from, to] = [later(a.from, b.from), earlier(a.to, b.to)];
      if (a.who === b.who || to[1] <= from[0]) return [];
      return { from, to, isCertain: a.is === 'certain' && b.is === 'certain' && to[0] - from[1] > noticeableMs };
    }),
  );
  return pairs.map(({ from, to, isCertain }): Fact => {
    const touching = pairs.filter((other) => other.from[0] <= to[1] && from[0] <= other.to[1]);
    const isFirst = touching.every((other) => other.from === from || other.from[0] > from[1]);
    const end: Bracket = [to[0], Math.max(...touching.map((other) => other.to[1]))];
    return { kind: 'overlap', what: ['too many'], from, to: end, is: isCertain && isFirst ? 'certain' : 'possible' };
  });
}

/** A belief rests on its process's latest holding, and is false from the end of that. */
function falseBeliefsOf(beliefs: readonly Period[], holders: readonly Period[]): Fact[] {
  return beliefs.flatMap((belief): Fact[] => {
    const holding = holders.findLast(({ who, from }) => who === belief.who && from[0] <= belief.from[1]);
    if (!holding || belief.to[1] < holding.to[0]) return [];
    const from = later(belief.from, holding.to);
    return [{ ...belief, kind: 'false belief', from, is: belief.to[0] > from[1] ? belief.is : 'possible' }];
  });
}

/** Whether the process was frozen or dead at an expiry, and recorded no send from a timeout before it until the observer heard. */
function isSilentAt({ freezes, killed, isPrompt, recordedSendsMs }: Life, [ms, heardMs]: Bracket): boolean {
  if (recordedSendsMs.some((sentMs) => ms - sessionTimeoutMs < sentMs && sentMs < heardMs)) return false;
  if (killed && isPrompt && killed[1] < ms && ms < killed[0] + sessionTimeoutMs) return true;
  return freezes.some(({ fromMs, toMs }) => fromMs < ms && ms < toMs);
}

/**
 * The observer sees only that a znode has gone. So an expiry has to be drawn only if it came at its time, took a znode of this lock
 * that its owner had not let go, and its client was either told or silent for a whole timeout. Any other is allowed to be unknown.
 *
 * The recording has only the time at which the observer heard of the deletion, so whatever the client did until then may have caused it.
 */
function expiriesOf(truth: Truth, path: string): Fact[] {
  return truth.sessions.flatMap(({ id, name, expiredMs, isForced }): Fact[] => {
    if (expiredMs === undefined || name === undefined) return [];
    const taken = truth.znodes.filter(({ session, deleted }) => session === id && deleted && deleted[0] >= expiredMs);
    const isOfThisLock = queueOf(truth, path).some((znode) => taken.includes(znode));
    const latestMs = isOfThisLock ? Math.max(...taken.map(({ deleted }) => deleted![1])) : Infinity;
    const isEvident = (life: Life) =>
      life.log.some((entry) => entry.session === id && certainty(life, entry) === 'certain') ||
      (life.name === name && isSilentAt(life, [expiredMs, latestMs]));
    const isLetGo = ({ job, type, at }: LogEntry) =>
      job === path && (type === 'stops' || type === 'givesUp') && at[1] > taken[0]!.created[0] && at[0] < latestMs;
    // The observer asks for a znode's owner when it hears of the znode, which after a stall may be too late.
    const isOwnerKnown = taken.every(({ created }) => created[1] < expiredMs);
    const isPlain =
      isOfThisLock &&
      isOwnerKnown &&
      !isForced &&
      !truth.lives.some((life) => life.name === name && life.log.some(isLetGo));
    const is = !isOfThisLock ? 'possible' : isPlain && truth.lives.some(isEvident) ? 'certain' : 'unrecorded';
    return [{ kind: 'expiry', what: [`${name} ${id}`], from: [expiredMs, latestMs], is }];
  });
}

/** A picture may leave out the calls that ran under another lock. */
function relevance(life: Life, entry: LogEntry, path: string): Fact['is'] {
  return life.style === 'wrappers' || entry.job === path ? certainty(life, entry) : 'possible';
}

function triesOf(life: Life, path: string): Fact[] {
  const tries = life.log.flatMap((entry, at): Fact[] => {
    if (entry.type !== 'tries' && entry.type !== 'rejected') return [];
    const end =
      entry.type === 'rejected'
        ? entry
        : life.log.find((each, i) => i > at && each.type === 'tried' && each.job === entry.job);
    const known = entry.type === 'rejected' ? ['rejected'] : outcomesOf(life, entry, end);
    const outcomes = end && certainty(life, end) === 'certain' ? known : [...known, 'unknown'];
    const what = outcomes.map((outcome) => `${life.name} try ${entry.attempt} ${outcome}`);
    return [{ kind: 'try', what, from: entry.at, to: ending(life, end), is: relevance(life, entry, path) }];
  });
  const last = lastMoment(life);
  if (!last) return tries;
  const what = [1, 2, 3].flatMap((attempt) =>
    ['unknown', 'rejected'].map((outcome) => `${life.name} try ${attempt} ${outcome}`),
  );
  return [...tries, { kind: 'try', what, from: last, to: last, is: 'possible' }];
}

/** The work sees only that its signal aborts. That was a timeout if another try follows, and was none if it came too soon. */
function outcomesOf({ log }: Life, begun: LogEntry, end: LogEntry | undefined): string[] {
  if (!end) return ['succeeded', 'failed', 'timedOut', 'cancelled'];
  if (end.outcome !== 'aborted') return [end.outcome!];
  if (end.at[1] - begun.at[0] < tryTimeoutMs) return ['cancelled'];
  const next = log.slice(log.indexOf(end)).find(({ job, attempt }) => job === end.job && attempt !== undefined);
  return next && next.attempt! > 1 ? ['timedOut'] : ['timedOut', 'cancelled'];
}

function breakerStatesOf(life: Life, path: string): Fact[] {
  const last = lastMoment(life);
  const state = (name: string) => `${life.name} ${name}`;
  return jobsOf(life).flatMap((job) => {
    const first = life.log.find((entry) => entry.job === job && entry.type === 'tries');
    const moves = life.log.filter((entry) => entry.job === job && entry.type === 'breaker');
    // A breaker is closed from some time before its first call.
    const begun: LogEntry = { type: 'breaker', job, state: 'closed', at: [0, first?.at[1] ?? Infinity] };
    const states = [begun, ...moves].map((entry, at): Fact => {
      const to = ending(life, moves[at]);
      const is = entry === begun && !first ? 'possible' : relevance(life, entry, path);
      return { kind: 'breaker', what: [state(entry.state!.replace('halfOpen', 'half-open'))], from: entry.at, to, is };
    });
    const any = ['closed', 'open', 'half-open'].map(state);
    return last ? [...states, { kind: 'breaker', what: any, from: last, to: last, is: 'possible' as const }] : states;
  });
}

/**
 * A freeze is drawn from the recording's last line before a silence. A busy machine freezes processes too, so any silence in the
 * process's own log may be drawn as one. A beat of that log can run just before the recorder's overdue beat.
 */
function faultsOf(life: Life): Fact[] {
  const { name, log, killed, freezes } = life;
  const beats = [0, ...log.filter(({ type }) => type === 'beat').map(({ at }) => at[0]), Infinity];
  const silences = beats.slice(1).flatMap((toMs, at): Fact[] => {
    const fromMs = beats[at]!;
    if (toMs - fromMs < beatMs) return [];
    const [earliestMs, latestMs] = [(beats[at - 1] ?? 0) - beatMs, beats[at + 2] ?? Infinity];
    const freeze = { kind: 'freeze', what: [name] };
    const possible: Fact = { ...freeze, from: [earliestMs, toMs], to: [fromMs, latestMs], is: 'possible' };
    // Between two stops, a process may run for too short a time to log a beat.
    const stops = freezes.filter((stop) => fromMs < stop.toMs && stop.toMs <= toMs);
    if (stops.length === 0) return [possible];
    return stops.map((stop): Fact => {
      if (stop.toMs - stop.fromMs <= longFreezeMs) return possible;
      return { ...freeze, from: [earliestMs, stop.fromMs + beatMs], to: [stop.toMs, latestMs], is: 'certain' };
    });
  });
  return killed
    ? [
        ...silences,
        { kind: 'death', what: [name], from: endOf(life), is: log.some(({ job }) => job) ? 'certain' : 'possible' },
      ]
    : silences;
}
