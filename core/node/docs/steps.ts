import { strToU8, zlibSync } from 'fflate/browser';
import type { PackedSteps } from '../../embedding/stepper/packed-steps.ts';
import { element, type Element } from '../../pictures/shapes/svg.ts';
import type { StaticView } from '../views/index.ts';
import { stepperScript } from './stepper-script.ts';

/** In this form the script needs no file and no base path, and no dialect of Markdown can misread it. */
export const stepperUrl = `data:text/javascript;base64,${btoa(stepperScript)}`;

/** A figure with more stops, or heavier ones, skips some. */
const fenceLimits = { maxStops: 80, maxPackedLength: 64_000 };

/**
 * @param withSteps false for the first drawing alone.
 * @returns the first drawing, with the other steps compressed in an attribute for core/embedding/stepper/main.ts.
 */
export function steppable(
  view: StaticView,
  withSteps: boolean,
  { maxStops, maxPackedLength } = fenceLimits,
): Element[] {
  const drawings = drawingsAt(view, view.initial);
  // The caption tells how the run ends.
  const sentence = view.initial < view.stops.length - 1 ? [element('p', {}, view.stops[view.initial]!.text)] : [];
  for (let count = Math.min(maxStops, view.stops.length); withSteps && count >= 2;) {
    const packed = pack(view, count);
    if (packed.length <= maxPackedLength)
      return [element('div', { 'data-zootrope': packed }, ...drawings, ...sentence)];
    count = Math.floor((0.9 * count * maxPackedLength) / packed.length);
  }
  return [...drawings, ...sentence];
}

const drawingsAt = (view: StaticView, stop: number): Element[] => [view.draw(stop, 'wide'), view.draw(stop, 'narrow')];

/** @returns about `count` stops at even intervals, and the first one shown. */
export function keptStops({ stops, initial }: StaticView, count: number): number[] {
  const spread = Array.from({ length: count }, (_, at) => Math.round((at * (stops.length - 1)) / (count - 1)));
  return [...new Set([...spread, initial])].sort((a, b) => a - b);
}

/** Steps share most of their shapes, so each distinct node is stored once. */
function pack(view: StaticView, count: number): string {
  const { stops, initial } = view;
  const nodes = new Map<string, number>();
  const indexOf = (node: Element['children'][number]): number => {
    const json = JSON.stringify(
      node.type === 'text' ? node.value : [node.tagName, node.properties, node.children.map(indexOf)],
    );
    if (!nodes.has(json)) nodes.set(json, nodes.size);
    return nodes.get(json)!;
  };
  const kept = keptStops(view, count);
  const steps: PackedSteps['steps'] = kept.map((stop) => ({
    text: stops[stop]!.text,
    position: [stops[stop]!.time, `${stop + 1} of ${stops.length}`].filter(Boolean).join(' · '),
    drawings: stop === initial ? [] : drawingsAt(view, stop).map(indexOf),
  }));
  const json = `{"nodes":[${[...nodes.keys()].join()}],"steps":${JSON.stringify(steps)},"initial":${kept.indexOf(initial)}}`;
  // Node's own zlib differs between its builds, and so would a page.
  return Buffer.from(zlibSync(strToU8(json))).toString('base64');
}
