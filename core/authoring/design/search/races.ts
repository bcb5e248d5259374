/**
 * Finds the few acts of a counterexample whose order is its cause, by comparing it with the run as written.
 *
 * Moving one start can reorder dozens of messages, and nearly all of that is harmless. So a new order counts only if the runs show that it
 * matters: both acts change the same field, or one changes something and the other ends differently.
 */

import { groupBy } from '../../../collections/group-by.ts';
import type { DesignRun } from '../design.ts';
import { actsIn, type Act } from './acts.ts';

export interface Race {
  /** It now comes before `late`. */
  early: Act;
  late: Act;
  /** `early` comes after this read by the sender of `late`, which therefore acts on old news. */
  read?: Act;
  /** `late` arrives first, but its method is still running. */
  isOverlap?: boolean;
}

interface ComparedAct extends Act {
  /** Its counterpart in the run as written. */
  written: Act | undefined;
  /** What its operation changes anywhere in either run. A write that finds nothing to change may be the whole problem. */
  mayWrite: string[];
}

interface ComparedRace extends Race {
  early: ComparedAct;
  late: ComparedAct;
}

/** @param before the acts just before it at its participant, the latest first. */
type RaceFinder = (act: ComparedAct, before: readonly ComparedAct[]) => ComparedRace | undefined;

/** How many acts back a rival is looked for. */
const maxDistance = 50;

/** @param brokenSeq what begins after it can't be a cause. @returns the races of the most certain kind that there is, in order. */
export function racesIn(run: DesignRun, asWritten: DesignRun, brokenSeq: number): Race[] {
  const written = actsIn(asWritten);
  const acts = compared(actsIn(run), written);
  const lifelines = [...groupBy(acts, ({ at }) => at).values()];
  const found = (find: RaceFinder): ComparedRace[] =>
    lifelines.flatMap((lifeline) => closestRaces(lifeline, find)).filter(({ early }) => early.seq <= brokenSeq);
  const stale = staleRead(acts, run.claims[0]?.seq);
  const swaps = found(swapped)
    .filter(({ early, late }) => late.sentSeq <= brokenSeq || endsDifferently(early))
    .map((race) => withRead(race, acts));
  const kinds = [
    // At one participant, a swap says the same in fewer words.
    stale && stale.read!.at !== stale.late.at ? [stale, ...swaps.filter((race) => adds(race, stale, acts))] : swaps,
    found(overtaken),
    found(preempted),
    stale ? [stale] : [],
    found(overlapped),
    run.ending === 'mistake' ? premature(acts, compared(written, written)) : [],
  ];
  return kinds.find(({ length }) => length > 0)?.sort((a, b) => a.late.seq - b.late.seq) ?? [];
}

function compared(acts: readonly Act[], written: readonly Act[]): ComparedAct[] {
  const byId = new Map(written.map((act) => [act.id, act]));
  const operations = groupBy([...acts, ...written], ({ at, operation }) => `${at} ${operation}`);
  const writes = new Map(
    [...operations].map(([key, alike]) => [key, [...new Set(alike.flatMap((act) => act.writes))]]),
  );
  return acts.map((act) => ({
    ...act,
    written: byId.get(act.id),
    mayWrite: writes.get(`${act.at} ${act.operation}`)!,
  }));
}

/** An act that has passed several others races with the first. The rest follows from that. */
function closestRaces(lifeline: readonly ComparedAct[], find: RaceFinder): ComparedRace[] {
  const races = lifeline.flatMap(
    (act, index) => find(act, lifeline.slice(Math.max(0, index - maxDistance), index).reverse()) ?? [],
  );
  return [...groupBy(races, ({ early }) => early).values()].map(([first]) => first!);
}

/** Both happen as written too, the other way round. One field may hold many locks or rows, so the same request is the likeliest rival. */
const swapped: RaceFinder = (late, before) => {
  // If a write that is new has come in between, that explains a different answer better than the swap does.
  const newWrite = before.find((act) => !act.written && act.writes.length > 0 && maySee(late, act));
  const rivals = before.filter(
    (act) =>
      (act.seq > (newWrite?.seq ?? -1) || endsDifferently(act)) &&
      (act.written?.seq ?? -1) > (late.written?.seq ?? Infinity) &&
      (act.kind === 'reply') === (late.kind === 'reply') &&
      conflict(act, late),
  );
  const early = rivals.find(({ label }) => label === late.label) ?? rivals[0];
  return early && { early, late };
};

/** Tells a swap as one write that splits another task's read from its write, if it is that. */
function withRead(race: ComparedRace, acts: readonly ComparedAct[]): ComparedRace {
  const { early, late } = race;
  if (early.kind !== 'request' || late.kind !== 'request' || isSameTask(early, late)) return race;
  const requests = acts.filter(({ kind, at }) => kind === 'request' && at === late.at);
  const previous = requests.findLast((act) => act.seq < late.seq && isSameTask(act, late));
  if (!isRead(early))
    return previous && isRead(previous) && previous.seq < early.seq && !isRead(late)
      ? { ...race, read: previous }
      : race;
  // If both check and then act, the second check is what comes too early.
  if (previous?.operation === early.operation) return race;
  const next = requests.find((act) => act.seq > early.seq && isSameTask(act, early));
  return next && next.seq > late.seq && sharesField(next, late) ? { read: early, early: late, late: next } : race;
}

