import { describe, expect, test } from 'vitest';
import type { Trace } from '../record.ts';
import { Scene, timeoutMs } from './fixtures/scene.ts';
import { Merger } from './merger.ts';

/** Ana holds the lock, and the server is observed. */
function holding() {
  const scene = new Scene();
  scene.observe({ observer: 'watching' });
  const ana = scene.start('ana');
  const turn = ana.hold(ana.enter(ana.connect()));
  return { scene, ana, turn };
}

function faultsIn({ records }: Trace): string[] {
  return records.flatMap((record) => {
    if (record.kind !== 'fault' || record.change !== 'begins') return [];
    const { type, of, why, process, fromMs, toMs } = record.fault as Record<string, string | undefined>;
    const length = toMs === undefined ? 'to the end' : `${Math.round((Number(toMs) - Number(fromMs)) / 1000)} s`;
    return [[process, type, of, why, length].filter(Boolean).join(' ')];
  });
}

const deletionsIn = ({ records }: Trace) => records.flatMap((record) => (record.kind === 'znode' && record.why) || []);
const expiriesIn = ({ records }: Trace) =>
  records.filter((each) => each.kind === 'session' && each.change === 'expired');
const statesOf = ({ records }: Trace, address: string) =>
  records.flatMap((record) => (record.kind === 'step' && record.actor === address ? record.to : []));

describe('a znode that goes', () => {
  test('was released if its owner asked for that', () => {
    const { scene, ana, turn } = holding();
    ana.release(turn);
    expect(deletionsIn(scene.trace())).toEqual(['released']);
  });

  test.each([
    [timeoutMs + 100, 'expired', 1],
    [timeoutMs - 500, 'unknown', 0],
  ])('%i ms into its owner’s freeze: %s', (afterMs, why, expiries) => {
    const { scene, ana, turn } = holding();
    ana.isRunning = false;
    scene.wait(afterMs);
    scene.delete(turn.znode);
    expect(deletionsIn(scene.trace())).toEqual([why]);
    // That the session has expired by the thaw doesn't explain an earlier deletion.
    scene.wait(3000);
    ana.learnOfExpiry(turn);
    expect(deletionsIn(scene.trace())).toEqual([why]);
    expect(expiriesIn(scene.trace())).toHaveLength(expiries);
  });

  test('while its owner’s pings go unanswered has expired only once the owner is told so', () => {
    const { scene, ana, turn } = holding();
    for (let second = 0; second < 5; second++) {
      scene.wait(1000);
      ana.ask(turn.session, { op: 'ping' });
    }
    scene.delete(turn.znode);
    expect(deletionsIn(scene.trace())).toEqual(['unknown']);
    ana.learnOfExpiry(turn);
    expect(deletionsIn(scene.trace())).toEqual(['expired']);
  });

  test('has expired although the answer to a probe’s own ping is read after a later ping has been sent', () => {
    const { scene, ana, turn } = holding();
    const send = (xid: number, op: string) => {
      const message = { type: 'request', xid, request: { op } };
      const event = { type: 'submit', id: 'session/own', request: { op } };
      ana.step(turn.session.id, event, undefined, { type: 'send', message });
    };
    send(1000, 'multi');
    ana.isRunning = false;
    scene.wait(timeoutMs + 100);
    scene.delete(turn.znode);
    scene.wait(1000);
    send(-2, 'ping');
    ana.step(turn.session.id, { type: 'received', message: { type: 'reply', xid: -2, error: null } });
    expect(deletionsIn(scene.trace())).toEqual(['expired']);
  });

  test('with a session that was stopped has not expired', () => {
    const { scene, ana, turn } = holding();
    ana.write({ kind: 'stop', id: turn.session.id });
    scene.delete(turn.znode);
    expect(deletionsIn(scene.trace())).toEqual(['closed']);
  });

  test('long after its session was stopped has no known cause', () => {
    const { scene, ana, turn } = holding();
    ana.write({ kind: 'stop', id: turn.session.id });
    scene.wait(timeoutMs + 500);
    scene.delete(turn.znode);
    expect(deletionsIn(scene.trace())).toEqual(['unknown']);
  });

  test('while its owner’s lines are dropped has no known cause', () => {
    const { scene, ana, turn } = holding();
    const fromMs = scene.nowMs;
    ana.isRunning = false;
    scene.wait(5000);
    scene.delete(turn.znode);
    ana.write({ kind: 'gap', fromMs, dropped: 9 });
    ana.write({ kind: 'beat' });
    const trace = scene.trace();
    expect(deletionsIn(trace)).toEqual(['unknown']);
    expect(faultsIn(trace)).toEqual(['ana gap all dropped 5 s']);
    expect(statesOf(trace, 'ana/lock').at(-1)).toBe('idle');
  });

  test('while the observer is stalled has no known cause, although it is heard of after the timeout', () => {
    const { scene, ana, turn } = holding();
    scene.tell((merger, atMs) => merger.awake(atMs));
    ana.isRunning = false;
    scene.wait(5000);
    scene.tell((merger, atMs) => merger.awake(atMs));
    scene.delete(turn.znode);
    scene.wait(500);
    expect(deletionsIn(scene.trace())).toEqual(['unknown']);
    expect(faultsIn(scene.trace())).toEqual(['gap server unobserved 5 s']);
  });

  test('while the observer is stalled leaves no gap if its owner has released it', () => {
    const { scene, ana, turn } = holding();
    scene.tell((merger, atMs) => merger.awake(atMs));
    ana.release(turn, 3000);
    scene.wait(2990);
    scene.tell((merger, atMs) => merger.awake(atMs));
    scene.wait(2000);
    expect(faultsIn(scene.trace())).toEqual([]);
  });

  test('while the observer is disconnected is found missing afterwards', () => {
    const { scene } = holding();
    scene.observe({ observer: 'lost' });
    scene.wait(6000);
    scene.observe({ listed: { path: '/lock', children: [], askedAt: scene.nowMs } });
    scene.observe({ observer: 'watching' });
    expect(deletionsIn(scene.trace())).toEqual(['unknown']);
    expect(faultsIn(scene.trace())).toEqual(['gap server unobserved 6 s']);
  });
});

