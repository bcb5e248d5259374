import { expect, test } from 'vitest';
import { timelineDrawing } from '../../pictures/timeline/timeline-drawing.ts';
import type { PageDrawing } from '../../pictures/shapes/in-page.ts';
import { touch } from '../../pictures/shapes/shape.ts';
import { textBox } from '../../pictures/shapes/canvas.ts';
import { markOf } from '../../pictures/stage/paint/pen.ts';
import { stageDrawing } from '../../pictures/views/stage.ts';
import { formatDuration } from '../../text/duration.ts';
import { svgOf } from '../../pictures/timeline/timeline-svg.ts';
import { describeStage } from '../../pictures/stage/paint/describe.ts';
import { transcriptOf } from '../../pictures/stage/transcript.ts';
import { mermaidSequence } from '../../pictures/sequence/mermaid-sequence.ts';
import { assumptionsOf } from './assumptions.ts';
import { additions, stepNumber } from './edit/index.ts';
import { parse, run } from './index.ts';
import { headlineOf } from './judge/verdict.ts';
import { textWithDecision, type PlayedText } from './offer-faults.ts';
import { sequenceOfText, stageOfText } from './stage.ts';

const cast = 'starts at 23:59:58\n"Billing A" and iOS take /invoices, work 8 s, write S3';
const text = `${cast}
00:00:01: pause “billing a” for 32 s
note at 00:00:01: Full GC. <b>"circuit"</b>
expect a late write before 00:01:00`;

test('every view has the names, the times of day and the note', () => {
  const played = run(text);
  const stage = stageOfText(played)!;
  expect(headlineOf(played)!.says).toBe('True. Billing A overwrites iOS’s data in S3, at 00:00:33.');
  const steps = transcriptOf(stage.steps).join('\n');
  expect(steps).toContain('00:00:01.00  Billing A freezes. Note at 00:00:01: Full GC. <b>"circuit"</b>');
  const svg = svgOf(played.figure!, { width: 600, height: 400, title: '' });
  expect(svg).toContain('>00:00:10<');
  expect(svg).toContain('>00:00:01 · Full GC. &lt;b&gt;');
  const mermaid = mermaidSequence(sequenceOfText(played));
  expect(mermaid).toContain('#60;b#62;');
  for (const view of [steps, svg, mermaid, describeStage(stage, stage.steps.at(-1)!).join()])
    expect(new Set(view.match(/billing.a|\bios|(the )?s3(?!\.write)/gi))).toEqual(new Set(['Billing A', 'iOS', 'S3']));
});

test.each([
  'api.eu',
  'Search and Rescue',
  'expect',
  'nobody',
  'two',
  '42',
  '__proto__',
  '東京 DC',
  'a/b: $&. C',
  'The End',
])('"%s" is a name like any other', (name) => {
  const played = run(`"${name}" and "B 2" take /lock\nexpect "${name}" is done before "b 2" is done`, { draws: false });
  expect(headlineOf(played)?.says.replace(/ at \d+ ms/g, '')).toBe(`True. ${name} is done, and B 2 is done.`);
});

test.each([
  'ANA and "Bo" take "/lock", write "the report"',
  '"ana and bo" take /lock, write the report',
  '“ana and bo take /lock, write the report”',
  'ana and bo take /lock, write the report. note at 9 min: kill ana\nstarts at 02:14:04',
])('%s has the trace of the plain text', (written) => {
  const traceOf = (source: string) => JSON.stringify(run(source, { draws: false }).run?.trace);
  expect(traceOf(written)).toBe(traceOf('ana and bo take /lock, write the report'));
});

test('0:20 still counts from the start, but is ambiguous if it could be a time of day', () => {
  const { script } = parse('starts at 00:01\nana takes /lock\n0:20: kill ana\n0:02: kill ana');
  expect(script.faults.map(({ when }) => when)).toEqual([{ atMs: 20_000 }, { atMs: 2000 }]);
  expect(script.ambiguities).toMatchObject([{ line: 4 }]);
});

test.each([
  ['14:02', '14:03: kill db until 14:04:10'],
  ['14:02 UTC', 'from 14:03 to 14:04:10: kill db'],
  ['2:02 pm', 'kill db from 2:03 PM until 14:04:10'],
  ['2026-03-14 14:02:00 CET', '14:03:00-14:04:10: kill db'],
  ['2026-03-14T23:59:00-05:00', '2026-03-15T00:00:00-05:00: kill db for 1m10s'],
  ['March 14, 2026 at 9:02', 'between 9:03 and 9:04:10, kill db'],
  ['14 Mar 14:02', '14:03: kill db for 1 minute and 10 seconds'],
  ['14:02', '14:03: kill db for 1:10'],
  ['14:02', '1 min: kill db until 2 min 10 s'],
])('starts at %s, %s', (start, line) => {
  const { script, diagnostics } = parse(`starts at ${start}\nweb calls db every 2 s\n${line}`);
  expect(diagnostics).toEqual([]);
  expect(script.faults).toMatchObject([{ when: { atMs: 60_000 }, fault: { forMs: 70_000 } }]);
});

