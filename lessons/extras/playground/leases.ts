/** Two clients repeatedly ask for one lease, and write while they believe they hold it. Variants differ in the grantor. */

import { bothHold } from '../../../core/lanes/bands.ts';
import { beliefs } from '../../../core/lanes/beliefs.ts';
import { lease, leased } from '../../../core/lanes/lease.ts';
import { stored } from '../../../core/lanes/stored.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { leaseAsWrittenMachine } from '../../../core/machines/agreement/lease-as-written.ts';
import { leaseGrantorMachine } from '../../../core/machines/agreement/lease-grantor.ts';
import { leaseWriterMachine } from '../../../core/machines/agreement/lease-writer.ts';
import { leaseZnodeMachine } from '../../../core/machines/agreement/lease-znode.ts';
import { leaseMachine } from '../../../core/machines/agreement/lease.ts';
import { naiveConsensusMachine } from '../../../core/machines/agreement/naive-consensus.ts';
import type { Cue, Scenario } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { resource, sessionActor } from '../../../core/cast/zookeeper.ts';
import { logNodes, tablesOf } from './logs.ts';
import { choice } from '../../kit/knobs.ts';
import { twoHolders, lateWrite } from '../../kit/outcome/locks.ts';
import { networkKnobs, setOf, staged, knobValue } from './set.ts';

const names = ['ana', 'bo', 'cleo', 'dan'];
const quiet = (...types: string[]) => Object.fromEntries(types.map((type) => [type, []]));

type Holder = (name: string, knobs: Knobs) => Actors[string];

/** A lease's events go on to its writer. The first client's clock runs slow by the knob's value. */
const rateOf = (name: string, knobs: Knobs) => (name === 'ana' ? 1 - knobValue(knobs, 'slow') / 1000 : 1);

const published: Holder = (name, knobs) => ({
  machine: leaseAsWrittenMachine,
  clocked: true,
  input: { name, grantor: 'grantor', termMs: knobValue(knobs, 'termMs'), rate: rateOf(name, knobs) },
  wires: { acquired: [`${name}/writer`], ...quiet('threw', 'renewerEnded') },
});

const corrected =
  (grantors: readonly string[]): Holder =>
  (name, knobs) => ({
    machine: leaseMachine,
    clocked: true,
    input: {
      name,
      grantors,
      termMs: knobValue(knobs, 'termMs'),
      drift: knobValue(knobs, 'drift') / 1000,
      rate: rateOf(name, knobs),
    },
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

function sessionOf(name: string, knobs: Knobs, servers: number): Actors {
  return sessionActor(name, { timeoutMs: knobValue(knobs, 'termMs'), servers }, [`${name}/lock`]);
}

function holding(knobs: Knobs, holder: Holder, more: Partial<Scenario>): Scenario {
  const holders = names.slice(0, knobValue(knobs, 'holders'));
  const actors = holders.map((name): Actors => {
    const writer = { name, resource: 'resource', prepareMs: knobValue(knobs, 'prepareMs') };
    return {
      [`${name}/lock`]: holder(name, knobs),
      [`${name}/writer`]: { machine: leaseWriterMachine, input: writer },
    };
  });
  const endMs = knobValue(knobs, 'endMs');
  return staged(knobs, {
    ...more,
    actors: {
      ...(Object.assign({}, ...actors) as Actors),
      ...more.actors,
      ...resource({ checks: knobValue(knobs, 'checks') === 1 }),
    },
    script: holders.flatMap((name, place) => acquireCues(name, place, knobs)),
    endMs,
  });
}

/** Each client asks repeatedly. The current holder is told that it already has the lease. */
function acquireCues(name: string, place: number, knobs: Knobs): Cue[] {
  const [everyMs, endMs] = [knobValue(knobs, 'everyMs'), knobValue(knobs, 'endMs')];
  return Array.from({ length: Math.ceil((endMs - 1000) / everyMs) }, (_, index): Cue => {
    const atMs = 1000 + index * everyMs + (place * everyMs) / names.length;
    return { atMs, to: `${name}/lock`, event: { type: 'acquire', call: `${name}@${atMs}`, holder: name } };
  });
}

function granted(knobs: Knobs): { actors: Actors } {
  const input = { termMs: knobValue(knobs, 'termMs') };
  const wires = quiet('leased', 'ended');
  return { actors: { grantor: { machine: leaseGrantorMachine, input, clocked: true, wires } } };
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
    bands: [bothHold(names, 'both think they hold it', 'two holders')],
  },
  knobs: {
    holders: { label: 'Clients', unit: '', value: 2, min: 1, max: 4 },
    termMs: { label: 'The lease lasts', unit: 'ms', value: 5000, min: 4000, max: 40_000, step: 500 },
    everyMs: { label: 'Each asks every', unit: 'ms', value: 4000, min: 500, max: 60_000, step: 100 },
    prepareMs: { label: 'Work before the write', unit: 'ms', value: 1000, min: 0, max: 20_000, step: 100 },
    slow: { label: 'Ana’s clock is slow by', unit: 'of 1000', value: 0, min: 0, max: 500 },
    drift: { label: 'Clock drift allowed for', unit: 'of 1000', value: 10, min: 0, max: 500 },
    checks: choice('The resource', ['takes every write', 'refuses old tokens']),
    endMs: { label: 'The run ends after', unit: 'ms', value: 20_000, min: 2000, max: 120_000, step: 1000 },
    ...networkKnobs,
  },
  variants: {
    'as-written': {
      title: 'As written',
      summary: 'The client caches the grant, and counts from its arrival. No token.',
      scenario: (knobs) => holding(knobs, published, granted(knobs)),
    },
    corrected: {
      title: 'Corrected',
      summary: 'The client counts from its request, with a margin. It gets a token.',
      scenario: (knobs) => holding(knobs, corrected(['grantor']), granted(knobs)),
    },
    znode: {
      title: 'A znode',
      summary: 'An ephemeral znode: the session is the lease.',
      scenario: (knobs, { servers }) => {
        const holders = names.slice(0, knobValue(knobs, 'holders'));
        const actors = Object.assign({}, ...holders.map((name) => sessionOf(name, knobs, servers))) as Actors;
        return holding(knobs, znode, { actors });
      },
    },
    'by-log': {
      title: 'By a log',
      summary: 'Three nodes of a replicated log decide who has it.',
      scenario: (knobs) =>
        holding(knobs, corrected(tablesOf(3)), { actors: logNodes(3, waits, knobValue(knobs, 'termMs')) }),
    },
    naive: {
      title: 'Naive',
      summary: 'Every acquire runs consensus, even for the holder, and the lease never expires.',
      scenario: (knobs) => holding(knobs, naive, { actors: logNodes(3, waits, Infinity) }),
    },
  },
});
