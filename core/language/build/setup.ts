import type { BandOf, LaneOf, RunView } from '../../frame/figure/run.ts';
import { nameOf, namingOf } from '../../text/names.ts';
import type { Actors } from '../../kernel/actor.ts';
import { injectableKinds, type Fault } from '../../scenario/faults.ts';
import type { Cue } from '../../scenario/scenario.ts';
import { type ClientBehaviour, clientPresets } from '../../machines/session/behaviour.ts';
import type { Holding } from '../../facts/holdings.ts';
import type { Action } from '../parse/actions.ts';
import type { Client } from '../parse/services.ts';
import type { FaultSentence } from '../parse/faults.ts';
import type { Diagnostic } from '../parse/diagnostic.ts';
import type { Settings } from '../parse/settings.ts';
import type { Script } from '../parse/script.ts';
import type { Participant, Participants } from './participants.ts';

/** What a script is built into: the actors to run, the lanes to draw, and what judge/ needs to read the trace. */
export interface Setup {
  actors: Actors;
  /** Start times in ms, by name. */
  starts: Record<string, number>;
  /** Scheduled changes, such as a service becoming slow. */
  cues?: readonly Cue[];
  /** For actors that never finish: the run ends this long after the last fault. */
  restMs?: number;
  lanes: readonly LaneOf[];
  bands: readonly BandOf[];
  /** The possible targets of a fault, besides servers. */
  names: readonly string[];
  faultTypes: readonly FaultSentence['type'][];
  /** Set if only this participant can be partitioned. */
  partitionable?: string;
  /** Translates a fault for this kind of run. Undefined means the same as for a ZooKeeper client. */
  inject?: (fault: FaultSentence, fromMs: number) => { faults?: Fault[]; cues?: Cue[] } | undefined;
  /** Validation that needs this kind's lazily loaded code. */
  check?: (script: Script) => Diagnostic[];
  /** How long a service's lock lasts without a renewal, if there is a limit. */
  termMs?: number;
  /** What the clients compete for. */
  holds?: 'lock' | 'election' | 'registrar';
  /** The machine whose states tell what a participant believes, if it isn't named like `holds`. */
  believer?: string;
  /** Who really holds it. By default this is read from the znodes. */
  holdings?: (run: RunView, path?: string) => readonly Holding[];
  /** The paths of the locks. */
  paths?: readonly string[];
  /** Whether all writers take one common lock; true by default. */
  isGuarded?: boolean;
  /** Whether any client reads the resource. */
  isRead?: boolean;
  deadlocks?: (run: RunView) => { atMs: number; says: string }[];
  /** Explains why clients that could deadlock didn't. */
  noDeadlock?: (run: RunView) => string | undefined;
  /** Who finished a job, and when. By default, releasing the lock finishes one. */
  jobs?: (run: RunView) => { who: string; atMs: number }[];
  /** How many jobs each client runs. */
  rounds?: Readonly<Record<string, number>>;
  permits: number;
  /** The resource that is written, and its name in the text. */
  written?: { address: string; name: string };
  /** The name of the service that answers calls. */
  served?: string;
}

/** By default, a setup has the clients' names, one permit and no bands. */
export type BuiltSetup = Partial<Setup> & Pick<Setup, 'actors' | 'starts' | 'lanes' | 'faultTypes'>;

export type SetupBuilder = (participants: Participants) => BuiltSetup;

/** The actor for Redis, etcd, Kubernetes or PostgreSQL. */
export const serviceAddress = 'lock-service';

/**
 * @param servers ZooKeeper's, if the run uses it.
 * @returns those who can send or receive a message: by their name in a sentence, their name in the trace.
 */
export function messageEnds(setup: Setup, servers: readonly string[]): Map<string, string> {
  const { actors, names, written, partitionable, served } = setup;
  const ends = new Map<string, string>();
  const server = servers.length === 1 ? servers[0] : [serviceAddress, 'grantor'].find((address) => address in actors);
  if (server) ends.set('server', server);
  if (written) ends.set(written.name, written.address);
  for (const name of [...servers, ...names]) ends.set(name, name === partitionable ? served! : name);
  // Those that the text only implies, such as the client that looks services up.
  for (const address of Object.keys(actors)) {
    const [name] = address.split('/') as [string];
    if (![...ends].flat().includes(name)) ends.set(name, name);
  }
  return ends;
}

export const zooKeeperFaultTypes: Setup['faultTypes'] = injectableKinds('simulator', 'client', 'server', 'service');

/** How each client library deals with its session. */
const behaviours: Partial<Record<Client, ClientBehaviour>> = {
  kazoo: clientPresets.kazoo28,
  curator: clientPresets.curator59,
  'curator-5-8': clientPresets.curator5,
  zookeeper: clientPresets.zooKeeper394,
};

/** The options of a ZooKeeper client's session. Without `client` in the text, the cast chooses the behaviour. */
export function sessionOptions({ sessionTimeoutMs: timeoutMs = 10_000, servers = 1, client }: Settings) {
  return { timeoutMs, servers, ...(client && { behaviour: behaviours[client]! }) };
}

export const mergeActors = (groups: readonly Actors[]): Actors => Object.assign({}, ...groups) as Actors;

type Change = Extract<Action, { does: 'last' | 'fail' }>;

/**
 * Cues for a service's latency or failure rate. `10 s: payments takes 3 s` lasts from then on, and `… for 20 s` reverts afterwards.
 *
 * @param cueOf makes the cue for an action; without an action, the cue that restores the default.
 */
export function serviceChanges<Does extends Change['does']>(
  declarations: readonly Participant[],
  does: Does,
  cueOf: (action?: Extract<Change, { does: Does }>) => Omit<Cue, 'atMs'>,
): Cue[] {
  const all = declarations.flatMap(({ actions, atMs = 0 }) => {
    const action = actions.find((action): action is Extract<Change, { does: Does }> => action.does === does);
    return action ? [{ atMs, action, forMs: action.forMs }] : [];
  });
  const lasting = all.filter(({ forMs }) => forMs === undefined).sort((a, b) => a.atMs - b.atMs);
  return all.flatMap(({ atMs, action, forMs }) => {
    const cue = { atMs, ...cueOf(action) };
    if (forMs === undefined) return [cue];
    const endMs = atMs + forMs;
    return [cue, { atMs: endMs, ...cueOf(lasting.findLast((change) => change.atMs <= endMs)?.action) }];
  });
}

/** A participant's name at the start of a sentence: `The bank`, `Payments`. */
export function displayName(name: string, names: readonly string[]): string {
  const naming = namingOf(names);
  return nameOf(name) === name ? resourceTitle(name) : naming.capitalize(naming.nameOf(name));
}

/** `report` → `The report`; a path stays what it is. */
export function resourceTitle(what: string): string {
  return what.startsWith('/') ? what : `The ${what.replaceAll('-', ' ')}`;
}

/** A path is too long for the label of a bar. */
export const nounOf = (what: string): string => (what.startsWith('/') ? 'data' : what);
