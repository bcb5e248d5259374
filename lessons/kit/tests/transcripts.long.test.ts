/** The steps of the lessons that are told on the stage. Accept a change with `npx vitest run transcripts --update`. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { transcriptOf } from '../../../core/pictures/stage/transcript.ts';
import { run as runText } from '../../../core/authoring/language/index.ts';
import { stageOfText } from '../../../core/authoring/language/stage.ts';
import { parseDecision } from '../../../core/simulator/scenario/decision.ts';
import { readTrace } from '../../../core/trace/ndjson.ts';
import type { TraceRecord } from '../../../core/trace/record.ts';
import { lessons } from '../../index.ts';
import { variantOf } from '../model.ts';
import { choicesOf, play } from '../run.ts';
import { stageFor } from '../stage.ts';

function staged(run: string, ...decisions: string[]) {
  const [id, variant = 'as-written'] = run.split('/');
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const choices = { ...choicesOf(lesson, variantOf(lesson, variant)), decisions: decisions.map(parseDecision) };
  const trace = play(lesson, choices);
  const { steps } = stageFor(lesson, trace);
  /** The step that contains the first such record. */
  const stepWith = (matches: (record: TraceRecord) => boolean) => {
    const { seq } = trace.records.find(matches)!;
    return steps.find((step) => step.seq >= seq)!;
  };
  return { steps, stepWith };
}

const stepsOf = (run: string) => staged(run).steps;
const hears = (type: string) => (record: TraceRecord) => record.kind === 'step' && record.event.type === type;
const deletesZnode = (record: TraceRecord) => record.kind === 'znode' && record.change === 'deleted';

test.each([
  ['lock-recipe', 'corrected'],
  ['two-holders', 'corrected'],
  ['lost-watch', 'corrected'],
  ['did-it-happen', 'corrected'],
  ['timing-not-load', 'semaphore'],
])('%s, as written and with the remedy %s', async (id, remedy) => {
  const lines = ['as-written', remedy].flatMap((variant) => [
    variant,
    ...transcriptOf(stepsOf(`${id}/${variant}`)),
    '',
  ]);
  await expect(lines.join('\n')).toMatchFileSnapshot(`__snapshots__/transcripts/${id}.txt`);
});

describe('messages', () => {
  test('a notification waits on its wire, and the next step delivers it', () => {
    const { steps, stepWith } = staged('lock-recipe');
    const fires = steps.indexOf(stepWith((record) => record.kind === 'watch' && record.change === 'fired'));
    const [waiting, delivered] = [steps[fires]!.messages.at(-1)!, steps[fires + 1]!.messages[0]!];
    expect(waiting).toMatchObject({ label: 'lock-0001 was deleted', to: 'cleo' });
    expect(waiting.ended).toBeUndefined();
    expect(delivered).toMatchObject({ name: waiting.name, ended: expect.anything() });
  });

  test('a crowd behind a semaphore shows its calls, not its watches', () => {
    const { messages } = staged('timing-not-load/semaphore').stepWith(hears('call'));
    expect(messages.map(({ label }) => label)).toEqual(['50 join the line', '5 calls']);
  });

  test('calls that reach a service together are counted together, accepted or not', () => {
    const { messages } = stepsOf('timing-not-load/local').find(({ isHarm }) => isHarm)!;
    expect(messages.map(({ label }) => label)).toEqual(['50 calls', '45 refusals']);
  });

  test('a release that brings an orphan to the front is not the harm', () => {
    const { messages } = staged('orphan-lock').stepWith(deletesZnode);
    expect(messages).toContainEqual(expect.objectContaining({ label: 'delete lock-0000', tone: 'calls' }));
  });

  test.each([
    ['stale-read/corrected', 'set /order if it’s still version 0'],
    ['which-lock/etcd-checked', 'not the holder: refused'],
  ])('a conditional write in %s names what is checked', (run, expected) => {
    expect(stepsOf(run).flatMap(({ messages }) => messages.map(({ label }) => label))).toContain(expected);
  });

  test('dropping a message by its name makes a step of the loss', () => {
    const { name } = staged('two-holders').stepWith(hears('write')).messages[0]!;
    const lost = staged('two-holders', `drop:${name}`).steps.find(({ messages }) =>
      messages.some(({ isLost }) => isLost),
    );
    expect(lost?.text).toBe('Bo’s write to the report is lost.');
  });
});

test.each([
  ['lease', 'The lease expires. Nobody tells Ana.'],
  ['lease', 'Bo writes to the report.'],
  ['partial-failure', 'Ana’s order resends “undo” to the stock, which now has 2 left.'],
  ['clocks', 'Bo sends a write, and thinks it’s saved.'],
])('%s has the step “%s”', (run, sentence) => {
  expect(stepsOf(run).map(({ text }) => text)).toContain(sentence);
});

test('a process that is killed while it is frozen doesn’t wake up', () => {
  const { stepWith } = staged('two-holders', 'kill:ana@5000');
  const { text } = stepWith((record) => record.kind === 'fault' && record.change === 'ends');
  expect(text).toBe('A fault ends, but Ana is still dead.');
});

test('a retry is told as a retry, also when it is answered at once', () => {
  const { steps } = stageOfText(runText('app calls billing, tries 3 times\n0 s: kill billing for 2 s'))!;
  expect(steps.slice(0, -1).map(({ text }) => text)).toEqual([
    'The app calls Billing.',
    'Billing goes down.',
    'The app’s call to Billing fails.',
    'The app retries, but the call to Billing fails.',
    'Billing recovers.',
    'The app retries, and gets an answer from Billing.',
  ]);
});

test('in a recording, a delete is told once, and before its notification', () => {
  const lesson = lessons.find(({ id }) => id === 'lock-recipe')!;
  const file = new URL('../../lock-recipe/recorded/as-written.ndjson', import.meta.url);
  const texts = stageFor(lesson, readTrace(readFileSync(file, 'utf8'))).steps.map(({ text }) => text);
  expect(texts.join(' ').match(/gives up|is notified/g)).toEqual(['gives up', 'is notified']);
});
