/** What a recording shows of one lock. `check` asks this of a file, and `watch` of each period of a run before it is trimmed. */
import type { LockFindings, LockJudge } from '../../trace/recording/lock-tally.ts';
import { culpritsOf, type GateBelief } from '../facts/gate/account.ts';
import { type RecordingFacts, recordingOf } from '../facts/recording.ts';
import { covers, type RecordedPeriod } from '../facts/recording/periods.ts';
import type { BeliefPeriod } from '../facts/recording/process.ts';
import type { Interval } from '../facts/steps.ts';

export const judgeLock: LockJudge = (trace, period) => findingsOf(recordingOf(trace), period);

const idOf = ({ who, key }: GateBelief): string => `${who} ${key}`;

/** @param period its start isn't part of it. Whatever is counted belongs to the period in which it begins. */
export function findingsOf(
  facts: RecordingFacts,
  period: Interval = { fromMs: -Infinity, toMs: Infinity },
): LockFindings {
  const beginsIn = ({ fromMs }: Interval): boolean => period.fromMs < fromMs && fromMs <= period.toMs;
  const reachesIn = ({ fromMs, toMs }: Interval): boolean => period.fromMs < toMs && fromMs < period.toMs;
  const { account, processes } = facts;
  const beliefs = processes.flatMap((process) => process.beliefs);
  const held = beliefs.filter(({ state }) => state === 'holding');
  const falseBeliefs = account.falseBeliefs.filter(({ fromMs }) => fromMs <= period.toMs);
  const excesses = account.excesses.filter(({ fromMs }) => fromMs <= period.toMs);
  // The one ahead may have been a client that isn't recorded, so another recorded lock must have been in the line, too.
  const inLine = outlastingDeaths(facts);
  const gaps = facts.gaps.flatMap((gap) => (gap.of !== 'calls' && reachesIn(gap) ? `recording-${gap.why}` : []));
  const seen = new Set(facts.znodes.map(({ path }) => path));
  if (
    facts.isObserved &&
    facts.gaps.every(({ of }) => of === 'calls') &&
    held.some((own) => beginsIn(own) && !seen.has(own.znode ?? ''))
  )
    gaps.push('znode-unseen');
  return {
    tally: {
      taken: held.filter((own) => beginsIn(own) && !own.entry?.from?.startsWith('doubtful')).length,
      isContested: beliefs.some(
        (wait) => wait.isBehind && inLine.some((own) => own.address !== wait.address && covers(own, wait.fromSeq)),
      ),
      isTroubled: isTroubled(facts),
      falseBeliefs: falseBeliefs.length,
      overlaps: excesses.filter(beginsIn).length,
      gaps: [...new Set(gaps)],
    },
    failures: [
      ...falseBeliefs.map((belief) => ({
        ...timesOf(belief),
        id: idOf(belief),
        isFalseBelief: true,
        isOverLimit: belief.isOverLimit,
      })),
      ...excesses.map((excess) => {
        const id = idOf(culpritsOf(account, excess)[0] ?? excess.beliefs[0]!);
        return { ...timesOf(excess), id, isFalseBelief: false, isOverLimit: true };
      }),
    ],
  };
}

function timesOf({ fromMs, toMs }: RecordedPeriod): Interval {
  return { fromMs, toMs };
}

/** @returns the times at which a lock has a place in the line. A dead process keeps its place until its session expires. */
function outlastingDeaths({ processes }: RecordingFacts): BeliefPeriod[] {
  return processes.flatMap(({ beliefs, absences }) =>
    beliefs
      .filter(({ state }) => state === 'holding' || state === 'waiting' || state === 'doubting')
      .map((own) => ({ ...own, toSeq: absences.find(({ fromSeq }) => fromSeq === own.toSeq)?.toSeq ?? own.toSeq })),
  );
}

function isTroubled({ processes, expiries }: RecordingFacts): boolean {
  const isHit = processes.some(({ freezes, beliefs }) =>
    beliefs.some(
      (belief) =>
        belief.state === 'doubting' ||
        (belief.state === 'holding' && freezes.some(({ fromSeq }) => covers(belief, fromSeq))),
    ),
  );
  return isHit || expiries.length > 0;
}
