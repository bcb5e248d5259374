import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Model } from '../../../../lessons/kit/model.ts';
import { choicesOf, play } from '../../../../lessons/kit/run.ts';
import { stagedRun } from '../../../../lessons/kit/stage.ts';
import { lessons } from '../../../../lessons/index.ts';
import { expiriesOf } from '../../../analysis/facts/sessions.ts';
import { stepsWith } from '../../../analysis/facts/steps.ts';
import { writesOf } from '../../../analysis/facts/writes.ts';
import { chainOf, lastOf } from '../why.ts';
import { readTrace } from '../../../trace/ndjson.ts';
import type { Trace, TraceRecord } from '../../../trace/record.ts';
import { stageWithCauses } from './stage-of.ts';

function explain(id: string, recording?: Trace) {
  const lesson: Model = lessons.find((own) => own.id === id)!;
  const trace = recording ?? play(lesson, choicesOf(lesson, lesson.variants[0]!));
  const { stage, why } = stageWithCauses(stagedRun(lesson, trace));
  /** The link that a record gets if it is a step of its own. */
  const linkTo = (record: TraceRecord, by = 'cause') => {
    const { seq, atMs, text } = stage.steps.find((step) => step.seq >= record.seq)!;
    return { seq, atMs, caption: text, by };
  };
  return { trace, why, linkTo };
}

const { trace, why, linkTo } = explain('two-holders');
const [freeze, waking] = trace.records.filter(({ kind }) => kind === 'fault');
const expiry = expiriesOf(trace)[0]!.record;
const [anaHolds, boHolds] = stepsWith(trace, 'held');

test('a late write is explained by the steps that led to it, and by what happened during the wait', () => {
  const late = writesOf(trace, 'resource').find(({ lateAfter }) => lateAfter)!.step;
  expect(chainOf(why, late.seq).links.slice(1)).toEqual([
    linkTo(anaHolds!),
    ...[freeze!, expiry, boHolds!, waking!].map((record) => linkTo(record, 'meanwhile')),
    linkTo(late, 'waiting'),
  ]);
});

test('an expiry is traced to the last renewal, and leads to the next holder', () => {
  const renewal = trace.records.findLast(
    (record) => record.kind === 'session' && record.session === expiry.session && record.seq < expiry.seq,
  )!;
  const { links, effects } = chainOf(why, expiry.seq);
  expect(links.slice(-3)).toMatchObject([
    { atMs: renewal.atMs },
    linkTo(freeze!, 'meanwhile'),
    linkTo(expiry, 'waiting'),
  ]);
  expect(chainOf(why, boHolds!.seq).links).toEqual([...links, ...effects, linkTo(boHolds!)]);
});

test('using a stale value is traced past the expiry that took the watch', () => {
  const { trace, why, linkTo } = explain('lost-watch');
  const { links } = chainOf(why, stepsWith(trace, 'uses').at(-1)!.seq);
  expect(links).toContainEqual(linkTo(expiriesOf(trace)[0]!.record, 'meanwhile'));
});

test('a lock that never comes is explained by the waiter’s tries, without their repeats, and by the holder’s death', () => {
  const { trace, why, linkTo } = explain('build-a-lock');
  const { links } = chainOf(why, trace.records.at(-1)!.seq);
  expect(links).toContainEqual(
    linkTo(
      trace.records.find(({ kind }) => kind === 'fault')!,
      'meanwhile',
    ),
  );
  expect(links.at(-2)!.seq).toBe(lastOf(why, 'bo', Infinity));
  expect(links.length).toBeLessThan(12);
});

test('in a recording, a reply is traced to its request', () => {
  const file = new URL('../../../../lessons/two-holders/recorded/as-written.ndjson', import.meta.url);
  const { trace, why } = explain('two-holders', readTrace(readFileSync(file, 'utf8')));
  expect(chainOf(why, stepsWith(trace, 'held')[0]!.seq).links).toHaveLength(2);
});

test('every record has a chain that ends with a sentence about its instant', () => {
  for (const { seq, atMs } of trace.records)
    expect(chainOf(why, seq).links.at(-1)).toMatchObject({ atMs, caption: expect.stringMatching(/^[A-Z].*\.$/) });
});

test('finds the last thing that is told of a participant', () => {
  expect(lastOf(why, 'ana', expiry.atMs - 6000)).toBe(linkTo(freeze!).seq);
  expect(lastOf(why, 'ana', -1)).toBeNull();
  expect(lastOf(why, 'nobody', Infinity)).toBeNull();
});
