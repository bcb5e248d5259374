import { expect, test } from 'vitest';
import { append } from '../../trace/append.ts';
import type { Draft, Trace } from '../../trace/record.ts';
import { holdersRun } from '../fixtures/holders-run.ts';
import { lockRun } from '../fixtures/lock-run.ts';
import type { Words } from '../reading/words.ts';
import { sessionsOf } from '../../facts/sessions.ts';
import { timersOf } from '../views/timers.ts';
import { chainOf, lastOf, whyOf } from './why.ts';

/** Ana waits for her timer, is frozen while it runs, and asks a server when it is over. */
function story(): Trace {
  const trace: Trace = { header: lockRun().header, records: [] };
  const add = (cause: number | null, draft: object) => append(trace, [{ cause: null, ...draft } as Draft], cause);
  const step = { kind: 'step', actor: 'ana/session', effects: [] };
  add(null, { ...step, atMs: 0, event: { type: 'begin' }, from: 'idle', to: 'waiting', set: { 'nap@waiting': 10 } });
  add(null, { atMs: 4, actor: 'run', kind: 'fault', change: 'begins', fault: { type: 'pause', process: 'ana' } });
  add(null, { ...step, atMs: 10, event: { type: 'xstate.after.nap.m.waiting' }, from: 'waiting', to: 'asking' });
  add(2, { atMs: 10, actor: 'ana/session', kind: 'send', to: 'server-1', message: { type: 'connect' } });
  add(3, { atMs: 12, actor: 'server-1', kind: 'arrive', from: 'ana/session' });
  const opened = { change: 'opened', session: '0xa', expiresMs: 22 };
  add(4, { atMs: 12, actor: 'server-1', kind: 'session', ...opened });
  add(null, { atMs: 22, actor: 'server-1', kind: 'session', change: 'expired', session: '0xa' });
  return trace;
}

const words: Words = {
  'ana/session': { waiting: { mark: 'waits', word: 'waits' }, asking: { mark: 'calls', word: 'asks' } },
};

function whyIn(trace: Trace) {
  return whyOf(trace, words, sessionsOf(trace), timersOf(trace));
}

test('a chain goes back to the root cause, through timers, and skips messages in transit', () => {
  const { links } = chainOf(whyIn(story()), 5);
  expect(links.map(({ seq, by }) => [seq, by])).toEqual([
    [0, 'cause'],
    [1, 'meanwhile'],
    [2, 'waiting'],
    [3, 'cause'],
    [5, 'cause'],
  ]);
});

test('each link is a sentence', () => {
  expect(chainOf(whyIn(story()), 5).links.map(({ caption }) => caption)).toEqual([
    'Ana’s session gets “begin”, and now waits.',
    'Ana freezes.',
    'Ana’s session goes on after its nap, and now asks.',
    'Ana sends server 1: connect.',
    'Server 1 opens a session for some client.',
  ]);
});

test('a session’s expiry is traced to the last time it was heard from', () => {
  expect(
    chainOf(whyIn(story()), 6)
      .links.slice(-2)
      .map(({ seq, by }) => [seq, by]),
  ).toEqual([
    [5, 'cause'],
    [6, 'waiting'],
  ]);
});

test('why a write came late: meanwhile the writer’s session expired, and another took the lock', () => {
  const [trace, words] = holdersRun();
  const why = whyOf(trace, words, sessionsOf(trace), timersOf(trace));
  const late = trace.records.findLast(({ kind, actor }) => kind === 'step' && actor === 'resource')!;
  const meanwhile = chainOf(why, late.seq).links.filter(({ by }) => by === 'meanwhile');
  expect(meanwhile.map(({ caption }) => caption)).toEqual([
    'Ana freezes.',
    'Server 1 expires the session of Ana.',
    expect.stringMatching(/^Bo’s lock gets .*holds/),
    'Ana wakes up.',
  ]);
});

test('a record’s effects are the first narrated records that it caused', () => {
  expect(chainOf(whyIn(story()), 3).effects.map(({ seq }) => seq)).toEqual([5]);
  expect(chainOf(whyIn(story()), 6).effects).toEqual([]);
});

test('events within one instant on a server are chained: session expired, znode deleted, watch fired, owner notified', () => {
  const trace = story();
  const at = { atMs: 22, actor: 'server-1' };
  const path = '/lock/one-0000000001';
  const add = (draft: object) => append(trace, [{ ...at, cause: null, ...draft } as Draft], null);
  add({ kind: 'znode', change: 'deleted', path, zxid: 9, owner: '0xa' });
  add({ kind: 'watch', change: 'fired', path, session: '0xb' });
  add({ kind: 'send', to: 'bo/session', message: { type: 'notification', event: 'NodeDeleted', path } });
  const { links } = chainOf(whyIn(trace), 9);
  expect(links.slice(-4).map(({ seq, caption }) => [seq, caption])).toEqual([
    [6, 'Server 1 expires the session of some client.'],
    [7, 'Server 1 deletes one-0000000001.'],
    [8, 'Server 1 fires a watch of some client.'],
    [9, 'Server 1 notifies Bo: NodeDeleted.'],
  ]);
});

test('finds a participant’s last narrated record', () => {
  const why = whyIn(story());
  expect([-1, 3, 9, 10, 30].map((atMs) => lastOf(why, 'ana', atMs))).toEqual([null, 0, 0, 3, 3]);
  expect(lastOf(why, 'server-1', 11)).toBeNull();
  expect(lastOf(why, 'nobody', 30)).toBeNull();
});
