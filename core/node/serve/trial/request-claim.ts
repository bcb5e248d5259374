/** The check `POST /charges under /lock`: only a client that holds the lock sends that request to the test's service. */
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { CheckPaths, CoverageGap } from './check-coverage.ts';
import type { ClaimContext, CheckFinding, LockClaim, SentCall, Violation } from './claim.ts';
import { lockTurns, type LockTurns } from './lock-turns.ts';
import { fillPattern, fitsPattern, isNearMiss, matchPath } from './path-pattern.ts';
import type { TransactionObserver } from './transaction-observer.ts';

function isCoveredBy({ method, path }: CheckPaths, call: SentCall): boolean {
  return method === call.method && matchPath(path, call.path) !== undefined;
}

/** People mix these up. A test that only reads or deletes is another matter. */
const methodsWithBody: readonly (string | undefined)[] = ['POST', 'PUT', 'PATCH'];

function isNearlyCoveredBy({ method, path }: CheckPaths, call: SentCall): boolean {
  if (method === call.method) return isNearMiss(call.path, path);
  return [method, call.method].every((each) => methodsWithBody.includes(each)) && !!matchPath(path, call.path);
}

export function requestClaim(check: CheckPaths, context: ClaimContext): LockClaim {
  const { method, path, lock } = check;
  const { observer, journal, checks } = context;
  const locks = watchedLocks(lock, context);
  const violations: Violation[] = [];
  const reasons: string[] = [];
  let isJudged = false;
  let note: string | undefined;
  let unmatched: SentCall | undefined;

  function onCall(call: SentCall): void {
    const isUncovered = !checks.some((other) => isCoveredBy(other, call)) && locks.wasUsed();
    if (isUncovered && (!unmatched || isNearlyCoveredBy(check, call))) unmatched = call;
    if (!isCoveredBy(check, call)) return;
    const needed = fillPattern(lock, matchPath(path, call.path)!.items);
    const fitting = locks.like(needed);
    const holders = fitting.flatMap(([name, turns]) => turns.holders().map(({ session }) => ({ session, lock: name })));
    const own = holders.find(({ session }) => call.sessions.length === 0 || call.sessions.includes(session));
    if (!own) return addViolation(call, needed, fitting);
    const doubt = doubtAbout(call, fitting, observer);
    isJudged = true;
    note ??= doubt;
    if (call.sessions.length > 0 && doubt === undefined)
      journal.add({ type: 'called', method: call.method, path: call.path, ...own });
  }

  function addViolation(call: SentCall, needed: string, fitting: readonly NamedTurns[]): void {
    const { sessions } = call;
    const loss = lossBehind(sessions, fitting);
    const session = sessions.length > 0 ? (loss?.session ?? sessions.at(-1)) : undefined;
    const broken = loss?.lock ?? needed;
    const holder = locks.like(broken).flatMap(([, turns]) => turns.holders())[0];
    const event = journal.add({ type: 'called', session, method: call.method, path: call.path, lock: broken });
    violations.push({
      atMs: event.atMs,
      event,
      path: call.path,
      lock: broken,
      session: session ?? loss?.session ?? '',
      holder: holder?.session ?? '',
      isOver: false,
    });
    reasons.push(
      `${call.method} ${call.path} was sent without ${broken}, ${describe(session, holder, loss, observer)}`,
    );
  }

  function gap(): CoverageGap | undefined {
    if (violations.length > 0) {
      const others = observer.locks().slice(0, 3).join(', ') || 'nothing';
      return {
        evidence: `The service got ${method} ${violations[0]!.path}, and clients locked ${others}`,
        unused: lock,
      };
    }
    if (!unmatched) return undefined;
    const evidence = `The service got ${unmatched.method} ${unmatched.path}, which ${method} ${path} doesn't match`;
    return isNearlyCoveredBy(check, unmatched) ? { evidence, unused: `${method} ${path}` } : { evidence };
  }

  function finding(): CheckFinding {
    if (violations.length > 0 && locks.wasUsed()) {
      const others = violations.length > 1 ? `; ${violations.length} requests in all had no lock` : '';
      return { verdict: 'broken', why: `${reasons[0]}${others}` };
    }
    const noted = note !== undefined && { note };
    if (isJudged || (context.isShared && locks.hasChangedHands() && !gap())) return { verdict: 'holds', ...noted };
    const unused = observer.sessions().length === 0 ? lock : gap()?.unused;
    return { verdict: 'unknown', why: `no holder of ${lock} sent ${method} ${path}`, ...(unused && { unused }) };
  }

  return {
    ...check,
    get violations(): Violation[] {
      return locks.wasUsed() ? violations : [];
    },
    statement: `nobody sends ${method} ${path} without holding ${lock}`,
    lockNeededFor: () => undefined,
    onTransaction: locks.onTransaction,
    onCall,
    gap,
    finding,
  };
}

type NamedTurns = [lock: string, turns: LockTurns];

/** Follows every lock that fits the pattern. */
function watchedLocks(pattern: string, { observer, journal }: ClaimContext) {
  const all = new Map<string, LockTurns>();
  let wasHeld = false;
  let hasChangedHands = false;
  const coverage = { onHeld: () => void (wasHeld = true), onHandover: () => void (hasChangedHands = true) };
  const watch = (name: string, held: readonly Ephemeral[]): void =>
    void all.set(name, lockTurns(name, held, { observer, journal, coverage }));
  for (const name of observer.locksLike(pattern)) watch(name, observer.holdingsOf(name));
  return {
    onTransaction(proposal: Proposal): void {
      if (['create', 'multi'].includes(proposal.txn.type))
        for (const name of observer.locksLike(pattern)) if (!all.has(name)) watch(name, []);
      for (const turns of all.values()) turns.onTransaction(proposal);
    },
    like: (needed: string): NamedTurns[] => [...all].filter(([name]) => fitsPattern(name, needed)),
    /** Otherwise the check probably names the wrong lock. A backend may be finishing work from an earlier test. */
    wasUsed: (): boolean => wasHeld || observer.lostLocks.all().some((name) => fitsPattern(name, pattern)),
    hasChangedHands: (): boolean => hasChangedHands,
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
  holder: Ephemeral | undefined,
  loss: Loss | undefined,
  { nameOf, endOf }: TransactionObserver,
): string {
  const cause = loss && (endOf(loss.session) === 'expired' ? 'its session expired' : 'its znode was deleted');
  if (sender === undefined)
    return `while nobody held it${loss ? `, after ${nameOf(loss.session)} had lost it (${cause})` : ''}`;
  const rival = holder ? `while ${nameOf(holder.session)} held it` : '';
  if (!loss) return `by ${nameOf(sender)} ${rival || 'while nobody held it'}`;
  return `by ${nameOf(sender)} after it had lost the lock (${cause})${rival && `, ${rival}`}`;
}

/** @returns a note if the request may as well have come from a client that had lost the lock. */
function doubtAbout(call: SentCall, locks: readonly NamedTurns[], { nameOf }: TransactionObserver): string | undefined {
  for (const [lock, turns] of locks) {
    const [holder] = turns.holders();
    const loser = lossBehind(call.sessions, [[lock, turns]])?.session;
    if (!holder || loser === undefined || nameOf(loser) === nameOf(holder.session)) continue;
    return `The check can't tell whether ${call.method} ${call.path} came from ${nameOf(holder.session)}, which held ${lock}, or from ${nameOf(loser)}, which had lost it. Send the client's name in the header Zootrope-Client`;
  }
  return undefined;
}
