import type { RecordOf, Trace, Typed } from '../../trace/record.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { Words } from '../reading/words.ts';
import type { RunIndex } from '../run-index.ts';
import type { Arrow, Band, Lane } from './figure.ts';
import type { Interval } from './spans.ts';

/** What a lane is read from. */
export interface RunView {
  trace: Trace;
  index: RunIndex;
  words: Words;
  /** Where the figure ends. Anything later in a lane is left out. */
  endMs: number;
}

/** A lane's content, with the messages and writes that end in it. */
export type LaneRead = Partial<Lane> & Pick<Lane, 'id' | 'name'> & { arrows?: Arrow[] };

/** Reads a lane from a run; undefined if the run has no actor for it. */
export type LaneOf = (run: RunView) => LaneRead | undefined;

/** Finds where two lanes disagree, or what stands between them. */
export type BandOf = (lanes: readonly Lane[], arrows: readonly Arrow[], run: RunView) => Band[];

export type Step = RecordOf<'step'>;

/** @param of an address, or a machine name that many share: `lock`. Defaults to all actors. */
export function stepsOf({ trace }: RunView, of?: string): Step[] {
  const isOurs = (actor: string) => of === undefined || actor === of || machineOf(actor) === of;
  return trace.records.filter((record): record is Step => record.kind === 'step' && isOurs(record.actor));
}

/** Something a machine did; the details are in the fields of `effect`. */
export interface TimedEffect {
  atMs: number;
  who: string;
  effect: Typed;
}

/** @param types of effects: `charged`. */
export function effectsIn(steps: readonly Step[], ...types: string[]): TimedEffect[] {
  return steps.flatMap(({ atMs, actor, effects }) =>
    effects.filter(({ type }) => types.includes(type)).map((effect) => ({ atMs, who: participantOf(actor), effect })),
  );
}

/** @returns when the message was sent that led to a step. */
export function sentMs({ trace: { records } }: RunView, { atMs, cause }: Pick<Step, 'atMs' | 'cause'>): number {
  return records[records[cause ?? -1]?.cause ?? -1]?.atMs ?? atMs;
}

/** When a process was killed (until it was started again), frozen, or cut off from others. */
export function faultIntervals({ trace }: RunView, type: 'kill' | 'pause' | 'partition', process: string): Interval[] {
  const found: Interval[] = [];
  for (const record of trace.records) {
    if (record.kind !== 'fault' || record.fault.type !== type) continue;
    const { process: one, between = [one] } = record.fault as { process?: unknown; between?: unknown[] };
    if (!between.includes(process)) continue;
    const last = found.at(-1);
    // A client cut off from several servers has one partition per server.
    if (record.change === 'begins' && last?.fromMs !== record.atMs) found.push({ fromMs: record.atMs, toMs: Infinity });
    else if (record.change === 'ends' && last) last.toMs = record.atMs;
  }
  return found;
}
