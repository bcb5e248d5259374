import { sampled } from '../../../e2e/suite/sampled.ts';
import { testSameCalls } from '../fixtures/same-calls.ts';

// texts.test.ts has seed 1.
testSameCalls(Array.from({ length: sampled(49) }, (_, at) => at + 2));
