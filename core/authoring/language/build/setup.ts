import type { BandOf, LaneOf, RunView } from '../../../pictures/timeline/run-view.ts';
import type { Timeline } from '../../../pictures/timeline/timeline.ts';
import type { Words } from '../../../pictures/words/state-words.ts';
import type { Naming } from '../../../text/names.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { cutOff, injectableKinds, type Fault } from '../../../simulator/scenario/faults.ts';
import type { Cue } from '../../../simulator/scenario/scenario.ts';
import { type ClientBehaviour, clientPresets } from '../../../machines/session/behaviour.ts';
import type { GateAccount } from '../../../analysis/facts/gate/account.ts';
import type { Holding } from '../../../analysis/facts/holdings.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Action } from '../parse/actions.ts';
import type { Client } from '../parse/services.ts';
import type { FaultSentence } from '../parse/faults.ts';
import type { Diagnostic } from '../parse/diagnostic.ts';
import { limits } from '../parse/limits.ts';
import { sessionTimeoutOf, type Settings } from '../parse/settings.ts';
import type { Script } from '../parse/script.ts';
import type { CallPlan } from './call-plan.ts';
import { findAction, type Participant, type Participants } from './participants.ts';

/** What a script is built into: the actors to run, the lanes to draw, and what judge/ needs to read the trace. */
export interface Setup extends Pick<Script, 'spellings'>, Pick<Settings, 'clockMs' | 'offsetMs'> {
  naming: Naming;
  actors: Actors;
  /** Start times in ms, by name. */
  starts: Record<string, number>;
  /** Scheduled changes, such as a service becoming slow. */
  cues?: readonly Cue[];
  /** For actors that never finish: the run lasts at least this long after the last start or fault. */
  restMs?: number;
  /** For participants that come to an end: the run goes on until they have. */
  progress?: Progress;
  /** For callers: those whose calls are under way when the run ends. */
  unanswered?: (run: RunView, setup: Setup) => { who: string; does: 'waits' | 'calls' }[];
  /** For callers with a rate: how long they have to call, and their actors if they call for another time. */
  calling?: { planFor: (faults: readonly FaultAt[]) => CallPlan; until: (forMs: number) => Actors };
  /** When they stop, once the run is planned. */
  callsUntilMs?: number;
  /** The names that random numbers are drawn under, so that the text's own names decide nothing. */
  roles: ReadonlyMap<string, string>;
  lanes: readonly LaneOf[];
  /** For the timeline, if it needs others than the stage does. */
  pictureLanes?: readonly LaneOf[];
  bands: readonly BandOf[];
  /** Changes the timeline for its readers. The builder supplies it, so that a page loads only that of its own kind of run. */
  retouch: (drawn: Timeline, participants: Participants, setup: Setup, run: RunView) => Timeline;
  /** Changes what the machines call their states. */
  reword?: (words: Words) => Words;
  /** The possible targets of a fault, besides servers. */
  names: readonly string[];
  faultTypes: readonly FaultSentence['type'][];
  /** Set if only this participant can be partitioned. */
  partitionable?: string;
  /** Translates a fault for this kind of run. Undefined means the same as for a ZooKeeper client. `all` has the run's faults. */
  inject?: (
    fault: FaultSentence,
    fromMs: number,
    all?: readonly FaultAt[],
  ) => { faults?: Fault[]; cues?: Cue[] } | undefined;
  /** Validation that needs this kind's lazily loaded code. */
  check?: (script: Script, setup: Setup) => Diagnostic[];
  /** How long a service's lock lasts without a renewal, if there is a limit. */
  termMs?: number;
  /** ZooKeeper's `tickTime`, if the text sets it. */
  tickMs?: number;
  /** What the clients compete for. */
  holds?: 'lock' | 'election' | 'registrar';
  /** The machine whose states tell what a participant believes, if it isn't named like `holds`. */
  believer?: string;
  /** Who really holds it. By default this is read from the znodes. */
  holdings?: (run: RunView, path?: string) => readonly Holding[];
  /** If the only lock is a semaphore: who wrongly believed that it held a permit. */
  account?: (run: RunView) => GateAccount;
  /** The paths of the locks. */
  paths?: readonly string[];
  /** Whether all writers take one common lock; true by default. */
  isGuarded?: boolean;
  /** Whether any client reads the resource. */
  isRead?: boolean;
  deadlocks?: (run: RunView) => { atMs: number; says: string }[];
  /** Explains why clients that could deadlock didn't. */
  noDeadlock?: (run: RunView) => string | undefined;
  /** Who finished a job, and when. Only the clients of locks have jobs. */
  jobs?: (run: RunView) => { who: string; atMs: number }[];
  /** How many jobs each client runs. */
  rounds?: Readonly<Record<string, number>>;
  /** Of the lock that has the most. */
  permits: number;
  permitsAt?: (path: string) => number;
  /** The resource that is written, and its name in the text. */
  written?: { address: string; name: string };
  /** The name of the service that answers calls. */
  served?: string;
  /** The address of its workers, if it has a capacity or a rate limit. */
  workers?: string;
  /** In a run about overload: the addresses of the machines that make the first callers' calls. */
  sources?: readonly string[];
}

export interface FaultAt {
  fault: FaultSentence;
  fromMs: number;
}

