import { expect, test } from 'vitest';
import { append } from './append.ts';
import { Feed } from './feed.ts';
import type { Draft } from './record.ts';

const step = (actor: string): Draft => ({
  atMs: 0,
  actor,
  kind: 'step',
  cause: null,
  event: { type: 'start' },
  from: null,
  to: 'idle',
  effects: [],
});

test('a record goes to the subscribers of its kind, then of its actor’s steps, then of everything', () => {
  const feed = new Feed();
  const heard: string[] = [];
  feed.all.forEach(({ seq }) => heard.push(`all ${seq}`));
  feed.steps('ana', 'cleo').forEach(({ seq }) => heard.push(`actor ${seq}`));
  feed.records('step').forEach(({ seq }) => heard.push(`kind ${seq}`));
  append(
    { records: feed },
    [step('ana'), step('bo'), { atMs: 0, actor: 'ana', kind: 'lost', cause: null, why: 'loss' }],
    null,
  );
  expect(heard).toEqual(['kind 0', 'actor 0', 'all 0', 'kind 1', 'all 1', 'all 2']);
});

test('forgetting reaches every subscriber, and doesn’t change the numbering', () => {
  const feed = new Feed();
  const dropped: number[] = [];
  for (const sign of [1, -1]) feed.onForget((beforeMs) => dropped.push(sign * beforeMs));
  append({ records: feed }, [step('ana')], null);
  feed.forget(5);
  expect([dropped, feed.length]).toEqual([[5, -5], 1]);
});
