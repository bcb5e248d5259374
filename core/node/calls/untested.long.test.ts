import { describe, expect, onTestFinished, test } from 'vitest';
import { startService, tryCalls, type TestService, type TestServiceOptions } from '../testing.ts';

const lostReply = 'drop the next message from the bank to shop';
const busy = 'shop pays the bank. the bank fails the next call with 503';
const untested = (reason: string) => ({ holds: false, status: 'unknown', why: expect.stringContaining(reason) });

function retrying(headers: Record<string, string> = {}) {
  return ({ url }: { url: string }) => {
    const pay = () => fetch(url, { method: 'POST', headers, signal: AbortSignal.timeout(5000) });
    return () => pay().then((answer) => (answer.ok ? answer : pay()), pay);
  };
}

const withKey = retrying({ 'Idempotency-Key': 'order-7' });

describe('in virtual time', () => {
  test.each([
    [`${busy}. expect at most 1 charge`, 'never at risk'],
    [busy, 'retried without a lasting Idempotency-Key'],
    [
      'web calls api. api fails the next 2 calls with 503. api fails the next call with 500. expect at most 2 calls',
      'hits nothing',
    ],
  ])('“%s” is not tested', async (text, reason) => {
    expect(await tryCalls(text, retrying())).toMatchObject(untested(reason));
  });

  test.each([
    ['shop pays the bank. expect at most 1 charge', retrying()],
    [`${busy}. expect 1 charge`, retrying()],
    ['shop pays the bank. kill the bank for 1 s. expect at most 2 calls', retrying()],
    [busy, withKey],
    [`shop pays the bank. ${lostReply}. expect at most 1 charge`, withKey],
  ])('“%s” holds', async (text, setUp) => {
    const { holds, why } = await tryCalls(text, setUp);
    expect(holds, why).toBe(true);
  });

  test('a search makes up for a fault that puts nothing at risk', async () => {
    const text = `${busy}. expect at most 1 charge`;
    const { holds, why } = await tryCalls(text, withKey, { search: true });
    expect(holds, why).toBe(true);
  });

  test('the error of a call reaches neither the story nor the trace with its password', async () => {
    const { story, trace } = await tryCalls(
      'web calls api. api fails the next call with 500',
      ({ url }) =>
        async () => {
          await fetch(url);
          throw new Error('no route to postgres://app:hunter2@db');
        },
    );
    expect(story).toContain('postgres://app:***@db');
    expect(trace).not.toContain('hunter2');
  });
});

describe('over HTTP', () => {
  async function bankThatLosesAReply(text: string, options: TestServiceOptions = {}): Promise<TestService> {
    const bank = await startService(text, options);
    onTestFinished(bank.close);
    await bank.fault(lostReply);
    return bank;
  }

  /** Each request is its body and, after a space, its key. */
  test.each([
    ['', ['a', 'a'], { status: 'broken', why: expect.stringContaining('charged again') }],
    ['expect 2 calls', ['a', 'a'], { status: 'broken', why: expect.stringContaining('charged again') }],
    ['', ['a', 'b'], untested('whether both are for one order')],
    ['', ['a 1', 'a 2'], untested('whether both are for one order')],
    ['', ['a 1', 'a 2', 'a 1'], untested('can’t tell a retry from a new call')],
    ['expect 2 charges', ['a', 'a'], { holds: true }],
    ['expect 1 charge', ['a 1', 'a 1'], { holds: true }],
  ])('with “%s”, the requests %j after a lost reply', async (expectation, requests, verdict) => {
    const bank = await bankThatLosesAReply(`shop pays the bank\n${expectation}`, { lostAs: 'reset' });
    for (const [body, key] of requests.map((request) => request.split(' ')))
      await fetch(bank.url, { method: 'POST', body, headers: key ? { 'Idempotency-Key': key } : {} }).catch(() => {});
    await bank.close();
    expect(await bank.verdict()).toMatchObject(verdict);
  });

  test('a run is not tested until the caller reacts to its lost reply', async () => {
    const bank = await bankThatLosesAReply('shop pays the bank. expect 1 charge');
    const pay = () => fetch(bank.url, { method: 'POST', headers: { 'Idempotency-Key': '7' } });
    pay().catch(() => {});
    await expect.poll(() => bank.verdict(), { timeout: 10_000 }).toMatchObject(untested('neither hung up nor retried'));
    await pay();
    expect((await bank.verdict()).holds).toBe(true);
  });

  test('a run that ends before its reply is lost is not tested', async () => {
    const bank = await bankThatLosesAReply('shop pays the bank. the bank takes 100 s');
    fetch(bank.url, { method: 'POST' }).catch(() => {});
    await expect.poll(() => bank.requests(), { timeout: 10_000 }).toHaveLength(1);
    await bank.close();
    expect(await bank.verdict()).toMatchObject(untested('neither hung up nor retried'));
  });

  test('a fault that no request meets is named', async () => {
    const bank = await bankThatLosesAReply('shop pays the bank');
    expect((await bank.verdict()).why).toMatch(/No request reached the service.*hits nothing/);
  });
});
