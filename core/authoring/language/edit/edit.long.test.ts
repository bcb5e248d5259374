import { describe, expect, test } from 'vitest';
import { run } from '../index.ts';
import { coverageOf } from '../judge/untested.ts';
import { additions, choicesAt, completionsAt, controlsIn, stepNumber, type AdditionKind } from './index.ts';

const lock = 'ana and bo take /lock, work 5 s, write the report';

/** Each press is `+kind > label` or `words in the text > label`, with any part of the label; or `number > steps`. */
function pressed(text: string, ...presses: string[]): string {
  return presses.reduce((current, press) => {
    const [where, what] = press.split(' > ') as [string, string];
    if (/^[+-]\d+$/.test(what)) return stepNumber(current, current.indexOf(where), Number(what));
    const choices = where.startsWith('+')
      ? additions(current, where.slice(1) as AdditionKind)
      : choicesAt(current, current.indexOf(where));
    expect(choices.map(({ label }) => label).join('\n'), current).toContain(what);
    return choices.find(({ label }) => label.includes(what))!.text;
  }, text);
}

test('controls cover names, verbs and numbers, whatever surrounds a sentence', () => {
  const text =
    '\uFEFF# Take 2\r\n- Ana takes /a on Redis. 2 s: pause ana for 9 s\r\nnonsense\r\nexpect no deadlock after 3 s';
  expect(
    controlsIn(text)
      .map(({ from, to, kind }) => `${kind} ${text.slice(from, to)}`)
      .join(', '),
  ).toBe(
    'name Ana, action takes, name /a, service on Redis, number 2 s, fault pause, name ana, fault for, number 9 s, claim no deadlock, trigger after, number 3 s',
  );
});

test.each([
  ['take a lock', '+fault > pause', '+expect > late write', 'no late > a late write'],
  [
    'take a lock',
    'work > take /orders',
    'ana > ana',
    '+participant > bo takes /orders',
    '+expect > deadlock',
    'no dead > a deadlock',
  ],
  ['Redis', '5 s > +10', '+expect > without the lock', 'no write > a write without'],
  ['leader', '+fault > partition', '+expect > false leader', 'no false > a false leader'],
  ['register', '+fault > kill checkout for', '+expect > missing', 'is missing > at the end'],
  ['payment', '+setting > takes', '2 s > -1', '+expect > charge', 'at most > at least 2'],
  [
    'chain',
    '+participant > tries',
    '+fault > kill the database',
    '+expect > 1 call',
    'at most > 2 calls',
    '2 calls > +25',
  ],
  ['breaker', '+fault > kill payments for', '+expect > breaker closes'],
  ['overload', '50 > -24', '+expect > no throttled', 'call the > take /lock', '+setting > permits'],
])('an outage is built by presses: %s, %s', { timeout: 30_000 }, (start, ...presses) => {
  const text = pressed('', `+participant > ${start}`, ...presses);
  const result = run(text);
  expect(
    result.judged?.map(({ holds }) => holds),
    text,
  ).toEqual([true]);
  expect(coverageOf(result).untested, text).toEqual([]);
});

describe('choices', () => {
  test('verbs and references follow the subject', () => {
    expect(pressed('ana takes /a, works 2 s\r\n1 s: kill ana\r\n', 'ana > 5 workers')).toBe(
      '5 workers take /a, work 2 s\r\n1 s: kill worker-1\r\n',
    );
  });

  test('a label names the line that has to go', () => {
    expect(
      pressed(`${lock}\nexpect no deadlock\n2 s: kill ana`, 'take > elect a leader (removes “expect no deadlock”)'),
    ).toBe('ana and bo stand for leader, write the prices every 2 s\n2 s: kill ana');
  });

  test('what all clients must share changes on every line', () => {
    expect(pressed('ana takes /a\nbo takes /a', 'takes > TTL of 10 s (for all)', '10 s > +1')).toBe(
      'ana takes /a with a TTL of 11 s\nbo takes /a with a TTL of 11 s',
    );
  });

  test('a wrong line stays as it is, until it is pressed', () => {
    expect(pressed(`${lock}\nnonsense`, 'work > remove “work')).toBe(
      'ana and bo take /lock, write the report\nnonsense',
    );
    expect(pressed(`${lock}\n2 s: kill zed`, 'zed > kill ana')).toBe(`${lock}\n2 s: kill ana`);
  });

  test('an oversized text has none', () => {
    const text = `${lock}\n`.repeat(1000);
    expect([controlsIn(text), choicesAt(text, 0), additions(text, 'fault'), completionsAt(text, 4)].flat()).toEqual([]);
  });
});

test.each([
  ['ana takes /a, works |1 s', -1, 'ana takes /a, works 900 ms'],
  ['ana takes /a, works |55 seconds', 1, 'ana takes /a, works 1 min'],
  ['|2 workers take /a, work 1 s', -9, '1 worker takes /a, works 1 s'],
  ['web calls api, tries |twice', 1, 'web calls api, tries 3 times'],
  ['ana takes /a\nsession timeout |10 s', -50, 'ana takes /a\nsession timeout 1 s with minSessionTimeout 1 s'],
  ['ana takes /a\nsession timeout |40 s', 1, 'ana takes /a\nsession timeout 45 s with maxSessionTimeout 45 s'],
  ['ana takes /a\nsession timeout |45 s with maxSessionTimeout 45 s', -1, 'ana takes /a\nsession timeout 40 s'],
  ['ana takes /a\n|3 servers', 1, 'ana takes /a\n5 servers'],
  ['ana takes /a\n|5 servers', 1, 'ana takes /a\n5 servers'],
  ['ana takes /a\n/a has |2 permits', -1, 'ana takes /a\n/a has 1 permit'],
  ['ana takes /a\nexpect |1 worker at once', 1, 'ana takes /a\nexpect 2 workers at once'],
])('stepping %j by %i', (marked, steps, expected) => {
  expect(stepNumber(marked.replace('|', ''), marked.indexOf('|'), steps)).toBe(expected);
});

test.each([
  ['|', lock],
  ['cron |', 'cron takes /lock'],
  ['cron takes /a, wo|, writes the log', 'cron takes /a, works 5 s, writes the log'],
  ['cron takes /a w|', 'cron takes /a with a TTL of 10 s'],
  ['cron takes /a\n7 s: pause cron for 3|', 'cron takes /a\n7 s: pause cron for 3 s'],
  [
    'cron takes /a\nnonsense\nexpect cron h| before 3 s',
    'cron takes /a\nnonsense\nexpect cron holds the lock before 3 s',
  ],
  ['cron takes /a, oops\n2 s: kill |', 'cron takes /a, oops\n2 s: kill cron'],
  ['cron takes /a\nwhen cron ho|: kill cron', 'cron takes /a\nwhen cron holds the lock: kill cron'],
  ['web calls db\ndb se|', 'web calls db\ndb serves 5 calls at a time'],
  ['web calls db\ndb takes 1 s, se|', 'web calls db\ndb takes 1 s, serves 5 calls at a time'],
])('completing %j', (marked, expected) => {
  expect(completionsAt(marked.replace('|', ''), marked.indexOf('|')).map(({ text }) => text)).toContain(expected);
});

test('a majority of the servers can be killed with one press', () => {
  const labels = additions('ana stands for leader\n5 servers', 'fault').map(({ label }) => label);
  expect(labels).toContain('2 s: kill server-1, server-2 and server-3 for 20 s');
});