test('a slow service has a period too, and without a start 1:10 is 70 s', () => {
  const { script } = parse('web calls db every 2 s\ndb takes 3 s from 1:10 to 1:30');
  expect(script.declarations[1]).toMatchObject({ atMs: 70_000, actions: [{ ms: 3000, forMs: 20_000 }] });
});

test('the same time on another day is refused', () => {
  const { diagnostics } = parse('starts at 2026-03-14 14:02\nana takes /lock\n2026-03-15 14:03: kill ana');
  expect(diagnostics).toMatchObject([{ line: 3, code: 'limit' }]);
});

test.each(['starts at 14:02\n"Search and Rescue"', "'Search and Rescue'"])('%s is one client', (start) => {
  expect(parse(`${start} takes /lock`).script.declarations[0]!.names).toHaveLength(1);
});

test('a bar that is too short for its owner’s name has the part that tells it apart', () => {
  const { figure } = run(
    'settlement-worker-eu-1, settlement-worker-eu-2 and settlement-worker-eu-3 take /lock, work 5 s',
  );
  expect(timelineDrawing(figure!, 'narrow').shapes).toContainEqual(expect.objectContaining({ text: '…eu-3' }));
});

test('a queue has a scale', () => {
  const { figure } = run('9 users call db at once\ndb serves 2 calls at a time, queues the rest');
  expect(timelineDrawing(figure!, 'narrow').shapes).toContainEqual(expect.objectContaining({ text: 'peak: 9 calls' }));
});

test.each([
  ['23:59:57: kill iOS', 'before the start'],
  ['pause iOS for 00:00:30', 'isn’t understood'],
  ['00:00:01: kill iOS until 00:00:00', 'after the beginning'],
  ['00:00:01: restart iOS', 'comes back when its fault ends'],
  ['when iOS writes: kill iOS until 00:01', 'needs a length'],
  ['iOS works until 00:01', 'Only a fault'],
  ['kill BackfillJob', '“BackfillJob”; this scenario has "Billing A", iOS'],
  ['kill Billing A', 'needs quotes: kill "Billing A"'],
  [`kill "${'long '.repeat(7)}"`, '1 to 32 characters'],
  [`note at 1 s: ${'x'.repeat(121)}`, 'at most 120 characters'],
])('%s is refused', (line, message) => {
  expect(parse(`${cast}\n${line}`).diagnostics).toMatchObject([{ line: 3, message: expect.stringContaining(message) }]);
});

test.each(['wide', 'narrow'] as const)('the %s timeline has room for the longest name', (size) => {
  const name = 'Nightly Reconciliation Job (EU)';
  const { shapes } = timelineDrawing(run(`"${name}" takes /lock, works 5 s`).figure!, size);
  expect(shapes).toContainEqual(expect.objectContaining({ text: name }));
});

test('edits keep to the text’s spelling and clock', () => {
  expect(additions(cast, 'fault').map(({ label }) => label)).toContain('00:00:00: pause "Billing A" for 20 s');
  expect(stepNumber(text, text.indexOf('00:00:01'), -2)).toContain('23:59:59: pause');
  const period = `${cast}\n00:00: pause iOS until 00:01`;
  expect(stepNumber(period, period.length, 1)).toContain('until 00:01:01');
  const played = run(cast, { draws: false });
  const fault = { type: 'kill', process: 'billing_a', fromMs: 3000.001 } as const;
  expect(textWithDecision({ ...played, text: cast } as PlayedText, { type: 'fault', fault })).toContain(
    '00:00:01: kill "Billing A"',
  );
  expect(
    assumptionsOf(cast, played)
      .map((own) => own.text)
      .join(),
  ).toContain('23:59:59: iOS takes /invoices');
});

test('a note between two steps isn’t told before its time', () => {
  const { steps } = stageOfText(run(`${text}\nnote at 00:00:30: Paged`))!;
  expect(steps.find((step) => step.text.includes('Paged'))!.clock).toBe('00:00:33.00');
});

test('the timeline calls a crowd what its text does', () => {
  expect(run('3 storefronts call db at once\ndb serves 1 call at a time').figure!.lanes[0]!.name).toBe('3 storefronts');
});

