/** Follows a program through its listing, record by record. */

import { affectedBy, faultRecordsOf } from '../../facts/faults.ts';
import { type Interval, isInState, type Step, stepsOf } from '../../facts/steps.ts';
import type { Instant } from '../../frame/stage/track.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { RecordOf } from '../../trace/record.ts';
import type { Line, Program } from './listing.ts';

export interface ProgramCode {
  /** The machine that it is about. Another machine's line takes precedence, since that machine works for this one. */
  main: string;
  lines: readonly Line[];
}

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
  /** By the kernel's id: `work@calling.working`. */
  timers: Map<string, Interval>;
}

export function positionsOf(program: Program, { main, lines }: ProgramCode): Position[] {
  const linesIn = lineFinder(lines);
  const cursors = new Map<string, Cursor>();
  /** The cursors that are on a line, the last to move at the end. */
  let active: Cursor[] = [];
  let pauses = 0;
  const machineAt = ({ actor }: Step) => program.own[actor]!.machine.id;
  const records = recordsOf(program, lines);
  const positions = records.map((record): Position => {
    if (record.kind === 'step') {
      const before = cursors.get(record.actor);
      const cursor = advance(before, record, lines, linesIn(machineAt(record), record.to));
      cursors.set(record.actor, cursor);
      active = active.filter((other) => other !== before);
      if (cursor.line >= 0) active.push(cursor);
    } else if (record.fault.type === 'kill') active = [];
    else pauses += record.change === 'begins' ? 1 : -1;
    const current = active.findLast(({ step }) => machineAt(step) !== main) ?? active.at(-1);
    const timer = current && pauses === 0 ? timerOf(current, record.atMs) : null;
    return { from: record, line: current?.line ?? -1, step: current?.step, timer };
  });
  // One machine handing over to another is a single move of the program.
  for (let at = records.length - 2; at >= 0; at--) {
    const [record, next] = [records[at]!, records[at + 1]!];
    if (next.cause === record.seq && next.atMs === record.atMs) positions[at] = { ...positions[at + 1]!, from: record };
  }
  return positions;
}

/** @returns the steps of the machines that the lines name, and the faults that stop the program, in order. */
function recordsOf({ own, trace }: Program, lines: readonly Line[]): (Step | RecordOf<'fault'>)[] {
  const named = new Set(lines.flatMap(({ at = [] }) => at.map((pattern) => pattern.split(':')[0])));
  const addresses = Object.keys(own).filter((address) => named.has(own[address]!.machine.id));
  const readsSteps = lines.some(({ when }) => when !== undefined);
  const matters = ({ from, to, set, cancelled }: Step) => readsSteps || from !== to || (set ?? cancelled) !== undefined;
  const steps = addresses.flatMap((address) =>
    stepsOf(trace, address).filter((step) => step.actor === address && matters(step)),
  );
  const processes = new Set(addresses.map(participantOf));
  const faults = faultRecordsOf(trace).filter(
    (record) =>
      (record.fault.type === 'pause' || (record.fault.type === 'kill' && record.change === 'begins')) &&
      affectedBy(record).some((who) => processes.has(who)),
  );
  return [...steps, ...faults].sort((a, b) => a.seq - b.seq);
}

/** @returns a function that lists the lines that name a machine's state. */
function lineFinder(lines: readonly Line[]): (machine: string, state: string) => number[] {
  const known = new Map<string, number[]>();
  return (machine, state) => {
    const key = `${machine}:${state}`;
    if (!known.has(key)) {
      const [path = ''] = key.split(' + ', 1);
      const naming = lines.flatMap(({ at = [] }, line) => (at.some((own) => isInState(path, own)) ? [line] : []));
      known.set(key, naming);
    }
    return known.get(key)!;
  };
}

function advance(last: Cursor | undefined, step: Step, lines: readonly Line[], candidates: number[]): Cursor {
  // A restarted machine remembers nothing.
  const before = step.from === null ? undefined : last;
  const { moves = 0, timers = new Map<string, Interval>() } = before ?? {};
  const chosen = candidates.find((line) => lines[line]!.when?.(step, moves));
  const stays = before && step.from === step.to;
  const line = chosen ?? (stays ? before.line : candidates.find((candidate) => !lines[candidate]!.when)) ?? -1;
  for (const id of step.cancelled ?? []) timers.delete(id);
  for (const id in step.set) timers.set(id, { fromMs: step.atMs, toMs: step.set[id]! });
  return { step, line, timers, moves: step.effects.length > 0 || step.set ? moves + 1 : moves };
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
