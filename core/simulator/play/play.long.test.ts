import { expect, test } from 'vitest';
import { formatDecision, parseDecision } from '../scenario/decision.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { casts, expectPlayToReplay, keepRecords, simulated } from './fixtures/random-plays.ts';
import { longestPlayMs, maxPlayDecisions, Play, rewindMs } from './play.ts';
import { keptMs } from './replay.ts';

const setup = { ...casts.session, seed: 1, observe: keepRecords };
const open = (...link: string[]) => new Play({ ...setup, decisions: link.map(parseDecision) });
const freeze = { type: 'pause', process: 'ana' } as const;

test.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])('random play %i equals its simulation', expectPlayToReplay);

test.each([
  ['session', 'partition:ana,server-1'],
  ['session', 'pause:ana'],
  ['session', 'kill:ana'],
  ['retries', 'partition:client-1,service'],
  ['ensemble', 'partition:server-1,server-3'],
] as const)('%s: %s does the same when it is healed as with a known end', (name, fault) => {
  // Loss is decided when a message leaves, which an open partition postpones.
  const { scenario } = casts[name];
  const cast = { ...casts[name], scenario: { ...scenario, network: { ...scenario.network, loss: 0 } } };
  const effects = (...link: string[]) => simulated(cast, ['end@25000', ...link]).filter(({ kind }) => kind !== 'fault');
  expect(effects(`${fault}@3003`, `heal:${fault}@17017`)).toEqual(effects(`${fault}@3003-17017`));
});

test('a message that waits in a partition for good can still be dropped', () => {
  const link = ['end@20000', 'partition:ana,server-1@3000'];
  const { seq } = simulated(casts.session, link).findLast(({ kind }) => kind === 'send')!;
  expect(simulated(casts.session, [...link, `drop:${seq}`]).at(-1)).toMatchObject({ kind: 'end' });
});

test('a frozen leader expires no session', () => {
  const records = simulated(casts.session, ['end@6000', 'pause:server-1@4000', 'expire:ana@5000']);
  expect(records.filter(({ kind, atMs }) => kind === 'session' && atMs >= 5000)).toEqual([]);
});

test('looking back keeps the future, and acting there replaces it', () => {
  const play = open('pause:ana@2000', 'heal:pause:ana@8000', 'level=2@9000');
  play.seek(10_000);
  expect([play.isActive(freeze), play.finished.map(formatDecision).at(-1)]).toEqual([false, 'level=2@9000']);
  play.seek(4999);
  expect([play.isActive(freeze), play.headMs]).toEqual([true, 10_000]);
  expect(play.act({ type: 'begin', fault: freeze })).toBe(false);
  play.act({ type: 'end', fault: freeze });
  expect(play.finished.map(formatDecision)).toEqual(['end@5000', 'pause:ana@2000', 'heal:pause:ana@5000']);
});

test('a kill ends a freeze, and a dead process can’t be frozen', () => {
  const play = open('pause:ana@0');
  play.act({ type: 'begin', fault: { type: 'kill', process: 'ana' } });
  expect([play.act({ type: 'begin', fault: freeze }), play.isActive(freeze)]).toEqual([false, false]);
});

test('after ten minutes, an action simulates nothing again, or at most 11 s after a rewind', () => {
  let ticks = 0;
  const play = new Play({ ...setup, onTick: () => ticks++ });
  play.seek(600_000);
  for (const backMs of [0, 1, 15_000, rewindMs, 3000, 3000, 3000, 29_000, rewindMs]) {
    while (play.prepare());
    ticks = 0;
    play.seek(play.nowMs - backMs);
    play.act({ type: play.isActive(freeze) ? 'end' : 'begin', fault: freeze });
    expect(ticks, `${backMs} ms back`).toBeLessThanOrEqual(backMs === 0 ? 0 : 110);
  }
});

test('a long link opens in slices, and going far back restores what the view has forgotten', () => {
  const observe: typeof keepRecords = (feed) => {
    const records: TraceRecord[] = keepRecords(feed);
    feed.onForget((beforeMs) =>
      records.splice(
        0,
        records.findIndex(({ atMs }) => atMs >= beforeMs),
      ),
    );
    return records;
  };
  const play = new Play({ ...setup, observe });
  let slices = 1;
  while (!play.approach(300_000)) slices++;
  expect(slices).toBeGreaterThan(10);
  const whole = simulated(casts.session, ['end@300000']).slice(0, -1);
  expect(play.view).toEqual(whole.filter(({ atMs }) => atMs >= 300_000 - keptMs));
  play.seek(20_000);
  expect(play.view).toEqual(whole.filter(({ atMs }) => atMs <= 20_000));
});

test('a play stops at its limits, and a link beyond them is refused in one line', () => {
  const turns = Array.from({ length: maxPlayDecisions }, (_, atMs) => `level=1@${atMs}`);
  const play = open(...turns);
  expect(play.limit).toBeUndefined();
  play.seek(5000);
  expect([play.act({ type: 'begin', fault: freeze }), play.limit]).toEqual([false, 'A play has at most 1000 actions.']);
  play.seek(Infinity);
  expect([play.nowMs, play.limit]).toEqual([longestPlayMs, 'A play lasts at most 15 minutes.']);
  expect(() => open(...turns, 'kill:ana@5')).toThrow('at most 1000 actions');
  expect(() => open('kill:ana@900001')).toThrow('at most 15 minutes');
  for (const text of ['drop:3', 'pause:ana@1-2', 'kill:ana@-1'])
    expect(() => open(text)).toThrow(`"${text}" can’t be part of a play.`);
});
