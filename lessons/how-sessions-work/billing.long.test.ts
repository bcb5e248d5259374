import { expect, test } from 'vitest';
import { applyDecisions } from '../../core/simulator/scenario/decision.ts';
import { streams } from '../../core/simulator/sim/server/streams.ts';
import { simulateInto } from '../../core/simulator/sim/simulate.ts';
import { Feed } from '../../core/trace/feed.ts';
import type { TraceRecord } from '../../core/trace/record.ts';
import type { Replay } from '../kit/fixtures/listings/replay.ts';
import { World } from '../kit/fixtures/listings/world.ts';
import { openBeat, playBeat } from '../kit/fixtures/play-beat.ts';
import { playAtRandom } from '../kit/source/open/show-me.ts';
import { Billing, stopsOnIn } from './billing.ts';
import primer from './primer.ts';

const seeds = Array.from({ length: 20 }, (_, index) => index + 1);

test.each(['expiry', 'paused', 'frozen', 'ephemeral', 'countdown'])(
  'in %s, Ana bills when her listing does',
  async (beat) => {
    for (const seed of seeds.slice(0, 5)) {
      const play = openBeat(primer, beat, { seed, isDrawn: false });
      playAtRandom(play, 40_000, streams(seed)('reader'));
      const records: TraceRecord[] = [];
      const scenario = { ...applyDecisions(play.scenario, play.decisions, primer.turns), endMs: play.nowMs };
      simulateInto(records, { seed, scenario });
      const feed = new Feed();
      const billing = new Billing(feed, stopsOnIn[beat]!);
      let activity = '';
      const listeners: Record<string, () => void> = {};
      const zk = { create() {}, on: (type: string, listener: () => void) => (listeners[type] = listener) };
      const verbs = { start: 'billing', resume: 'billing', pause: 'paused', stop: 'stopped' };
      const calls = Object.entries(verbs).map(([verb, to]) => [`${verb}Billing`, () => (activity = to)] as const);
      const code = play.beat.code.map(({ text }) => text).join('\n');
      const world = new World({ code, inputs: {}, machine: '' } as Replay);
      await world.run({ hosts: '', connect: () => zk, ...Object.fromEntries(calls) });
      feed.steps('ana/session').forEach(({ atMs, effects }) => {
        for (const { type } of effects) listeners[type]?.();
        if (atMs > play.startMs) expect(billing.activityAt(atMs), `seed ${seed}, ${atMs} ms`).toBe(activity);
      });
      for (const record of records) feed.push(record);
    }
  },
);

test('the outage that bills customers twice bills nobody twice if Ana pauses', () => {
  for (const seed of seeds) {
    const play = playBeat(primer, 'expiry', seed);
    const paused = openBeat(primer, 'paused', { seed, decisions: play.decisions, isDrawn: false });
    paused.seek(play.nowMs);
    expect([play.holds('billedTwice'), paused.holds('takenOver'), paused.number('twice')]).toEqual([
      true,
      true,
      '0 customers',
    ]);
  }
});

test('a wire that is cut again and again can delay the warning, and the reply then admits the double bill', () => {
  const plays = seeds.map((seed) => openBeat(primer, 'paused', { seed, isDrawn: false }));
  for (const play of plays) playAtRandom(play, 120_000, streams(play.seed)('reader'));
  const judged = plays.filter(({ progress }) => progress.reply);
  expect(new Set(judged.map(({ progress }) => progress.reply!.tone))).toEqual(new Set(['good', 'bad']));
  for (const play of judged) expect(play.progress.reply!.tone === 'bad').toBe(play.holds('anyBilledTwice'));
});
