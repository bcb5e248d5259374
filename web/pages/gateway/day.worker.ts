import type { KnobTurn } from '../../../core/scenario/decision.ts';
import { simulateInto } from '../../../core/sim/simulate.ts';
import { dayWith } from '../../../lessons/extras/gateway/day.ts';
import { type Tally, createTally } from '../../../lessons/extras/gateway/tally.ts';
import { onJob } from '../../worker.ts';

// Runs the whole day with the moves made so far, which takes half a second.
onJob<readonly KnobTurn[], Tally>((moves, reply) => {
  const counting = createTally();
  simulateInto(counting.sink, dayWith(moves));
  reply(counting.tally);
});
