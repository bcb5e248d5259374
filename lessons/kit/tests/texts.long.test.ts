import { testSameCalls } from '../fixtures/same-calls.ts';

// texts.test.ts has seed 1.
testSameCalls(Array.from({ length: 49 }, (_, at) => at + 2));