describe('the line', () => {
  test('keeps a contender that joined while the observer waited for a listing', () => {
    const { scene, ana, turn } = holding();
    const bo = scene.start('bo');
    const session = bo.connect();
    scene.observe({ observer: 'lost' });
    scene.wait(500);
    const askedAt = scene.nowMs;
    bo.enter(session, '/lock', 50);
    scene.observe({ listed: { path: '/lock', children: [turn.znode.slice('/lock/'.length)], askedAt } });
    scene.observe({ observer: 'watching' });
    scene.wait(500);
    ana.beat();
    expect(deletionsIn(scene.trace())).toEqual([]);
  });

  test('changes before a client acts on the change, however late the observer hears of it', () => {
    const { scene, ana, turn } = holding();
    const bo = scene.start('bo');
    const next = bo.enter(bo.connect(), '/lock', 300);
    scene.delete(turn.znode, 300);
    bo.ask(next.session, { op: 'getChildren', path: '/lock' })({ children: [next.znode.slice('/lock/'.length)] });
    bo.hold(next);
    ana.beat();
    scene.wait(500);
    const told = scene.trace().records.flatMap((record) => {
      if (record.kind === 'znode') return record.change;
      return record.kind === 'step' && record.to === 'held' ? record.actor : [];
    });
    expect(told).toEqual(['created', 'ana/lock', 'created', 'deleted', 'bo/lock']);
  });

  test('changes in the server’s order, even if a client learns of a later change first', () => {
    const { scene, ana, turn } = holding();
    const bo = scene.start('bo');
    const waiting = bo.enter(bo.connect());
    scene.delete(waiting.znode, 300);
    ana.release(turn, 300);
    scene.wait(500);
    const deleted = scene
      .trace()
      .records.flatMap((record) => (record.kind === 'znode' && record.change === 'deleted' ? record.path : []));
    // In the other order, Bo would seem to have had a turn.
    expect(deleted).toEqual([waiting.znode, turn.znode]);
  });

  test('keeps a contender whose name the recorder has hidden', () => {
    const scene = new Scene();
    scene.observe({ observer: 'watching' });
    scene.observe({ znode: { change: 'created', path: `/lock/other-000000000${scene.sequence++}`, owner: '0x9' } });
    const ana = scene.start('ana');
    const { session, znode } = ana.enter(ana.connect());
    ana.ask(session, { op: 'getChildren', path: '/lock' })({ children: ['…', znode.slice('/lock/'.length)] });
    expect(deletionsIn(scene.trace())).toEqual([]);
  });

  test('is unknown while it has a znode that the observer never reported', () => {
    const scene = new Scene();
    scene.observe({ observer: 'watching' });
    const ana = scene.start('ana');
    ana.hold(ana.enter(ana.connect(), '/lock', null));
    scene.wait(2000);
    expect(faultsIn(scene.trace())).toEqual(['gap server unobserved to the end']);
  });

  test('is absent without an observer', () => {
    const scene = new Scene();
    const ana = scene.start('ana');
    ana.hold(ana.enter(ana.connect(), '/lock', null));
    const { header, records } = scene.trace();
    expect(header.recording).toMatchObject({ isObserved: false, lock: '/lock' });
    expect(records.filter(({ actor }) => actor === 'server-1')).toEqual([]);
  });
});

