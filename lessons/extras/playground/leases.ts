/** Two clients repeatedly ask for one lease, and write while they believe they hold it. Variants differ in the grantor. */

import { actorsFor } from '../../../core/simulator/cast/groups.ts';
import { grantor } from '../../../core/simulator/cast/leases.ts';
import { bothHold } from '../../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../../core/pictures/timeline/lanes/beliefs.ts';
import { lease, leased } from '../../../core/pictures/timeline/lanes/lease.ts';
import { stored } from '../../../core/pictures/timeline/lanes/stored.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { leaseAsWrittenMachine } from '../../../core/machines/agreement/lease-as-written.ts';
import { leaseWriterMachine } from '../../../core/machines/agreement/lease-writer.ts';
import { leaseZnodeMachine } from '../../../core/machines/agreement/lease-znode.ts';
import { leaseMachine } from '../../../core/machines/agreement/lease.ts';
import { naiveConsensusMachine } from '../../../core/machines/agreement/naive-consensus.ts';
import type { Cue, Scenario } from '../../../core/simulator/scenario/scenario.ts';
import { sessionActor } from '../../../core/simulator/cast/session.ts';
import { resource } from '../../../core/simulator/cast/zookeeper.ts';
import { logNodes, tablesOf } from '../../../core/simulator/cast/replicated-log.ts';
import { choice, count, ms } from '../../kit/knobs.ts';
import { twoHolders, lateWrite } from '../../kit/outcome/locks.ts';
import { networkKnobs, setOf, staged } from './set.ts';

const knobs = {
  holders: count('Clients', 2, { min: 1, max: 4 }),
  termMs: ms('The lease lasts', 5000, { min: 4000, max: 40_000, step: 500 }),
  everyMs: ms('Each asks every', 4000, { min: 500, max: 60_000, step: 100 }),
  prepareMs: ms('Work before the write', 1000, { min: 0, max: 20_000, step: 100 }),
  slow: count('Ana’s clock is slow by', 0, { min: 0, max: 500 }, 'of 1000'),
  drift: count('Clock drift allowed for', 10, { min: 0, max: 500 }, 'of 1000'),
  checks: choice('The resource', ['takes every write', 'refuses old tokens']),
  endMs: ms('The run ends after', 20_000, { min: 2000, max: 120_000, step: 1000 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const names = ['ana', 'bo', 'cleo', 'dan'];
const quiet = (...types: string[]) => Object.fromEntries(types.map((type) => [type, []]));

/** A client's lease, whose events go to its writer. */
type Holder = (name: string, knobs: Knobs) => Actors[string];

/** Ana's clock runs slow by the knob's value. */
const rateOf = (name: string, knobs: Knobs) => (name === 'ana' ? 1 - knobs.slow / 1000 : 1);

const published: Holder = (name, knobs) => ({
  machine: leaseAsWrittenMachine,
  clocked: true,
  input: { name, grantor: 'grantor', termMs: knobs.termMs, rate: rateOf(name, knobs) },
  wires: { acquired: [`${name}/writer`], ...quiet('threw', 'renewerEnded') },
});

const corrected =
  (grantors: readonly string[]): Holder =>
  (name, knobs) => ({
    machine: leaseMachine,
    clocked: true,
    input: { name, grantors, termMs: knobs.termMs, drift: knobs.drift / 1000, rate: rateOf(name, knobs) },
    wires: { held: [`${name}/writer`], lost: [`${name}/writer`], ...quiet('released', 'refused', 'failed', 'looked') },
  });

const naive: Holder = (name) => ({
  machine: naiveConsensusMachine,
  input: { name: `${name}/lock`, nodes: tablesOf(3), answerMs: 1000 },
  wires: { acquired: [`${name}/writer`], released: [] },
});

const znode: Holder = (name) => ({
  machine: leaseZnodeMachine,
  input: { path: '/lease' },
  wires: {
    submit: [`${name}/session`],
    held: [`${name}/writer`],
    lost: [`${name}/writer`],
    ...quiet('doubted', 'released'),
  },
});

/** @param grantors the actors that decide who has the lease. */
function holding(knobs: Knobs, holder: Holder, grantors: Actors): Scenario {
  const { prepareMs, checks, endMs } = knobs;
  const holders = names.slice(0, knobs.holders);
  const clients = actorsFor(holders, (name) => ({
    [`${name}/lock`]: holder(name, knobs),
    [`${name}/writer`]: { machine: leaseWriterMachine, input: { name, resource: 'resource', prepareMs } },
  }));
  return staged(knobs, {
    actors: { ...clients, ...grantors, ...resource({ checks: checks === 1 }) },
    script: holders.flatMap((name, place) => acquireCues(name, place, knobs)),
    endMs,
  });
}

/** Each client asks repeatedly. The current holder is told that it already has the lease. */
function acquireCues(name: string, place: number, { everyMs, endMs }: Knobs): Cue[] {
  return Array.from({ length: Math.ceil((endMs - 1000) / everyMs) }, (_, index): Cue => {
    const atMs = 1000 + index * everyMs + (place * everyMs) / names.length;
    return { atMs, to: `${name}/lock`, event: { type: 'acquire', call: `${name}@${atMs}`, holder: name } };
  });
}

const waits = { electionMs: 300, heartbeatMs: 100 };

export const leases = setOf({
  id: 'leases',
  title: 'Leases',
  question: 'Pause Ana, slow her clock, or lose a renewal. When do two clients both believe they hold the lease?',
  summary:
    'Two to four clients compete for a lease from a server, ZooKeeper or a replicated log, and write to a resource.',
  path: 'Agreement and time',
  outcome: [twoHolders, lateWrite],
  figure: {
    lanes: [
      lease('grantor', 'The lease'),
      ...names.map((name) => beliefs(name, leased)),
      stored('resource', 'The resource', 'numbers'),
    ],
    bands: [bothHold(names, 'both think they hold it', 'both claim it')],
  },
  knobs,
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'The client caches the grant, and counts from its arrival. No token.',
      scenario: (knobs) => holding(knobs, published, grantor({ termMs: knobs.termMs })),
    },
    corrected: {
      title: 'Corrected',
      summary: 'The client counts from its request, with a margin. It gets a token.',
      scenario: (knobs) => holding(knobs, corrected(['grantor']), grantor({ termMs: knobs.termMs })),
    },
    znode: {
      title: 'A znode',
      summary: 'An ephemeral znode: the session is the lease.',
      scenario: (knobs, { servers }) => {
        const session = (name: string) => sessionActor(name, { timeoutMs: knobs.termMs, servers }, [`${name}/lock`]);
        return holding(knobs, znode, actorsFor(names.slice(0, knobs.holders), session));
      },
    },
    'by-log': {
      title: 'By a log',
      summary: 'Three nodes of a replicated log decide who has it.',
      scenario: (knobs) => holding(knobs, corrected(tablesOf(3)), logNodes(3, waits, knobs.termMs)),
    },
    naive: {
      title: 'Naive',
      summary: 'Every acquire runs consensus, even for the holder, and the lease never expires.',
      scenario: (knobs) => holding(knobs, naive, logNodes(3, waits, Infinity)),
    },
  },
});
