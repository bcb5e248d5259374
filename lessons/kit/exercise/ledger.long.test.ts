import { expect, test } from 'vitest';
import { painterOf } from '../../drawing-painters.ts';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import { pacingOf } from '../../../core/pictures/stage/paint/pacing.ts';
import { momentOf } from '../../../core/pictures/stage/paint/playback.ts';
import { boxesOfKind } from '../../../core/pictures/stage/paint/scene.ts';
import { instantAt, valueAt } from '../../../core/pictures/stage/track.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { exercises } from '../../exercises.ts';
import { lessons } from '../../index.ts';
import { storyScene } from '../stage.ts';
import { judgeProgram } from './judge.ts';
import { type ExerciseTake, exerciseTake } from './take.ts';

/** @param code or the label of an edit. */
async function takeOf(id: string, code: string): Promise<ExerciseTake> {
  const exercise = exercises.find((own) => own.id === id)!;
  const source = exercise.edits.find(({ label }) => label === code)?.source ?? { code };
  const { run } = judgeProgram(await openNodeSandbox(), exercise, source);
  return exerciseTake(exercise, run!, storyScene(lessons.find((own) => own.id === id)!), undefined);
}

function proofInWords({ stage, until }: ExerciseTake): string {
  const pacing = pacingOf(stage, stage.clock?.speed);
  const { now } = momentOf(stage, pacing.positionAt(pacing.screenMsAt(until)));
  return describeStage(stage, now, painterOf(stage)).join('\n');
}

test.each([
  ['did-it-happen', 'Try only once', ['timeout, after 2 s', 'reply too late', '“Payment failed”; has paid $20']],
  ['did-it-happen', 'Ask the bank first', ['no charge, at 3.2 s', 'charged again', 'has paid $40']],
  [
    'did-it-happen',
    'await bank.charge(order, { key: Math.random() }); await bank.charge(order, { key: Math.random() });',
    ['new key'],
  ],
  ['did-it-happen', '', ['“No result”; has paid $0']],
  ['did-it-happen', 'bank.charge(order); throw new Error();', ['crashed, try 1', '“Error”; has paid $20']],
  ['did-it-happen', 'await bank.charge(order, { key: 1 }); return "paid";', ['same key', '“Thank you!”; has paid $0']],
  ['idempotency', 'Send the key to the bank', ['same key', 'has paid $20; gets 3 parcels']],
  ['idempotency', 'Claim the key first', ['crashed', 'claimed, after expiry', 'has paid $40; gets 1 parcel']],
  ['idempotency', 'await bank.charge(order);', ['has paid $80; gets 0 parcels']],
  ['idempotency', 'await store.set("a"); await store.claim("b", 1);', ['a, saved', 'b, claim expired', 'Not shipped']],
])('the ledger of %s shows what happened: %s', async (id, code, facts) => {
  const words = proofInWords(await takeOf(id, code));
  for (const fact of facts) expect(words).toContain(fact);
});

test.each([
  ['did-it-happen', 'for (let i = 0; i < 7; i++) await bank.charge(order);'],
  ['did-it-happen', 'await bank.charge({ id: "another" });'],
  ['idempotency', 'for (let i = 0; i < 7; i++) await store.get(i);'],
  ['idempotency', 'ship({ id: "another" });'],
])('a run of %s that no ledger can hold goes message by message: %s', async (id, code) => {
  const { stage } = await takeOf(id, code);
  expect([stage.drawing, stage.clock]).toEqual([undefined, undefined]);
});

test('the editor can still point at the line where each server waits', async () => {
  const { stage } = await takeOf('idempotency', 'Claim the key first');
  const { listing, line } = boxesOfKind(stage, 'card').at(-1)!;
  expect(listing.lines[valueAt(line, instantAt(10_400))!]?.text).toContain('bank.charge');
});

test('a day between two requests passes in seconds', async () => {
  const code = 'if (await store.claim(order.id, 1e6)) { await bank.charge(order); ship(order); }';
  const take = await takeOf('idempotency', code);
  expect(take.until.atMs).toBeGreaterThan(86_400_000);
  expect(pacingOf(take.stage, take.stage.clock!.speed).screenMsAt(take.until)).toBeLessThan(10_000);
  expect(proofInWords(take)).toContain('has paid $40; gets 2 parcels');
});