/** The request that breaks the claim rests on a read, and what was read has changed since. */
function staleRead(acts: readonly ComparedAct[], decisiveSeq: number | undefined): ComparedRace | undefined {
  const late = acts.find(({ kind, seq }) => kind === 'request' && seq === decisiveSeq);
  const read =
    late && acts.findLast((act) => act.kind === 'request' && act.seq < late.sentSeq && isSameTask(act, late));
  if (!read || !isRead(read)) return undefined;
  const early = acts.find(
    (act) =>
      act.at === read.at && act.seq > read.seq && act.writes.length > 0 && !isSameTask(act, late) && maySee(read, act),
  );
  if (!early || early.seq >= late.seq) return undefined;
  const [first = NaN, second = NaN, third = NaN] = [read, early, late].map(({ written }) => written?.seq);
  return first < second && second < third ? undefined : { read, early, late };
}

/** Whether a swap says more than the stale read does, and more than who goes first. */
function adds({ early, late }: Race, stale: Race, acts: readonly Act[]): boolean {
  const isFirst = (act: Act): boolean => acts.find((other) => isSameTask(other, act)) === act;
  const isTold = (act: Act): boolean => [stale.read, stale.early, stale.late].includes(act);
  return !(isFirst(early) && isFirst(late)) && !(isTold(early) && isTold(late));
}

/** A write is passed by a request that its sender makes only now, such as a cancellation. */
const overtaken: RaceFinder = (late, before) => {
  if (late.kind !== 'request' || late.writes.length === 0) return undefined;
  const early = before.find(
    (act) =>
      act.from === late.from &&
      act.sentSeq > late.sentSeq &&
      !act.written &&
      act.label !== late.label &&
      maySee(act, late),
  );
  return early && { early, late };
};

/** The same request ends differently, and all that is new before it is one local step, such as an expiry. */
const preempted: RaceFinder = (late, before) => {
  if (late.kind !== 'request' || late.label !== late.written?.label || !endsDifferently(late)) return undefined;
  const [early, ...others] = before.filter((act) => !act.written && act.writes.length > 0 && maySee(late, act));
  return early?.kind === 'local' && others.length === 0 ? { early, late } : undefined;
};

/** A request arrives while a method is between two of its steps, which it doesn't as written. */
const overlapped: RaceFinder = (early, before) => {
  const interrupts = (a: Act, b: Act): boolean => b.seq < a.seq && a.seq < b.lastWriteSeq;
  const { kind, written } = early;
  if (kind !== 'request' || !written) return undefined;
  const late = before.find(
    (act) => interrupts(early, act) && act.written && !interrupts(written, act.written) && conflict(early, act),
  );
  return late && { early, late, isOverlap: true };
};

/** A mistake ends the run, so the write that a read has passed is only in the run as written. */
function premature(acts: readonly ComparedAct[], written: readonly ComparedAct[]): ComparedRace[] {
  const early = acts.findLast((act) => isRead(act) && endsDifferently(act));
  if (!early) return [];
  const late = written.findLast((act) => act.at === early.at && act.seq < early.written!.seq && maySee(early, act));
  return late && !acts.some(({ id }) => id === late.id) ? [{ early, late: { ...late, seq: Infinity } }] : [];
}

const isSameTask = (a: Act, b: Act): boolean => a.from === b.from && a.scope.task === b.scope.task;

const isRead = ({ kind, mayWrite }: ComparedAct): boolean => kind === 'request' && mayWrite.length === 0;

const sharesField = (a: ComparedAct, b: ComparedAct): boolean => a.mayWrite.some((name) => b.mayWrite.includes(name));

function endsDifferently({ answer, writes, written }: ComparedAct): boolean {
  return written !== undefined && (answer !== written.answer || writes.join() !== written.writes.join());
}

/** A method may read any field. `getChildren` reads the znodes below its path. */
function maySee({ subject }: Act, { mayWrite }: ComparedAct): boolean {
  return mayWrite.some((name) => subject === undefined || name === subject || name.startsWith(`${subject}/`));
}

function conflict(a: ComparedAct, b: ComparedAct): boolean {
  // A refused write that was refused anyway has lost nothing by coming earlier.
  const isIdle = (act: ComparedAct): boolean => act.writes.length === 0 && !endsDifferently(act);
  const isHarmless = (isIdle(a) && !endsDifferently(b)) || (isIdle(b) && !endsDifferently(a));
  return (
    (sharesField(a, b) && !isHarmless) || (endsDifferently(a) && maySee(a, b)) || (endsDifferently(b) && maySee(b, a))
  );
}
