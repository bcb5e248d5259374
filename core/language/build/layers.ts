import { power } from '../../machines/reproducible-math.ts';
import type { Actors } from '../../kernel/actor.ts';
import { arrivalsMachine } from '../../machines/workload/arrivals.ts';
import { asWritten } from '../../machines/retry/policy.ts';
import { endpointLayer, retryLayer, timeoutLayer } from '../../machines/stack/layers.ts';
import { stack, type Layer } from '../../machines/stack/stack.ts';
import { asker } from '../../cast/calls.ts';
import { askerLane, calls, service } from '../../lanes/calls.ts';
import { tries } from '../../lanes/tries.ts';
import { inOrder, targetOf, type Participants } from './participants.ts';
import { served } from './served.ts';
import { called, actionOf, type Participant, type Setup } from './setup.ts';
import { triesOf } from './tries-of.ts';

/** Callers on top of each other, each with its own timeout and tries, and below them a service. The first may ask only once. */
export function layerStage({ parts, things, forMs }: Participants): Setup {
  const row = inOrder(parts);
  const [first, last] = [row[0]!, row.at(-1)!];
  const { target, setup, actors } = served(targetOf(last)!, things);
  const { everyMs } = actionOf(first.actions, 'call')!;
  const [limitMs, times] = patienceOf(first);
  // Who asks once and tries once only waits.
  const isPlain = everyMs === undefined && times === 1;
  const bottom: Layer = { ...endpointLayer('service'), name: `${last.name}/call` };
  const layers = (isPlain ? row.slice(1) : row).reduceRight(again, bottom);
  const asks = `${first.name}/${everyMs === undefined ? 'asker' : 'calls'}`;
  const below = stack('', layers, { callers: [asks], callsAtOnce: everyMs ? atOnce(row, everyMs) : 1 });
  const [top] = Object.keys(below) as [string];
  const names = [...row.map(({ name }) => name), target];
  const tried = (participant: Participant) =>
    tries(participant.name, called(participant.name, names), asks, `${participant.name}/retry`);
  return {
    ...setup,
    names,
    actors: {
      ...(everyMs === undefined
        ? asker(first.name, top, { patienceMs: isPlain && limitMs > 0 ? limitMs : 600_000 })
        : arrivals(asks, everyMs, forMs, top)),
      ...below,
      ...actors,
    },
    starts: { [first.name]: first.atMs ?? 200 },
    lanes: [
      ...(isPlain ? [askerLane(first.name, called(first.name, names), asks)] : []),
      ...(everyMs === undefined
        ? (isPlain ? row.slice(1) : row).map(tried)
        : [calls(first.name, called(first.name, names), asks)]),
      service(called(target, names), 'service', patienceOf(last)[0]),
    ],
    bands: [],
  };
}

/** How many calls of the first can be under way. An actor for each takes its time, so there are no more than it needs. */
function atOnce(row: readonly Participant[], everyMs: number): number {
  const longestMs = row.reduceRight((belowMs, part) => {
    const [limitMs, times] = patienceOf(part);
    const fixedMs = actionOf(part.actions, 'wait')?.ms;
    const waitsMs = Array.from({ length: times - 1 }, (_, at) => fixedMs ?? Math.min(10_000, 1000 * power(2, at)));
    return times * Math.min(limitMs || Infinity, belowMs) + waitsMs.reduce((sum, ms) => sum + ms, 0);
  }, Infinity);
  return Math.ceil(Math.min(60_000, longestMs) / everyMs) + 1;
}

function patienceOf({ actions }: Participant): [limitMs: number, times: number] {
  return [actionOf(actions, 'giveUp')?.ms ?? 0, actionOf(actions, 'try')?.times ?? 1];
}

/** A caller that gives up tells nobody, so the layers below keep working on the call. */
function again(below: Layer, part: Participant): Layer {
  const [totalMs] = patienceOf(part);
  const tries = triesOf(part.actions);
  const wait = {
    ...timeoutLayer(below, { totalMs, callersDeadline: 'ignored', onTimeout: 'abandons' }),
    spreads: tries.totalCalls,
  };
  const limited = totalMs > 0 ? { ...wait, name: `${part.name}/timeout` } : below;
  return { ...retryLayer(limited, { ...asWritten, ...tries }), name: `${part.name}/retry` };
}

function arrivals(name: string, gapMs: number, forMs: number, below: string): Actors {
  const input = { name, gapMs, calls: Math.ceil(forMs / gapMs) };
  return { [name]: { machine: arrivalsMachine, input, wires: { call: [below] } } };
}
