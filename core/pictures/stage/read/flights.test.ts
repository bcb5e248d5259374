import { expect, test } from 'vitest';
import breakers from '../../../../lessons/how-breakers-work/primer.ts';
import { fixed, retrying } from '../../../../lessons/how-retries-work/cast.ts';
import { playBeat } from '../../../../lessons/kit/fixtures/play-beat.ts';
import { callTurns, healths } from '../../../simulator/cast/visible-calls.ts';
import { wordsOf } from '../../timeline/lanes/words-of.ts';
import { pictureOf } from '../paint/picture.ts';
import { planStage } from '../paint/plan.ts';
import type { Stage } from '../stage.ts';
import { Play } from '../../../simulator/play/play.ts';
import { plainNaming } from '../../../text/names.ts';
import { openStage } from './open-stage.ts';

const size = { width: 752, height: 300 };
const send = { type: 'turn', knob: 'send', value: 1 } as const;

function oneCaller(health: (typeof healths)[number]): Play<Stage> {
  const rules = { clients: 1, tries: 1, backoff: fixed, timeoutMs: 3000, workers: 1, queue: 5 };
  const scenario = retrying(rules, { service: healths.indexOf(health) });
  const { actors, network } = scenario;
  const cast = {
    ...plainNaming,
    actors,
    words: wordsOf(actors),
    harms: [],
    hidden: ['users'],
    latencyMs: network.latencyMs,
  };
  return new Play({ seed: 1, scenario, turns: callTurns, observe: (feed) => openStage(feed, cast) });
}

function shapesAt(play: Play<Stage>, atMs: number) {
  play.seek(atMs);
  return pictureOf(play.view, planStage(play.view, size), { atMs }).shapes;
}

test.each([
  ['healthy', 1600, 'answer'],
  ['down', 1000, 'error'],
  ['slow', 3400, 'too late'],
] as const)('a call travels out to a %s service, and at %i ms “%s” is on its way back', (health, backMs, label) => {
  const play = oneCaller(health);
  const xOf = (text: string, atMs: number) =>
    shapesAt(play, atMs)
      .filter((shape) => shape.is === 'text')
      .findLast((shape) => shape.text === text)?.x;
  play.act(send);
  expect(xOf('call', 300)).toBeLessThan(xOf('call', 400)!);
  expect(xOf('call', 800)).toBeUndefined();
  expect(xOf(label, backMs)).toBeGreaterThan(xOf(label, backMs + 100)!);
});

test('a call waits before a cut, and goes on when the wire is mended', () => {
  const play = oneCaller('healthy');
  const fault = { type: 'partition', between: ['ana', 'service'] } as const;
  const xAt = (atMs: number) =>
    parseFloat(
      shapesAt(play, atMs)
        .filter((shape) => shape.is === 'path')
        .findLast(({ look }) => look === 'fill calls')!
        .d.slice(1),
    );
  play.act({ type: 'begin', fault });
  play.act(send);
  const held = xAt(1000);
  expect(held).toBeLessThan(size.width / 2);
  expect(xAt(2000)).toBe(held);
  play.act({ type: 'end', fault });
  expect(xAt(2500)).toBeGreaterThan(size.width / 2);
});

test('only a call through a half-open breaker is a trial', () => {
  const kindsIn = (beat: string) =>
    playBeat(breakers, beat, 1, { isDrawn: true }).stage.flights!.map(({ kind }) => kind);
  expect(kindsIn('trip')).not.toContain('trial');
  expect(kindsIn('trial')).toContain('trial');
});
