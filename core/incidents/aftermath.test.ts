import { expect, test } from 'vitest';
import type { Ephemeral } from './ephemeral.ts';
import { readClientLogs } from './client-log/read-client-logs.ts';
import { aftermathFromLog, aftermathFromTrace } from './aftermath.ts';

const timeoutMs = 6000;
/** Held from 10 s on, and lost at 20 s. */
const lost = {
  ephemeral: { session: '0x1', timeoutMs, openedMs: 10_000 } as Ephemeral,
  fromMs: 10_000,
  toMs: 20_000,
};

/** At each second, from 10 s on: w(rote), c(onnected), d(isconnected), e(xpired), x: both at once, r(eleased), or nothing. */
function aftermath(letters: string, againMs?: number) {
  const lines: Record<string, string[]> = {
    w: ['INFO report writing a line'],
    c: ['INFO kazoo.client Zookeeper connection established, state: CONNECTED'],
    d: ['WARNING kazoo.client Connection dropped: socket connection broken'],
    e: ['WARNING kazoo.client Session has expired'],
    r: ['INFO report released the lock'],
  };
  lines['x'] = [...lines['d']!, ...lines['e']!];
  const text = Array.from(letters).flatMap((letter, i) =>
    (lines[letter] ?? []).map((line) => `1970-01-01 00:00:${10 + i},000Z ${line}`),
  );
  const [log] = readClientLogs([{ name: 'ana', lines: () => text }], { around: [{ fromMs: 0, toMs: 60_000 }] });
  const { writes, believesUntilMs, silence, isBlind } = aftermathFromLog(log!, lost, { againMs });
  return { writes: writes?.length, untilS: believesUntilMs / 1000, wasPaused: silence?.wasPaused, isBlind };
}

test.each([
  [
    'a process that stood still believes until its last write',
    'cwww........xww',
    { writes: 2, untilS: 24, wasPaused: true },
  ],
  [
    'without a write, it believes until it learns of the loss',
    'cwww........x..',
    { writes: 0, untilS: 22, wasPaused: true },
  ],
  ['a running one that lost its connection believes nothing any more', 'cwww....d.....e', { writes: 0, untilS: 20 }],
  ['what it writes after a release is other work', 'cwwwwwwwwwwwrww', { writes: 1, untilS: 21, wasPaused: undefined }],
  ['what it writes after it has given up is other work', 'cwwwwwwrwwwwwww', { writes: 0, untilS: 20 }],
  [
    'a log that ends before the loss proves nothing',
    'cw',
    { writes: undefined, untilS: 20, isBlind: { endsMs: 11_000 } },
  ],
  [
    'one that only says that the session is over does not say why',
    'cwww........e',
    { writes: 0, untilS: 22, wasPaused: false },
  ],
])('%s', (_claim, entries, expected) => {
  expect(aftermath(entries)).toEqual({ wasPaused: undefined, isBlind: undefined, ...expected });
});

test.each([-30_000, 0, 30_000])(
  'a trace whose clock is %i ms ahead is timed by the creation of its znode',
  (aheadMs) => {
    const znode = { ...lost.ephemeral, path: '/x/lock-1', fromMs: 10_000, heldFromMs: 10_000 };
    const trace = {
      name: 'ana',
      openEnded: new Map(),
      sureUntilMs: new Map([['lock-1', 23_000 + aheadMs]]),
      ephemerals: [{ ...znode, fromMs: 10_000 + aheadMs }],
    };
    expect(aftermathFromTrace(trace, { ...lost, ephemeral: znode })!.believesUntilMs).toBe(23_000);
  },
);

test.each([
  ['that read the answer to its request late has no clock that is ahead', { askedMs: 9990, fromMs: 13_000 }, 23_000],
  ['that never learned of its turn believed nothing', { heldFromMs: undefined }, 20_000],
])('a client %s', (_claim, traced, believesUntilMs) => {
  const znode = { ...lost.ephemeral, path: '/x/lock-1', fromMs: 10_000, heldFromMs: 14_000 };
  const sureUntilMs = new Map([['lock-1', 23_000]]);
  const trace = { name: 'ana', openEnded: new Map(), sureUntilMs, ephemerals: [{ ...znode, ...traced }] };
  expect(aftermathFromTrace(trace, { ...lost, ephemeral: znode })).toMatchObject({ believesUntilMs });
});

test('writes after it has the lock again are harmless', () => {
  expect(aftermath('cwwwwwwwwwwwwww', 22_500)).toMatchObject({ writes: 2, untilS: 22 });
});

test('what it writes while it holds another lock with another session may belong to that', () => {
  const text = ['wrote a', 'wrote b'].map((line, i) => `1970-01-01 00:00:${19 + 2 * i}Z INFO report ${line}`);
  const [log] = readClientLogs([{ name: 'ana', lines: () => text }], { around: [{ fromMs: 0, toMs: 60_000 }] });
  const { writes, work } = aftermathFromLog(log!, lost, { isBusy: true });
  expect({ writes, work }).toMatchObject({
    writes: undefined,
    work: [{ kind: 'mayWrite', text: 'INFO report wrote b' }],
  });
});