describe('a process', () => {
  test.each(['kill', 'exit'] as const)('that ends by %s is not frozen', (how) => {
    const { scene, ana } = holding();
    ana.end(how);
    scene.wait(5000);
    expect(faultsIn(scene.trace())).toEqual([`ana ${how} to the end`]);
  });

  test.each([
    [{ isPrompt: true, isStopped: false, isBehind: false }, 'ana pause to the end'],
    [{ isPrompt: false, isStopped: true, isBehind: false }, 'ana pause to the end'],
    [{ isPrompt: false, isStopped: false, isBehind: false }, 'ana gap all silent to the end'],
    [{ isPrompt: true, isStopped: true, isBehind: true }, 'ana gap all dropped to the end'],
  ])('that is silent with %o: %s', ({ isPrompt, ...status }, fault) => {
    const { scene, ana } = holding();
    ana.write({ kind: 'process', pid: 1, thread: 0, isPrompt });
    ana.isRunning = false;
    scene.wait(2000);
    scene.tell((merger, atMs) => merger.alive(ana.recording, atMs, status));
    expect(faultsIn(scene.trace())).toEqual([fault]);
  });

  test.each([
    [100, ['ana pause 2 s', 'ana kill to the end']],
    [2000, ['ana gap all silent 4 s', 'ana exit to the end']],
  ])('that was stopped, and is last seen running %i ms later without a line: %j', (laterMs, faults) => {
    const { scene, ana } = holding();
    ana.write({ kind: 'process', pid: 1, thread: 0, isPrompt: false });
    ana.isRunning = false;
    scene.wait(2000);
    scene.tell((merger, atMs) => merger.alive(ana.recording, atMs, { isStopped: true, isBehind: false }));
    scene.wait(laterMs);
    scene.tell((merger, atMs) => merger.alive(ana.recording, atMs, { isStopped: false, isBehind: false }));
    scene.tell((merger) => merger.gone(ana.recording));
    expect(faultsIn(scene.trace())).toEqual(faults);
  });

  test('that restarts keeps its name but not its beliefs, and a namesake beside it is numbered', () => {
    const { scene, ana } = holding();
    ana.end('kill');
    scene.wait(2000);
    scene.start('ana').connect();
    scene.start('ana').connect();
    const trace = scene.trace();
    expect(trace.header.recording!.pids).toEqual({ ana: [1, 2], 'ana (2)': [3] });
    expect(faultsIn(trace)).toEqual(['ana kill 2 s']);
    expect(statesOf(trace, 'ana/lock').slice(-2)).toEqual(['held', 'idle']);
  });

  test('with two named sessions is two participants, which freeze together', () => {
    const { scene, ana } = holding();
    ana.enter(ana.connect('a/b'));
    ana.isRunning = false;
    scene.wait(3000);
    ana.write({ kind: 'beat' });
    const trace = scene.trace();
    expect(Object.keys(trace.header.cast!).sort()).toEqual(['ana/lock', 'ana/session', 'a∕b/lock', 'a∕b/session']);
    expect(faultsIn(trace)).toEqual(['ana pause 3 s', 'a∕b pause 3 s']);
  });

  test('has an address for each concurrent call, and call ids that no other process has', () => {
    const scene = new Scene();
    const [ana, bo] = [scene.start('ana'), scene.start('bo')];
    for (const end of [ana.call(), ana.call(), bo.call()]) end();
    ana.call()();
    const { header, records } = scene.trace();
    const tries = records.flatMap((each) =>
      each.kind === 'send' && each.to === 'service' ? [each.message['call']] : [],
    );
    expect(new Set(tries).size).toBe(4);
    expect(Object.keys(header.cast!).filter((address) => address.includes('retry'))).toEqual([
      'node-1/retry',
      'node-1/retry-2',
      'node-2/retry',
    ]);
  });
});

