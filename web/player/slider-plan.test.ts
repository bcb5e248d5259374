import { expect, test } from 'vitest';
import { planStrip } from '../../core/pictures/strip/plan-strip.ts';
import { controlRoom, sliderScale } from './slider-plan.ts';

test.each([0, 2000])('a handle that counts from %i ms stands over its time', (originMs) => {
  const handle = { value: 2600, min: 2500, max: 4400, step: 100, originMs, invites: false };
  const control = { label: 'Bo reads at', text: '2.6 s', handle };
  const strip = { period: { fromMs: 1500, toMs: 7000 }, seenMs: 0, rows: [] };
  const plan = planStrip(strip, { width: 700, height: 180 }, controlRoom(control, 700));
  expect(sliderScale(control, handle, plan)(2600)).toBeCloseTo(plan.x(originMs + 2600));
});
