/** Runs whose harm is easy to get wrong. Each lesson's test checks that the views of every run agree with its judge. */
import { expect, test } from 'vitest';
import { run } from '../../../core/authoring/language/index.ts';
import { harmsOf } from '../../../core/authoring/language/judge/harms.ts';
import { parseDecision } from '../../../core/simulator/scenario/decision.ts';
import { lessons } from '../../index.ts';
import { variantOf } from '../model.ts';
import { whatHappened } from '../outcome/outcome.ts';
import { choicesOf, play } from '../run.ts';
import { stageFor } from '../stage.ts';

function played(name: string) {
  const [id, variant, ...decisions] = name.split(/[/ ]/);
  const lesson = lessons.find((own) => own.id === id)!;
  const choices = choicesOf(lesson, variantOf(lesson, variant!), id === 'circuit-breaker' ? lesson.story.small : {});
  return { lesson, trace: play(lesson, { ...choices, decisions: decisions.map(parseDecision) }) };
}

test.each([
  ['two-holders/as-written', ['late-write 22 s']],
  ['two-holders/corrected', []],
  ['build-a-lock/as-written', ['never 24 s']],
  ['dead-holder/as-written', ['too-late 61 s']],
  ['did-it-happen/as-written', ['extra-charge 7 s', 'misled 10 s', 'extra-charge 11 s']],
  ['idempotency/bank-only', ['broken-rule 0 s', 'broken-rule 0 s']],
  ['idempotency/merged drop:bank>shop-1:answered:1', []],
  ['circuit-breaker/corrected', []],
  ['clocks/close pause:bo@41-15041', ['broken-rule 9 s']],
])('%s has the harms %j, each in a step', (name, expected) => {
  const { lesson, trace } = played(name);
  const { harms } = whatHappened(lesson, trace);
  expect(harms.map(({ kind, atMs }) => `${kind} ${Math.round(atMs / 1000)} s`)).toEqual(expected);
  const marked = stageFor(lesson, trace).steps.filter(({ isHarm }) => isHarm);
  expect(marked.map(({ atMs }) => atMs)).toEqual(harms.map(({ atMs }) => atMs));
});

test('the bank counts charges by order', () => {
  const { lesson, trace } = played('idempotency/merged drop:bank>shop-1:answered:1');
  const bank = stageFor(lesson, trace).boxes.find(({ id }) => id === 'bank');
  expect(bank?.kind === 'panel' && bank.status.at(-1)![2]).toMatchObject({
    text: '2 charges for 2 orders',
    tone: 'done',
  });
});

test.each(['two-holders/as-written', 'did-it-happen/thank-you-twice', 'build-a-lock/as-written'])(
  'while %s is still going, it has the harms so far',
  (name) => {
    const { lesson, trace } = played(name);
    const { harms } = whatHappened(lesson, trace);
    const growing = { ...trace, records: trace.records.slice(0, 0) };
    for (const record of trace.records) {
      growing.records.push(record);
      expect(whatHappened(lesson, growing).harms).toEqual(harms.filter(({ seq }) => seq <= record.seq));
    }
  },
);

const frozen = 'ana and bo take /lock, work 5 s, write the report\n2 s: pause ana for 20 s';

test.each([
  [`${frozen}\nexpect a late write`, ['late-write']],
  [`${frozen}\nexpect no late write`, ['late-write']],
  [`${frozen}\nthe report checks tokens`, []],
  ['ana takes /a, works 2 s, takes /b\nbo takes /b, works 2 s, takes /a', ['deadlock']],
  ['ana and bo take /lock, work 5 s\n2 s: ana’s work hangs', ['never']],
  ['ana and bo take /lock on postgres, work 5 s\n2 s: ana’s work hangs', ['never']],
  ['ana takes /lock, works 9 s\nbo takes /lock, gives up after 2 s', []],
  ['shop pays the bank, gives up after 1 s\nthe bank takes 2 s', ['failed-call']],
])('the text %j has the harms %j', (text, kinds) => {
  const { run: view, setup, diagnostics } = run(text, { draws: false });
  expect(diagnostics).toEqual([]);
  expect(harmsOf(view!, setup!).map(({ kind }) => kind)).toEqual(kinds);
});
