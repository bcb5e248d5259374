/** How a lock service reacts to faults: closed or silent connections, a clock that jumps, and its own outage. */

import { updates, noChange, type Plan } from '../plan.ts';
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
  /** Active clock faults. The last one applies. */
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

/** After a restart, the active faults are announced again. */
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
  if (server.rules.watches !== 'connection') return noChange;
  return inSequence(
    server,
    () => noteConnections(server, news),
    (now) => dropClosed(now, nowMs),
  );
}

/** Restores the lock after an outage. Waiters reconnect and ask again. */
export function recover(server: Server, { nowMs }: { nowMs: number }): Outcome {
  return inSequence(
    server,
    // A skew may have ended while it was down.
    () => setClock(server, server.skews, nowMs),
    (now) => applyOutage(now, nowMs),
    () => ({ change: { outage: 'crash' as const }, effects: server.line.map(wake) }),
  );
}

function applyOutage(server: Server, nowMs: number): Outcome {
  const { rules, owner, grants, outage } = server;
  const fate = rules.after[outage ?? 'crash'];
  if (fate === 'kept') return noChange;
  if (fate === 'startsAgain')
    return changed(server, (claimant) => ({ ...claimant, ...termFrom(server, nowMs + (rules.graceMs ?? 0)) }));
  return inSequence(
    server,
    // The count is forgotten with the grant: the next holder gets the same number.
    () => updates({ line: [], grants: owner ? grants - 1 : grants }),
    (now) => passOn(now, 'forgotten', nowMs),
  );
}

function noteConnections({ name, cutOff, closedMs }: Server, { begins, fault }: FaultNews): Outcome {
  const { type, fromMs, process = '', between = [] } = fault;
  if (begins && (type === 'kill' || type === 'disconnect'))
    return updates({ closedMs: { ...closedMs, [process]: fromMs } });
  if (type !== 'partition' || !between.includes(name)) return noChange;
  const holder = between.find((other) => other !== name) ?? '';
  const isThis = (cut: { holder: string }) => cut.holder === holder;
  const cut = cutOff.find(isThis) ?? { holder, sinceMs: fromMs };
  return updates({ cutOff: begins ? [...cutOff, cut] : withoutFirst(cutOff, isThis) });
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
    (now) => (owner && isGone(owner) ? passOn(now, 'closed', nowMs) : noChange),
  );
}

/** Every term keeps the time that it has left by the server's clock, less what that clock has jumped. */
function setClock(server: Server, skews: readonly Fault[], nowMs: number): Outcome {
  const { rate = 1, offsetMs = 0 } = skews.at(-1) ?? {};
  const jumpMs = server.rules.byTimeOfDay ? offsetMs - server.clock.offsetMs : 0;
  return inSequence(
    server,
    () => updates({ skews, clock: { rate, offsetMs } }),
    (now) =>
      changed(now, (claimant) => {
        if (claimant.untilMs === undefined) return claimant;
        const leftMs = (claimant.untilMs - nowMs) * server.clock.rate - jumpMs;
        return { ...claimant, untilMs: nowMs + leftMs / rate };
      }),
  );
}

function changed({ owner, line }: Server, change: (claimant: Claimant) => Claimant): Outcome {
  return updates({ owner: owner && change(owner), line: line.map(change) });
}

function withoutFirst<T>(list: readonly T[], matches: (item: T) => boolean): T[] {
  const at = list.findIndex(matches);
  return list.filter((_, place) => place !== at);
}
