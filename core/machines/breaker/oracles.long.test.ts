/** What other people's breakers were seen to do, line by line. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { breakerAsWritten, type BreakerRules } from './rules.ts';
import { cockatielConsecutive, cockatielCount, cockatielSampling, opossum, resilience4j } from './libraries.ts';
import { play } from '../fixtures/breaker-script.ts';

const folder = new URL('../fixtures/recorded/breakers/', import.meta.url);

const count6 = {
  slidingWindow: { type: 'COUNT_BASED', size: 6 },
  minimumNumberOfCalls: 4,
  waitDurationInOpenStateMs: 1000,
} as const;

const recordings: Record<string, BreakerRules> = {
  'cockatiel-consecutive3': cockatielConsecutive({ threshold: 3, halfOpenAfterMs: 1000 }),
  'cockatiel-count': cockatielCount({ threshold: 0.5, size: 6, minimumNumberOfCalls: 4, halfOpenAfterMs: 1000 }),
  'cockatiel-half3': cockatielConsecutive({
    threshold: 3,
    halfOpenAfterMs: 1000,
    halfOpenSampling: { calls: 3, threshold: 0.34 },
  }),
  'cockatiel-sampling': cockatielSampling({
    threshold: 0.5,
    durationMs: 5000,
    minimumRps: 0.8,
    halfOpenAfterMs: 1000,
  }),
  opossum: opossum({
    resetTimeoutMs: 1000,
    errorThresholdPercentage: 50,
    volumeThreshold: 4,
    rollingCountTimeoutMs: 5000,
    rollingCountBuckets: 5,
  }),
  'resilience4j-count6-half1': resilience4j({ ...count6, permittedNumberOfCallsInHalfOpenState: 1 }),
  'resilience4j-count6-half3': resilience4j({ ...count6, permittedNumberOfCallsInHalfOpenState: 3 }),
  'resilience4j-count6-slow50-half2': resilience4j({
    ...count6,
    slowCallRateThreshold: 50,
    slowCallDurationThresholdMs: 100,
    permittedNumberOfCallsInHalfOpenState: 2,
  }),
  'resilience4j-time5-half1': resilience4j({
    ...count6,
    slidingWindow: { type: 'TIME_BASED', size: 5 },
    permittedNumberOfCallsInHalfOpenState: 1,
  }),
  'as-written': breakerAsWritten({ failureThreshold: 3, recoveryTimeoutMs: 1000, halfOpenRequests: 3 }),
};

/** A line as script and answers. */
function parsed(line: string): { script: string[]; answers: string[] } {
  const pairs = line.split(' ').map((pair) => pair.split(':') as [string, string]);
  return { script: pairs.map(([op]) => op), answers: pairs.map(([, answer]) => answer) };
}

describe('every recorded line comes out of rules alone', () => {
  test.each(Object.entries(recordings))('%s', (name, rules) => {
    const lines = gunzipSync(readFileSync(new URL(`${name}.txt.gz`, folder)))
      .toString()
      .trim()
      .split('\n');
    expect(lines.length).toBeGreaterThanOrEqual(200);
    for (const line of sampleOf(lines)) {
      const { script, answers } = parsed(line);
      expect(play(rules, script), line).toEqual(answers);
    }
  });
});
