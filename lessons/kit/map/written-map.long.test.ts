import { describe, expect, test } from 'vitest';
import { exampleTexts } from '../../extras/example-texts.ts';
import { parse, run } from '../../../core/authoring/language/index.ts';
import { findMappedFault } from '../../../core/authoring/language/parse/convert-faults.ts';
import { harmOf, writtenRunAt, writtenRuns } from './written-run.ts';
import { writtenAtlas } from './written-map.ts';

const mapLink = (text: string) => findMappedFault(parse(text).script.faults)?.labels.link;
const example = (name: string) => exampleTexts.find((beginning) => beginning.name === name)!.text;
const atlasOf = (...lines: string[]) => writtenAtlas(lines.join('\n'));

describe.each(exampleTexts)('the map of “$name”', ({ text }) => {
  const atlas = writtenAtlas(text);

  test('is offered if there is one', () => {
    expect(mapLink(text)).toBe(atlas?.link);
  });

  test.runIf(atlas)('has the run of the text, and says of each spot what its text would do', () => {
    const { told, sheets, begins, lasts } = atlas!;
    const { run: view, setup, script } = run(text);
    for (const [at, { text: one = '' }] of sheets.entries()) {
      const runAt = writtenRuns(one, atlas!);
      if (at === 0) expect(runAt(told, 7).isHarmed).toBe(harmOf(script).isIn(view!, setup!));
      const spot = { beginsMs: begins[2] / 3, lastsMs: lasts[2] };
      expect(runAt(spot, 7).isHarmed).toBe(writtenRunAt(one, atlas!, spot).isHarmed);
    }
  });
});

test('beside the text are others with what may help', () => {
  expect(writtenAtlas(example('A frozen holder'))).toMatchObject({
    point: 'Which freezes do harm?',
    fault: 'Ana freezes',
    harm: 'a late write',
    begins: ['fromMs', 0, expect.any(Number)],
    lasts: ['forMs', 0, 60_000],
    sheets: [
      { title: 'As you wrote it' },
      { title: 'Session timeout 40 s', text: expect.stringMatching(/^session timeout 40 s$/m) },
      { title: 'The report checks tokens' },
      { title: 'Ana and Bo stop when disconnected' },
    ],
  });
});

test.each([[[]], [['session timeout 4 s']]])(
  'however short the fault, a longer timeout shows its border: %j',
  (more) => {
    const atlas = atlasOf('ana and bo take /lock, work 5 s, write the report', '2 s: pause ana for 1 s', ...more)!;
    const { title, text = '' } = atlas.sheets[1]!;
    expect(title).toMatch(/^Session timeout/);
    expect(writtenRuns(text, atlas)({ beginsMs: 2000, lastsMs: atlas.lasts[2] }, 7).isHarmed).toBe(true);
  },
);

test('a fault that waits for something begins when it did', () => {
  const atlas = atlasOf(
    'ana and bo take /lock, work 5 s, write the report',
    '1 s after ana holds the lock: pause ana for 20 s',
  )!;
  expect(atlas.told.beginsMs).toBeGreaterThan(1200);
  expect(writtenRunAt(atlas.sheets[0]!.text!, atlas, { beginsMs: 3000, lastsMs: 8000 })).toMatchObject({
    text: expect.stringMatching(/^3 s: pause ana for 8 s$/m),
    isHarmed: false,
  });
});

test.each([
  ['nothing breaks', 'ana takes /lock, works 5 s'],
  ['what breaks stays so', 'ana takes /lock, works 5 s\n2 s: kill ana'],
  ['the text isn’t understood', 'ana dances\n2 s: pause ana for 20 s'],
  ['it never comes', 'ana takes /lock, works 5 s\nwhen ana expires: pause ana for 20 s'],
  ['there is no text', ''],
])('there is none where %s', (_, text) => {
  expect(writtenAtlas(text)).toBeUndefined();
});

test.each([
  ['expect a late write', 'a late write'],
  ['expect no late write', 'a late write'],
  ['expect bo holds the lock before 5 s', 'not so: bo holds the lock before 5 s'],
  ['expect bo never holds the lock', 'bo never holds the lock'],
  ['expect ana expires', 'ana expires'],
])('“%s” is afraid of “%s”', (expected, harm) => {
  expect(atlasOf('ana and bo take /lock, work 5 s, write the report', '2 s: pause ana for 20 s', expected)!.harm).toBe(
    harm,
  );
});

describe('on a service', () => {
  const frozen = ['ana and bo take the lock, work 4.5 s, write the report', '2 s: pause ana for 20 s'];

  test.each([
    ['on Redis', ['TTL 40 s', 'The report checks tokens'], [true, false, false]],
    ['on etcd', ['TTL 40 s', 'The report checks tokens', 'Ana and Bo stop when expired'], [true, false, false]],
    ['on Kubernetes', ['TTL 40 s', 'The report checks tokens'], [true, false, false]],
    ['on Postgres', [], [false]],
  ])('%s has the remedies that it can use', (on, titles, harmed) => {
    const atlas = atlasOf(...frozen, on)!;
    expect(atlas.sheets.slice(1).map(({ title }) => title)).toEqual(titles);
    const spot = { beginsMs: 2000, lastsMs: 35_000 };
    const sheets = atlas.sheets.slice(0, 3);
    expect(sheets.map(({ text }) => writtenRuns(text!, atlas)(spot, 7).isHarmed)).toEqual(harmed);
  });

  test('a TTL is made longer where it stands', () => {
    const { sheets } = atlasOf('ana and bo take /lock on Redis with a TTL of 5 s, work 2 s', frozen[1]!)!;
    expect(sheets[1]!.text).toContain('with a TTL of 20 s, work 2 s');
  });

  test('an outage of the server has a map', () => {
    const text =
      'ana and bo take the lock on Postgres, work 9 s\n2 s: restart the server for 2 s\nexpect a false holder';
    const atlas = atlasOf(text)!;
    expect([atlas.fault, mapLink(text)]).toEqual(['The server restarts', atlas.link]);
    const at = (beginsMs: number) => writtenRunAt(text, atlas, { beginsMs, lastsMs: 1000 }).isHarmed;
    expect([at(3000), at(20_000)]).toEqual([true, false]);
  });
});

test('a closed connection has a map, whose texts keep the word for it', () => {
  const text = 'ana takes /lock, works 1 s\n1 s: cut ana for 2 s';
  const atlas = writtenAtlas(text)!;
  expect(atlas.fault).toBe('Ana has no connection');
  expect(writtenRunAt(text, atlas, { beginsMs: 500, lastsMs: 1000 }).text).toContain('0.5 s: cut ana for 1 s');
});

test('a map calls a participant what its text does', () => {
  expect(writtenAtlas('"Billing A" takes /lock, works 5 s\n1 s: pause "Billing A" for 9 s')!.fault).toMatch(
    /^Billing A /,
  );
});
