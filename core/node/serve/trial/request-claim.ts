/** The check `POST /charges under /lock`: only a client that holds the lock sends that request to the test's service. */
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { Gap } from '../../../text/verdict.ts';
import type { CheckPaths, Mismatch } from './check-coverage.ts';
import type { ClaimContext, CheckFinding, LockClaim, SentCall, Violation } from './claim.ts';
import { openExposure, type Exposure } from './exposure.ts';
import {
  describeLoss,
  ownShareOf,
  whileHeldBy,
  lockTurns,
  underReadLock,
  type LockTurns,
  type NamedTurns,
} from './lock-turns.ts';
import { fillPattern, fitsPattern, isNearMiss, matchPath } from './path-pattern.ts';
import { decodePath, looseItemsIn, normalizePath } from './request-path.ts';
import { senderDoubt } from './sender-doubt.ts';
import { serviceWatch } from './service-watch.ts';
import type { TransactionObserver } from './transaction-observer.ts';

/** @returns what each `*` of the check's path stands for; undefined if the path doesn't match. */
function itemsIn({ path }: CheckPaths, call: SentCall): string[] | undefined {
  return matchPath(normalizePath(path), normalizePath(call.path))?.items;
}

function isCoveredBy(check: CheckPaths, call: SentCall): boolean {
  return check.method === call.method && itemsIn(check, call) !== undefined;
}

/** People mix these up. A test that only reads or deletes is another matter. */
const methodsWithBody: readonly (string | undefined)[] = ['POST', 'PUT', 'PATCH'];

function isNearlyCoveredBy(check: CheckPaths, call: SentCall): boolean {
  if (check.method === call.method) return isNearMiss(call.path, check.path);
  return [check.method, call.method].every((each) => methodsWithBody.includes(each)) && !!itemsIn(check, call);
}

/** Whether it only reads, unlike the requests that the check is about. */
function isOtherRead({ method }: CheckPaths, call: SentCall): boolean {
  return call.method !== method && ['GET', 'HEAD', 'OPTIONS'].includes(call.method);
}

/** Whether a real service might do the checked work for a request that the check doesn't match. */
function resembles(check: CheckPaths, call: SentCall): boolean {
  return !isOtherRead(check, call) && (!!looseItemsIn(call.path, check.path) || isNearlyCoveredBy(check, call));
}

export function requestClaim(check: CheckPaths, context: ClaimContext): LockClaim {
  const { method, path, lock } = check;
  const { observer, journal, checks } = context;
  const exposure = openExposure();
  const locks = watchedLocks(lock, context, exposure);
  const service = serviceWatch(exposure);
  const violations: Violation[] = [];
  const reasons: string[] = [];
  let doubt: Gap | undefined;
  let lookalike: Gap | undefined;
  let unmatched: SentCall | undefined;

  function onCall(call: SentCall): void {
    if (!checks.some((other) => isCoveredBy(other, call))) return onUncovered(call);
    if (!isCoveredBy(check, call)) return;
    const needed = fillPattern(lock, itemsIn(check, call)!);
    const fitting = locks.like(needed);
    const own = senderAmong(holdersFor(call, fitting), call);
    if (!own) return addViolation(call, needed, fitting);
    exposure.onWork();
    const found = senderDoubt(call, own, fitting, observer);
    doubt ??= found;
    if (!found) journal.add({ type: 'called', method: call.method, path: call.path, ...own });
  }

  function onUncovered(call: SentCall): void {
    const isMoreTelling = !unmatched || isNearlyCoveredBy(check, call) || isOtherRead(check, unmatched);
    if (locks.wasUsed() && isMoreTelling) unmatched = call;
    // Another method, such as a DELETE that refunds a charge, is suspicious only once the lock has been lost.
    if (resembles(check, call) && (call.method === method || exposure.losses.length > 0))
      lookalike ??= lookalikeGap(check, call, locks.like, observer);
  }

  function addViolation(call: SentCall, needed: string, fitting: readonly NamedTurns[]): void {
    const reader = senderAmong(holdersOf(fitting), call);
    if (reader) return addReadersViolation(call, reader, context, violations, reasons);
    const { sessions } = call;
    const loss = lossBehind(sessions, fitting);
    const session = sessions.length > 0 ? (loss?.session ?? sessions.at(-1)) : undefined;
    const broken = loss?.lock ?? needed;
    const holders = locks.like(broken).flatMap(([, turns]) => turns.holders());
    const [holder] = holders;
    const event = journal.add({ type: 'called', session, method: call.method, path: call.path, lock: broken });
    violations.push({
      atMs: event.atMs,
      event,
      path: call.path,
      lock: broken,
      session: session ?? loss?.session ?? '',
      holder: holder?.session,
      kind: holder ? 'beside-holder' : 'lock-free',
    });
    reasons.push(
      `${call.method} ${call.path} was sent without ${broken}, ${describe(session, holders, loss, observer)}`,
    );
  }

  function mismatch(): Mismatch | undefined {
    if (violations.length > 0) {
      const others = observer.locks().slice(0, 3).join(', ') || 'nothing';
      return {
        evidence: `The service got ${method} ${violations[0]!.path}, and clients locked ${others}`,
        unused: lock,
      };
    }
    if (!unmatched) return undefined;
    const evidence = `The service got ${unmatched.method} ${unmatched.path}, which ${method} ${path} doesn't match`;
    if (isNearlyCoveredBy(check, unmatched)) return { evidence, unused: `${method} ${path}` };
    // An app that has lost its lock may still look at what it would have changed.
    const isHarmless = isOtherRead(check, unmatched) && (exposure.losses.length > 0 || !itemsIn(check, unmatched));
    return isHarmless ? undefined : { evidence };
  }

  function finding(): CheckFinding {
    if (violations.length > 0 && locks.wasUsed()) {
      const others = violations.length > 1 ? `; ${violations.length} requests in all broke the check` : '';
      return { whyBroken: `${reasons[0]}${others}`, gaps: [], caveats: [] };
    }
    const gaps = [doubt, lookalike, service.gap()].filter((gap) => gap !== undefined);
    return { gaps, caveats: [], unused: observer.sessions().length === 0 ? lock : mismatch()?.unused };
  }

  return {
    ...check,
    get violations(): Violation[] {
      return locks.wasUsed() ? violations : [];
    },
    statement: `nobody sends ${method} ${path} without holding ${lock}`,
    lockNeededFor: () => undefined,
    onTransaction: locks.onTransaction,
    exposure,
    onCall,
    onService: service.onChange,
    mismatch,
    finding,
  };
}

