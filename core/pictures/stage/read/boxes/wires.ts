import { withActiveFaults } from '../../../../analysis/facts/faults.ts';
import { wordsFor } from '../../../words/state-words.ts';
import { processesOf } from '../../processes.ts';
import type { StageWire } from '../../stage.ts';
import type { Track } from '../../track.ts';
import type { Actor, Actors } from '../../../../kernel/actor.ts';
import { isMomentary } from '../../../../trace/active-faults.ts';
import type { Feed } from '../../../../trace/feed.ts';
import type { Cast } from '../cast.ts';
import { derived, latest, trackOf } from '../open-tracks.ts';
import { boxFinder, type BoxRole, outputs } from '../roles.ts';
import { conditionOf, deathsOf } from './condition.ts';

type Ends = [caller: BoxRole, called: BoxRole];

export function wiresOf(feed: Feed, cast: Cast, roles: readonly BoxRole[]): StageWire[] {
  return endsOf(cast, roles).flatMap(([caller, called]): StageWire[] => {
    const between: StageWire['between'] = [caller.id, called.id];
    const hasChoice = caller.id === cast.scene?.closeUp && called.kind === 'zookeeper' && called.members.length > 1;
    if (!hasChoice) return [{ between, state: stateOf(feed, cast, [caller, called]) }];
    return called.members.map((member, index) => {
      const state = stateOf(feed, cast, [caller, { ...called, members: [member] }], dials(feed, caller, index));
      return { between, state, server: index + 1 };
    });
  });
}

/** Whether this server, counted from 0, is the one that a client has last dialled. */
function dials(feed: Feed, { id }: BoxRole, server: number): Track<boolean> {
  return trackOf(feed, feed.steps(`${id}/session`), ({ effects }) => {
    const dial = effects.findLast(({ type }) => type === 'connect');
    return dial && dial['server'] === server;
  });
}

/** @returns the pairs of boxes that exchange messages, or call each other without the network. */
function endsOf({ actors, wires }: Cast, roles: readonly BoxRole[]): Ends[] {
  const boxOf = boxFinder(roles);
  const pairs: Ends[] = [];
  const join = (from: BoxRole | undefined, to: BoxRole | undefined) => {
    if (from && to && from !== to && !pairs.some((pair) => pair.includes(from) && pair.includes(to)))
      pairs.push([from, to]);
  };
  const all = Object.entries(actors);
  for (const [address, { machine }] of all) if (machine.id === 'session') join(boxOf(address), boxOf('ensemble'));
  for (const [from, to] of wires ?? foreseenWires(actors, roles)) join(boxOf(from), boxOf(to));
  const output = roles.find(({ members }) => members.length === 0);
  for (const [address, { machine }] of all) if (machine.id in outputs) join(boxOf(address), output);
  return pairs;
}

/** A service or a store that no actor names is taken to be used by all the code. */
function foreseenWires(actors: Actors, roles: readonly BoxRole[]): [string, string][] {
  const boxOf = boxFinder(roles);
  const named = namedPairs(actors).filter(([from, to]) => boxOf(from) !== boxOf(to));
  const wired = new Set(named.flat().map(boxOf));
  const unnamed = roles.filter((role) => role.kind === 'panel' && !wired.has(role)).flatMap(({ members }) => members);
  const callers = roles.filter(({ tier }) => tier === 'client').map(({ members }) => members[0]!);
  return [...named, ...callers.flatMap((from) => unnamed.map((to): [string, string] => [from, to]))];
}

/** @returns each actor with those that its input or its wires name. Calls come first, since they give a wire its direction. */
function namedPairs(actors: Actors): [string, string][] {
  const namesIn = (value: unknown): string[] => {
    if (typeof value === 'string') return Object.hasOwn(actors, value) ? [value] : [];
    return typeof value === 'object' && value !== null ? Object.values(value).flatMap(namesIn) : [];
  };
  const pairsIn = (fieldsOf: (actor: Actor) => unknown) =>
    Object.entries(actors).flatMap(([from, actor]) =>
      namesIn(fieldsOf(actor)).map((to): [string, string] => [from, to]),
    );
  return [
    ...pairsIn(({ input, wires }) => [wires?.['consult'], wires?.['call'], wires?.['post'] ?? input]),
    ...pairsIn(({ wires }) => wires),
  ];
}

function stateOf(feed: Feed, cast: Cast, [caller, called]: Ends, isDialled: Track<boolean> = []): StageWire['state'] {
  const isSession = called.kind === 'zookeeper' && caller.kind === 'card';
  const isCut = cutsOf(feed, [caller, called]);
  const isConnected = isSession ? connectionOf(feed, cast, caller) : [];
  const conditions = [caller, called].map((role) => conditionOf(feed, processesOf(role)));
  const state: StageWire['state'] = derived(feed, [isCut, isConnected, isDialled, ...conditions], () => {
    if (latest(isCut)) return 'cut';
    const isDead = conditions.some((condition) => latest(condition) === 'dead');
    if (isDead || latest(isConnected) === false || latest(isDialled) === false) return 'down';
    return state.length > 0 ? 'up' : undefined;
  });
  return state;
}

/** The first connect isn't shown, so a wire counts as connected from the start. */
function connectionOf(feed: Feed, { words }: Cast, { id }: BoxRole): Track<boolean> {
  const steps = feed.steps(`${id}/session`);
  let hasConnected = false;
  const isUp = trackOf(feed, steps, ({ actor, to }) => {
    const { mark } = wordsFor(words, actor, to);
    hasConnected ||= mark === 'holds';
    return hasConnected ? mark === 'holds' || mark === 'calls' : undefined;
  });
  const isDead = deathsOf(feed, steps, id);
  return derived(feed, [isUp, isDead], () => !latest(isDead) && latest(isUp) !== false);
}

/** A wire is cut while none of the participants at one end can reach any at the other. */
function cutsOf(feed: Feed, [caller, called]: Ends): Track<boolean> {
  const sides = [caller, called].map(processesOf);
  const types = called.kind === 'zookeeper' ? ['partition', 'disconnect'] : ['partition'];
  const isCutAfter = withActiveFaults(({ fault }, active) => {
    if (!types.includes(fault.type) || isMomentary(fault) || called.members.length === 0) return undefined;
    const isRefused = (who: string) => called.kind === 'zookeeper' && active.has('disconnect', who);
    const isApart = (a: string, b: string) => active.has('partition', a, b) || isRefused(a) || isRefused(b);
    return sides[0]!.every((a) => sides[1]!.every((b) => isApart(a, b)));
  });
  return trackOf(feed, feed.records('fault'), isCutAfter);
}
