import { fieldOf, textOf } from '../../trace/fields.ts';
import type { EnsembleSettings } from './scenario.ts';

/** Puts a client's message at the end of a server's queue. @returns when the server has dealt with it. */
export type RequestQueue = (server: string, message: object, nowMs: number) => number;

/** @returns undefined if the servers take no time. */
export function requestQueue({ requestMs = 0, listMs = 0 }: EnsembleSettings = {}): RequestQueue | undefined {
  if (requestMs + listMs === 0) return undefined;
  const freeMs = new Map<string, number>();
  return (server, message, nowMs) => {
    const isList = textOf(fieldOf(message, 'request'), 'op') === 'getChildren';
    const doneMs = Math.max(nowMs, freeMs.get(server) ?? 0) + requestMs + (isList ? listMs : 0);
    freeMs.set(server, doneMs);
    return doneMs;
  };
}
