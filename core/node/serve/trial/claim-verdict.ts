/** Judges a run's checks. An unbroken check holds only if the run could have broken it, which takes a lost lock or real work. */
import { counted } from '../../../text/count.ts';
import { holdsUnless, type Gap, type Verdict } from '../../../text/verdict.ts';
import { formatCheck, type LockClaim } from './claim.ts';
import type { HolderLoss } from './exposure.ts';
import type { FaultPlan, FaultStrike } from './fault-plan.ts';
import { describeLoss } from './lock-turns.ts';
import { fitsPattern } from './path-pattern.ts';
import type { TransactionObserver } from './transaction-observer.ts';

interface Run {
  claims: readonly LockClaim[];
  observer: TransactionObserver;
  plan: FaultPlan;
}

export interface JudgedClaim {
  claim: LockClaim;
  verdict: Verdict;
  /** Why it is broken, without the check's own text. */
  whyBroken?: string;
  /** If it saw no work, the lock or path that nobody used. */
  unused?: string | undefined;
}

/** Why no holder lost a check's lock. */
interface Calm {
  /** A clause. */
  reason: string;
  /** Whether a fault was meant to take the lock away, and failed to. */
  hasMissed: boolean;
}

/** A run that ends sooner than this after a loss, with no sign of life from the app, gave it no time to go wrong. */
const reactionMs = 100;

/** A test's faults need to put only one of its checks at risk, since the others may be about other locks or other work. */
export function judgeClaims(run: Run): JudgedClaim[] {
  const alone = run.claims.map((claim) => judgeClaim(claim, run, false));
  const isAtRisk = alone.some(({ claim, verdict }) => verdict.status !== 'unknown' && lossesOf(claim, run).length > 0);
  return isAtRisk ? run.claims.map((claim) => judgeClaim(claim, run, true)) : alone;
}

function judgeClaim(claim: LockClaim, run: Run, isAnyAtRisk: boolean): JudgedClaim {
  const { whyBroken, gaps, caveats, unused } = claim.finding();
  if (whyBroken !== undefined)
    return { claim, whyBroken, verdict: { status: 'broken', says: `"${formatCheck(claim)}" is broken: ${whyBroken}` } };
  const losses = lossesOf(claim, run);
  const calm = losses.length === 0 ? whyCalm(claim, run) : undefined;
  const hasWork = claim.exposure.work() > 0;
  const idle = hasWork ? undefined : gapWithoutWork(claim, losses, calm, run, isAnyAtRisk);
  const missed = calm?.hasMissed && !isAnyAtRisk ? notAtRisk(claim, calm) : undefined;
  const lacking = idle ?? missed ?? endedEarly(claim, losses, run);
  const limits = [
    ...caveats,
    ...(calm ? [`The check was never at risk: ${calm.reason}.`] : []),
    ...(hasWork ? [] : [`${noWork(claim)}.`]),
  ];
  const verdict = holdsUnless(lacking ? [...gaps, lacking] : gaps, evidenceFor(claim, losses, run), limits);
  return { claim, verdict, unused: idle && unused };
}

function lossesOf({ exposure }: LockClaim, run: Run): HolderLoss[] {
  return exposure.losses.filter((loss) => !wasGone(loss, run));
}

function evidenceFor({ lock, method, exposure }: LockClaim, losses: readonly HolderLoss[], { observer }: Run): string {
  const work = `the check saw ${counted(exposure.work(), method ? 'requests' : 'writes')} while ${lock} was held`;
  const [first] = losses;
  if (!first) return work;
  const others = losses.length > 1 ? `, the first of ${losses.length} losses` : '';
  return `${observer.nameOf(first.session)} lost ${first.lock} (${describeLoss(first.session, observer)})${others}; ${work}`;
}

function noWork({ method, path, lock }: LockClaim): string {
  return `No holder of ${lock} ${method ? `sent ${method} ${path}` : `wrote ${path}`}`;
}

/**
 * The codes `no-client`, `lock-unused` and `not-exercised` mean that the run was about something else. A test's fixture
 * may excuse them, because one configuration gives its checks to many tests.
 *
 * @returns undefined if the app seems to have stopped because it lost the lock, which is just what it should do.
 */
