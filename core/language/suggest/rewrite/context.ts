import { pathsIn } from '../../build/participants.ts';
import type { Action } from '../../parse/actions.ts';
import { actionOf, partsOf, startsOf } from '../../build/setup.ts';
import type { Declaration, ScheduledFault } from '../../parse/script.ts';

/** What a text is about, as far as its other lines tell: what a word means depends on that. */
export interface ScriptContext {
  /** Those who take part, in order. */
  names: readonly string[];
  /** The same, in the order in which they start. */
  inLine?: readonly string[];
  /** Those who are called or paid. */
  services: readonly string[];
  /** Those of them who call another in turn. */
  layers?: readonly string[];
  /** Whether a lock lets several in. */
  hasPermits?: boolean;
  /** What somebody does first. */
  about?: Action['does'];
  paths: readonly string[];
  /** The actor that takes time to answer. */
  slow?: string;
  /** Whether a lock is free again by itself. */
  isLeased?: boolean;
  /** Where the lock lives, unless that is ZooKeeper. */
  service?: string;
  /** What they write. */
  written?: string;
  /** What number that is in the end, if they count and no update is lost. */
  counted?: number;
  servers: number;
  /** How many of them have been struck by name, or by number. */
  serversStruck?: number;
  /** When the last fault begins, if that has a time. */
  faultMs?: number;
  /** When the last fault is over, if that has a time. */
  overMs?: number;
  /** The target of the only fault. */
  struck?: string;
  faults: number;
  /** The faults, as far as they are understood. */
  planned?: readonly Pick<ScheduledFault, 'when' | 'fault'>[];
  sessionMs?: number;
  /** When the first leader steps down, at the earliest. */
  stepDownMs?: number;
  /** When each asks for which lock, where that is known without a run. */
  asking?: Readonly<Record<string, { atMs: number; path: string }>>;
}

/** A sentence in the words of the language, and what has to be said with it: how a number was reckoned, for example. */
export interface Rewrite {
  text: string;
  tells: readonly string[];
}

export const nowhere: ScriptContext = { names: [], services: [], paths: [], servers: 1, faults: 0 };

export function sceneOf(
  declarations: readonly Omit<Declaration, 'line'>[],
  names: readonly string[],
  servers = 1,
): ScriptContext {
  const parts = partsOf(declarations.map((cast) => ({ line: 0, ...cast })));
  const actions = parts.flatMap((part) => part.actions);
  const about = actions.find(({ does }) => firsts.includes(does))?.does;
  const isLeased = actions.some((action) => 'leaseMs' in action);
  const written = actions.find((action) => action.does === 'write')?.what;
  const slow = parts.find((part) => part.actions.some(({ does }) => does === 'last'))?.name;
  const services = [...new Set(actions.flatMap((action) => ('target' in action ? [action.target] : [])))];
  const starts = startsOf(parts, 1600);
  return {
    names,
    inLine: names.toSorted((a, b) => (starts[a] ?? 0) - (starts[b] ?? 0)),
    services,
    layers: services.filter((name) => parts.some((part) => part.name === name && actionOf(part.actions, 'call'))),
    hasPermits: actions.some(({ does }) => does === 'permit'),
    paths: pathsIn(parts),
    servers,
    faults: 0,
    isLeased,
    ...(about && { about }),
    ...(slow !== undefined && { slow }),
    ...(written !== undefined && { written }),
  };
}

const firsts: readonly Action['does'][] = ['take', 'stand', 'register', 'call', 'pay'];

/** Pieces of patterns. */
export const time = String.raw`(?:\d+(?:[.,]\d+)?|an?|one|two|three|five|ten) ?-?(?:ms|msecs?|millis|milliseconds?|s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?)\b(?!-)`;
export const path = String.raw`(?:/[^\s,:]+|[a-z][\w-]*(?::[\w-]+)+)`;
