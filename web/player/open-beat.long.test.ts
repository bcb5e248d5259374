import { expect, test } from 'vitest';
import retries from '../../lessons/how-retries-work/primer.ts';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import { primerData } from '../build/primers.ts';
import { openBeat } from './open-beat.ts';

test.each([
  ['service=2@7000', true],
  ['service=2@7000;service=0@18000', false],
])('a link asks for a prediction only before the press that it is about: %s', async (presses, isAsking) => {
  const storm = findBeat(primerData(process.cwd(), retries).beats, 'storm')!;
  const opened = await openBeat(retries, storm, { query: `at=30000&do=${presses}` });
  expect(opened.status()).toMatchObject({ isAsking, problem: undefined });
});
