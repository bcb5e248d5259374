/**
 * The player: whether a run's clock is going, and what would start it. The cursor belongs to the run's source, so drawing
 * a frame sends no event, and one player serves lessons and primers. It runs in XState's interpreter, since it is never replayed.
 *
 *   loading ──started──▶ playing ──sentenceReached──▶ reading ──after its reading time──▶ playing
 *                        playing ──blocked──▶ waiting ──pressed──▶ playing
 *                        playing ◀──toggled──▶ paused ◀──moved── stepping
 *                        playing ──finished──▶ ended
 *   any ──requested──▶ loading ──failed──▶ failed
 */
import { setup } from 'xstate';
import type { RunEvent } from './run-source.ts';

type PlayerEvent = RunEvent | { type: 'requested' | 'failed' | 'toggled' };

export const playerMachine = setup({
  types: { events: {} as PlayerEvent },
  delays: { readingTime: ({ event }) => (event.type === 'sentenceReached' ? event.readingMs : 0) },
}).createMachine({
  id: 'player',
  initial: 'loading',
  on: {
    requested: '.loading',
    started: '.playing',
    toggled: '.playing',
    stepBegan: '.stepping',
    moved: '.paused',
    sentenceReached: '.paused',
    blocked: '.waiting',
    finished: '.ended',
  },
  states: {
    loading: { on: { failed: 'failed' } },
    waiting: { on: { pressed: 'playing' } },
    playing: { on: { toggled: 'paused', sentenceReached: 'reading' } },
    reading: {
      after: { readingTime: 'playing' },
      on: { toggled: 'paused', pressed: 'playing', sentenceReached: { target: 'reading', reenter: true } },
    },
    stepping: {},
    // Only Play ends a pause.
    paused: { on: { blocked: {} } },
    ended: {},
    failed: {},
  },
});
