import { expect, test } from 'vitest';
import { createActor, SimulatedClock } from 'xstate';
import { playerMachine } from './player-machine.ts';

test.each([
  ['started', 'playing'],
  ['failed', 'failed'],
  ['failed requested finished', 'ended'],
  ['started blocked', 'waiting'],
  ['started blocked pressed', 'playing'],
  ['started toggled pressed', 'paused'],
  ['started toggled blocked pressed', 'paused'],
  ['started toggled toggled', 'playing'],
  ['started sentenceReached 999', 'reading'],
  ['started sentenceReached 1000', 'playing'],
  ['started sentenceReached 999 sentenceReached 999', 'reading'],
  ['started sentenceReached toggled 1000', 'paused'],
  ['started sentenceReached requested 1000', 'loading'],
  ['moved sentenceReached 1000', 'paused'],
  ['started stepBegan', 'stepping'],
  ['started stepBegan moved', 'paused'],
  ['finished toggled', 'playing'],
])('after “%s” the player is %s', (events, state) => {
  const clock = new SimulatedClock();
  const player = createActor(playerMachine, { clock }).start();
  for (const type of events.split(' '))
    if (Number(type) > 0) clock.increment(Number(type));
    else player.send({ type, readingMs: 1000 });
  expect(player.getSnapshot().value).toBe(state);
});
