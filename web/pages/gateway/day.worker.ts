import type { KnobTurn } from '../../../core/scenario/decision.ts';
import { simulateInto } from '../../../core/sim/simulate.ts';
import { dayWith } from '../../../lessons/extras/gateway/day.ts';
import { tallying } from '../../../lessons/extras/gateway/tally.ts';

/** Runs the whole day with the moves made so far: half a second of work that the page must not wait for. */
addEventListener('message', ({ data }: MessageEvent<readonly KnobTurn[]>) => {
  const counting = tallying();
  simulateInto(counting.sink, dayWith(data));
  postMessage(counting.tally);
});
