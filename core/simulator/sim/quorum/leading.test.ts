import { expect, test } from 'vitest';
import { LeaderRole } from './leading.ts';
import { localClock } from '../replica/local-clock.ts';
import type { LinkMessage } from './peer-message.ts';
import type { Role } from './role.ts';
import { store } from './store.ts';
import { defaultRules } from '../changes/prepare.ts';

/** A leader by itself, and what it says, a line each. Two others make three, so that one of them is enough. */
function fresh({ acceptedEpoch = 0, currentEpoch = 0 } = {}) {
  const sent: string[] = [];
  let nowMs = 0;
  const role: Role[] = [];
  const disk = store({
    firstZxid: 0,
    shared: true,
    fsyncMs: () => 0,
    written: (item) => role[0]?.written(item),
    applying: (zxid) => void sent.push(`applies ${zxid % 2 ** 32}`),
    applied: () => {},
  });
  Object.assign(disk.journal, { acceptedEpoch, currentEpoch });
  const leader = new LeaderRole(
    {
      ...disk,
      name: 'me',
      quorum: 2,
      tickTimeMs: 100,
      initLimit: 10,
      syncLimit: 5,
      clock: localClock(),
      rules: defaultRules,
      nowMs: () => nowMs,
      record: () => {},
      sendToPeer: (server, { link: _link, ...message }) => sent.push(`${server} ← ${line(message)}`),
      serve: (epoch) => sent.push(`serves in ${epoch}`),
      leave: (why) => sent.push(`leaves: ${why}`),
      flushed: () => {},
      validated: () => {},
    },
    5,
    () => 0,
  );
  role.push(leader);
  return {
    receive(from: string, message: LinkMessage) {
      leader.receive(from, { ...message, link: `${from}~1` });
      return sent.splice(0);
    },
    until(atMs: number) {
      const hasLeft = () => sent.some((line) => line.startsWith('leaves'));
      for (let next = leader.nextDeadlineMs(); next <= atMs && !hasLeft(); next = leader.nextDeadlineMs()) {
        nowMs = next;
        leader.wake();
      }
      nowMs = atMs;
      return sent.splice(0);
    },
  };
}

function line(message: LinkMessage): string {
  const { type, ...rest } = message;
  return `${type} ${'epoch' in rest ? rest.epoch : 'zxid' in rest ? rest.zxid % 2 ** 32 : ''}`.trim();
}

/** One that serves, with the other two in step. */
function serving() {
  const leader = fresh();
  leader.until(5);
  for (const server of ['a', 'b']) {
    leader.receive(server, { type: 'followerInfo', acceptedEpoch: 0 });
    leader.receive(server, { type: 'ackEpoch', epoch: 0, zxid: 0, counts: true });
    leader.receive(server, { type: 'ackLeader' });
  }
  return leader;
}

test('who comes before it is open is turned away', () => {
  expect(fresh().receive('a', { type: 'followerInfo', acceptedEpoch: 0 })).toEqual(['a ← refused']);
});

test('it makes an epoch that is later than any that a quorum has accepted, and serves when a quorum is in step', () => {
  const leader = fresh({ acceptedEpoch: 3 });
  leader.until(5);
  expect(leader.receive('a', { type: 'followerInfo', acceptedEpoch: 7 })).toEqual(['a ← leaderInfo 8']);
  expect(leader.receive('a', { type: 'ackEpoch', epoch: 0, zxid: 0, counts: true })).toEqual([
    'a ← sync',
    'a ← newLeader 8',
  ]);
  expect(leader.receive('a', { type: 'ackLeader' })).toEqual(['serves in 8', 'a ← upToDate 0']);
  expect(leader.receive('b', { type: 'followerInfo', acceptedEpoch: 0 })).toEqual(['b ← leaderInfo 8']);
});

test('one that has agreed to this epoch before, with another leader, does not make a quorum', () => {
  const leader = fresh();
  leader.until(5);
  leader.receive('a', { type: 'followerInfo', acceptedEpoch: 0 });
  expect(leader.receive('a', { type: 'ackEpoch', epoch: 0, zxid: 0, counts: false })).toEqual([]);
});

test.each([
  [1, 0],
  [0, 4],
])('one whose log is ahead, with %d and %d, is not to follow it', (epoch, zxid) => {
  const leader = fresh();
  leader.until(5);
  leader.receive('a', { type: 'followerInfo', acceptedEpoch: 1 });
  expect(leader.receive('a', { type: 'ackEpoch', epoch, zxid, counts: true })).toEqual(['leaves: outdated']);
});

test('it makes way for one that has accepted a later epoch, and could not follow it', () => {
  expect(serving().receive('c', { type: 'followerInfo', acceptedEpoch: 5 })).toEqual(['leaves: outdated']);
});

test('without a quorum it gives up: after initLimit ticks at first, at a tick later on', () => {
  expect(fresh().until(1006)).toEqual(['leaves: quorumAbsent']);
  const leader = serving();
  leader.receive('a', { type: 'hangUp' });
  leader.until(300);
  leader.receive('b', { type: 'hangUp' });
  expect(leader.until(405)).toContain('leaves: quorumLost');
});

test('it pings every half tick, and gives up on one that is silent for syncLimit ticks', () => {
  const leader = serving();
  const sent = leader.until(500);
  expect(sent.filter((line) => line === 'a ← ping')).toHaveLength(9);
  expect(leader.until(510)).toEqual(['a ← hangUp', 'b ← hangUp', 'leaves: quorumLost']);
});

test('a sync comes back behind all that was under way', () => {
  const leader = serving();
  leader.receive('a', { type: 'submit', session: '0x1', ask: { op: 'createSession', timeoutMs: 1000 } });
  expect(leader.receive('a', { type: 'flush', ticket: 1 })).toEqual([]);
  expect(leader.receive('b', { type: 'ack', zxid: 2 ** 32 + 1 })).toEqual([
    ...['a ← commit 1', 'b ← commit 1', 'applies 1', 'a ← flushed'],
  ]);
  expect(leader.receive('a', { type: 'flush', ticket: 2 })).toEqual(['a ← flushed']);
});

test('one that joins while something is under way hears of that too', () => {
  const leader = serving();
  leader.receive('a', { type: 'hangUp' });
  leader.receive('b', { type: 'submit', session: '0x1', ask: { op: 'createSession', timeoutMs: 1000 } });
  leader.receive('a', { type: 'followerInfo', acceptedEpoch: 1 });
  expect(leader.receive('a', { type: 'ackEpoch', epoch: 1, zxid: 0, counts: false })).toEqual([
    ...['a ← sync', 'a ← newLeader 1', 'a ← proposal'],
  ]);
});
