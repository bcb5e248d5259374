import type { Topic } from '../../build/participants.ts';
import type { ScheduledFault } from '../../parse/script.ts';

/** What the rest of a text says. The meaning of a word in one sentence depends on it. */
export interface ScriptContext {
  /** The participants, in the order of the text. */
  names: readonly string[];
  startOrder?: readonly string[];
  /** The participants that are called or paid. */
  services: readonly string[];
  /** The services that call another service. */
  layers?: readonly string[];
  hasPermits?: boolean;
  about?: Topic;
  paths: readonly string[];
  /** The service that has a latency. */
  slow?: string;
  hasTtl?: boolean;
  /** Where the lock lives, unless that is ZooKeeper. */
  service?: string;
  /** The name of the resource that is written. */
  written?: string;
  /** The value of a counter at the end, if no update is lost. */
  finalCount?: number;
  servers: number;
  /** How many servers are the target of a fault. */
  faultyServers?: number;
  /** When the last fault begins, if it has a time. */
  faultMs?: number;
  /** When the last fault ends, if it has a time. */
  overMs?: number;
  /** The target of the only fault. */
  victim?: string;
  faults: number;
  /** The faults that parse. */
  scheduled?: readonly Pick<ScheduledFault, 'when' | 'fault'>[];
  sessionMs?: number;
  /** The earliest time at which the first leader steps down. */
  stepDownMs?: number;
  /** When each client asks for which lock, if that is known without a run. */
  requests?: Readonly<Record<string, { atMs: number; path: string }>>;
}

export const emptyContext: ScriptContext = { names: [], services: [], paths: [], servers: 1, faults: 0 };

/** A sentence translated into the language. */
export interface Rewrite {
  text: string;
  /** Explains each number that was calculated and each name that was inferred. `checkSuggestion` rejects unexplained changes. */
  reasons: readonly string[];
}

/** Fragments of regular expressions. */
export const time = String.raw`(?:\d+(?:[.,]\d+)?|an?|one|two|three|five|ten) ?-?(?:ms|msecs?|millis|milliseconds?|s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?)\b(?!-)`;
export const path = String.raw`(?:/[^\s,:]+|[a-z][\w-]*(?::[\w-]+)+)`;
