/** Each fault as a text says it, and as the plain server does it. */
import { timeoutMs } from './payers.js';

const lostReply = 'drop the next message from the bank to shop';
const slowMs = timeoutMs / 10;

const failing = (count, status) => ({
  text: `the bank fails the next ${count} calls with ${status}`,
  behave: (number, { fail, succeed }) => (number <= count ? fail(status) : succeed()),
});

const halfOfJson = (lostAs) => ({
  text: lostReply,
  lostAs,
  behave(number, { beginJson, charge, reset, succeed }) {
    if (number > 1) return succeed();
    charge();
    beginJson();
    if (lostAs === 'cut') setTimeout(() => reset(), slowMs);
  },
});

export const faults = {
  none: { text: '', behave: (_, { succeed }) => succeed() },
  refusal: { text: 'kill the bank', isStopped: true },
  'kill during the work': { text: 'the bank takes 2 s\n1 s: kill the bank', behave: (_, { stop }) => stop() },
  reset: {
    text: lostReply,
    lostAs: 'reset',
    behave(number, { charge, reset, succeed }) {
      if (number > 1) return succeed();
      charge();
      reset();
    },
  },
  silence: { text: lostReply, behave: (number, { charge, succeed }) => (number > 1 ? succeed() : charge()) },
  'slow errors': {
    text: `the bank takes ${slowMs} ms\nthe bank fails 100 % of calls`,
    behave: (_, { fail }) => setTimeout(() => fail(503), slowMs),
  },
  'an error slower than the timeout': {
    text: `the bank takes ${2 * timeoutMs} ms for 1 s\nthe bank fails the next call with 400`,
    behave: (number, { fail, succeed }) => (number > 1 ? succeed() : setTimeout(() => fail(400), 2 * timeoutMs)),
  },
  'two 500s': failing(2, 500),
  'a 429': failing(1, 429),
  'a 401': failing(1, 401),
  'stalled JSON': halfOfJson('stall'),
  'cut JSON': halfOfJson('cut'),
  'a whole stream': { text: 'the bank takes 1 s', streams: true, behave: (_, { succeed }) => succeed() },
  'a cut body': {
    text: 'the bank takes 4 s\n1 s: kill the bank',
    streams: true,
    behave(_, { beginStream, stop }) {
      beginStream();
      setTimeout(() => stop(), slowMs);
    },
  },
  'a stalled body': {
    text: 'the bank takes 4 s for 1 s\n' + lostReply,
    streams: true,
    behave(number, { beginStream, charge, succeed }) {
      if (number > 1) return succeed();
      beginStream();
      charge();
    },
  },
};
