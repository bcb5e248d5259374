/** The service decides who holds a lock or leads. An answer that rests on that alone must not hide a client that acts otherwise. */
import { intersect, joinIntervals } from '../../../analysis/facts/intervals.ts';
import { beliefsOf, lapsesOf } from '../../../analysis/facts/beliefs.ts';
import { excessesOf } from '../../../analysis/facts/gate/account.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import type { Setup } from '../build/setup.ts';
import type { Assertion } from '../parse/script.ts';
import { atWork, falseBeliefs, holdersOf, momentMs, strayWrites, timesOf } from './event-times.ts';
import type { ExplainedCount } from './occurrences.ts';
import { formatInterval, nameInSentence } from './wording.ts';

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
  if (work) return warning(work.who, `works on without the lock ${formatInterval(work, run)}`);
  const stray = strayWrites(run, setup).find((write) => isMeant(write) && isIn([part], write.atMs));
  return stray && warning(stray.who, `writes without the lock at ${run.instant(stray.atMs)}`);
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
 * The service never has two holders of one lock, so `at most 1 holder` is about those who act as one: they believe that they
 * hold it, or work on without it.
 *
 * @returns undefined unless one of them does so while another client holds it.
 */
export function rivalsIn(part: Interval, run: RunView, setup: Setup): ExplainedCount | undefined {
  const { paths = [], holds, believer = holds, names } = setup;
  const all = holdersOf(run, setup);
  const beliefs = beliefsOf(run.trace, believer!);
  const working = holds === 'lock' ? workAfterLoss(run, setup) : [];
  const overlaps = names.flatMap((who) => {
    const isOwn = (period: { who: string }): boolean => period.who === who;
    const mistaken = intersect(joinIntervals(beliefs.filter(isOwn)), lapsesOf(run.trace, who, all));
    const acting = joinIntervals([...mistaken, ...working.filter(isOwn)].sort((a, b) => a.fromMs - b.fromMs));
    return (paths.length > 1 ? paths : [undefined]).flatMap((path) => {
      const holdings = holdersOf(run, setup, path);
      const firstMs = holdings.find(({ participant }) => participant === who)?.fromMs ?? Infinity;
      return holdings
        .filter(({ participant, fromMs }) => participant !== who && fromMs >= firstMs)
        .flatMap((other) =>
          intersect(intersect(acting, [other]), [part]).map((both) => ({ ...both, who, rival: other.participant })),
        );
    });
  });
  const [first] = overlaps
    .filter(({ fromMs, toMs }) => Math.min(toMs, run.endMs) - fromMs > momentMs)
    .sort((a, b) => a.fromMs - b.fromMs);
  if (!first) return undefined;
  const role = holds === 'election' ? 'leader' : 'holder';
  const says = `${run.nameOf(first.who)} and ${nameInSentence(first.rival, setup)} both act as ${role} ${formatInterval(first, run)}`;
  return { count: 2, says, atMs: first.fromMs };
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
