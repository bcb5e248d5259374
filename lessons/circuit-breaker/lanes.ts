import type { BandOf, LaneOf } from '../../core/frame/figure/run.ts';
import { harms } from '../../core/lanes/bands.ts';
import { service } from '../../core/lanes/calls.ts';
import { periodsIn, breakerOf } from '../../core/facts/breaker.ts';
import { isIn } from '../../core/frame/figure/spans.ts';

/** The service's real health, with a note that explains its first mark. */
export function failingService(name: string): LaneOf {
  return (run) => {
    const lane = service(name)(run);
    const first = lane?.marks?.[0];
    return lane && first ? { ...lane, notes: [{ atMs: first.atMs, text: 'a call fails' }] } : lane;
  };
}

/** An open period is too narrow for its band's label, so a note on the breaker's lane carries it. */
export function namingRefusals(breaker: LaneOf): LaneOf {
  return (run) => {
    const lane = breaker(run);
    const open = periodsIn('open', breakerOf(run.trace)?.moves ?? []);
    const pauses = lane?.spans?.filter(({ tone, fromMs }) => tone === 'harm' && isIn(open, fromMs)) ?? [];
    return lane && { ...lane, notes: pauses.map(({ fromMs }) => ({ atMs: fromMs, text: 'refuses calls' })) };
  };
}

/** A short label would stand beside a pause, where the breaker is closed. Only one that is stuck has room for it. */
export const refusals: BandOf = (lanes, arrows, run) => {
  const label = 'refuses calls to a healthy service';
  const short = run.trace.header.variant === 'stuck' ? 'refuses calls' : label;
  return harms(['service', 'breaker'], label, short)(lanes, arrows, run);
};
