/** Says what a check that holds rests on, or why the run never put it at risk: only a lost lock does that. */
import { counted } from '../../../text/count.ts';
import type { Caveat, LockClaim } from './claim.ts';
import type { HolderLoss } from './exposure.ts';
import type { FaultPlan, FaultStrike } from './fault-plan.ts';
import { describeLoss } from './lock-turns.ts';
import { fitsPattern } from './path-pattern.ts';
import type { TransactionObserver } from './transaction-observer.ts';

interface Run {
  observer: TransactionObserver;
  plan: FaultPlan;
}

/** A run that ends sooner than this after a loss, with no sign of life from the app, gave it no time to go wrong. */
const reactionMs = 100;

/** Call it only for a check that holds. */
export function evidenceFor(claim: LockClaim, run: Run): { evidence: string; caveats: Caveat[] } {
  const { lock, method, exposure } = claim;
  const losses = exposure.losses.filter((loss) => !wasGone(loss, run));
  const [first] = losses;
  const work = `${counted(exposure.work(), method ? 'requests' : 'writes')} while ${lock} was held`;
  const caveats = [first ? endedEarly(claim, losses, run) : notAtRisk(claim, run), noWork(claim)];
  const others = losses.length > 1 ? `, the first of ${losses.length} losses` : '';
  const { nameOf } = run.observer;
  const loss = first && `${nameOf(first.session)} lost ${first.lock} (${describeLoss(first.session, run.observer)})`;
  return {
    evidence: loss ? `${loss}${others}; the check saw ${work}` : `the check saw ${work}`,
    caveats: caveats.filter((caveat) => caveat !== undefined),
  };
}

/** A client that exits without closing its session loses its lock too, but can no longer misuse it. */
function wasGone({ session }: HolderLoss, { observer, plan }: Run): boolean {
  const isCutOff = plan.strikes.some((strike) => strike.type !== 'expire' && reaches(strike, session));
  return observer.isAway(session) && !isCutOff && observer.successorsOf(session).every(observer.isAway);
}

function reaches({ sessions }: FaultStrike, session: string): boolean {
  return sessions.length === 0 || sessions.includes(session);
}

function notAtRisk({ lock, exposure }: LockClaim, { observer, plan }: Run): Caveat {
  const caveat = (reason: string, isQuiet: boolean): Caveat => ({
    text: `The check was never at risk: ${reason}. To test it, add a fault such as "when somebody holds ${lock}: expire them"`,
    isQuiet,
  });
  const [gone] = exposure.losses;
  const { strikes } = plan;
  if (gone)
    return caveat(`${observer.nameOf(gone.session)} had left before it lost ${gone.lock}`, strikes.length === 0);
  if (strikes.length === 0) return caveat(`no fault happened, and no holder lost ${lock}`, true);
  const hits = strikes.flatMap((strike) =>
    strike.contenders.filter((contender) => fitsPattern(contender.lock, lock)).map((hit) => ({ ...strike, ...hit })),
  );
  const hit = hits.findLast(({ isHolder }) => isHolder) ?? hits.at(-1);
  if (!hit) return caveat(describeMiss(strikes.at(-1)!, lock, observer), false);
  const who = observer.nameOf(hit.session);
  const reason = hit.isHolder
    ? `${who} did not lose ${hit.lock} to "${hit.fault}"`
    : `"${hit.fault}" hit ${who} while it was only waiting for ${hit.lock}`;
  // A test that hits a waiter, or only breaks a connection, isn't meant to take the lock away.
  return caveat(reason, !hit.isHolder || !hit.lasts);
}

function describeMiss(
  { fault, sessions: [session] }: FaultStrike,
  lock: string,
  { nameOf }: TransactionObserver,
): string {
  return `"${fault}" came when ${session === undefined ? 'nobody held' : `${nameOf(session)} did not hold`} ${lock}`;
}

function endedEarly({ method, exposure }: LockClaim, losses: readonly HolderLoss[], run: Run): Caveat | undefined {
  const { observer, plan } = run;
  // A client that is cut off from ZooKeeper can still send requests.
  const blocked = method ? undefined : losses.find(({ session }) => isStillCutOff(session, run));
  if (blocked)
    return {
      text: `${observer.nameOf(blocked.session)} lost ${blocked.lock} and is still cut off, so a late write could not arrive. Let the fault end, and wait for the app to finish`,
    };
  const { session, lock, atMs, isFollowed } = losses[0]!;
  if (exposure.work() === 0 || isFollowed || isBack(session, observer) || plan.endMs() - atMs >= reactionMs)
    return undefined;
  return {
    text: `${observer.nameOf(session)} lost ${lock} only after all the work, just before the run ended. Make the fault earlier, or wait for the app to finish`,
  };
}

function isStillCutOff(session: string, { observer, plan }: Run): boolean {
  const blocks = ({ sessions }: FaultStrike): boolean =>
    sessions.length === 0 ? !isBack(session, observer) : sessions.includes(latestSession(session, observer));
  return plan.strikes.some((strike) => strike.isInEffect() && blocks(strike));
}

/** Whether its client has reached a server since the session expired. */
function isBack(session: string, observer: TransactionObserver): boolean {
  return observer.knowsOfExpiry(session) || latestSession(session, observer) !== session;
}

function latestSession(session: string, { sessions, nameOf }: TransactionObserver): string {
  return sessions().findLast((other) => nameOf(other) === nameOf(session)) ?? session;
}

/** On a shared ensemble, a check also holds if the app took the lock and had nothing to do. */
function noWork({ method, path, lock, exposure }: LockClaim): Caveat | undefined {
  if (exposure.work() > 0) return undefined;
  const work = method ? `sent ${method} ${path}` : `wrote ${path}`;
  return {
    text: `No holder of ${lock} ${work}, so the run doesn't show that the check sees the app's work`,
    isQuiet: true,
  };
}
