import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readTrace } from '../../trace/ndjson.ts';
import { reopenCalls } from './play-calls.ts';
import { storyOf } from './story.ts';

test.each([
  ['killed-service', 'gets 503 for request 1'],
  ['killed-bank', 'stops waiting for request 1'],
])('the trace of a %s from 0.4.0 replays as it was recorded', (name, told) => {
  const file = gunzipSync(readFileSync(new URL(`fixtures/${name}-1.3.ndjson.gz`, import.meta.url)));
  expect(storyOf(reopenCalls(readTrace(String(file))))).toContain(told);
});