describe('of several locks', () => {
  test('the busiest is shown, or the chosen one, each without the other’s machines', () => {
    const { scene, ana } = holding();
    const session = ana.connect();
    for (let turn = 0; turn < 2; turn++) ana.release(ana.hold(ana.enter(session, '/busy')));
    expect(scene.trace().header.recording).toMatchObject({
      lock: '/busy',
      locks: [
        { path: '/busy', turns: 2 },
        { path: '/lock', turns: 1 },
      ],
    });
    const { cast } = scene.trace({ path: '/lock' }).header;
    expect(cast).toEqual({
      'ana/lock': { machine: 'lock', input: { path: '/lock', permits: 1 } },
      'ana/session': { machine: 'session', input: { timeoutMs } },
    });
  });

  test('one that was lost outlasts any stream of others', () => {
    const scene = new Scene();
    const ana = scene.start('ana');
    const session = ana.connect();
    const isKeptAfterOthers = (folder: string) => {
      for (let order = 0; order < 40; order++) ana.release(ana.hold(ana.enter(session, `${folder}/${order}`)));
      return scene.trace().header.recording!.locks.some(({ path }) => path === '/lost');
    };
    isKeptAfterOthers('/early');
    ana.learnOfExpiry(ana.hold(ana.enter(ana.connect(), '/lost')));
    expect(isKeptAfterOthers('/soon')).toBe(true);
    scene.wait(11 * 60_000);
    expect(isKeptAfterOthers('/late')).toBe(true);
  });

  test('the shown one has the gap of a process that was seen only at another', () => {
    const { scene } = holding();
    const cy = scene.start('cy');
    cy.release(cy.hold(cy.enter(cy.connect(), '/other')));
    cy.write({ kind: 'gap', fromMs: scene.nowMs, dropped: 500 });
    cy.end('exit');
    const faults = scene.trace({ path: '/lock' }).records.flatMap((each) => (each.kind === 'fault' ? each.fault : []));
    expect(faults[0]).toMatchObject({ type: 'gap', of: 'all', why: 'dropped', process: 'cy' });
  });

  test('the shown one changes only for a clearly busier one', () => {
    const merger = new Merger();
    const shown = 'ababbbbb'.split('').map((name, at) => {
      merger.add('1', { at, kind: 'machine', id: at, machine: 'lock', input: { path: `/${name}` } });
      merger.add('1', {
        at,
        kind: 'step',
        id: at,
        event: { type: 'acquire' },
        from: 'idle',
        to: 'joining',
        effects: [],
      });
      return merger.trace(at).header.recording!.lock!.slice(1);
    });
    expect(shown.join('')).toBe('aaaaaabb');
  });
});
