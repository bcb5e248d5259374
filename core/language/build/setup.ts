import type { Holding } from '../../facts/holdings.ts';
import type { BandOf, LaneOf, RunView } from '../../frame/figure/run.ts';
import { nameOf, namingOf } from '../../text/names.ts';
import type { Actors } from '../../kernel/actor.ts';
import { injectableKinds, type Fault } from '../../scenario/faults.ts';
import type { Cue, EnsembleSettings } from '../../scenario/scenario.ts';
import { type ClientBehaviour, clientPresets } from '../../machines/session/behaviour.ts';
import type { Action } from '../parse/actions.ts';
import type { Client } from '../parse/services.ts';
import type { FaultSentence } from '../parse/faults.ts';
import type { Declaration, Diagnostic, Script } from '../parse/script.ts';

/** Who takes part, and how that is drawn: what a family of sentences makes of a text. */
export interface Setup {
  actors: Actors;
  /** When each begins, by name. */
  starts: Record<string, number>;
  /** What else the script has: how a thing is, from a moment on. */
  cues?: readonly Cue[];
  ensemble?: EnsembleSettings;
  /** With nobody to say that it is over, a run ends this long after the last that was done to it. */
  restMs?: number;
  lanes: readonly LaneOf[];
  bands: readonly BandOf[];
  /** Who can be struck, beside servers. */
  names: readonly string[];
  /** What can be done to them. */
  faultTypes: readonly FaultSentence['type'][];
  /** The only one who can be partitioned, if not all can. */
  cutOff?: string;
  /** What a strike is in this family, where it isn't what it is among clients of ZooKeeper. */
  inject?: (strike: FaultSentence, fromMs: number) => { faults?: Fault[]; cues?: Cue[] } | undefined;
  /** What a text says that doesn't go with this family. */
  unfit?: (script: Script) => Diagnostic[];
  /** How long a lock of a service lasts without a renewal, if there is a limit. */
  termMs?: number;
  /** What a belief is about: `holds the lock`. */
  holds: 'lock' | 'election' | 'registrar' | undefined;
  /** The machine whose states tell what a participant believes, if it isn't named like `holds`. */
  believer?: string;
  /** Who has it, where that isn't ZooKeeper's word. */
  holdings?: (run: RunView, path?: string) => readonly Holding[];
  /** The locks, where there are any. */
  paths?: readonly string[];
  /** Whether there is a lock that all take who write: unless said, there is. */
  isGuarded?: boolean;
  /** Whether somebody reads it before. */
  isRead?: boolean;
  /** Some who wait for each other for ever. */
  deadlocks?: (run: RunView) => { atMs: number; says: string }[];
  /** Why there is none where one could be expected. */
  noDeadlock?: (run: RunView) => string | undefined;
  /** Who has come to the end of their work, and when, where that isn't whenever they let go. */
  jobs?: (run: RunView) => { who: string; atMs: number }[];
  /** How often each does it. */
  rounds?: Readonly<Record<string, number>>;
  /** How many may hold. */
  permits: number;
  /** The address of what they write to, and what they call it. */
  written?: { address: string; name: string };
  /** The name of the service that answers calls. */
  served?: string;
}

/** Where Redis, etcd, Kubernetes or PostgreSQL is in a run. */
export const serviceAddress = 'lock-service';

/** What is done to a service as a whole. */
export const serverFaultTypes: Setup['faultTypes'] = injectableKinds('simulator', 'service');

/** What can be done to ZooKeeper and its clients. */
export const zooKeeperFaultTypes: Setup['faultTypes'] = injectableKinds('simulator', 'client', 'server', 'service');

/** How each client deals with its session. */
export const behaviours: Partial<Record<Client, ClientBehaviour>> = {
  kazoo: clientPresets.kazoo28,
  curator: clientPresets.curator59,
  'curator-5-8': clientPresets.curator5,
  zookeeper: clientPresets.zooKeeper394,
};

/** Somebody who takes part, with all that is said of them. */
export interface Participant {
  name: string;
  line: number;
  /** The whole line. */
  text?: string;
  atMs: number | undefined;
  isCrowd: boolean;
  actions: readonly Action[];
}

/** A later sentence can add to an earlier one: `the shop uses a key`. */
export function partsOf(declarations: readonly Declaration[]): Participant[] {
  const parts: Participant[] = [];
  for (const { names, ...cast } of declarations)
    for (const name of names) {
      const known = parts.find((part) => part.name === name);
      const adds = known && cast.atMs === undefined && !cast.actions.some(({ does }) => begins.includes(does));
      if (adds) known.actions = [...known.actions, ...cast.actions];
      else parts.push({ name, atMs: undefined, ...cast });
    }
  return parts;
}

/** What somebody does first. */
const begins: readonly Action['does'][] = ['take', 'stand', 'register', 'call', 'pay'];

/** @returns what somebody does of one kind, if they do it. */
export function actionOf<Does extends Action['does']>(actions: readonly Action[], does: Does) {
  return actions.find((action): action is Extract<Action, { does: Does }> => action.does === does);
}

/**
 * Who is named first comes first, and the next while that one is still at work.
 *
 * @param shortestMs how long the shortest work takes.
 */
export function startsOf(parts: readonly Participant[], shortestMs: number): Record<string, number> {
  const gapMs = Math.min(800, Math.round(shortestMs / 2)) || 1;
  const crowd = parts.filter(({ isCrowd }) => isCrowd).length;
  return Object.fromEntries(
    parts.map(({ name, atMs, isCrowd }, at) => {
      const together = at === 0 ? 200 : 300 + Math.round((200 * at) / crowd);
      return [name, atMs ?? (isCrowd ? together : 200 + at * gapMs)];
    }),
  );
}

type Change = Extract<Action, { does: 'last' | 'fail' }>;

/**
 * How a service changes: `10 s: payments takes 3 s` from then on, and `… for 20 s` until it is again as it was.
 *
 * @param its lines.
 * @param cueOf what tells it so; without an action, that it is as a service is unless something is said.
 */
export function serviceChanges<Does extends Change['does']>(
  its: readonly Participant[],
  does: Does,
  cueOf: (action?: Extract<Change, { does: Does }>) => Omit<Cue, 'atMs'>,
): Cue[] {
  const all = its.flatMap(({ actions, atMs = 0 }) => {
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

/** Somebody or something that takes part: `The bank`, `Payments`. */
export function called(name: string, names: readonly string[]): string {
  const naming = namingOf(names);
  return nameOf(name) === name ? titled(name) : naming.capitalize(naming.nameOf(name));
}

/** `report` → `The report`; a path stays what it is. */
export function titled(what: string): string {
  return what.startsWith('/') ? what : `The ${what.replaceAll('-', ' ')}`;
}
