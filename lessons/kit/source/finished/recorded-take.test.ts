import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readTrace } from '../../../../core/trace/ndjson.ts';
import lesson from '../../../two-holders/lesson.ts';
import { scriptIn } from '../../story/script.ts';
import { type RecordedTake, recordedTake } from './recorded-take.ts';

const script = scriptIn([], lesson, (_line, _fallback, make) => make());

function recorded(variant: string): RecordedTake {
  const trace = readTrace(readFileSync(`lessons/two-holders/recorded/${variant}.ndjson`, 'utf8'));
  return structuredClone(recordedTake(lesson, trace, { ...script, speed: 4, rest: ['5 s'] }));
}

test('a recording has its own verdict, even where the simulation ends differently', () => {
  expect(recorded('careful').says).toEqual({
    recorded: expect.stringContaining('no late write'),
    simulated: expect.stringContaining('Ana writes over Bo'),
  });
});

test('a recording doesn’t rest before its harm', () => {
  expect(recorded('as-written').take.until.atMs).toBeGreaterThan(22_000);
});

test('every request of a recording’s healthy client arrives, and is answered', () => {
  const flights = recorded('as-written').take.stage.flights!.filter(({ caller }) => caller === 'bo');
  const replies = flights.filter(({ isReply }) => isReply);
  expect(flights.filter(({ to }) => !to)).toEqual([]);
  // The one more is the news that the lock is free.
  expect(replies).toHaveLength(flights.length - replies.length + 1);
});
