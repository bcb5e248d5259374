/** The service decides who holds a lock or leads. An answer that rests on that alone must not hide a client that acts otherwise. */
import { intersect, joinIntervals } from '../../../analysis/facts/intervals.ts';
import { beliefsOf, lapsesOf } from '../../../analysis/facts/beliefs.ts';
import { tellFalseBelief } from '../../../analysis/check/gate-story.ts';
import { byTime, excessesOf } from '../../../analysis/facts/gate/account.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import { formatFirst, formatList } from '../../../text/sentence.ts';
import type { Setup } from '../build/setup.ts';
import type { Assertion } from '../parse/script.ts';
import { atWork, falseBeliefs, holdersOf, momentMs, strayWrites, timesOf } from './event-times.ts';
import type { ExplainedCount } from './occurrences.ts';
import { formatInterval, heldThing, nameInSentence } from './wording.ts';

/** @returns a warning if the answer says that somebody doesn't hold or lead, who acts as if it did within `part`. */
export function splitBrain(
  claim: Assertion,
  holds: boolean,
  part: Interval,
  run: RunView,
  setup: Setup,
): string | undefined {
  if (!deniesHolding(claim, holds, setup)) return undefined;
  const named = 'event' in claim && setup.names.includes(claim.event.who) ? claim.event.who : undefined;
  const isMeant = ({ who }: { who: string }) => who === (named ?? who);
  const warning = (who: string, does: string) => `But ${nameInSentence(who, setup)} ${does}.`;
  const belief = falseBeliefs(run, setup, part).find(isMeant);
  const role = setup.holds === 'election' ? 'leader' : 'holder';
  if (belief)
    return `That is only the service’s view: ${nameInSentence(belief.who, setup)} is a false ${role} ${formatInterval(belief, run)}. To check for that, write “expect no false ${role}”.`;
  if (setup.holds !== 'lock' || setup.isGuarded === false) return undefined;
  const work = workAfterLoss(run, setup).find((period) => isMeant(period) && intersect([period], [part]).length > 0);
  if (work) return warning(work.who, `works on without ${heldThing(setup)} ${formatInterval(work, run)}`);
  const stray = strayWrites(run, setup).find((write) => isMeant(write) && isIn([part], write.atMs));
  return stray && warning(stray.who, `writes without ${heldThing(setup)} at ${run.instant(stray.atMs)}`);
}

/** @returns a sentence if two act as leader at once. */
export function describeRivals(run: RunView, setup: Setup): string | undefined {
  if (setup.holds !== 'election') return undefined;
  const overlap = excessesOf(beliefsOf(run.trace, setup.believer ?? 'election')).find(
    ({ fromMs, toMs }) => toMs - fromMs > momentMs,
  );
  const names = overlap?.beliefs.map(({ who }) => run.nameOf(who)).join(' and ');
  return overlap && run.capitalize(`${names} both act as leader ${formatInterval(overlap, run)}.`);
}

/**
 * The service never grants more permits than a lock has, so `at most 2 holders` is also about those who only act as a holder: they
 * believe that they hold a permit, or work on without one.
 *
 * @returns undefined unless one of them makes more than `most`.
 */
