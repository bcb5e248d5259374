import { ticks } from 'd3-array';
import type { MapLabels } from '../../../lessons/kit/map/atlas.ts';
import type { DangerMap } from '../../../lessons/kit/map/danger-map.ts';
import type { Survey } from '../../../lessons/kit/map/survey.ts';

/** A map's caption. A survey can't prove a remedy safe, so a blank map reports how many runs were tried. */
export function captionOf(
  { border, runs }: Survey,
  wording?: MapLabels,
): { before: string; strong: string; after: string } {
  if (runs === 0) return { before: '', strong: '…', after: '' };
  if (!border && wording) return { before: `${runs} ${wording.blank[0]}`, strong: wording.blank[1], after: '' };
  if (!border) return { before: '', strong: 'none found', after: `in ${runs} runs` };
  const seconds = border.ms < 9950 ? border.ms / 1000 : Math.round(border.ms / 1000);
  if (wording)
    return { before: wording.harmIf, strong: `${seconds} s or ${border.is === 'least' ? 'more' : 'less'}`, after: '' };
  return { before: border.is === 'least' ? 'harm from' : 'harm up to', strong: `${seconds} s`, after: '' };
}

/**
 * @param length the axis length in pixels. @returns the ticks, except at the very end, where one would overlap the next
 * map.
 */
export function mapTicks([, leastMs, mostMs]: DangerMap['begins'], length: number): { ms: number; name: string }[] {
  return ticks(leastMs, mostMs, length < 140 ? 2 : 4)
    .filter((ms) => ms < mostMs - 0.05 * (mostMs - leastMs))
    .map((ms) => ({ ms, name: `${ms / 1000} s` }));
}
