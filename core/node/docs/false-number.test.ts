import { describe, expect, test } from 'vitest';
import { checkFigure } from './check-figure.ts';
import { falseNumber } from './false-number.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { quantitiesIn } from './quantities.ts';

const paused = (seconds: number) =>
  `ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for ${seconds} s\nexpect a late write`;

const verdicts: Record<string, [written: string, mistake?: string][]> = {
  [paused(40)]: [
    ['Ana writes the report over Bo’s, at 22 s.', '22 s'],
    ['Ana overwrites Bo at twenty-two seconds.', '22 seconds'],
    ['Ana overwrites Bo at 42 ms.', '42 ms'],
    ['Ana overwrites Bo at 1 min.', '1 min'],
    ['Ana overwrites Bo at 40 s.', '40 s'],
    ['Ana overwrites Bo at 12 s.', '12 s'],
    ['Ana overwrites Bo before 30 s.', '30 s'],
    ['Ana overwrites Bo twice, at 42 s.', 'twice'],
    ['After a pause of 20 s, Ana overwrites Bo at 42 s.', '20 s'],
    ['There are two late writes.', '2'],
    ['There are two holders, and Ana writes last.'],
    ['Ana overwrites Bo.'],
    ['Ana overwrites Bo at 42,000 ms.'],
    ['Ana overwrites Bo at about 40 s.'],
    ['There is one late write, at 0:42.'],
    ['Ana overwrites Bo after a 40-second pause.'],
    ['Bo gets the lock at 12 s, and Ana writes at 42 s.'],
  ],
  [`starts at 23:59:50\n${paused(20)}`]: [['Ana is late, at 22 s.'], ['Ana is late, at 00:00:13.', '00:00:13']],
  // As 0.2.0 wrote times: in other words, and a few milliseconds apart.
  'lesson: lease': [
    ['Ana writes over Bo, at 11.2 s.'],
    ['Ana writes from 11.3 s to 11.3 s.'],
    ['Ana writes over Bo, at 11.6 s.', '11.6 s'],
  ],
  'lesson: did-it-happen': [
    ['Ana pays three times for one book.'],
    ['Ana pays twice.', 'twice'],
    ['Ana pays once.', 'once'],
  ],
  // 0.4.0 counted the servers, where today's verdict gives what Bo sees.
  'lesson: quorum-write': [
    ['Ana is told it failed, but two servers have the change.'],
    ['Two servers keep the payment.'],
    ['Ana is told it failed, but all three have the change.', '3'],
    ['Ana is told it failed, but one server has the change.', '1'],
  ],
  'lesson: latency-aware-cache': [['Of 900 calls, 214 are slow.'], ['900 of 214 calls wait longer than 1 s.', '900']],
};

describe.each(Object.entries(verdicts))('under %j', (text, rows) => {
  const spec = readFence(text);
  const proof = checkFigure(spec, { draws: false });
  test.for(rows)('the false number in “%s” is %s', ([written, mistake]) => {
    expect(falseNumber(`True. ${written}`, `True. ${proof.lesson?.says ?? proof.expected[0]!.says}`, spec, proof)).toBe(
      mistake,
    );
  });
});

test.each([
  ['two thousand three hundred and forty-five of 9,000.', [2345, 9000]],
  ['eleven point three seconds, or two and a half minutes', [11_300, 150_000]],
  ['half a second, then 1 min 13 s', [500, 73_000]],
  ['no one but worker-6 writes /a/1 to S3 a second time', []],
])('“%s” has the numbers %j', (prose, values) => {
  expect(quantitiesIn(prose).map(({ value }) => value)).toEqual(values);
});
