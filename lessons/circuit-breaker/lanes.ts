import type { BandOf, LaneOf } from '../../core/frame/figure/run.ts';
import { harms } from '../../core/lanes/bands.ts';
import { service } from '../../core/lanes/calls.ts';

/** How the service really is. The first of its ticks says what they are. */
export function failingService(name: string): LaneOf {
  return (run) => {
    const lane = service(name)(run);
    const first = lane?.marks?.[0];
    return lane && first ? { ...lane, notes: [{ atMs: first.atMs, text: 'a call fails' }] } : lane;
  };
}

/** A breaker's pause is too narrow for its band's words: a note on the breaker says them, and the band says how long. */
export function namingRefusals(breaker: LaneOf): LaneOf {
  return (run) => {
    const lane = breaker(run);
    const pauses = lane?.spans?.filter(({ tone, says }) => tone === 'harm' && says === 'open') ?? [];
    return lane && { ...lane, notes: pauses.map(({ fromMs }) => ({ atMs: fromMs, text: 'refuses calls' })) };
  };
}

/** A short label would stand beside a pause, where the breaker is closed. Only one that is stuck has room for it. */
export const refusals: BandOf = (lanes, arrows, run) => {
  const label = 'refuses calls to a healthy service';
  const short = run.trace.header.variant === 'stuck' ? 'refuses calls' : label;
  return harms(['service', 'breaker'], label, short)(lanes, arrows, run);
};
