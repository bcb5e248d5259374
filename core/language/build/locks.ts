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
import { total } from '../../lanes/counts.ts';
import { asksMore, type Participants } from './participants.ts';
import { behaviours, zooKeeperFaultTypes, actionOf, startsOf, titled, type Participant, type Setup } from './setup.ts';

/** More than so many share one lane. */
const mostLanes = 6;

/** Some who work under one lock, or under a semaphore, and write. */
export function lockStage({ parts, things, settings }: Participants): Setup {
  const { sessionTimeoutMs = 10_000, servers = 1, client } = settings;
  const path = actionOf(parts[0]!.actions, 'take')!.path;
  const permits =
    actionOf(things.find(({ name }) => name === path || `/${name}` === path)?.actions ?? [], 'permit')?.count ?? 1;
  const what = parts.map(({ actions }) => actionOf(actions, 'write')?.what).find((other) => other !== undefined);
  const checks = things.some(({ actions }) => actionOf(actions, 'check'));
  const isPlain = !asksMore({ parts, things }) && (client ?? 'kazoo') === 'kazoo';
  const actors = parts.map(({ name, actions }): Actors => {
    const news = actionOf(actions, 'stopWhen')?.news;
    const input: LockHolderInput = {
      name,
      resource: 'resource',
      workMs: actionOf(actions, 'work')?.ms ?? 0,
      writes: actionOf(actions, 'write')?.times ?? 1,
      rounds: actionOf(actions, 'repeat')?.times ?? 1,
      stopsOn: news === 'disconnected' ? 'doubt' : news === 'expired' ? 'loss' : 'nothing',
    };
    const withinMs = actionOf(actions, 'giveUp')?.ms;
    const gate = { path, sessionTimeoutMs, servers };
    const holder = isPlain
      ? kazooLockHolder(input, { ...gate, path: shallow(path), ...(withinMs && { acquireTimeoutMs: withinMs }) })
      : lockHolder(input, {
          ...gate,
          ...(client && { behaviour: behaviours[client]! }),
          permits,
          ...(withinMs && { acquireWithinMs: withinMs }),
        });
    return actionOf(actions, 'stay') ? stayingConnected(holder) : holder;
  });
  const names = parts.map(({ name }) => name);
  const isCrowd = names.length > mostLanes;
  const one = (name: string) => (permits === 1 ? inLine(name) : permitted(name, permits));
  const lanes: LaneOf[] = isCrowd
    ? [total('zookeeper', 'ZooKeeper', 'requests', 'submit'), waitingLine('workers', 'The line')]
    : [...(permits === 1 ? [lock('The lock')] : []), ...names.map(one)];
  return {
    names,
    paths: [path],
    permits,
    lanes,
    holds: 'lock',
    faultTypes: [...zooKeeperFaultTypes, 'hang'],
    ...(parts.some(({ actions }) => actionOf(actions, 'stay')) && { restMs: 2 * sessionTimeoutMs + totalMs(parts) }),
    actors: { ...(Object.assign({}, ...actors) as Actors), ...resource({ checks }) },
    // Without work, they still start far enough apart that the network can't change their order.
    starts: startsOf(parts, Math.min(...parts.map(({ actions }) => actionOf(actions, 'work')?.ms ?? 400))),
    bands: permits === 1 && !isCrowd ? [bothHold(names, 'both think they hold it', 'false holder')] : [],
    ...(what !== undefined && { written: { address: 'resource', name: what } }),
    ...(what !== undefined && !isCrowd && { lanes: [...lanes, stored('resource', titled(what), nounOf(what))] }),
  };
}

/** How long all of them take, one after the other. */
function totalMs(parts: readonly Participant[]): number {
  return parts.reduce((sum, { actions }) => {
    const [work, write, repeat] = [actionOf(actions, 'work'), actionOf(actions, 'write'), actionOf(actions, 'repeat')];
    return sum + (work?.ms ?? 0) * (write?.times ?? 1) * (repeat?.times ?? 1);
  }, 0);
}

/** kazoo’s lock makes its own znode, and none above it. */
function shallow(path: string): string {
  return `/${path.slice(1).replaceAll('/', '-')}`;
}

/** A path is too long to stand on a bar. */
function nounOf(what: string): string {
  return what.startsWith('/') ? 'data' : what;
}

/** The index guesses the permits from the watches: where nobody had to wait, it can't know. */
function permitted(who: string, permits: number): LaneOf {
  const holdings = ({ trace, endMs }: RunView) => holdingsOf(trace, endMs, { permits });
  const lane = beliefs(who, {
    machine: 'lock',
    holdings,
    says: 'still thinks it has a permit',
    truth: () => 'it’s gone',
  });
  return (run) => {
    const read = lane(run);
    const gaveUp = effectsIn(stepsOf(run.trace, `${who}/lock`), 'failed').map(stopAt);
    return read && { ...read, marks: [...(read.marks ?? []), ...gaveUp] };
  };
}
