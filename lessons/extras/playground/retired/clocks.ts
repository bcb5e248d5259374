/** Nodes that write and exchange messages, and stamp each event with four clocks: wall, Lamport, vector and hybrid. */

import { actorsFor, named } from '../../../../core/simulator/cast/groups.ts';
import type { LaneOf } from '../../../../core/pictures/timeline/run-view.ts';
import { stepsOf, stepsWith } from '../../../../core/analysis/facts/steps.ts';
import { nameOf } from '../../../../core/text/names.ts';
import { clockNodeMachine } from '../../../../core/machines/clock/node.ts';
import { hybridAsWritten, hybridCorrected, type HybridRules } from '../../../../core/machines/clock/hybrid-clock.ts';
import { trueClock } from '../../../../core/machines/clock/clocks.ts';
import type { Cue, Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { arrowsOf } from '../../../../core/pictures/timeline/lanes/messages.ts';
import { choice, count, ms } from '../../../kit/knobs.ts';
import { networkKnobs, setOf, staged, tally } from '../set.ts';

const knobs = {
  nodes: count('Nodes', 3, { min: 3, max: 8 }),
  rounds: count('Writes, each told to the next node', 9, { min: 1, max: 200 }),
  everyMs: ms('One every', 200, { min: 4, max: 10_000, step: 4 }),
  behindMs: ms('Node 2 is behind by', 5000, { min: 0, max: 60_000, step: 100 }),
  fast: count('Node 3 is fast by', 20, { min: 0, max: 500 }, 'of 1000'),
  aheadMs: ms('Half-way node 1’s clock is set ahead by', 0, { min: 0, max: 100_000, step: 500 }),
  backMs: ms('Or back by', 0, { min: 0, max: 100_000, step: 500 }),
  restarts: choice('Then it starts again', ['no', 'yes']),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** A node's lane, with a dot for each write and an arrow for each message. */
function nodeLane(name: string): LaneOf {
  return (run) => {
    const steps = stepsOf(run.trace, name);
    const writes = steps.filter(({ event }) => event.type === 'write');
    const arrows = arrowsOf(run, name, ({ sent }) => (sent.actor === name ? { label: 'tells' } : undefined));
    const marks = writes.map(({ atMs }) => ({ atMs, look: 'dot', tone: 'holds' }) as const);
    return steps.length === 0 ? undefined : { id: name, name: nameOf(name), spans: [], marks, arrows };
  };
}

function stamping(knobs: Knobs, rules: HybridRules, keepAheadMs: number): Scenario {
  const nodes = named('node', knobs.nodes);
  const actors = actorsFor(nodes, (name, place) => {
    const wall = { ...trueClock, ...clockOf(place, knobs) };
    const input = { name, wall, rules, keepAheadMs };
    return { [name]: { machine: clockNodeMachine, input, wires: { stamped: [], refused: [] }, clocked: true } };
  });
  return staged(knobs, {
    actors,
    script: [...talk(nodes, knobs), ...setRight(knobs)],
    endMs: 120_000,
  });
}

/** The second clock is behind, and the third runs fast. The others are accurate. */
function clockOf(place: number, { behindMs, fast }: Knobs): { offsetMs?: number; rate?: number } {
  if (place === 1) return { offsetMs: -behindMs };
  return place === 2 ? { rate: 1 + fast / 1000 } : {};
}

/** In a ring, each node writes and then sends a message to the next. */
function talk(nodes: readonly string[], { everyMs, rounds }: Knobs): Cue[] {
  return Array.from({ length: rounds }, (_, index): Cue[] => {
    const [to, next] = [nodes[index % nodes.length] ?? '', nodes[(index + 1) % nodes.length] ?? ''];
    const atMs = 10_000 + index * everyMs;
    return [
      { atMs, to, event: { type: 'write', id: `w${index + 1}` } },
      { atMs: atMs + everyMs / 4, to, event: { type: 'say', id: `m${index + 1}`, to: next } },
    ];
  }).flat();
}

/** Halfway through, the first clock is reset. Then that node is stopped and restarted. */
function setRight({ aheadMs, backMs, everyMs, rounds, restarts }: Knobs): Cue[] {
  const byMs = aheadMs - backMs;
  const atMs = 10_000 + (everyMs * rounds) / 2 + 1;
  const cue = (afterMs: number, event: Cue['event']): Cue => ({ atMs: atMs + afterMs, to: 'node-1', event });
  const restart = restarts === 1 ? [cue(2, { type: 'stop' }), cue(20, { type: 'restart' })] : [];
  return [...(byMs === 0 ? [] : [cue(0, { type: 'adjust', byMs })]), ...restart];
}

export const clocks = setOf({
  id: 'clocks',
  title: 'Clocks',
  question: 'Node 2 is five seconds behind. Which clock still puts the cause before its effect?',
  summary: 'Nodes with wall clocks that are wrong, which stamp what they do and hear with four clocks at once.',
  path: 'Agreement and time',
  outcome: [tally('Events stamped', 'The clocks stamp', 'events', (trace) => stepsWith(trace, 'stamped'))],
  figure: { lanes: named('node', 8).map(nodeLane), startMs: 9500 },
  knobs,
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
