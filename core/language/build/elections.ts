import type { Actors } from '../../kernel/actor.ts';
import { latch, lockAroundFunction } from '../../machines/lock/election.ts';
import { ordersMachine } from '../../machines/lock/orders.ts';
import { resourceMachine } from '../../machines/lock/resource.ts';
import { elector, kazooElector } from '../../cast/elections.ts';
import { bothHold } from '../../lanes/bands.ts';
import { beliefs, leading } from '../../lanes/beliefs.ts';
import { obeys } from '../../lanes/stored.ts';
import { asksMore, type Participants } from './participants.ts';
import { behaviours, zooKeeperFaultTypes, actionOf, startsOf, titled, type Setup } from './setup.ts';

/** Some who stand for leader, and write something now and then while they lead. */
export function electionStage({ parts, things, settings }: Participants): Setup {
  const { sessionTimeoutMs = 10_000, servers = 1, client } = settings;
  const gate = { path: '/leader', sessionTimeoutMs, servers };
  const isPlain = !asksMore({ parts, things }) && (client ?? 'kazoo') === 'kazoo';
  const checks = things.some(({ actions }) => actionOf(actions, 'check'));
  const what = parts.map(({ actions }) => actionOf(actions, 'write')?.what).find((other) => other !== undefined);
  const actors = parts.map(({ name, actions }): Actors => {
    const [write, stopWhen] = [actionOf(actions, 'write'), actionOf(actions, 'stopWhen')];
    const termMs = actionOf(actions, 'stepDown')?.ms;
    const led = write ? [`${name}/orders`] : [];
    const term = termMs === undefined ? {} : { termMs };
    const own = { ...gate, ...(client && { behaviour: behaviours[client]! }) };
    const standing = isPlain
      ? kazooElector(name, { ...lockAroundFunction, ...term }, gate, led)
      : elector(name, { ...latch, ...term, whenInDoubt: stopWhen ? 'pauses' : 'goesOn' }, own, led);
    const wires = { resign: [`${name}/election`], close: [`${name}/session`] };
    const everyMs = write?.everyMs ?? 1000;
    // For as long as any run lasts.
    const input = { name, to: [write?.what ?? ''], everyMs, orders: Math.ceil(600_000 / everyMs), announces: false };
    return { ...standing, ...(write && { [`${name}/orders`]: { machine: ordersMachine, input, wires } }) };
  });
  const names = parts.map(({ name }) => name);
  return {
    names,
    permits: 1,
    holds: 'election',
    faultTypes: zooKeeperFaultTypes,
    restMs: sessionTimeoutMs,
    actors: {
      ...(Object.assign({}, ...actors) as Actors),
      ...(what !== undefined && { [what]: { machine: resourceMachine, input: { checks } } }),
    },
    starts: startsOf(parts, 1600),
    lanes: [
      ...names.map((name) => beliefs(name, leading)),
      ...(what === undefined ? [] : [obeys(what, titled(what), what)]),
    ],
    bands: [bothHold(names, 'both lead', 'two lead', 'election')],
    ...(what !== undefined && { written: { address: what, name: what } }),
  };
}
