import { storeLanes } from './naming.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { latch, lockAroundFunction } from '../../../machines/lock/election.ts';
import { ordersMachine } from '../../../machines/lock/orders.ts';
import { resource } from '../../../simulator/cast/zookeeper.ts';
import { elector, kazooElector } from '../../../simulator/cast/elections.ts';
import { bothHold } from '../../../pictures/timeline/lanes/bands.ts';
import { beliefs, leading } from '../../../pictures/timeline/lanes/beliefs.ts';
import { elected } from '../../../pictures/timeline/lanes/lock.ts';
import { obeys } from '../../../pictures/timeline/lanes/stored.ts';
import { limits } from '../parse/limits.ts';
import { exceedsKazoo, findAction, startTimes, type Participants } from './participants.ts';
import { forHolders } from './picture/for-holders.ts';
import { electionLength, mergeActors, sessionOptions, zooKeeperFaults, type BuiltSetup } from './setup.ts';

/** Candidates in an election on ZooKeeper. The leader may write at intervals. */
export function electionSetup(participants: Participants): BuiltSetup {
  const { clients, resources, settings, names, written, checks } = participants;
  const { timeoutMs: sessionTimeoutMs, servers, ...behaviour } = sessionOptions(settings);
  const gate = { path: '/leader', sessionTimeoutMs, servers };
  const usesKazoo = !exceedsKazoo({ clients, resources }) && (settings.client ?? 'kazoo') === 'kazoo';
  const actors = clients.map(({ name, actions }): Actors => {
    const [write, stopWhen] = [findAction(actions, 'write'), findAction(actions, 'stopWhen')];
    const termMs = findAction(actions, 'stepDown')?.ms;
    const led = write ? [`${name}/orders`] : [];
    const term = termMs === undefined ? {} : { termMs };
    const whenInDoubt = stopWhen?.news === 'disconnected' ? 'pauses' : 'goesOn';
    const standing = usesKazoo
      ? kazooElector(name, { ...lockAroundFunction, ...term }, gate, led)
      : elector(name, { ...latch, ...term, whenInDoubt }, { ...gate, ...behaviour }, led);
    const wires = { resign: [`${name}/election`], close: [`${name}/session`] };
    const everyMs = write?.everyMs ?? 1000;
    // Enough orders for the longest run.
    const input = { name, to: ['resource'], everyMs, orders: Math.ceil(limits.runMs / everyMs), announces: false };
    return { ...standing, ...(write && { [`${name}/orders`]: { machine: ordersMachine, input, wires } }) };
  });
  return {
    holds: 'election',
    retouch: forHolders,
    ...zooKeeperFaults(names, settings),
    ...electionLength(clients, sessionTimeoutMs, 'election', 'leading'),
    actors: {
      ...mergeActors(actors),
      ...(written !== undefined && resource({ checks })),
    },
    starts: startTimes(clients, 1600),
    lanes: [
      elected,
      ...names.map((name) =>
        beliefs(name, { ...leading, doubt: 'has stopped leading, to be safe', wedges: undefined }),
      ),
      ...storeLanes(participants, obeys),
    ],
    bands: [bothHold(names, 'both act as leader', 'both lead', 'election')],
  };
}
