import { expect, test } from 'vitest';
import { virtualTrial } from './fixtures/virtual-trial.ts';

const shared = "a read lock, which doesn't exclude other readers";

test.each<[string, string, boolean, string | undefined]>([
  ['POST', 'read', true, `POST /stock was sent under /lock, by ana while it held only ${shared}`],
  ['DELETE', 'read', false, `DELETE /stock was sent while /lock was held only as ${shared}`],
  ['GET', 'read', true, undefined],
  ['POST', 'write', true, undefined],
])('a %s under a %s lock, whose sender is known: %s', async (method, side, isKnown, whyBroken) => {
  const { connect, observer, claims } = await virtualTrial(`${method} /stock under /lock`);
  const ana = connect('ana');
  ana.ask({ op: 'create', path: '/lock', data: '', mode: 'persistent' });
  ana.ask({ op: 'create', path: `/lock/x-${side}-`, data: '', mode: 'ephemeralSequential' });
  claims[0]!.onCall({ method, path: '/stock', sessions: isKnown ? observer.sessions() : [] });
  expect([claims[0]!.finding().whyBroken, claims[0]!.exposure.work()]).toEqual([whyBroken, whyBroken ? 0 : 1]);
});

test.each([
  ['before its client took the lock again', false, ['ended-early']],
  ['after that', true, []],
])('a request that is open at the end hides a late one only if it came %s', async (_, isLater, codes) => {
  const { connect, claims } = await virtualTrial('POST /stock under /lock');
  const [ana, admin] = [connect('ana'), connect('admin')];
  const enter = () => ana.ask({ op: 'create', path: '/lock/x-lock-', data: '', mode: 'ephemeralSequential' });
  const send = () =>
    claims[0]!.onService!({ unanswered: { text: 'POST /stock', number: 1 }, requestCount: 1, isDown: false });
  ana.ask({ op: 'create', path: '/lock', data: '', mode: 'persistent' });
  enter();
  admin.ask({ op: 'delete', path: '/lock/x-lock-0000000000', version: -1 });
  for (const step of isLater ? [enter, send] : [send, enter]) step();
  expect(claims[0]!.finding().gaps.map(({ code }) => code)).toEqual(codes);
});
