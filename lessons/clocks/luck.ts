import { effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { textOf } from '../../core/trace/fields.ts';
import type { Trace } from '../../core/trace/record.ts';
import { type Edits, skewMs } from './edits.ts';
import { hadSeenTheTypo, hasReplicas } from './replicas/checks.ts';

/** Of a run that keeps the correction: whether a slow clock, or a counter that had never heard of the typo, decided that. */
export function whyLucky(trace: Trace): string | undefined {
  const clock = textOf(effectsIn(stepsOf(trace), 'kept')[0]?.effect, 'clock');
  const hasSeen = hasReplicas(trace)
    ? hadSeenTheTypo(trace)
    : stepsOf(trace, 'bo').some(({ event }) => event.type === 'heard');
  if (clock === 'lamport' && !hasSeen) return 'Bo’s counter happens to be higher than Ana’s';
  const isByTime = clock === 'wall' || (clock === 'hybrid' && !hasSeen);
  const isSlow = skewMs(trace.header.knobs as Edits) < 0;
  return isByTime && isSlow ? 'Bo’s clock is slow, but he takes long enough to make up for it' : undefined;
}