function gapWithoutWork(
  claim: LockClaim,
  losses: readonly HolderLoss[],
  calm: Calm | undefined,
  { observer, plan }: Run,
  isAnyAtRisk: boolean,
): Gap | undefined {
  const says = `${noWork(claim)}.`;
  if (observer.sessions().length === 0)
    return {
      code: 'no-client',
      says: 'No client connected.',
      advice: "Start your app on the ensemble's connect string.",
    };
  const mismatch = claim.mismatch();
  if (mismatch && (mismatch.unused !== undefined || (losses.length > 0 && !isAnyAtRisk)))
    return {
      code: 'wrong-check',
      says: `${says} ${mismatch.evidence}.`,
      advice:
        mismatch.advice ??
        'Correct the check if it names the wrong path or lock. Otherwise, let a holder do that work during the test.',
    };
  const advice = 'Give the app work to do under the lock, and wait for it to finish.';
  const successor = losses.find((loss) => loss.successor !== undefined)?.successor;
  if (successor !== undefined && !isAnyAtRisk)
    return {
      code: 'no-work',
      says: `${noWork(claim)}, not even ${observer.nameOf(successor)}, which held it undisturbed. So the app had nothing to do that the fault could have made late.`,
      advice,
    };
  if (!calm) return successor === undefined ? undefined : { code: 'not-exercised', says, advice };
  if (!calm.hasMissed || isAnyAtRisk) return { code: 'not-exercised', says, advice };
  if (claim.exposure.wasHeld()) return notAtRisk(claim, calm);
  // An outage may be what kept the app from the lock, and a fault that hit another lock's holder isn't about this one.
  const isExplained = plan.strikes.some(({ lasts, contenders }) => lasts || contenders.length > 0);
  return { code: isExplained ? 'not-exercised' : 'lock-unused', says: `Nobody took ${claim.lock}.`, advice };
}

/** A client that exits without closing its session loses its lock too, but can no longer misuse it. */
function wasGone({ session }: HolderLoss, { observer, plan }: Run): boolean {
  const isCutOff = plan.strikes.some((strike) => strike.type !== 'expire' && reaches(strike, session));
  return observer.isAway(session) && !isCutOff && observer.successorsOf(session).every(observer.isAway);
}

function reaches({ sessions }: FaultStrike, session: string): boolean {
  return sessions.length === 0 || sessions.includes(session);
}

function notAtRisk({ lock }: LockClaim, { reason }: Calm): Gap {
  return {
    code: 'not-at-risk',
    says: `The check was never at risk: ${reason}.`,
    advice: `Make a holder lose the lock, as with "when somebody holds ${lock}: expire them". If the test isn't about a lost lock, leave the check out.`,
  };
}

function whyCalm({ lock, exposure }: LockClaim, { observer, plan: { strikes } }: Run): Calm {
  const [gone] = exposure.losses;
  if (gone)
    return {
      reason: `${observer.nameOf(gone.session)} had left before it lost ${gone.lock}`,
      hasMissed: strikes.length > 0,
    };
  if (strikes.length === 0) return { reason: `ZooKeeper had no fault, and no holder lost ${lock}`, hasMissed: false };
  const hits = strikes.flatMap((strike) =>
    strike.contenders.filter((contender) => fitsPattern(contender.lock, lock)).map((hit) => ({ ...strike, ...hit })),
  );
  const hit = hits.findLast(({ isHolder }) => isHolder) ?? hits.at(-1);
  if (!hit) return { reason: describeMiss(strikes.at(-1)!, lock, observer), hasMissed: true };
  const who = observer.nameOf(hit.session);
  const reason = hit.isHolder
    ? `${who} did not lose ${hit.lock} to "${hit.fault}"`
    : `"${hit.fault}" hit ${who} while it was only waiting for ${hit.lock}`;
  // A test that hits a waiter, or only breaks a connection, isn't meant to take the lock away.
  return { reason, hasMissed: hits.some(({ isHolder, lasts }) => isHolder && lasts) };
}

function describeMiss(
  { fault, sessions: [session] }: FaultStrike,
  lock: string,
  { nameOf }: TransactionObserver,
): string {
  return `"${fault}" came when ${session === undefined ? 'nobody held' : `${nameOf(session)} did not hold`} ${lock}`;
}

function endedEarly({ method, exposure }: LockClaim, losses: readonly HolderLoss[], run: Run): Gap | undefined {
  const { observer, plan } = run;
  // A client that is cut off from ZooKeeper can still send requests.
  const blocked = method ? undefined : losses.find(({ session }) => isStillCutOff(session, run));
  if (blocked)
    return {
      code: 'ended-early',
      says: `${observer.nameOf(blocked.session)} lost ${blocked.lock} and is still cut off, so a late write could not arrive.`,
      advice: 'Let the fault end, and wait for the app to finish.',
    };
  const [first] = losses;
  if (!first || first.isFollowed || isBack(first.session, observer) || plan.endMs() - first.atMs >= reactionMs)
    return undefined;
  const when = exposure.work() > 0 ? 'only after all the work, just' : 'just';
  return {
    code: 'ended-early',
    says: `${observer.nameOf(first.session)} lost ${first.lock} ${when} before the run ended.`,
    advice: 'Make the fault earlier, or wait for the app to finish.',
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
