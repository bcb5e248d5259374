import { contours } from 'd3-contour';
import { scaleLinear } from 'd3-scale';
import { px } from '../../../core/pictures/shapes/shape.ts';
import { harmsIn, sizeOf, type Survey } from '../../../lessons/kit/map/survey.ts';
import { ticks } from 'd3-array';
import type { MapLabels } from '../../../lessons/kit/map/atlas.ts';
import type { DangerMap } from '../../../lessons/kit/map/danger-map.ts';

/** The kinds of harm: with bad luck, or always. A survey numbers them in this order, from 1. */
const endings = ['luck', 'harm'] as const;
export type AreaKind = (typeof endings)[number];

/** @returns where runs do harm, as the paths of an SVG of this size. */
export function areasOf(survey: Survey, width: number, height: number): { ending: AreaKind; d: string }[] {
  const [columns, rows] = sizeOf(survey);
  const harms = harmsIn(survey);
  // d3-contour puts each value at its cell's centre, so the outer half cells are clamped away.
  const x = scaleLinear([0.5, columns - 0.5], [0, width]).clamp(true);
  const y = scaleLinear([0.5, rows - 0.5], [height, 0]).clamp(true);
  const outline = contours().size([columns, rows]).thresholds([0.5]);
  const ringOf = (ring: readonly number[][]) => {
    const points = ring.map(([column = 0, row = 0]): Point => [px(x(column)), px(y(row))]);
    return `M${cornersOf(points).join('L')}Z`;
  };
  return endings.map((ending, at) => {
    const [area] = outline(harms.map((harm) => Number(harm === at + 1)));
    return { ending, d: area!.coordinates.flat().map(ringOf).join('') };
  });
}

type Point = [x: number, y: number];

/** Drops collinear points, which would make straight edges look jagged. @param ring a closed ring. */
function cornersOf(ring: readonly Point[]): Point[] {
  const points = ring.filter(([x, y], at) => at > 0 && (x !== ring[at - 1]![0] || y !== ring[at - 1]![1]));
  return points.filter(([x, y], at) => {
    const [before, after] = [points.at(at - 1)!, points[(at + 1) % points.length]!];
    return (x - before[0]) * (after[1] - y) !== (y - before[1]) * (after[0] - x);
  });
}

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
