/** Operations on several nodes: the published rollback, a register that repairs forward, and a saga that undoes by id. */

import { actorsFor, named } from '../../../../core/simulator/cast/groups.ts';
import { quorumAsWrittenMachine } from '../../../../core/machines/quorum/as-written.ts';
import { quorumReplicaMachine, type Reaction } from '../../../../core/machines/quorum/replica.ts';
import { registerReplicaMachine } from '../../../../core/machines/quorum/register-replica.ts';
import { registerMachine } from '../../../../core/machines/quorum/register.ts';
import { sagaReplicaMachine } from '../../../../core/machines/quorum/saga-replica.ts';
import { sagaMachine } from '../../../../core/machines/quorum/saga.ts';
import type { Cue, Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { choice, count, ms } from '../../../kit/knobs.ts';
import { networkKnobs, setOf, staged, tally } from '../set.ts';
import { activityLane } from '../../../../core/pictures/timeline/lanes/states.ts';
import { stepsWith } from '../../../../core/analysis/facts/steps.ts';

const knobs = {
  nodes: count('Nodes', 3, { min: 3, max: 7 }),
  quorum: count('Quorum', 2, { min: 1, max: 7 }, 'nodes'),
  operations: count('Operations', 4, { min: 1, max: 50 }),
  everyMs: ms('One every', 1000, { min: 1, max: 20_000 }),
  manner: choice('The last node', ['answers', 'refuses', 'resets']),
  answerMs: ms('A node answers after', 0, { min: 0, max: 10_000 }),
  timeoutMs: ms('A node is waited for', 2000, { min: 10, max: 20_000, step: 10 }),
  stragglerMs: ms('Stragglers are, as written', 100, { min: 0, max: 10_000, step: 10 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const machines = {
  asWritten: { coordinator: quorumAsWrittenMachine, replica: quorumReplicaMachine },
  register: { coordinator: registerMachine, replica: registerReplicaMachine },
  saga: { coordinator: sagaMachine, replica: sagaReplicaMachine },
};
const reactions: readonly Reaction[] = ['answers', 'refuses', 'resets'];
const coordinators = ['ana', 'bo'];

function voting(knobs: Knobs, form: keyof typeof machines): Scenario {
  const { coordinator, replica } = machines[form];
  const nodes = named('node', knobs.nodes);
  const { manner, answerMs, timeoutMs, stragglerMs } = knobs;
  const replicas = actorsFor(nodes, (name, place) => {
    const reaction = place === nodes.length - 1 ? (reactions[manner] ?? 'answers') : 'answers';
    return { [name]: { machine: replica, input: { reaction, answerMs }, wires: { has: [] } } };
  });
  const majority = Math.floor(nodes.length / 2) + 1;
  const wanted = Math.min(nodes.length, knobs.quorum);
  const waits = { timeoutMs, ...(form === 'asWritten' && { stragglerMs }) };
  // Only the published form accepts any quorum size.
  const quorum = form === 'asWritten' ? wanted : Math.max(majority, wanted);
  const effects = ['settled', 'concluded', 'repaired', 'compensated', 'completed'];
  const wires = Object.fromEntries(effects.map((type) => [type, []]));
  const asking = actorsFor(coordinators, (name) => {
    return { [`${name}/quorum`]: { machine: coordinator, input: { name, nodes, quorum, ...waits }, wires } };
  });
  return staged(knobs, { actors: { ...asking, ...replicas }, script: operations(knobs, form), endMs: 60_000 });
}

/** With a register, Ana writes and Bo reads in turn. Otherwise each adds one. */
function operations(knobs: Knobs, form: keyof typeof machines): Cue[] {
  return Array.from({ length: knobs.operations }, (_, index): Cue => {
    const name = coordinators[index % coordinators.length] ?? '';
    const payload = form === 'register' ? (name === 'ana' ? { payload: `v${index + 1}` } : {}) : { payload: '+1' };
    const event = { type: 'call', call: `${name}#${index + 1}`, from: `${name}/caller`, ...payload };
    return { atMs: 200 + index * knobs.everyMs, to: `${name}/quorum`, event };
  });
}

export const quorums = setOf({
  id: 'quorums',
  title: 'Quorum operations',
  question: 'Drop one answer on its way back. What does each node have in the end?',
  summary: 'Two coordinators, three to seven nodes, and operations that want a quorum of them.',
  path: 'Agreement and time',
  outcome: [tally('Operations ended', 'The clients finish', 'operations', (trace) => stepsWith(trace, 'settled'))],
  figure: {
    lanes: [
      ...coordinators.map((name) => activityLane(`${name}/quorum`)),
      ...named('node', 7).map((name) => activityLane(name)),
    ],
  },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'A quorum, or all who said yes are rolled back.',
      scenario: (knobs) => voting(knobs, 'asWritten'),
    },
    register: {
      title: 'Register',
      summary: 'Versions and majorities: what one has heard is carried on, never undone.',
      scenario: (knobs) => voting(knobs, 'register'),
    },
    saga: {
      title: 'Saga',
      summary: 'Whoever may have done it undoes it, by the operation’s name.',
      scenario: (knobs) => voting(knobs, 'saga'),
    },
  },
});
