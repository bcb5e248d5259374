import { expect, test } from 'vitest';
import { memoize } from '../../../core/collections/memoize.ts';
import lesson from '../../two-holders/lesson.ts';
import { meansFor } from '../fixtures/means.ts';
import { storyOf } from './story-of.ts';
import type { BeatScript } from './story.ts';

const means = { ...meansFor(lesson), simulate: memoize(meansFor(lesson).simulate) };

function scriptsOf(settings: string, items = ''): BeatScript[] {
  const markdown = `# Who writes?
Find out.

::: ask: Who writes? {#1}
set: silenceMs 0 s
from: 1 s
speed: 3
press ana: Freeze Ana
set: silenceMs 20 s
- Only Bo [the lock protects the report]: No.
- Both ✓: Yes.
- at late-write: She writes.
:::
::: end: Check the token. {#2}
${settings}
- as-written: Late.
- corrected: Refused.
${items}
:::`;
  const { beats } = storyOf(lesson, markdown, means);
  return beats.flatMap((beat) => (beat.kind === 'end' ? beat.runs.map(({ script }) => script) : []));
}

test('a run is shown as the earlier beat that played it showed it', () => {
  expect(scriptsOf('')[0]).toMatchObject({ from: '1 s', speed: 3, rest: ['late-write'] });
});

test('a run with another variant or other knobs takes nothing from that beat', () => {
  expect(scriptsOf('set: silenceMs 25 s').map(({ rest }) => rest)).toEqual([undefined, undefined]);
});

test('the ending’s own settings come first, and a run can have its own proof frame', () => {
  expect(scriptsOf('speed: 5\nrest: 9 s', '- corrected/rest: write-refused')).toMatchObject([
    { speed: 5, rest: ['9 s'] },
    { speed: 5, rest: ['write-refused'] },
  ]);
});

test('both runs get the handle, and take nothing from a beat that showed only one of its values', () => {
  const scripts = scriptsOf('drag: silenceMs 0 s to 20 s by 1 s');
  expect(scripts.map(({ drag, rest }) => [drag?.knob, rest])).toEqual([
    ['silenceMs', undefined],
    ['silenceMs', undefined],
  ]);
});

test.each([
  ['- careful/rest: 9 s', /:18: "careful\/rest" names no run/],
  ['- as-written/rest: write-refused', /:18: .*write-refused/],
  ['- careful: A third.', /:14: the end shows one or two runs/],
])('the mistake %j is named with its line', (item, problem) => {
  expect(() => scriptsOf('', item)).toThrow(problem);
});

test('the fixed run lists the changed lines of each program, once for the workers that share one', () => {
  const markdown =
    '# Who writes?\nFind out.\n\n::: Look. {#0}\n:::\n::: end: Check the token. {#2}\n- as-written: Late.\n- corrected: Refused.\n:::';
  const [broken, fixed] = storyOf(lesson, markdown, means).beats.find((beat) => beat.kind === 'end')!.runs;
  const added = fixed!.changes.map(({ lines }) => lines.flatMap(({ sign, text }) => (sign === '+' ? text : [])).join());
  expect(broken!.changes).toEqual([]);
  expect(added).toEqual([expect.stringContaining('token'), expect.stringContaining('token')]);
  expect(fixed!.changes.map(({ name }) => name)).toContain('Ana, Bo');
});
