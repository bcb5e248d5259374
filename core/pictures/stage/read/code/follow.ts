/** Follows a program through its listing, record by record. */

import { firstRegionOf } from '../../../words/state-words.ts';
import { memoizeByKey } from '../../../../collections/memoize-by-key.ts';
import { affectedBy, killed, withActiveFaults } from '../../../../analysis/facts/faults.ts';
import { type Interval, isInState, type Step } from '../../../../analysis/facts/steps.ts';
import type { Instant } from '../../track.ts';
import type { Feed, Stream } from '../../../../trace/feed.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { RecordOf } from '../../../../trace/record.ts';
import { merged, picked } from '../open-tracks.ts';
import type { ListingLine, Program, ProgramCode } from './listing.ts';

/** Where a program is after a record. */
export interface Position {
  from: Instant;
  /** -1 outside its code. */
  line: number;
  /** The latest step of the machine that is on this line. */
  step: Step | undefined;
  timer: Interval | null;
}

/** Where one machine is. */
interface Cursor {
  step: Step;
  line: number;
  moves: number;
  recorded: Step['values'];
  /** By the kernel's id: `work@calling.working`. */
  timers: Map<string, Interval>;
}

/** @returns a stream for one reader. A position replaces an earlier one with the same `from`. */
export function positionsOf(feed: Feed, program: Program, { main, lines }: ProgramCode): Stream<Position> {
  const linesIn = lineFinder(lines);
  const cursors = new Map<string, Cursor>();
  /** The cursors that are on a line, the last to move at the end. */
  const active = { main: [] as Cursor[], others: [] as Cursor[] };
  const isFrozenAfter = withActiveFaults((_, faults) => faults.all.some(({ fault }) => fault.type === 'pause'));
  let isFrozen = false;
  let last: { seq: number; from: Instant } | undefined;
  return picked(recordsOf(feed, program, lines), (record): Position | undefined => {
    if (record.kind === 'step') {
      const before = cursors.get(record.actor);
      const machine = program.own[record.actor]!.machine.id;
      const cursor = advance(before, record, lines, linesIn(machine)(record.to));
      cursors.set(record.actor, cursor);
      requeue(machine === main ? active.main : active.others, before, cursor);
    } else {
      isFrozen = isFrozenAfter(record) ?? isFrozen;
      if (killed(record)) Object.assign(active, { main: [], others: [] });
      // After a restart, the first step gives the position.
      else if (record.fault.type === 'kill') return undefined;
    }
    const current = active.others.at(-1) ?? active.main.at(-1);
    const timer = current && !isFrozen ? timerOf(current, record.atMs) : null;
    // One machine handing over to another is a single move of the program.
    const from = record.cause === last?.seq && record.atMs === last.from.atMs ? last.from : record;
    last = { seq: record.seq, from };
    return { from, line: current?.line ?? -1, step: current?.step, timer };
  });
}

function requeue(active: Cursor[], before: Cursor | undefined, cursor: Cursor): void {
  const index = before ? active.indexOf(before) : -1;
  if (index >= 0) active.splice(index, 1);
  if (cursor.line >= 0) active.push(cursor);
}

/** @returns the steps of the machines that the lines name, and the faults that stop the program, in order. */
function recordsOf(feed: Feed, { own }: Program, lines: readonly ListingLine[]): Stream<Step | RecordOf<'fault'>> {
  const named = new Set(lines.flatMap(({ at = [] }) => at.map((pattern) => pattern.split(':')[0])));
  const addresses = Object.keys(own).filter((address) => named.has(own[address]!.machine.id));
  const readsSteps = lines.some(({ when }) => when !== undefined);
  const matters = ({ from, to, set, cancelled }: Step) => readsSteps || from !== to || (set ?? cancelled) !== undefined;
  const steps = picked(feed.steps(...addresses), (step) => (matters(step) ? step : undefined));
  const processes = new Set(addresses.map(participantOf));
  const stops = (record: RecordOf<'fault'>) =>
    (record.fault.type === 'pause' || record.fault.type === 'kill') &&
    affectedBy(record).some((who) => processes.has(who));
  const faults = picked(feed.records('fault'), (record) => (stops(record) ? record : undefined));
  return merged<Step | RecordOf<'fault'>>(steps, faults);
}

/** @returns a function that lists the lines that name a machine's state. */
function lineFinder(lines: readonly ListingLine[]): (machine: string) => (state: string) => number[] {
  const naming = (path: string) =>
    [...lines.keys()].filter((line) => lines[line]!.at?.some((own) => isInState(path, own)));
  return memoizeByKey((machine: string) =>
    memoizeByKey((state: string) => naming(`${machine}:${firstRegionOf(state)}`)),
  );
}

function advance(last: Cursor | undefined, step: Step, lines: readonly ListingLine[], candidates: number[]): Cursor {
  // A restarted machine remembers nothing.
  const before = step.from === null ? undefined : last;
  const { moves = 0, timers = new Map<string, Interval>() } = before ?? {};
  const recorded = step.values ? { ...before?.recorded, ...step.values } : before?.recorded;
  const chosen = candidates.find((line) => lines[line]!.when?.(step, moves, recorded));
  const stays = before && step.from === step.to;
  const line = chosen ?? (stays ? before.line : candidates.find((candidate) => !lines[candidate]!.when)) ?? -1;
  for (const id of step.cancelled ?? []) timers.delete(id);
  for (const id in step.set) timers.set(id, { fromMs: step.atMs, toMs: step.set[id]! });
  return { step, line, timers, recorded, moves: step.effects.length > 0 || step.set ? moves + 1 : moves };
}

/** @returns the running timer of the innermost state that has one. */
function timerOf({ timers }: Cursor, nowMs: number): Interval | null {
  let [found, depth]: [Interval | null, number] = [null, -1];
  for (const [id, timer] of timers) {
    const own = id.length - id.indexOf('@');
    if (timer.toMs > nowMs && own > depth) [found, depth] = [timer, own];
  }
  return found;
}
