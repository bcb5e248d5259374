import { expect, test } from 'vitest';
import { choose } from '../kit/choose.ts';
import { play } from '../kit/run.ts';
import lesson from './lesson.ts';

test('every combination of extremes that its knobs allow comes to an end', () => {
  for (const { id } of lesson.variants)
    for (const callers of [2, 200])
      for (const latencyMs of [0, 500]) {
        const set = { callers, latencyMs, serviceMs: 10, slowdown: 1, limit: 1, permits: 1 };
        const knobs = Object.entries(set).map(([knob, value]) => [knob, String(value)] as const);
        const trace = play(lesson, choose(lesson, { variant: id, seed: '1', knobs }));
        expect(trace.records.at(-1), `${id} ${callers} ${latencyMs}`).toMatchObject({ kind: 'end', why: 'quiet' });
      }
});
