import { inflateSync } from 'node:zlib';
import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import markdownIt from '../markdown-it.ts';
import remark from '../remark.ts';
import satteri from '../satteri.ts';
import { drawnPage, fenceMarkup, type FenceOptions } from './fence-figure.ts';
import type { PackedSteps } from '../../embedding/stepper/packed-steps.ts';

const drawn = (text: string, options?: FenceOptions) =>
  fenceMarkup(text, { file: 'page.md', firstLine: 11 }, { seeds: 1, strict: true, ...options });

const unpacked = (html: string) =>
  JSON.parse(inflateSync(Buffer.from(/data-zootrope="([^"]+)"/.exec(html)![1]!, 'base64')).toString()) as PackedSteps;

test.each([
  ['lesson: two-holder', /page.md:11: .*did you mean "two-holders"/],
  ['lesson: two-holders\nknobs: silenseMs=1', /page.md:12: .*silenceMs/],
  ['ana takes /a\nveiw: stage', /page.md:12: .*did you mean "view"/],
  ['ana takes /a\nview: stag', /page.md:12: there is no view "stag".*stage/],
  ['view=stage\nana takes /a', /page.md:11: .*did you mean "view: stage"/],
  ['lesson: two-holders\nnames: eve=x', /page.md:12: .*no participant "Eve"/],
  ['lesson: how-locks-work\nbeat: lien', /page.md:12: .*no beat "lien"; did you mean "line"/],
  ['seed: 1\nseed: 2', /page.md:12: "seed" is already set/],
  ['lesson: two-holders\nat: 900s', /page.md:12: "at" 900s is after the end/],
  ['view: stage\nana takes /a\nexpect a late write', /page.md:13: /],
  ['lesson: two-holders\nknobs: silenceMs=3000', /page.md:12: ✗ Both believe.*"expect no harm"/],
  ['lesson: two-holders\nexpect no harm', /page.md:12: ✗ expect no harm: Ana writes over Bo/],
  ['view: ending\nana takes /a', /page.md:11: the view "ending" needs a lesson/],
  ['lesson: lease\nview: ending\nseed: 3', /page.md:13: .*remove "seed"/],
  ['lesson: lease\nview: ending\nexpect harm', /page.md:13: .*remove this line/],
  ['lesson: lease/corrected\nview: ending', /page.md:11: .*did you mean "lease"/],
  ['lesson: how-locks-work\nview: ending', /page.md:11: "how-locks-work" has no view "ending"/],
  ['lesson: lease\nview: endng', /page.md:12: .*did you mean "ending"/],
])('%j stops the build', (text, message) => {
  expect(() => drawn(text)).toThrow(message);
});

const job = 'ana and bo take /lock, work 4.5 s, write the report';
const missed = `${job}\n60 s: pause ana for 20 s`;
const nodeOf = (info: string, value: string) => ({
  type: 'code',
  lang: info.split(' ')[0],
  meta: info.split(' ')[1],
  value,
});

const builders: Record<string, (info: string, text: string, options: FenceOptions) => unknown> = {
  'markdown-it': (info, text, options) => new MarkdownIt().use(markdownIt, options).render(`~~~${info}\n${text}\n~~~`),
  remark: (info, text, options) => remark(options)({ type: 'root', children: [nodeOf(info, text)] }, {}),
  satteri: (info, text, options) => satteri(options).code(nodeOf(info, text), {}),
  'the MkDocs hook’s command': (info, text, options) => drawnPage(`~~~${info}\n${text}\n~~~`, 'page.md', options),
};

test.each(Object.entries(builders))('%s stops at whatever is not tested, except on a dev server', (_, build) => {
  for (const [info, text, reason] of [
    ['zootrope', `${missed}\nexpect no late write`, 'hits nothing'],
    ['zootrope', `${job}\n2 s: pause ana for 20 s\nexpect no refused write`, 'never at risk'],
    ['zootrope', `${job}\n2 s: pause ana for 9 s\nexpect ana never expires`, 'tick'],
    ['zootrope', 'lesson: two-holders/corrected\ndo: pause:bo@500000-510000', 'hits nothing'],
    ['zootrop', job, 'not drawn'],
    ['js zootrope', job, 'holds sentences'],
  ] as const) {
    expect(() => build(info, text, { seeds: 1, steps: false, strict: true }), text).toThrow(reason);
    expect(() => build(info, text, { steps: false, strict: false }), text).not.toThrow();
  }
});

test('an illustration whose fault misses is drawn, and its caption says so', () => {
  expect(drawn(missed, { steps: false })).toContain(
    '<figcaption dir="auto">Not tested. The fault at 60 s hits nothing',
  );
});

test('a figure carries its steps, opens at the chosen moment, and has no buttons until its script runs', () => {
  const html = drawn('lesson: two-holders\nview: stage\nat: 13s');
  const { steps, initial } = unpacked(html);
  expect(steps[initial]!.position).toMatch(new RegExp(`^13.* ${initial + 1} of ${steps.length}$`));
  expect(html).toContain('<script ');
  expect(html).not.toContain('<button');
});

test('a step of a timeline shows what its sentence announces, and not what the next one does', () => {
  const { nodes, steps } = unpacked(drawn('ana and bo take /a, work 5 s\n2 s: pause ana for 20 s'));
  const wordsIn = (index: number): string => {
    const node = nodes[index]!;
    return typeof node === 'string' ? node : node[0] === 'desc' ? '' : node[2].map(wordsIn).join(' ');
  };
  const expiry = steps.findIndex(({ text }) => text.includes('session expires'));
  const [before, after] = [expiry - 1, expiry].map((step) => wordsIn(steps[step]!.drawings[0]!));
  expect(before).not.toContain('held by Bo');
  expect(after).toContain('held by Bo');
  expect(after).not.toMatch(/both (think|claim)/);
});

test('a sequence diagram has a step for a lost message, and ends at the time of its last event', () => {
  const text = 'view: messages\nshop pays the bank, gives up after 2 s, tries 2 times\nlose a reply to shop';
  const { steps } = unpacked(drawn(text));
  expect(steps.map((step) => step.text)).toContain('The bank’s answer to the shop is lost.');
  expect(steps.at(-1)!.position).toMatch(/^3\.\d+ s/);
});

test('a figure can expect another outcome than its lesson, and do without steps', () => {
  const html = drawn('lesson: two-holders\nknobs: silenceMs=3000\nexpect no harm', { steps: false });
  expect(html).toContain('No harm done.');
  expect(html).not.toMatch(/<script|data-zootrope/);
});

test('a primer’s beat is played to its goal, unless the fence has presses of its own', () => {
  const fence = 'lesson: how-locks-work\nbeat: two-workers\nexpect harm';
  expect(drawn(fence, { steps: false })).toContain('<svg');
  expect(() => drawn(`${fence}\ndo: run=1@1000`)).toThrow('✗ expect harm');
});

test('both drawings name the fault beside a long name, and the caption says what happened', () => {
  const html = drawn(
    'caption: Our outage\nbilling-1 and bo take /a, work 4.5 s, write the report\n2 s: pause billing-1 for 20 s\nexpect a late write',
    { steps: false },
  );
  for (const drawing of html.split('<svg').slice(1)) expect(drawing).toContain('>frozen for 20 s<');
  expect(html).toContain(
    '<figcaption dir="auto">Our outage. billing-1 writes the report over bo’s, at 22 s.</figcaption>',
  );
});

test('a storm’s caption leads with the calls that still wait', () => {
  expect(drawn('lesson: how-retries-work/storm', { steps: false })).toMatch(
    /\d+ calls are still waiting at the end, and only/,
  );
});

test('a figure says what each true expectation found, and names only one that is false', () => {
  const run = 'ana and bo take /a, work 4.5 s, write the report\n2 s: pause ana for 20 s';
  const html = drawn(`${run}\nexpect bo holds the lock\nexpect a late write`);
  expect(html).toMatch(/>Bo has the lock at [\d.]+ s\. Ana writes the report over Bo’s, at 22 s\.<\/figcaption>/);
  expect(html).not.toMatch(/Expected|True\./);
  expect(drawn(`${run}\nexpect no late write`, { strict: false })).toContain('>Expected: no late write. Not true.');
});
