import type { Band, Lane, Span } from '../frame/figure/figure.ts';
import { faultIntervals, type BandOf } from '../frame/figure/run.ts';

/** A shorter overlap is only the news on its way, and isn't shown unless it does harm. */
export const worthNamingMs = 500;

/**
 * Any two of these believe at the same time that they hold what only one can have. It does harm once one of them has written over
 * the other meanwhile.
 *
 * @param label `both think they hold it`; `short` where there is little room: `two holders`.
 */
export function bothHold(names: readonly string[], label: string, short: string): BandOf {
  return (lanes, arrows) => {
    const harms = arrows.flatMap(({ tone, arrivedMs }) => (tone === 'harm' ? [arrivedMs ?? Infinity] : []));
    const isHeld = ({ look, tone }: Span) => tone === 'holds' && (look === 'bar' || look === 'hatched');
    const pairs = names.flatMap((name, at) => names.slice(at + 1).map((other): [string, string] => [name, other]));
    return pairs
      .flatMap((pair) => clashes(lanes, pair, (mine, yours) => isHeld(mine) && isHeld(yours), harms, { label, short }))
      .filter(({ fromMs, toMs, harmsFromMs }) => toMs - fromMs >= worthNamingMs || harmsFromMs !== undefined);
  };
}

/** Servers always learn of a change one after the other. */
const worthShowingMs = 100;

/** Two servers have different values. It does harm once somebody has acted on the older. */
export function disagree(a: string, b: string, label: string, short: string): BandOf {
  return (lanes) => {
    const harms = lanes.flatMap(({ spans }) => spans.filter(({ tone }) => tone === 'harm').map(({ fromMs }) => fromMs));
    const bands = clashes(lanes, [a, b], (mine, yours) => mine.says !== yours.says, harms, { label, short });
    return bands.filter(({ fromMs, toMs }) => toMs - fromMs >= worthShowingMs);
  };
}

/** @param harms instants from which on a clash does harm. */
function clashes(
  lanes: readonly Lane[],
  between: [string, string],
  isClash: (mine: Span, yours: Span) => boolean,
  harms: readonly number[],
  words: Pick<Band, 'label' | 'short'>,
): Band[] {
  const [ours = [], theirs = []] = between.map((id) => lanes.find((lane) => lane.id === id)?.spans);
  const bands: Band[] = [];
  for (const mine of ours)
    for (const yours of theirs) {
      const [fromMs, toMs] = [Math.max(mine.fromMs, yours.fromMs), Math.min(mine.toMs, yours.toMs)];
      if (toMs <= fromMs || !isClash(mine, yours)) continue;
      if (bands.at(-1)?.toMs === fromMs) bands.at(-1)!.toMs = toMs;
      else bands.push({ between, fromMs, toMs, ...words });
    }
  return bands.map((band) => {
    const harmsFromMs = harms.find((atMs) => atMs >= band.fromMs && atMs < band.toMs);
    return { ...band, ...(harmsFromMs !== undefined && { harmsFromMs }) };
  });
}

/** One of two lanes does harm to the other, or to those behind it. */
export function harms(between: [string, string], label: string, short: string): BandOf {
  return (lanes) =>
    lanes
      .filter(({ id }) => between.includes(id))
      .flatMap(({ spans }) => spans.filter(({ tone }) => tone === 'harm'))
      .map(({ fromMs, toMs }) => ({ between, fromMs, toMs, harmsFromMs: fromMs, label, short }));
}

/** A breaker lets calls through to a service that hangs: callers wait. */
export function waitsOn([breaker, service]: [string, string], label: string, short: string): BandOf {
  const isClash = (mine: Span, yours: Span) => mine.says === 'closed' && yours.look === 'silent';
  return (lanes) =>
    clashes(lanes, [breaker, service], isClash, [], { label, short }).map((band) => {
      return { ...band, harmsFromMs: band.fromMs };
    });
}

/** The network is down between somebody and ZooKeeper: neither knows of the other. @param between the lanes that can’t reach each other. */
export function outage(who: string, between: [string, string]): BandOf {
  return (_lanes, _arrows, run) =>
    faultIntervals(run, 'partition', who).map((stretch): Band => {
      return { between, ...stretch, tone: 'doubtful', label: 'network down', short: 'down' };
    });
}

/** A lock that is free for less than this is on its way to the next. */
const soonMs = 500;

/** Somebody waits for the lock, nobody holds it, and an empty place is first in line. Harm when that never ends. */
export function nobodyGetsIt(between: [string, string], label: string, short: string): BandOf {
  return (lanes, _arrows, { endMs }) => {
    const all = lanes.flatMap(({ spans }) => spans);
    const held = all.filter(({ look, tone }) => look === 'bar' && tone === 'holds');
    const waits = all.filter(({ look, tone }) => (look === 'thin' || look === 'hatched') && tone === 'waits');
    return held.flatMap(({ toMs: fromMs }): Band[] => {
      if (!waits.some((wait) => wait.fromMs < fromMs && wait.toMs > fromMs + soonMs)) return [];
      const toMs = Math.min(endMs, ...held.filter((span) => span.fromMs >= fromMs).map((span) => span.fromMs));
      if (toMs - fromMs < soonMs) return [];
      return [{ between, fromMs, toMs, label, short, ...(toMs === endMs && { harmsFromMs: fromMs }) }];
    });
  };
}
