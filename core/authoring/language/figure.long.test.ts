import { expect, test } from 'vitest';
import { run } from './index.ts';

/** The bars of a lane, each as its look, its tone and its words. */
function laneOf(text: string, id: string): string[] {
  const { figure } = run(text);
  const { spans } = figure!.lanes.find((lane) => lane.id === id)!;
  return spans.filter(({ look }) => look !== 'none').map(({ look, tone, says }) => `${look} ${tone}: ${says}`);
}

const calls = `web calls payments 5 times a second, gives up after 1 s
the breaker opens after 5 failures for 10 s`;

test('a service is unwell once its callers don’t wait for it, and then it’s right to refuse calls', () => {
  const text = `${calls}\n10 s: payments takes 500 ms\n20 s: payments takes 3 s\nshow 30 s`;
  expect(laneOf(text, 'service')).toEqual([
    'ground holds: healthy',
    'ground holds: takes 500 ms',
    'silent done: takes 3 s',
  ]);
  expect(laneOf(text, 'breaker')).toEqual(['bar holds: closed', 'bar waits: open']);
});

test('and once half of its calls fail', () => {
  const text = `${calls}\npayments fails 1 % of calls\n10 s: payments fails 80 % of calls\nshow 20 s`;
  expect(laneOf(text, 'service')).toEqual(['ground holds: fails 1% of calls', 'ghost done: fails 80% of calls']);
  expect(laneOf(text, 'breaker')).toEqual(['bar holds: closed', 'bar waits: open']);
});

test('a fault that changes nothing is on the axis', () => {
  const text = 'ana and bo stand for leader\nsession timeout 15 s\n10 s: partition ana for 4 s';
  expect(run(text).figure!.endMs).toBeGreaterThan(14_000);
});

test('a lost update is harm', () => {
  const text = 'ana and bo read the stock, take /lock, work 2 s, write the stock';
  expect(laneOf(text, 'resource').map((line) => line.split(':')[0])).toEqual([
    'ground done',
    'ground done',
    'ground harm',
  ]);
});

test('a session that survives a silence is alive again', () => {
  const { lanes } = run('ana takes /a, works 20 s\n2 s: pause ana for 6 s').figure!;
  expect(lanes.map(({ name }) => name)).toEqual(['Ana', 'Session', 'Lock']);
  expect(lanes[1]!.spans.map(({ says, fromMs }) => `${Math.round(fromMs / 1000)} s: ${says}`).slice(0, 3)).toEqual([
    '0 s: alive',
    '2 s: no heartbeats',
    '8 s: alive',
  ]);
});

test('a layer that is called again while it is still trying has a lane for each call', () => {
  const text = `app calls api, gives up after 2 s, tries 3 times
api calls the model, gives up after 1 s, tries 3 times
pause the model for 60 s`;
  const { figure } = run(text);
  const calls = figure!.lanes.filter(({ name }) => name === 'Api');
  expect(calls.map(({ qualifier }) => qualifier)).toEqual(['(call 1)', '(call 2)', '(call 3)']);
  // Each is abandoned once App's timeout is over.
  for (const { spans } of calls)
    expect(spans.find(({ short }) => short === 'abandoned')!.fromMs - spans[0]!.fromMs).toBe(2000);
});

test('a figure ends with its run, so a healthy leader has no countdown', () => {
  const played = run('ana and bo stand for leader, write the prices every 2 s\n5 s: pause ana for 20 s');
  expect(played.figure!.endMs).toBe(played.run!.endMs);
  expect(played.figure!.lanes.filter(({ name }) => name === 'Session').map(({ qualifier }) => qualifier)).toEqual([
    'of Ana',
  ]);
});

test('a payment’s retries are labelled if they carry its key', () => {
  const text = 'shop pays the bank, gives up after 2 s, tries 3 times\nthe bank takes 2.5 s';
  const requests = (more: string) =>
    run(text + more)
      .figure!.arrows.filter(({ from }) => from === 'shop')
      .map(({ label }) => label);
  expect(requests('\nshop uses a key')).toEqual(['with a key', 'same key']);
  expect(requests('')).not.toContain('same key');
});

test('a session that a fault expires has missed no heartbeats', () => {
  const spans = JSON.stringify(run('ana and bo take /a, work 20 s\n5 s: expire ana').figure!.lanes);
  expect(spans).toContain('expired at 5 s');
  expect(spans).not.toContain('no heartbeats');
});
