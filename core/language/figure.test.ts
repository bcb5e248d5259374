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

test('a layer that is called again while it is still trying has a row for each call', () => {
  const text = `app calls api, gives up after 2 s, tries 3 times
api calls the model, gives up after 1 s, tries 3 times
pause the model for 60 s`;
  const { figure } = run(text);
  expect(figure!.lanes.map(({ id, rows }) => `${id}: ${rows}`)).toEqual(['app: 1', 'api: 2', 'service: 1']);
});

test('a figure ends with its run, so a healthy leader has no countdown', () => {
  const played = run('ana and bo stand for leader, write the prices every 2 s\n5 s: pause ana for 20 s');
  expect(played.figure!.endMs).toBe(played.run!.endMs);
  expect(played.figure!.lanes.flatMap(({ wedges }) => wedges)).toHaveLength(1);
});
