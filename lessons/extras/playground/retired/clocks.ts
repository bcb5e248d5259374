/** Nodes that write and exchange messages, and stamp each event with four clocks: wall, Lamport, vector and hybrid. */

import type { LaneOf } from '../../../../core/frame/figure/run.ts';
import { stepsOf, stepsWith } from '../../../../core/facts/steps.ts';
import { nameOf } from '../../../../core/text/names.ts';
import type { Actors } from '../../../../core/kernel/actor.ts';
import { clockNodeMachine } from '../../../../core/machines/clock/node.ts';
import { hybridAsWritten, hybridCorrected, type HybridRules } from '../../../../core/machines/clock/hybrid-clock.ts';
import { trueClock } from '../../../../core/machines/clock/clocks.ts';
import type { Cue, Scenario } from '../../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../../core/trace/record.ts';
import { arrowsOf } from '../../../../core/lanes/messages.ts';
import { choice } from '../../../kit/knobs.ts';
import { named, networkKnobs, setOf, staged, knobValue, tally } from '../set.ts';

/** A node's lane, with a dot for each write and an arrow for each message. */
function telling(name: string): LaneOf {
  return (run) => {
    const steps = stepsOf(run.trace, name);
    const writes = steps.filter(({ event }) => event.type === 'write');
    const arrows = arrowsOf(run, name, ({ sent }) => (sent.actor === name ? { label: 'tells' } : undefined));
    const marks = writes.map(({ atMs }) => ({ atMs, look: 'dot', tone: 'holds' }) as const);
    return steps.length === 0 ? undefined : { id: name, name: nameOf(name), spans: [], marks, arrows };
  };
}

function stamping(knobs: Knobs, rules: HybridRules, keepAheadMs: number): Scenario {
  const nodes = named('node', knobValue(knobs, 'nodes'));
  const actors = nodes.map((name, place): Actors => {
    const wall = { ...trueClock, ...clockOf(place, knobs) };
    const input = { name, wall, rules, keepAheadMs };
    return { [name]: { machine: clockNodeMachine, input, wires: { stamped: [], refused: [] }, clocked: true } };
  });
  return staged(knobs, {
    actors: Object.assign({}, ...actors) as Actors,
    script: [...talk(nodes, knobs), ...setRight(knobs)],
    endMs: 120_000,
  });
}

/** The second clock is behind, and the third runs fast. The others are accurate. */
function clockOf(place: number, knobs: Knobs): { offsetMs?: number; rate?: number } {
  if (place === 1) return { offsetMs: -knobValue(knobs, 'behindMs') };
  return place === 2 ? { rate: 1 + knobValue(knobs, 'fast') / 1000 } : {};
}

/** In a ring, each node writes and then sends a message to the next. */
function talk(nodes: readonly string[], knobs: Knobs): Cue[] {
  const everyMs = knobValue(knobs, 'everyMs');
  return Array.from({ length: knobValue(knobs, 'rounds') }, (_, index): Cue[] => {
    const [to, next] = [nodes[index % nodes.length] ?? '', nodes[(index + 1) % nodes.length] ?? ''];
    const atMs = 10_000 + index * everyMs;
    return [
      { atMs, to, event: { type: 'write', id: `w${index + 1}` } },
      { atMs: atMs + everyMs / 4, to, event: { type: 'say', id: `m${index + 1}`, to: next } },
    ];
  }).flat();
}

/** Halfway through, the first clock is reset. Then that node is stopped and restarted. */
function setRight(knobs: Knobs): Cue[] {
  const byMs = knobValue(knobs, 'aheadMs') - knobValue(knobs, 'backMs');
  const atMs = 10_000 + (knobValue(knobs, 'everyMs') * knobValue(knobs, 'rounds')) / 2 + 1;
  const told = (afterMs: number, event: Cue['event']): Cue => ({ atMs: atMs + afterMs, to: 'node-1', event });
  const restart = knobValue(knobs, 'restarts') === 1 ? [told(2, { type: 'stop' }), told(20, { type: 'restart' })] : [];
  return [...(byMs === 0 ? [] : [told(0, { type: 'adjust', byMs })]), ...restart];
}

export const clocks = setOf({
  id: 'clocks',
  title: 'Clocks',
  question: 'Node 2 is five seconds behind. Which clock still puts the cause before its effect?',
  summary: 'Nodes with wall clocks that are wrong, which stamp what they do and hear with four clocks at once.',
  path: 'Agreement and time',
  outcome: [tally('Events stamped', 'The clocks stamp', 'events', (trace) => stepsWith(trace, 'stamped'))],
  figure: { lanes: named('node', 8).map(telling), startMs: 9500 },
  knobs: {
    nodes: { label: 'Nodes', unit: '', value: 3, min: 3, max: 8 },
    rounds: { label: 'Writes, each told to the next node', unit: '', value: 9, min: 1, max: 200 },
    everyMs: { label: 'One every', unit: 'ms', value: 200, min: 4, max: 10_000, step: 4 },
    behindMs: { label: 'Node 2 is behind by', unit: 'ms', value: 5000, min: 0, max: 60_000, step: 100 },
    fast: { label: 'Node 3 is fast by', unit: 'of 1000', value: 20, min: 0, max: 500 },
    aheadMs: {
      label: 'Half-way node 1’s clock is set ahead by',
      unit: 'ms',
      value: 0,
      min: 0,
      max: 100_000,
      step: 500,
    },
    backMs: { label: 'Or back by', unit: 'ms', value: 0, min: 0, max: 100_000, step: 500 },
    restarts: choice('Then it starts again', ['no', 'yes']),
    ...networkKnobs,
  },
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'The hybrid clock takes any time and any counter that it hears.',
      scenario: (knobs) => stamping(knobs, hybridAsWritten, 0),
    },
    corrected: {
      title: 'Corrected',
      summary: 'Counters of the same time only; too far ahead is refused; a bound on disk.',
      scenario: (knobs) => stamping(knobs, hybridCorrected, 3000),
    },
    trusting: {
      title: 'Trusting',
      summary: 'Corrected, but however far ahead a time is, it is believed.',
      scenario: (knobs) => stamping(knobs, { ...hybridCorrected, maxOffsetMs: Infinity }, 3000),
    },
  },
});
