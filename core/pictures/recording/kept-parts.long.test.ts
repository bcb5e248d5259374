import { expect, test } from 'vitest';
import { Scene } from '../../trace/recording/fixtures/scene.ts';
import { narrativeOf } from './narrative.ts';
import { recordingTimeline } from './recording-timeline.ts';

test('a saved timeline shows a call that failed long ago in a burst, and a live one shows the present', () => {
  const scene = new Scene();
  const ana = scene.start('ana');
  for (let burst = 0; burst < 20; burst++) {
    const ends = Array.from({ length: 30 }, (_, at) => ana.call(burst === 3 && at === 15 ? 'failed' : 'succeeded'));
    scene.wait(100);
    for (const end of ends) end();
  }
  const trace = scene.trace({}, 0.1);
  const { fromMs, toMs } = trace.header.recording!.judged!.failures[0]!;
  const [saved, live] = [false, true].map((isLive) => recordingTimeline(narrativeOf(trace, isLive)));
  expect(saved.startMs).toBeLessThanOrEqual(fromMs);
  expect(saved.endMs).toBeGreaterThanOrEqual(toMs);
  expect(saved.lanes.flatMap(({ marks }) => marks).some(({ look }) => look === 'stop')).toBe(true);
  expect(live.startMs).toBeGreaterThan(toMs);
});
