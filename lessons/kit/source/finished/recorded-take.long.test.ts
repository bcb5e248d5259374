import { expect, test } from 'vitest';
import { expiriesOf } from '../../../../core/analysis/facts/sessions.ts';
import { boxesOfKind } from '../../../../core/pictures/stage/paint/scene.ts';
import lesson from '../../../registration/lesson.ts';
import { readRecording, simulatedEndings } from '../../fixtures/ending-recordings.ts';
import { recordedTake } from './recorded-take.ts';

const { script } = simulatedEndings(lesson)[0]!;
const recording = readRecording(lesson, script.variant)!;

test('a crashed client’s session lasts until the server logs its expiry', () => {
  const { take, quotes } = structuredClone(recordedTake(lesson, recording, script));
  const { atMs } = expiriesOf(recording.trace)[0]!.record;
  const [old, current] = boxesOfKind(take.stage, 'zookeeper')[0]!.sessions.filter(({ owner }) => owner === 'ana');
  expect(old).toMatchObject({ isExpired: true, to: { atMs } });
  expect(current!.from.atMs).toBeLessThan(atMs);
  expect(quotes.find(({ line }) => line.includes('Expiring session'))!.atMs).toBeCloseTo(atMs, -1);
});