/** How to tell whether a participant's part of the story is over. */
interface Progress {
  /** The machine that runs its program. */
  machine: string;
  /** Once nothing has changed for this long, those who wait will wait forever. */
  settleMs: number;
  /** @returns undefined for a state in which nothing more is to come. */
  doing: (who: string, state: string) => 'works' | 'leads' | 'waits' | undefined;
}

/** By default, a setup has the clients' names, one permit and no bands. */
export type BuiltSetup = Partial<Setup> & Pick<Setup, 'actors' | 'starts' | 'lanes' | 'retouch' | 'faultTypes'>;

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
  const server = servers.length === 1 ? servers[0]! : serviceAddress;
  if (servers.length === 1 || server in actors) ends.set('server', server);
  if (written) ends.set(written.name, written.address);
  for (const name of [...servers, ...names]) ends.set(name, name === partitionable ? served! : name);
  const known = new Set([...ends].flat());
  // Those that the text only implies, such as the client that looks services up.
  for (const address of Object.keys(actors)) {
    const [name] = address.split('/') as [string];
    if (!known.has(name)) ends.set(name, name);
  }
  return ends;
}

/** @returns the addresses of the actors of `caller` that call `callee` without the network. */
export function directCallers(actors: Actors, caller: string, callee: string): string[] {
  const callsIt = (address: string) => actors[address]!.wires?.['call']?.some((to) => participantOf(to) === callee);
  return Object.keys(actors).filter((address) => participantOf(address) === caller && callsIt(address));
}

/** A server that is partitioned loses the other servers. If it is the only one, it loses its clients. */
export function zooKeeperFaults(
  clients: readonly string[],
  { servers = 1 }: Settings,
): Required<Pick<Setup, 'faultTypes' | 'inject'>> {
  return {
    faultTypes: injectableKinds('simulator', 'client', 'server', 'service'),
    inject({ type, targets, forMs = limits.runMs }, atMs) {
      if (type !== 'partition' || servers > 1 || !targets.includes('server-1')) return undefined;
      const fromMs = atMs + 0.001;
      return { faults: clients.flatMap((client) => cutOff(client, 1, fromMs, fromMs + forMs)) };
    },
  };
}

/**
 * An election goes on until every term that the text names is over, and a leader that writes rarely has written.
 *
 * @param lapseMs how long a silent leader may keep the lead.
 * @param machine that of a candidate's program, which is in the state `leading` while it leads.
 */
export function electionLength(
  clients: readonly Participant[],
  lapseMs: number,
  machine: string,
  leading: string,
): Pick<Setup, 'restMs' | 'progress'> {
  const withTerm = clients.filter(({ actions }) => findAction(actions, 'stepDown')).map(({ name }) => name);
  const everyMs = Math.max(...clients.map(({ actions }) => findAction(actions, 'write')?.everyMs ?? 0));
  const restMs = lapseMs + (everyMs > lapseMs / 2 ? everyMs : 0);
  const doing: Progress['doing'] = (who, state) => {
    if (state.startsWith(leading) && withTerm.includes(who)) return 'leads';
    return ['idle', 'done'].includes(state) ? undefined : 'waits';
  };
  return { restMs, ...(withTerm.length > 0 && { progress: { machine, settleMs: restMs, doing } }) };
}

/** How each client library deals with its session. */
const behaviours: Partial<Record<Client, ClientBehaviour>> = {
  kazoo: clientPresets.kazoo28,
  curator: clientPresets.curator59,
  'curator-5-8': clientPresets.curator5,
  zookeeper: clientPresets.zooKeeper394,
};

/** The options of a ZooKeeper client's session. Without `client` in the text, the cast chooses the behaviour. */
export function sessionOptions(settings: Settings) {
  const { servers = 1, client } = settings;
  return { timeoutMs: sessionTimeoutOf(settings), servers, ...(client && { behaviour: behaviours[client]! }) };
}

export const mergeActors = (groups: readonly Actors[]): Actors => Object.assign({}, ...groups) as Actors;

type Change = Extract<Action, { does: 'last' | 'fail' }>;

function severityOf(change: Change): number {
  return change.does === 'last' ? change.ms : change.calls / change.of;
}

/**
 * Cues for a service's latency or failure rate. `10 s: payments takes 3 s` lasts from then on, and `… for 20 s` reverts afterwards.
 * Of the changes that are in effect, the latest counts; of two at the same time, the one that ends sooner, and of two for the same period, the worse.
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
    return action ? [{ atMs, action, endMs: atMs + (action.forMs ?? Infinity) }] : [];
  });
  all.sort(
    (a, b) =>
      a.atMs - b.atMs || b.endMs - a.endMs || (a.endMs < Infinity ? severityOf(a.action) - severityOf(b.action) : 0),
  );
  const edges = new Set(all.flatMap(({ atMs, endMs }) => (endMs < Infinity ? [atMs, endMs] : [atMs])));
  return [...edges].map((atMs) => {
    const current = all.findLast((change) => change.atMs <= atMs && atMs < change.endMs);
    return { atMs, ...cueOf(current?.action) };
  });
}

export const latencyCues = (declarations: readonly Participant[], to = 'service', usualMs = 0): Cue[] =>
  serviceChanges(declarations, 'last', (action) => ({ to, event: { type: 'slow', serviceMs: action?.ms ?? usualMs } }));
