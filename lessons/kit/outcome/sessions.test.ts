import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readTrace } from '../../../core/trace/ndjson.ts';
import { whatHappened } from './outcome.ts';
import { expiredSessions } from './sessions.ts';

test.each([
  ['registration', 'open', /: unknown/],
  ['lost-watch', 'open', /: Ana’s, noticed at 20/],
  ['orphan-lock', 'well', /: no$/],
])('the clients’ trace of %s says only what they know of expiries', (lesson, is, says) => {
  const trace = readTrace(readFileSync(`lessons/${lesson}/recorded/as-written.ndjson`, 'utf8'));
  const { facts } = whatHappened({ outcome: [expiredSessions] }, trace);
  expect(facts).toMatchObject([{ id: 'expired', is, says: expect.stringMatching(says) }]);
});
