import type { Knobs } from '../../../core/trace/record.ts';

/** A time knob, and the range that the map shows. */
export type Side<K extends string = string> = readonly [knob: K, leastMs: number, mostMs: number];

/** The x axis is when the fault begins, and the y axis is how long it lasts. */
export interface Sides<K extends string = string> {
  begins: Side<K>;
  lasts: Side<K>;
}

/** A map of one fault. There is one for each remedy. */
export interface DangerMap<K extends string = string> extends Sides<K> {
  /** Other knobs that differ from the lesson's own run. */
  knobs?: Partial<Readonly<Record<K, number>>>;
  /** The heading: what the maps show when compared. */
  point: string;
  /** The link to them: `See every freeze`. */
  link: string;
  /** What happens in every run, as it ends a sentence: `Ana freezes`. */
  fault: string;
  /** The same for one run, with both knobs in braces: `Ana freezes at {silentFromMs} for {silenceMs}`. */
  spot: string;
  /** What orange means: `Ana writes over Bo`. */
  harm: string;
}

/** Which run of a map: when its fault begins, and how long it lasts. */
export interface MapPoint {
  beginsMs: number;
  lastsMs: number;
}

/** @returns the spot, clamped to the map and rounded. */
export function onMap({ begins, lasts }: Sides, { beginsMs, lastsMs }: MapPoint): MapPoint {
  const within = ([, leastMs, mostMs]: Side, ms: number) => {
    const stepMs = mostMs < 5000 ? 10 : 100;
    return Math.min(mostMs, Math.max(leastMs, Math.round(ms / stepMs) * stepMs));
  };
  return { beginsMs: within(begins, beginsMs), lastsMs: within(lasts, lastsMs) };
}

/**
 * @param remedy its knobs take precedence.
 * @returns the knobs of the run at a spot.
 */
export function knobsAt(map: Sides & Pick<DangerMap, 'knobs'>, spot: MapPoint, remedy: { knobs?: Knobs } = {}): Knobs {
  const { beginsMs, lastsMs } = onMap(map, spot);
  return { ...(map.knobs as Knobs), [map.begins[0]]: beginsMs, [map.lasts[0]]: lastsMs, ...remedy.knobs };
}
