/** What an author is told, starting from the lesson that `npm run new-lesson` makes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { meansFor } from '../fixtures/means.ts';
import { sweepProblems } from '../fixtures/sweep.ts';
import lesson from '../fixtures/template/lesson.ts';
import { storyOf } from './story-of.ts';
import type { StagedBeat } from './story.ts';

const story = readFileSync(new URL('../fixtures/template/story.md', import.meta.url), 'utf8').replaceAll('\r', '');
const means = meansFor(lesson);
const compile = (markdown: string) => storyOf(lesson, markdown, means);
const experimentIn = (markdown: string) => (compile(markdown).beats[2] as StagedBeat).script;

test('a byte order mark, CRLF and trailing spaces change nothing', () => {
  expect(compile(`\uFEFF${story.replaceAll('\n', ' \r\n')}`)).toEqual(compile(story));
});

const shortest = (inside: string) =>
  `# Why?\nFind out.\n\n::: watch: Look. {#look}\n${inside}\n:::\n\n::: end: Seen. {#end}\n- as-written: It fails.\n:::\n`;

test('a story needs only a title, one figure and an ending', () => {
  expect(compile(shortest('')).beats).toHaveLength(2);
  expect(() => compile('')).toThrow('story.md:1: ');
});

test.each([
  ['at ana-asks [ana', 'at ana-ask [ana', 'unknown event "ana-ask"; did you mean "ana-asks"?'],
  ['[ana shop]', '[ana shopp]', 'unknown box "shopp"; did you mean "shop"?'],
  ['press service', 'press db', 'unknown box "db"; expected one of: '],
  ['press service', 'switch', 'name the box that it stands on'],
  ['speed: 1', 'lanes: anna', 'unknown lane "anna"; did you mean "ana"?'],
  ['speed: 1', 'sped: 1', 'there is no setting "sped:" here; did you mean "speed"?'],
  ['(#holds)', '(#hold)', 'unknown mark "hold"; did you mean "holds"?'],
  ['at fault-starts [service]', 'caption ana at 1 s', 'say how long this caption is true'],
  ['at fault-starts [service]', 'caption ana while ana/asker is gone', 'unknown state "gone"'],
  ['at fault-starts [service]', 'caption ana from 1 s to ana-hear', 'unknown event "ana-hear"'],
  ['at fault-starts [service]', 'caption service since 1 s [red]', 'unknown mark "red"; expected one of: calls, '],
  ['at ana-asks [ana', 'at fault-ends [ana', '"fault-ends" needs a fault in this beat'],
  ['fault: outage', 'fault: outgae', 'unknown timed fault "outgae"; did you mean "outage"?'],
  ['if harm', 'if not harn', 'unknown condition "harn"; did you mean "harm"?'],
  ['if harm', 'if anna-freezes', 'unknown participant "anna"; did you mean "ana"?'],
  ['Down for {fault-length}', '{fault-lenght}', 'unknown number "fault-lenght"; did you mean "fault-length"?'],
  ['[8 s]', '[1 s]', "“Show me” doesn't meet this goal; put a value"],
  ['at ana-asks [ana shop]', 'goal harm', 'a goal needs a control'],
  ['hide. {#retry}', 'hide. {#retry #call}', 'line 20 already has the id "call"; take an unused one'],
  ['hide. {#retry}', 'hide.', 'end this heading with an unused id'],
  ['::: your turn', '::: ask', 'a lesson has only one "ask"'],
  ['if harm [Error]', 'miss harm', 'only a primer has "- miss"; reply with'],
  ['else [', 'else ✓ [', 'remove the ✓'],
  ['run: retry', '```js', 'close this block'],
])('%j changed to %j is reported with its line and a remedy', (right, wrong, problem) => {
  const line = story.slice(0, story.indexOf(right)).split('\n').length;
  expect(() => compile(story.replace(right, wrong))).toThrow(`lessons/template/story.md:${line}: ${problem}`);
});

test('the sweep finds nothing in the story as it is', () => {
  expect(sweepProblems(lesson, experimentIn(story), means.simulate)).toEqual([]);
});

test.each([
  [/^- else.*\n/m, '', 'no reply'],
  [/^- if harm.*\n/m, '', 'fits runs with and without harm'],
  ['**Answered after {ana-hears - ana-asks}', '**After {ana-asks - fault-ends}', 'missing or negative'],
  ['axis: 12 s', 'axis: 4 s', 'lies beyond "axis:"'],
  ['- goal harm', '- at fault-ends: It is back.\n- goal harm', 'comes after "rest:"'],
  [
    'drag: length',
    'set: outageMs 0.2 s\nswitch service: Down, Up\nwait: 1.5 s\ndrag: length',
    'a press changes the run before it',
  ],
])('the sweep notices %s changed to %j', (right, wrong, problem) => {
  expect(sweepProblems(lesson, experimentIn(story.replace(right, wrong)), means.simulate).join('\n')).toContain(
    problem,
  );
});
