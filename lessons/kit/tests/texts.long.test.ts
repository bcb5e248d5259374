import { testSameCalls } from '../fixtures/same-calls.ts';

// texts.test.ts has seeds 1 to 3.
testSameCalls(Array.from({ length: 47 }, (_, at) => at + 4));
