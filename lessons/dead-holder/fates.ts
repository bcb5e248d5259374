/** What can happen to Ana while she holds the lock. */

import type { Fault } from '../../core/simulator/scenario/faults.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { choice, ms, sessionTimeoutKnob } from '../kit/knobs.ts';

export const [crashes, isToldToStop, hangs, isLeftAlone] = [0, 1, 3, 4];
const freezes = 2;
export const closesSession = 1;

export const fates = {
  sessionTimeoutMs: sessionTimeoutKnob,
  fate: choice('What happens to Ana', ['crashes', 'told to stop', 'freezes', 'hangs', 'nothing']),
  atMs: ms('It happens at', 5000, { min: 1500, max: 15_000, step: 100 }),
  onExit: choice('When told to stop, Ana', ['just stops', 'closes her session']),
  silenceMs: ms('Ana is frozen for', 3000, { min: 500, max: 90_000, step: 500 }),
};
type Knobs = Readonly<Record<keyof typeof fates, number>>;

const leavesInOrder = ({ fate, onExit }: Knobs) => fate === isToldToStop && onExit === closesSession;

export const kill = (fromMs: number): Fault => ({ type: 'kill', process: 'ana', fromMs });

/** Without a handler for it, the signal to stop kills a process as a crash does. */
export function faults(knobs: Knobs): Fault[] {
  const { fate, atMs, silenceMs } = knobs;
  if (fate === freezes) return [{ type: 'pause', process: 'ana', fromMs: atMs, toMs: atMs + silenceMs }];
  return fate === hangs || fate === isLeftAlone || leavesInOrder(knobs) ? [] : [kill(atMs)];
}

export function script(knobs: Knobs): Cue[] {
  const { fate, atMs } = knobs;
  if (fate === hangs) return [{ atMs, to: 'ana/caller', event: { type: 'hang' } }];
  return leavesInOrder(knobs) ? [{ atMs, to: 'ana/session', event: { type: 'close' } }] : [];
}