/** Records a request that a read lock isn't enough for. */
function addReadersViolation(
  { method, path, sessions }: SentCall,
  reader: Holder,
  { journal, observer }: ClaimContext,
  violations: Violation[],
  reasons: string[],
): void {
  const session = sessions.length > 0 ? reader.session : undefined;
  const event = journal.add({ type: 'called', session, method, path, lock: reader.lock });
  violations.push({ atMs: event.atMs, event, path, ...reader, kind: 'under-read-lock' });
  const how =
    session === undefined
      ? `while ${reader.lock} was held only as a read lock, which doesn't exclude other readers`
      : `under ${reader.lock}, by ${observer.nameOf(session)} ${underReadLock}`;
  reasons.push(`${method} ${path} was sent ${how}`);
}

/** @returns the first holder that may have sent the request. */
function senderAmong(holders: readonly Holder[], { sessions }: SentCall): Holder | undefined {
  return holders.find(({ session }) => sessions.length === 0 || sessions.includes(session));
}

/** @returns a gap unless the request surely came from a holder. */
function lookalikeGap(
  { method, path, lock }: CheckPaths,
  call: SentCall,
  like: (needed: string) => NamedTurns[],
  observer: TransactionObserver,
): Gap | undefined {
  const fitting = like(fillPattern(lock, looseItemsIn(call.path, path) ?? []));
  const own = holdersFor(call, fitting).find(({ session }) => call.sessions.includes(session));
  if (own && !senderDoubt(call, own, fitting, observer)) return undefined;
  return {
    code: 'unchecked-request',
    says: `The service got ${call.method} ${call.path} from a client that may not have held ${lock}. The check doesn't match it, but a real service may treat it as ${method} ${path}.`,
    advice: `Correct the app's request, or add the check "${call.method} ${call.path} under ${lock}".`,
  };
}

interface Holder {
  session: string;
  lock: string;
}

function holdersOf(locks: readonly NamedTurns[], withReaders = true): Holder[] {
  return locks.flatMap(([lock, turns]) =>
    turns.holders().flatMap(({ session, kind }) => (withReaders || kind !== 'shared' ? { session, lock } : [])),
  );
}

/** @returns the holders that may send the request. A read lock is enough only for reading. */
function holdersFor({ method }: SentCall, locks: readonly NamedTurns[]): Holder[] {
  return holdersOf(locks, method === 'GET' || method === 'HEAD');
}

/** Follows every lock that fits the pattern. */
function watchedLocks(pattern: string, { observer, journal }: ClaimContext, exposure: Exposure) {
  const all = new Map<string, LockTurns>();
  const watch = (name: string, held: readonly Ephemeral[]): void =>
    void all.set(name, lockTurns(name, held, { observer, journal, exposure }));
  for (const name of observer.locksLike(pattern)) watch(name, observer.holdingsOf(name));
  return {
    onTransaction(proposal: Proposal): void {
      if (['create', 'multi'].includes(proposal.txn.type))
        for (const name of observer.locksLike(pattern)) if (!all.has(name)) watch(name, []);
      for (const turns of all.values()) turns.onTransaction(proposal);
    },
    /** An item that is escaped in a URL may not be in the name of its lock. */
    like: (needed: string): NamedTurns[] =>
      [...all].filter(([name]) => fitsPattern(name, needed) || fitsPattern(name, decodePath(needed))),
    /** Otherwise the check probably names the wrong lock. A backend may be finishing work from an earlier test. */
    wasUsed: (): boolean => exposure.wasHeld() || observer.lostLocks.all().some((name) => fitsPattern(name, pattern)),
  };
}

interface Loss {
  lock: string;
  session: string;
}

/** @param sessions the sender's. Without any, every loss may be the sender's. */
function lossBehind(sessions: readonly string[], locks: readonly NamedTurns[]): Loss | undefined {
  const losses = locks.flatMap(([lock, turns]) => turns.losers().map((session) => ({ lock, session })));
  return losses.findLast(({ session }) => sessions.length === 0 || sessions.includes(session));
}

function describe(
  sender: string | undefined,
  holders: readonly Ephemeral[],
  loss: Loss | undefined,
  observer: TransactionObserver,
): string {
  const { nameOf } = observer;
  const cause = loss && describeLoss(loss.session, observer);
  if (sender === undefined)
    return `while nobody held it${loss ? `, after ${nameOf(loss.session)} had lost it (${cause})` : ''}`;
  const rivals = whileHeldBy(holders, nameOf);
  if (!loss) return `by ${nameOf(sender)} ${rivals}`;
  const lost = `by ${nameOf(sender)} after it had lost ${ownShareOf(loss.lock, observer)} (${cause})`;
  return holders.length > 0 ? `${lost}, ${rivals}` : lost;
}
