import { expect, test } from 'vitest';
import { claimed } from './fixtures/played.ts';

const [nothingLost, requestLost] = [0, 1];

test('a customer who is never charged is not charged again', () => {
  const how = { knobs: { network: requestLost, tries: 1 } };
  expect(claimed('did-it-happen/as-written', 'paid-again', how)).toMatchObject({ didNotOccur: true, measured: 0 });
  const noBank = { decisions: ['kill:bank@1'] };
  expect(claimed('idempotency/as-written', 'pays-again', noBank)).toMatchObject({ didNotOccur: true, measured: 0 });
});

test('a reported failure depends on the answer, not only on the charges', () => {
  const told = (what: string, claim: string, network: number) => claimed(what, claim, { knobs: { network } }).verdict;
  expect(told('did-it-happen/request-lost', 'never-paid', requestLost)).toBe('holds');
  expect(told('did-it-happen/request-lost', 'never-paid', nothingLost)).toBe('broken');
  expect(told('did-it-happen/answer-lost', 'told-it-failed', requestLost)).toBe('broken');
});

test('two people are served for one charge only if both are served', () => {
  expect(claimed('idempotency/merged', 'one-coffee-free').verdict).toBe('holds');
  const how = { decisions: ['kill:shop-2@100'] };
  expect(claimed('idempotency/merged', 'one-coffee-free', how)).toMatchObject({ didNotOccur: true, measured: 1 });
});
