import { expect, test } from 'vitest';
import { breaking, type Broken } from './search-faults.ts';
import { run } from './index.ts';

function broken(...lines: string[]): Broken | undefined {
  const looking = breaking(lines.join('\n'));
  for (;;) {
    const { value, done } = looking.next();
    if (done) return value;
  }
}

test('a text without faults gets the sentence that breaks it', () => {
  const { text = '', harm, lines } = broken('ana and bo take /report-lock, work 4.5 s, write the report')!;
  // Ana freezes just before she learns of her grant, as in the search on the two-holders lesson.
  expect([lines, harm]).toEqual([['0.28 s: pause ana for 11.8 s'], 'Ana writes the report over Bo’s.']);
  expect(run(`${text}\nexpect a late write`).judged).toMatchObject([{ holds: true }]);
});

test('whoever stops early has the best so far', () => {
  const all = [...breaking('shop pays stripe, gives up after 2 s, tries 3 times\nexpect 1 charge')];
  expect(all[Math.floor(all.length / 2)]).toMatchObject({ isDone: false, lines: [expect.any(String)] });
});

test('what is expected decides, in the writer’s names', () => {
  expect(broken('shop pays stripe, gives up after 2 s, tries 3 times', 'expect 1 charge')).toMatchObject({
    lines: ['0 s: lose a reply to shop'],
    harm: expect.stringContaining('There are 2 charges'),
  });
});

test('a fault is added to one that is there already', () => {
  const lines = [
    'ana takes /lock, works 9 s, writes the report',
    'bo takes /lock, works 1 s, writes the report',
    'session timeout 30 s',
    '8 s: pause ana for 20 s',
  ];
  expect(broken(...lines, 'expect no late write')).toMatchObject({
    lines: [expect.stringMatching(/^[\d.]+ s: (pause|partition) ana for [\d.]+ s$/)],
    harm: expect.stringContaining('over Bo’s'),
  });
});

test('a text that is broken already, or not understood, has nothing to look for', () => {
  expect(broken('ana takes /lock, works 20 s', 'expect ana writes')).toBeUndefined();
  expect(broken('ana dances')).toBeUndefined();
});

test.each([
  ['Redis', '0.2 s: pause ana for 10.1 s'],
  ['etcd', '0.2 s: pause ana for 10.4 s'],
  ['Kubernetes', '0.2 s: pause ana for 17.2 s'],
])('on %s, a grant that arrives late breaks it, and tokens leave nothing to find at that spot', (on, line) => {
  const { text = '', harm, lines } = broken(`ana and bo take the lock on ${on}, work 4.5 s, write the report`)!;
  expect([lines, harm]).toEqual([[line], 'Ana writes the report over Bo’s.']);
  const fenced = run(`${text}\nthe report checks tokens\nexpect no late write`);
  expect(fenced.judged).toMatchObject([{ holds: true }]);
});

test('on Postgres, it takes a crash of the server', () => {
  expect(broken('ana and bo take the lock on Postgres, work 4.5 s', 'expect no false holder')).toMatchObject({
    lines: [expect.stringContaining('crash the server')],
  });
});

test('a service that is called is struck, and its caller is not', () => {
  const layers = ['app calls api, tries 3 times', 'api calls db, tries 3 times'];
  expect(broken(...layers, 'expect at most 3 calls')?.lines).toEqual(['0.2 s: kill db for 3.1 s']);
  expect(broken('web calls pay', 'expect no failed call')?.lines).toEqual([expect.stringContaining('kill pay')]);
});

test('harm that is expected is looked for, and its absence is not harm', () => {
  const payment = ['shop pays the bank, gives up after 2 s, tries 3 times', 'expect 2 charges'];
  expect(broken(...payment)?.harm).toContain('2 charges');
  expect(broken(...payment, 'lose a reply to shop')).toBeUndefined();
});

test('two faults are found where one does no harm', () => {
  expect(broken('ana and bo take the lock on Postgres, work 4.5 s, write the report')?.lines).toEqual([
    expect.stringContaining('crash the server'),
    expect.stringContaining('pause ana'),
  ]);
});