export function rivalsIn(most: number, part: Interval, run: RunView, setup: Setup): ExplainedCount | undefined {
  const { paths = [], holds, believer = holds, names } = setup;
  const all = holdersOf(run, setup);
  const beliefs = beliefsOf(run.trace, believer!);
  const working = holds === 'lock' ? workAfterLoss(run, setup) : [];
  const pretences = names.flatMap((who) => {
    const isOwn = (period: { who: string }): boolean => period.who === who;
    const mistaken = intersect(joinIntervals(beliefs.filter(isOwn)), lapsesOf(run.trace, who, all));
    const acting = joinIntervals([...mistaken, ...working.filter(isOwn)].sort(byStart));
    return acting.map((period) => ({ ...period, participant: who, isPretence: true }));
  });
  const excesses = (paths.length > 1 ? paths : [undefined]).flatMap((path) => {
    const holdings = holdersOf(run, setup, path);
    const former = pretences.filter(({ participant, fromMs }) =>
      holdings.some((holding) => holding.participant === participant && holding.fromMs <= fromMs),
    );
    const claims = [...former, ...holdings].flatMap((claim) =>
      intersect([claim], [part]).map((within) => byTime({ isPretence: false, ...claim, ...within })),
    );
    return excessesOf(claims.sort(byStart), Math.max(1, most));
  });
  const outlastsMoment = ({ fromMs, beliefs: claims }: (typeof excesses)[number]): boolean =>
    claims.some(({ isPretence, toMs }) => isPretence && Math.min(toMs, run.endMs) - fromMs > momentMs);
  const first = excesses.sort(byStart).find(outlastsMoment);
  if (!first) return undefined;
  const rivals = first.beliefs.toSorted((a, b) => Number(b.isPretence) - Number(a.isPretence));
  const named = rivals.map(({ participant }) => nameInSentence(participant, setup));
  const who = rivals.length > mostNamed ? formatFirst(named, mostNamed) : formatList(named);
  const story = storyOfPermit(rivals[0]!.participant, first.fromMs, run, setup);
  // The story has the whole length of the false belief.
  const when = story === undefined ? formatInterval(first, run) : `at ${run.instant(first.fromMs)}`;
  const says = `${who} ${rivals.length > 2 ? 'all' : 'both'} act as ${holds === 'election' ? 'leader' : 'holder'} ${when}`;
  return { count: rivals.length, says, atMs: first.fromMs, ...(story !== undefined && { remark: story }) };
}

const mostNamed = 6;

const byStart = (a: Interval, b: Interval): number => a.fromMs - b.fromMs || 0;

/**
 * Among the holders of a semaphore, the names alone don't say who is wrong.
 *
 * @returns the account of the participant's false belief at that time, if it has one.
 */
export function storyOfPermit(who: string, atMs: number, run: RunView, setup: Setup): string | undefined {
  const account = setup.account?.(run);
  const belief = account?.falseBeliefs.find((own) => own.who === who && isIn([own], atMs));
  if (!account || !belief) return undefined;
  const meanwhile = belief.meanwhile.map((name) => run.whoIs(name!));
  const toMs = Math.min(belief.toMs, run.endMs);
  return run.capitalize(tellFalseBelief(account, { ...belief, who: run.whoIs(who), meanwhile, toMs }));
}

/** A client may know that its lock is gone, while its program goes on. */
export function workAfterLoss(run: RunView, setup: Setup): (Interval & { who: string })[] {
  const holdings = holdersOf(run, setup);
  return setup.names.flatMap((who) => {
    const losses = timesOf({ who, does: 'lose' }, run, setup);
    const work = atWork(run, who).filter((period) => losses.some(({ fromMs }) => isIn([period], fromMs)));
    return intersect(work, lapsesOf(run.trace, who, holdings))
      .filter(({ fromMs, toMs }) => toMs - fromMs > momentMs)
      .map((period) => ({ who, ...period }));
  });
}

/** Whether an upper limit on holders is kept, or a lower one is missed. */
function deniesHolding(claim: Assertion, holds: boolean, { permits }: Setup): boolean {
  if ('counter' in claim && claim.counter.id === 'falseHolder') return holds && claim.most === 0;
  if ('counter' in claim)
    return claim.counter.id === 'holder' && (holds ? claim.most < Infinity : claim.least > permits);
  const { who, does, count } = claim.event;
  if (!('how' in claim) || (does !== 'hold' && does !== 'lead')) return false;
  if (claim.how === 'never' || who === 'nobody') return holds;
  if (!count) return !holds && claim.how === 'ever' && claim.bound !== undefined;
  return holds ? count.most < Infinity : count.least > permits && count.least < Infinity;
}
