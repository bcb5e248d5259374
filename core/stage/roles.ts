import type { Figure } from '../frame/figure/figure.ts';
import type { RunView } from '../frame/figure/run.ts';
import type { StageBox } from '../frame/stage/stage.ts';
import type { Actors } from '../kernel/actor.ts';
import { byName } from '../text/names.ts';
import { participantOf } from '../trace/participant-of.ts';

/** What a stage is computed from. */
export interface StagedRun extends RunView {
  actors: Actors;
  /** The run's timeline, whose names, order and words the stage shares. */
  figure: Figure;
  /** The actors of the variant that this one is a remedy for. Lines of code that differ from theirs are marked. */
  baseline?: Actors;
}

/** Which box stands for which participants. */
export type BoxRole = Pick<StageBox, 'id' | 'name' | 'kind' | 'tier' | 'members'>;

const services = new Set([
  'model',
  'endpoint',
  'flakyService',
  'workerQueue',
  'lockService',
  'leaseGrantor',
  'limiterPolicy',
]);
const atStake = new Set(['resource', 'asker', 'arrivals']);

/** @returns the boxes of a run. Every participant is a member of at most one. */
export function rolesOf({ actors, figure, nameOf, whoIs, capitalize }: StagedRun): BoxRole[] {
  const machines = new Map<string, string[]>();
  for (const [address, { machine }] of Object.entries(actors)) {
    const who = participantOf(address);
    machines.set(who, [...(machines.get(who) ?? []), machine.id]);
  }
  const roles = [...machines].map(([id, ids]): BoxRole => {
    const name = figure.lanes.find((lane) => lane.id === id)?.name ?? capitalize(whoIs(id) || nameOf(id));
    const tier = ids.some((own) => services.has(own))
      ? 'above'
      : ids.some((own) => atStake.has(own))
        ? 'below'
        : 'code';
    return { id, name, kind: tier === 'code' ? 'card' : 'panel', tier, members: [id] };
  });
  const members = roles.flatMap(({ id, kind }) => (kind === 'card' ? [id] : [])).sort(byName);
  const crowd: BoxRole = { id: 'callers', name: `${members.length} callers`, kind: 'crowd', tier: 'code', members };
  const zookeeper: BoxRole = {
    id: 'zookeeper',
    name: 'ZooKeeper',
    kind: 'zookeeper',
    tier: 'above',
    members: ['server-1'],
  };
  return [
    ...([...machines.values()].flat().includes('session') ? [zookeeper] : []),
    ...(members.length > 5 ? [...roles.filter(({ kind }) => kind !== 'card'), crowd] : roles),
  ];
}
