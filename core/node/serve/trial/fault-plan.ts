import type { Request } from '../../../zk/messages.ts';
import type { Serving } from '../serve.ts';
import { anybody, roles, type ServedFault } from './fault-script.ts';
import { type TransactionObserver, isWithin, pathsWrittenBy } from './transaction-observer.ts';

/** A fault, and what has come of it. */
export interface FaultStatus {
  fault: string;
  /** When it happened, in milliseconds since 1970; absent if it has not. */
  atMs?: number;
  /** Why it could not happen. */
  failed?: string;
  /** The session that it ended. */
  expired?: string;
}

interface Action {
  begins(): void;
  ends?(): void;
}

export type FaultPlan = ReturnType<typeof faultPlan>;

/** Has each fault happen once, when its time has come. */
export function faultPlan({ ensemble, network }: Pick<Serving, 'ensemble' | 'network'>, seen: TransactionObserver) {
  const all: FaultStatus[] = [];
  let waiting: { fault: ServedFault; planned: FaultStatus }[] = [];
  /** How many faults of a kind somebody has now: it recovers when the last one ends. */
  const lasting = new Map<string, number>();

  /** @param doers who does at this moment what a fault waits for. */
  function start(doers: (fault: ServedFault) => readonly string[]): void {
    if (waiting.length === 0) return;
    const still: typeof waiting = [];
    const due: (() => void)[] = [];
    for (const pending of waiting) {
      const { fault, planned } = pending;
      const who = fault.event?.who ?? anybody;
      const doer = doers(fault).find((session) => who === anybody || session === seen.sessionOf(who));
      if (doer === undefined) still.push(pending);
      else if (fault.afterMs === 0) due.push(() => happen(fault, planned, doer));
      else setTimeout(happen, fault.afterMs, fault, planned, doer).unref();
    }
    waiting = still;
    for (const happens of due) happens();
  }

  /** Time begins, and a waiting client may have its lock now. Called after each transaction. */
  function look(): void {
    start(({ event }) => {
      if (!event) return seen.sessions();
      return event.path === undefined ? seen.holdersOf(event.lock!) : [];
    });
  }

  /** A client may be about to write. Called with each request, before the ensemble has it. */
  function asked(session: string, request: Request): void {
    start(({ event }) => {
      if (event?.path === undefined) return [];
      const { path, lock } = event;
      // To queue for a lock below the path is not to write there.
      const writes = pathsWrittenBy(request).some(
        (written) => isWithin(written, path) && (lock === undefined || !isWithin(written, lock)),
      );
      return writes && (lock === undefined || seen.holdersOf(lock).includes(session)) ? [session] : [];
    });
  }

  function targetOf({ target, event }: ServedFault, doer: string): string | undefined {
    if (ensemble.servers.includes(target)) return target;
    if (target === roles.doer) return doer;
    return target === roles.next ? seen.nextInLine(event!.lock!) : seen.sessionOf(target);
  }

  function happen(fault: ServedFault, planned: FaultStatus, doer: string): void {
    const target = targetOf(fault, doer);
    if (target === undefined) {
      planned.failed = fault.target === roles.next ? 'nobody was in line' : `there was no ${fault.target}`;
      return;
    }
    planned.atMs = Math.round(ensemble.dateMs());
    const isOfServers = ensemble.servers.includes(target) || fault.type === 'expire';
    // A server may be in the middle of a transaction, but not when a request is on its way.
    if (isOfServers && fault.event?.path === undefined) queueMicrotask(() => begin(fault, target, planned));
    else begin(fault, target, planned);
  }

  function begin({ type, forMs }: ServedFault, target: string, planned: FaultStatus): void {
    const { begins, ends } = actions(target, forMs !== undefined)[type];
    try {
      begins();
      if (type === 'expire') planned.expired = target;
    } catch (error) {
      delete planned.atMs;
      planned.failed = (error as Error).message;
    }
    if (forMs === undefined || !ends) return;
    const key = `${type} ${target}`;
    lasting.set(key, (lasting.get(key) ?? 0) + 1);
    setTimeout(() => {
      lasting.set(key, lasting.get(key)! - 1);
      if (lasting.get(key) === 0) ends();
    }, forMs).unref();
  }

  function actions(target: string, lasts: boolean): Record<ServedFault['type'], Action> {
    const pause = ensemble.servers.includes(target)
      ? { begins: () => ensemble.pause(target), ends: () => ensemble.resume(target) }
      : { begins: () => network.hold(target), ends: () => network.release(target) };
    return {
      pause,
      expire: { begins: () => ensemble.expire(target) },
      lose: { begins: () => network.loseReply(target) },
      kill: { begins: () => ensemble.kill(target), ends: () => ensemble.start(target) },
      cut: {
        begins() {
          if (lasts) network.refuse(target);
          network.cut(target);
        },
        ends: () => network.admit(target),
      },
    };
  }

  return {
    all: all as readonly FaultStatus[],
    look,
    asked,
    add(fault: ServedFault): void {
      const planned: FaultStatus = { fault: fault.text };
      all.push(planned);
      waiting.push({ fault, planned });
      look();
    },
  };
}
