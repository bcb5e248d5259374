/** Where a clock can go wrong in a design's run, and by how much. */

import type { RacePoint, Variation } from '../../../analysis/search/races/variation.ts';
import { sum } from '../../../collections/sum.ts';
import { narrator, preludeMs, type DesignPlan, type Disturbance } from '../../../machines/program/design-protocol.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';
import { turnOf } from './read-run.ts';

/** A step in which code reads `Date`. */
interface ClockReading {
  who: string;
  atMs: number;
}

/** How many of the nearest readings a jump tries to land on. */
const maxLandings = 4;

/** A clock that is read can be wrong from the start. It can also jump either way, as can that of a store with TTLs. */
export function skewPoints(usual: readonly RacePoint[], records: readonly TraceRecord[]): RacePoint[] {
  const readings = records
    .filter((record) => turnOf(record)?.hasReadClock)
    .map(({ actor, atMs }): ClockReading => ({ who: participantOf(actor), atMs }))
    .filter(({ who }) => who !== narrator);
  const readers = new Set(readings.map(({ who }) => who));
  const expirers = new Set(records.filter(setsTtl).map(({ actor }) => participantOf(actor)));
  const jumps = usual
    .filter(({ kind, fromMs }) => kind === 'pause' && fromMs >= preludeMs + 1)
    // A jump comes just before the step that is to see it.
    .map(({ targets: [who = ''], fromMs }) => ({ who, fromMs: fromMs - 0.5 }))
    .filter(({ who }) => readers.has(who) || expirers.has(who));
  return [...[...readers].map((who) => ({ who, fromMs: preludeMs })), ...jumps].flatMap(({ who, fromMs }) =>
    [false, true].map((isBackwards): RacePoint => {
      const exactMs = landingsMs(readings, { who, atMs: fromMs }, isBackwards);
      return { kind: 'skew', targets: [who], fromMs, isBackwards, exactMs };
    }),
  );
}

function setsTtl(record: TraceRecord): boolean {
  return codeEffects(record).some((each) => each.type === 'marked' && each.mark.is === 'key' && each.mark.ttlMs);
}

/** @returns the sizes of a jump after which the next reading equals another one, which is what repeats an id. */
function landingsMs(readings: readonly ClockReading[], jump: ClockReading, isBackwards: boolean): number[] {
  const next = readings.find(({ who, atMs }) => who === jump.who && atMs >= jump.atMs);
  if (!next) return [];
  // A jump ahead moves the clock's own later readings too.
  const others = isBackwards ? readings : readings.filter(({ who }) => who !== jump.who);
  const distancesMs = others.map(({ atMs }) => (Math.floor(atMs) - Math.floor(next.atMs)) * (isBackwards ? -1 : 1));
  return [...new Set(distancesMs.filter((ms) => ms > 0))].sort((a, b) => a - b).slice(0, maxLandings);
}

/**
 * A design's `Date.now()` starts at 0, so a step back can make it negative, which a real clock never is.
 *
 * @returns what moves every participant's clock ahead far enough to prevent that. Empty if there is no need.
 */
export function clocksAhead({ columns }: DesignPlan, { faults }: Variation): Disturbance[] {
  const stepsBack = faults.filter(({ isBackwards }) => isBackwards);
  const backMs = sum(stepsBack.map(({ lastsMs }) => lastsMs));
  if (stepsBack.every(({ fromMs }) => backMs <= fromMs - preludeMs)) return [];
  // Whole hours, so that code that rounds the time to a window sees the same windows.
  const byMs = (Math.floor(backMs / 3_600_000) + 1) * 3_600_000;
  return columns.flatMap(({ id, kind }) => (kind === 'participant' ? { kind: 'skew', who: id, atMs: 0, byMs } : []));
}