const outage = `starts at 14:02
checkout-api calls payments-gateway every 1 s, gives up after 1 s
the breaker opens after 5 failures for 30 s
kill payments-gateway from 14:03 to 14:05`;
const twins = `starts at 23:59:50
"invoice-worker-eu-west-1a" and "invoice-worker-eu-west-1b" take /close, work 8 s, write "ledger-db"
23:59:53: pause "invoice-worker-eu-west-1a" until 00:00:25`;
const labelsIn = ({ shapes }: PageDrawing) => shapes.filter((shape) => shape.is === 'text');

test.each([
  ['closes at 14:05:50', /^True. The breaker closes at 14:05:\d\d, and is still closed at 14:05:50.$/],
  ['opens at 14:03:20', /^True. The breaker opens at 14:03:0\d, and is still open at 14:03:20.$/],
  ['closes at 14:02:30', /^Not true. The breaker closes only at 14:05:\d\d.$/],
])('“the breaker %s” is told when it really does', (claim, says) => {
  expect(headlineOf(run(`${outage}\nexpect the breaker ${claim}`, { draws: false }))!.says).toMatch(says);
});

test('a breaker that never opens isn’t said to be never closed', () => {
  const played = run(outage.replace(/kill.*/, 'expect the breaker closes at 14:02:05'), { draws: false });
  expect(headlineOf(played)!.says).toContain('never closes');
});

test('a step that sums up a period looks back from its own time', () => {
  const { steps } = stageOfText(run(outage))!;
  const at = steps.findIndex((step) => step.text.includes('calls are refused'));
  expect(steps[at]!.text).toContain(`Over the last ${formatDuration(steps[at]!.atMs - steps[at - 1]!.atMs)}, `);
});

test.each([
  ['times of day', 'wide', twins],
  ['times of day', 'narrow', twins],
  [
    'a threshold and its count',
    'wide',
    `${outage.replace('every 1 s', 'every 200 ms')}\nexpect the breaker closes after 14:05`,
  ],
] as const)('%s stay apart on the %s timeline', (_, form, source) => {
  const boxes = labelsIn(timelineDrawing(run(source).figure!, form)).map((label) => {
    const box = textBox(label.text, label.x, label.y, label.size, label.anchor, false);
    return { ...box, width: box.width + 6, text: label.text };
  });
  expect(boxes.filter((a) => boxes.some((b) => a !== b && a.y === b.y && touch(a, b)))).toEqual([]);
});

test.each([
  ['worker-west-1a and worker-west-1b', 'AB'],
  ['worker-eu-1, worker-us-1 and worker-eu-2', 'EU2'],
  ['worker-11 and worker-21', '12'],
])('%s have the badges %s', (names, letters) => {
  const stage = stageOfText(run(`${names} take /lock`))!;
  const cards = stage.boxes.filter(({ kind }) => kind === 'card');
  expect(cards.map(({ id }) => markOf(stage, id).letter).join('')).toBe(letters);
});

test('the stage shortens a name to the part that tells it apart', () => {
  const stage = stageOfText(run(twins))!;
  const step = stage.steps.findIndex(({ isFault }) => isFault);
  const labels = labelsIn(stageDrawing(stage, { step }, 'wide')).map((label) => label.text);
  expect(labels).toEqual(expect.arrayContaining(['…1a’s', '…1b’s']));
});

test('a long name leaves room for “frozen”, and its ending stays whole', () => {
  const labels = labelsIn(timelineDrawing(run(twins).figure!, 'wide')).map((label) => label.text);
  expect(labels).toEqual(expect.arrayContaining(['frozen for 32 s', 'invoice-worker-eu-west-1a’s old data']));
});

test.each(['1m10s', '2h30m'])('%s can be a name', (name) => {
  const { script, diagnostics } = parse(`${name} and bo take /lock, work 5 s\n2 s: pause ${name} for 1m10s`);
  expect(diagnostics).toEqual([]);
  expect(script.faults[0]!.fault).toMatchObject({ targets: [name], forMs: 70_000 });
});

test.each(['👨\u200D🔬', 'می\u200Cرود'])('%s keeps its joiner in a note and in a name, with the same run', (word) => {
  const source = `"${word}" ta\u200Dkes /lock\nnote at 100 ms: start ${word}\nexpect "${word}" holds the lock`;
  const played = run(source);
  expect(headlineOf(played)!.says).toContain(word);
  expect(transcriptOf(stageOfText(played)!.steps).join()).toContain(`start ${word}`);
  expect(played.run!.trace.records).toEqual(run(source.replace(/\p{Join_Control}/gu, '')).run!.trace.records);
});

test('a joined emoji counts as one character', () => {
  const emoji = (count: number) => '👨\u200D🔬'.repeat(count);
  expect(parse(`"${emoji(32)}" takes /lock\nnote at 0 s: ${emoji(120)}`).diagnostics).toEqual([]);
  expect(parse(`"${emoji(33)}" takes /lock`).diagnostics[0]!.message).toContain('not 33');
});
