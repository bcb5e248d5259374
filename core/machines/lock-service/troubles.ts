/** What a lock service makes of faults: connections that close or go silent, a clock that jumps, its own outage. */

import { knows, nothing, type Plan } from '../plan.ts';
import {
  inSequence,
  isClosed,
  passOn,
  termFrom,
  wake,
  type Claimant,
  type Ledger,
  type LedgerEffect,
} from './ledger.ts';
import type { ServerFailure } from './rules.ts';

export interface Server extends Ledger {
  /** What is wrong with its clock. The last one counts. */
  skews: readonly Fault[];
  /** How it went down, or will: a crash, unless it was told otherwise. Null before it has run. */
  outage: ServerFailure | null;
}

/** A fault of the scenario, as far as a server cares. */
interface Fault {
  type: string;
  fromMs: number;
  process?: string;
  between?: readonly string[];
  rate?: number;
  offsetMs?: number;
}

/** A server that is started again is told once more of the faults that last. */
export interface FaultNews {
  type: 'fault';
  begins: boolean;
  fault: Fault;
  nowMs: number;
}

type Outcome = Plan<Server, LedgerEffect>;

export function noticeFault(server: Server, news: FaultNews): Outcome {
  const { begins, fault, nowMs } = news;
  if (fault.type === 'skew' && fault.process === server.name) {
    const isThis = (other: Fault) => JSON.stringify(other) === JSON.stringify(fault);
    return setClock(server, begins ? [...server.skews, fault] : withoutFirst(server.skews, isThis), nowMs);
  }
  if (server.rules.watches !== 'connection') return nothing;
  return inSequence(
    server,
    () => noteConnections(server, news),
    (now) => dropClosed(now, nowMs),
  );
}

/** What is left of the lock when the server is back. Those who waited connect and ask again. */
export function recover(server: Server, { nowMs }: { nowMs: number }): Outcome {
  return inSequence(
    server,
    // A skew may have ended while it was down.
    () => setClock(server, server.skews, nowMs),
    (now) => meetFate(now, nowMs),
    () => ({ change: { outage: 'crash' as const }, effects: server.line.map(wake) }),
  );
}

function meetFate(server: Server, nowMs: number): Outcome {
  const { rules, owner, grants, outage } = server;
  const fate = rules.after[outage ?? 'crash'];
  if (fate === 'kept') return nothing;
  if (fate === 'startsAgain')
    return changed(server, (claimant) => ({ ...claimant, ...termFrom(server, nowMs + (rules.graceMs ?? 0)) }));
  return inSequence(
    server,
    // The count is forgotten with the grant: the next holder gets the same number.
    () => knows({ line: [], grants: owner ? grants - 1 : grants }),
    (now) => passOn(now, 'forgotten', nowMs),
  );
}

function noteConnections({ name, cutOff, closedMs }: Server, { begins, fault }: FaultNews): Outcome {
  const { type, fromMs, process = '', between = [] } = fault;
  if (begins && (type === 'kill' || type === 'disconnect'))
    return knows({ closedMs: { ...closedMs, [process]: fromMs } });
  if (type !== 'partition' || !between.includes(name)) return nothing;
  const holder = between.find((other) => other !== name) ?? '';
  const isThis = (cut: { holder: string }) => cut.holder === holder;
  const cut = cutOff.find(isThis) ?? { holder, sinceMs: fromMs };
  return knows({ cutOff: begins ? [...cutOff, cut] : withoutFirst(cutOff, isThis) });
}

/**
 * A waiter gets an error and asks again. An owner hears nothing until its next request. The server hears of a connection that
 * closed behind a partition when that heals.
 */
function dropClosed(server: Server, nowMs: number): Outcome {
  const { owner, line, cutOff } = server;
  const isGone = (claimant: Claimant) =>
    isClosed(server, claimant) && !cutOff.some(({ holder }) => holder === claimant.holder);
  return inSequence(
    server,
    () => ({ change: { line: line.filter((claimant) => !isGone(claimant)) }, effects: line.filter(isGone).map(wake) }),
    (now) => (owner && isGone(owner) ? passOn(now, 'closed', nowMs) : nothing),
  );
}

/** Every term keeps the time that it has left by the server's clock, less what that clock has jumped. */
function setClock(server: Server, skews: readonly Fault[], nowMs: number): Outcome {
  const { rate = 1, offsetMs = 0 } = skews.at(-1) ?? {};
  const jumpMs = server.rules.byTimeOfDay ? offsetMs - server.clock.offsetMs : 0;
  return inSequence(
    server,
    () => knows({ skews, clock: { rate, offsetMs } }),
    (now) =>
      changed(now, (claimant) => {
        if (claimant.untilMs === undefined) return claimant;
        const leftMs = (claimant.untilMs - nowMs) * server.clock.rate - jumpMs;
        return { ...claimant, untilMs: nowMs + leftMs / rate };
      }),
  );
}

function changed({ owner, line }: Server, change: (claimant: Claimant) => Claimant): Outcome {
  return knows({ owner: owner && change(owner), line: line.map(change) });
}

function withoutFirst<T>(list: readonly T[], matches: (item: T) => boolean): T[] {
  const at = list.findIndex(matches);
  return list.filter((_, place) => place !== at);
}
