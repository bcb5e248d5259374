import type { LaneOf, RunView } from '../../frame/figure/run.ts';
import { holdingsOf } from '../../facts/holdings.ts';
import { effectsIn, stepsOf } from '../../facts/steps.ts';
import type { Actors } from '../../kernel/actor.ts';
import type { LockHolderInput } from '../../machines/lock/holder.ts';
import { lockHolder, resource, stayingConnected } from '../../cast/zookeeper.ts';
import { kazooLockHolder } from '../../cast/kazoo.ts';
import { bothHold } from '../../lanes/bands.ts';
import { beliefs } from '../../lanes/beliefs.ts';
import { inLine, waitingLine } from '../../lanes/line.ts';
import { lock } from '../../lanes/lock.ts';
import { stopAt } from '../../lanes/states.ts';
import { stored } from '../../lanes/stored.ts';
import { total } from '../../lanes/callers.ts';
import {
  exceedsKazoo,
  findAction,
  findInAny,
  startTimes,
  workOf,
  type Participant,
  type Participants,
} from './participants.ts';
import { mergeActors, nounOf, sessionOptions, resourceTitle, zooKeeperFaultTypes, type BuiltSetup } from './setup.ts';

/** With more clients, the figure shows totals instead of a lane for each. */
const maxLanes = 6;

/** Clients that work and write under one ZooKeeper lock or semaphore. */
export function lockSetup({ clients, resources, settings, names, written, checks }: Participants): BuiltSetup {
  const { timeoutMs: sessionTimeoutMs, servers, ...behaviour } = sessionOptions(settings);
  const path = findAction(clients[0]!.actions, 'take')!.path;
  const permits =
    findAction(resources.find(({ name }) => name === path || `/${name}` === path)?.actions ?? [], 'permit')?.count ?? 1;
  const usesKazoo = !exceedsKazoo({ clients, resources }) && (settings.client ?? 'kazoo') === 'kazoo';
  const actors = clients.map(({ name, actions }): Actors => {
    const news = findAction(actions, 'stopWhen')?.news;
    const stopsOn = news === 'disconnected' ? 'doubt' : news === 'expired' ? 'loss' : 'nothing';
    const input: LockHolderInput = { name, resource: 'resource', ...workOf(actions), stopsOn };
    const withinMs = findAction(actions, 'giveUp')?.ms;
    const gate = { path, sessionTimeoutMs, servers };
    const holder = usesKazoo
      ? kazooLockHolder(input, { ...gate, path: flatPath(path), ...(withinMs && { acquireTimeoutMs: withinMs }) })
      : lockHolder(input, { ...gate, ...behaviour, permits, ...(withinMs && { acquireWithinMs: withinMs }) });
    return findAction(actions, 'stay') ? stayingConnected(holder) : holder;
  });
  const isCrowd = names.length > maxLanes;
  const holders =
    permits === 1 ? [lock('The lock'), ...names.map(inLine)] : names.map((name) => permitLane(name, permits));
  const lanes: LaneOf[] = isCrowd
    ? [total('zookeeper', 'ZooKeeper', 'requests', 'submit'), waitingLine('workers', 'The line')]
    : [...holders, ...(written === undefined ? [] : [stored('resource', resourceTitle(written), nounOf(written))])];
  return {
    paths: [path],
    permits,
    lanes,
    holds: 'lock',
    faultTypes: [...zooKeeperFaultTypes, 'hang'],
    ...(findInAny(clients, 'stay') && { restMs: 2 * sessionTimeoutMs + totalMs(clients) }),
    actors: { ...mergeActors(actors), ...resource({ checks }) },
    starts: startTimes(clients),
    bands: permits === 1 && !isCrowd ? [bothHold(names, 'both think they hold it', 'false holder')] : [],
  };
}

/** How long all of them take, one after the other. */
function totalMs(clients: readonly Participant[]): number {
  return clients.reduce((sum, { actions }) => {
    const { workMs, writes, rounds } = workOf(actions);
    return sum + workMs * writes * rounds;
  }, 0);
}

/** kazoo’s lock creates its own znode, but no parents. */
function flatPath(path: string): string {
  return `/${path.slice(1).replaceAll('/', '-')}`;
}

/** Passes `permits` on, because it is otherwise inferred from watches, which fails when no client had to wait. */
function permitLane(who: string, permits: number): LaneOf {
  const holdings = ({ trace, endMs }: RunView) => holdingsOf(trace, endMs, { permits });
  const says = 'still thinks it has a permit';
  const lane = beliefs(who, { machine: 'lock', holdings, says, truth: () => 'it’s gone' });
  return (run) => {
    const read = lane(run);
    const gaveUp = effectsIn(stepsOf(run.trace, `${who}/lock`), 'failed').map(stopAt);
    return read && { ...read, marks: [...(read.marks ?? []), ...gaveUp] };
  };
}
