/**
 * Black Friday: ten minutes of a shop whose orders need a model. Every player gets the same day, and a player's changes
 * are decisions, as in any run.
 *
 *     people ──▶ retry ──▶ bulkhead ──▶ timeout ──▶ model
 */

import { arrivalsMachine } from '../../../core/machines/workload/arrivals.ts';
import { exponential } from '../../../core/machines/workload/service-time.ts';
import { corrected, type RetryPolicy } from '../../../core/machines/retry/policy.ts';
import { bulkheadLayer, retryLayer, timeoutLayer, workerQueue } from '../../../core/machines/stack/layers.ts';
import { stack, type StackActors } from '../../../core/machines/stack/stack.ts';
import { Replay } from '../../../core/simulator/play/replay.ts';
import type { Cue, Scenario } from '../../../core/simulator/scenario/scenario.ts';
import { modelSlots } from './load.ts';
import { incidents, openingGapMs, patienceMs, settings, type GameSetting, endMs } from './rules.ts';
import { model, people, type Tally, tallyOf } from './tally.ts';

/** An upper bound on the people waiting at once, since they leave after ten seconds. */
const callsAtOnce = 260;

/** @returns the day before the shop opens. */
export function openDay(): Replay<Tally> {
  const actors = shop();
  const incidentCues: Cue[] = incidents
    .flatMap(({ cues }) => cues)
    .map(([at, to, event]) => ({ atMs: 1000 * at, to: to === 'model' ? model : people, event }));
  const script = [{ atMs: 0, to: people, event: { type: 'start' } }, ...incidentCues];
  script.sort((a, b) => a.atMs - b.atMs);
  const scenario: Scenario = { actors, script, faults: [], network: { latencyMs: [0, 0], loss: 0 }, endMs };
  const turns = Object.entries(reconfigurations).map(
    ([knob, changesFor]) => [knob, (value: number) => cuesOf(actors, changesFor(value))] as const,
  );
  return new Replay({ seed: 7, scenario, turns: Object.fromEntries(turns), observe: tallyOf });
}

function shop(): StackActors {
  const { atOnce, line, hangUpMs } = settings;
  const bottom = workerQueue('model', { servers: modelSlots, serviceMs: 1000 });
  const limits = { maxConcurrent: atOnce.value, queueLength: line.value };
  const gated = bulkheadLayer(timeoutLayer(bottom, { totalMs: hangUpMs.value }), limits);
  const policy: RetryPolicy = { ...corrected, totalCalls: 1, retryOn: 'anything', whenUnsure: 'always' };
  const arrivals = { name: people, gapMs: openingGapMs, spread: exponential, leftMs: patienceMs, keyed: true };
  return {
    [people]: { machine: arrivalsMachine, input: arrivals, wires: { call: ['shop/retry'], settled: [] } },
    ...stack('shop', retryLayer(gated, policy), { callsAtOnce, callers: [people] }),
  };
}

/** The new configuration of each layer that a setting affects. Only “retries without a key” turns keys off. */
const reconfigurations: Record<GameSetting, (value: number) => Readonly<Record<string, object>>> = {
  line: (queueLength) => ({ bulkhead: { queueLength } }),
  atOnce: (maxConcurrent) => ({ bulkhead: { maxConcurrent } }),
  hangUpMs: (totalMs) => ({ timeout: { totalMs } }),
  retries: (which) => ({ retry: { totalCalls: which === 0 ? 1 : 3 }, people: { keyed: which !== 1 } }),
};

/** A layer that handles one call at a time has an instance per call (`shop/retry-17`), and each is reconfigured. */
function cuesOf(actors: StackActors, changes: Readonly<Record<string, object>>): Omit<Cue, 'atMs'>[] {
  return Object.keys(actors).flatMap((to) => {
    const change = changes[/(\w+)(-\d+)?$/.exec(to)![1]!];
    return change ? { to, event: { type: 'reconfigured', ...change } } : [];
  });
}
