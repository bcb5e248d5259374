import { describe, expect, test } from 'vitest';
import { outagesOf } from '../../../core/analysis/facts/faults.ts';
import { run } from '../../../core/authoring/language/index.ts';
import { textWithDecision } from '../../../core/authoring/language/offer-faults.ts';
import { messageNames } from '../../../core/trace/message-names.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { TraceRecord } from '../../../core/trace/record.ts';
import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
import { justAfter } from '../../branches/decisions.ts';
import { placeAfterEdit, placeAfterFault } from '../../debugger/keep-place.ts';
import { everyoneFor, fitting, nodeOptions } from '../../debugger/what-if/options.ts';
import { stageText } from './staged-text.ts';

// The breaker's 600 calls would take most of this file's time.
const examples = exampleTexts.map(({ text }) => text.replace('10 times a second', 'every 5 s'));
const texts = [
  'shop pays the bank, gives up after 2 s, tries 3 times\nthe bank takes 2.5 s',
  'ana and bo take /order with a TTL of 10 s, work 15 s, write the order',
  'checkout registers /services/checkout\n3 servers',
];

/** Runs a text up to its end, and fails if it has a mistake. */
function recordsOf(text: string): readonly TraceRecord[] {
  const { diagnostics, run: view } = run(text, { draws: false });
  expect(diagnostics, text).toEqual([]);
  return view!.trace.records;
}

function fateOf(records: readonly TraceRecord[], name: string) {
  const nameOf = messageNames();
  const sent = records.find((record) => record.kind === 'send' && nameOf(record) === name)!;
  const end = records.find(({ kind, cause }) => cause === sent.seq && (kind === 'arrive' || kind === 'lost'));
  return { past: records.slice(0, sent.seq + 1), sentMs: sent.atMs, end };
}

describe.each(texts)('%s', testText);
describe.each(examples)('%s', testText);

function testText(text: string) {
  const { staged, played } = stageText(text)!;
  const { steps } = staged.stage;
  const { records } = played.run.trace;

  test('a fault of a box hits that participant, right after what the cursor shows', { tags: 'nightly' }, () => {
    const { atMs } = steps[2]!;
    const past = records.filter((record) => record.atMs <= atMs);
    const { targets, only, lengthMs } = staged.faults;
    const ids = staged.stage.boxes.flatMap(({ members }) => members.findLast((id) => targets.includes(id)) ?? []);
    const settings = { fromMs: justAfter(atMs), lengthMs, rate: 1, fsyncMs: 0 };
    const optionsOf = (id: string) => nodeOptions(id, { ...settings, others: everyoneFor(staged.index!, id) });
    expect(ids.length).toBeGreaterThan(1);
    // A further fault has no effect on a called service that is down.
    const isDown = outagesOf(played.run.trace, 'service').some(
      ({ how, fromMs, toMs }) => how === 'broke' && fromMs <= atMs && atMs < toMs,
    );
    for (const id of ids.filter((each) => each !== 'service' || !isDown))
      for (const option of fitting(optionsOf(id), only!.process[id])) {
        const changed = textWithDecision(played, option.decision![0]!)!;
        const after = recordsOf(changed);
        expect(after.slice(0, past.length), changed).toEqual(past);
        const next = after[past.length]!;
        expect(next.atMs - atMs, changed).toBeLessThanOrEqual(1.002);
        // A service that is called suffers its faults as events.
        if (id === 'service') expect(participantOf(next.actor)).toBe(id);
        else if (next.kind !== 'fault') expect.fail(changed);
        else
          expect([next.fault.type, Object.values(next.fault).flat()]).toEqual([
            option.id,
            expect.arrayContaining([id]),
          ]);
      }
  });

  test('a fault of a message hits that message, and none before it', () => {
    const names = [...new Set(steps.flatMap(({ messages }) => messages.flatMap(({ name }) => name ?? [])))];
    // To save time, only every fourth message is run, with three faults in turn.
    for (const [index, name] of names.entries()) {
      const byMs = [0, 2000, staged.faults.lengthMs][index % 3]!;
      const changed = textWithDecision(
        played,
        byMs ? { type: 'delay', message: name, byMs } : { type: 'drop', message: name },
      )!;
      expect(changed, name).toBeDefined();
      if (index % 4 > 0) continue;
      const [before, after] = [fateOf(records, name), fateOf(recordsOf(changed), name)];
      expect(after.past.at(-1), changed).toEqual(before.past.at(-1));
      if (byMs === 0) expect(after.end, changed).toMatchObject({ kind: 'lost', why: 'loss' });
      else expect(after.end?.atMs ?? Infinity, changed).toBeGreaterThan(before.sentMs + byMs);
    }
  });
}

test('of messages sent in one instant, each has a sentence of its own', () => {
  const { played } = stageText('web calls payments 2 times a second\n1 s: pause payments for 1 s\nshow 3 s')!;
  const nameOf = messageNames();
  const sends = played.run.trace.records.filter((record) => record.kind === 'send');
  const sentences = sends.slice(0, 12).map((sent) => textWithDecision(played, { type: 'drop', message: nameOf(sent) }));
  expect(new Set(sentences).size).toBe(12);
  expect(sentences).toContainEqual(expect.stringContaining('drop message 2 from'));
});

test('a text that is full, or has a mistake, is offered nothing', () => {
  for (const more of ['\n#'.repeat(39), '\nexpect a lat write'])
    expect(stageText(`ana takes /lock, writes the report${more}`)!.staged.faults.targets).toEqual([]);
});

test.each([
  ['ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect no late write', 22],
  ['ana and bo take /lock, work 4 s, write the report\nexpect at most 1 write', 8],
  ['ana and bo stand for leader\n4 s: kill ana\nexpect somebody always leads', 4],
])('a false expectation has the step at which it fails: %s', (text, seconds) => {
  const { stage, failingStep } = stageText(text)!.staged;
  expect(Math.floor(stage.steps[failingStep!]!.atMs / 1000)).toBe(seconds);
});

test('the cursor follows its event through an edit, and stays at its time after a fault', () => {
  const stageWith = (work: string, fault = '') =>
    stageText(`ana takes /lock, works ${work}, writes the report\n${fault}`)!.staged.stage;
  const before = stageWith('4 s');
  const step = before.steps.findIndex(({ atMs }) => atMs > 4000);
  const longer = stageWith('6 s');
  expect(longer.steps[placeAfterEdit(before, { step }, longer).step]!.atMs).toBeCloseTo(
    before.steps[step]!.atMs + 2000,
    -2,
  );
  const delayed = stageWith('4 s', '4 s: delay the next message from ana to the report by 2 s');
  expect(placeAfterFault(before, { step }, delayed).atMs).toBe(before.steps[step]!.atMs);
});
