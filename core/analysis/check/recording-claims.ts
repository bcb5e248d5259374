/** What a recording of running programs proves. A claim is made only about machines that the programs use. */
import { counted, formatCount } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatFirst } from '../../text/sentence.ts';
import { type Gap, holdsUnless, type Verdict } from '../../text/verdict.ts';
import { longestOf, worstOf } from '../facts/gate/account.ts';
import type { RecordingFacts } from '../facts/recording.ts';
import type { GapPeriod } from '../facts/recording/gaps.ts';
import { covers, type RecordedPeriod } from '../facts/recording/periods.ts';
import type { BeliefPeriod } from '../facts/recording/process.ts';
import { permitOf, tellExcess, tellFalseBelief } from './gate-story.ts';

export interface RecordingClaim {
  id: 'one-holder' | 'true-beliefs' | 'calls-succeed' | 'other-locks' | 'something-recorded';
  statement: string;
  verdict: Verdict;
}

export function claimsOfRecording(facts: RecordingFacts): RecordingClaim[] {
  const { lock, isObserved, processes } = facts;
  const claims: RecordingClaim[] = [];
  if (lock) {
    const { permits, kind } = lock;
    const holds = `${kind === 'election' ? 'leads' : 'holds'} ${permitOf(lock)}`;
    const statement =
      permits > 1
        ? `at most ${permits} recorded processes at a time believe that they hold ${permitOf(lock)}`
        : `at most one recorded process at a time believes that it ${holds}`;
    claims.push({ id: 'one-holder', statement, verdict: oneHolder(facts) });
    if (isObserved || facts.account.falseBeliefs.length > 0)
      claims.push({
        id: 'true-beliefs',
        statement: `no process believes that it ${holds} after its znode is gone`,
        verdict: trueBeliefs(facts),
      });
  }
  if (processes.some(({ calls }) => calls.length > 0) || facts.gaps.some(({ of }) => of === 'calls'))
    claims.push({ id: 'calls-succeed', statement: 'no call fails for good', verdict: callsSucceed(facts) });
  if (claims.length > 0) return claims;
  const gap = {
    code: 'nothing-recorded',
    says: 'The recording has no lock and no call.',
    advice: 'Record the program while it uses a lock, a retry or a breaker.',
  };
  return [
    { id: 'something-recorded', statement: 'the program’s locks and calls work', verdict: holdsUnless([gap], '') },
  ];
}

function othersOf({ length }: readonly unknown[], what: string): string {
  return length > 1 ? ` The recording has ${formatCount(length)} such ${what}.` : '';
}

function oneHolder(facts: RecordingFacts): Verdict {
  const { account, processes, lock } = facts;
  const excess = longestOf(account.excesses);
  if (excess) return { status: 'broken', says: tellExcess(account, excess) + othersOf(account.excesses, 'overlaps') };
  const beliefs = processes.flatMap((process) => process.beliefs);
  const held = beliefs.filter(({ state }) => state === 'holding');
  // The one ahead may have been a client that isn't recorded, so another recorded lock must have been in the line, too.
  const inLine = outlastingDeaths(facts);
  const isContested = beliefs.some(
    (wait) => wait.isBehind && inLine.some((own) => own.address !== wait.address && covers(own, wait.fromSeq)),
  );
  const uncontested = {
    code: 'no-contention',
    says: `No recorded process had to wait for another at ${lock!.path}, so nothing was at risk.`,
    advice: 'Record several processes that want the lock at the same time.',
  };
  const seen = `${lock!.path} was taken ${timesOf(held)}, with no overlap.`;
  const gaps = [...missing(facts.gaps, 'lock', 'all'), ...(isContested ? [] : [uncontested])];
  return holdsUnless(withKeptPart(gaps, seen), seen, untroubled(facts, held));
}

/** @returns the times at which a lock has a place in the line. A dead process keeps its place until its session expires. */
function outlastingDeaths({ processes }: RecordingFacts): BeliefPeriod[] {
  return processes.flatMap(({ beliefs, absences }) =>
    beliefs
      .filter(({ state }) => state === 'holding' || state === 'waiting' || state === 'doubting')
      .map((own) => ({ ...own, toSeq: absences.find(({ fromSeq }) => fromSeq === own.toSeq)?.toSeq ?? own.toSeq })),
  );
}

function trueBeliefs(facts: RecordingFacts): Verdict {
  const { account } = facts;
  const worst = worstOf(account.falseBeliefs);
  if (worst) {
    const when = ` The belief was false from ${formatDuration(worst.fromMs)} on.`;
    const rest = causeOf(facts, worst.who, worst) + when + othersOf(account.falseBeliefs, 'false beliefs');
    return { status: 'broken', says: tellFalseBelief(account, worst) + rest };
  }
  const held = facts.processes.flatMap(({ beliefs }) => beliefs.filter(({ state }) => state === 'holding'));
  const seen = new Set(facts.znodes.map(({ path }) => path));
  const gaps = missing(facts.gaps, 'lock', 'server', 'all');
  if (held.length === 0)
    gaps.push({ code: 'no-holder', says: 'No recorded process held the lock.', advice: 'Record for longer.' });
  else if (gaps.length === 0 && held.some(({ znode }) => !seen.has(znode ?? '')))
    gaps.push({
      code: 'znode-unseen',
      says: 'The observer didn’t see the znode of every holder.',
      advice: 'Check that --on names the ensemble that the program uses.',
    });
  const isComplete = held.every(({ znode }) => seen.has(znode ?? ''));
  const told = isComplete ? withKeptPart(gaps, 'every holder had its znode on the server.') : gaps;
  return holdsUnless(told, 'Every holder had its znode on the server.', untroubled(facts, held));
}

function callsSucceed({ processes, gaps }: RecordingFacts): Verdict {
  const calls = processes.flatMap(({ name, calls: own }) => own.map((call) => ({ ...call, name })));
  const withOutcome = (...outcomes: unknown[]) => calls.filter(({ outcome }) => outcomes.includes(outcome));
  const failed = withOutcome('failed', 'timedOut', 'refused');
  if (failed.length > 0) {
    const names = formatFirst([...new Set(failed.map(({ name }) => name))], 3);
    return {
      status: 'broken',
      says: `${formatCount(failed.length)} of ${counted(calls.length, 'calls')} failed, in ${names}.`,
    };
  }
  const succeeded = withOutcome('ok');
  const retried = succeeded.filter(({ tries }) => tries.some(({ outcome }) => outcome !== 'ok')).length;
  const unended = { code: 'no-outcome', says: 'No call ran to its end.', advice: 'Record for longer.' };
  const [cancelled, open] = [withOutcome('cancelled').length, withOutcome(undefined).length];
  return holdsUnless(
    [...missing(gaps, 'calls', 'all'), ...(succeeded.length > 0 ? [] : [unended])],
    `${counted(succeeded.length, 'calls')} succeeded${retried > 0 ? `, ${formatCount(retried)} of them after a failed try` : ''}.`,
    [
      retried === 0 && 'None of them had a failed try, so the handling of failures wasn’t tested.',
      cancelled > 0 && `The program cancelled ${counted(cancelled, 'calls')}.`,
      open > 0 && `The recording doesn’t show the end of ${counted(open, 'calls')}.`,
    ].filter((caveat) => caveat !== false),
  );
}

function timesOf(held: readonly BeliefPeriod[]): string {
  const { length } = held.filter(({ entry }) => !entry?.from?.startsWith('doubtful'));
  return length === 1 ? 'once' : length === 2 ? 'twice' : `${formatCount(length)} times`;
}

/** @returns what had befallen a process when its belief went wrong, as a sentence with a leading space. */
function causeOf({ processes, expiries }: RecordingFacts, who: string, { fromSeq }: RecordedPeriod): string {
  const { freezes, beliefs } = processes.find(({ name }) => name === who)!;
  const sinceSeq = beliefs.findLast((belief) => belief.state === 'holding' && covers(belief, fromSeq))?.fromSeq ?? 0;
  const isFrozen = freezes.some((freeze) => covers(freeze, fromSeq));
  const hasExpired = expiries.some((expiry) => expiry.who === who && expiry.seq > sinceSeq && expiry.seq <= fromSeq);
  if (isFrozen) return ` ${who} was frozen${hasExpired ? ', and its session had expired' : ''}.`;
  return hasExpired ? ` ${who}’s session had expired.` : '';
}

function untroubled({ processes, expiries }: RecordingFacts, held: readonly RecordedPeriod[]): string[] {
  const isHit = processes.some(({ freezes, beliefs }) =>
    beliefs.some(
      (belief) =>
        belief.state === 'doubting' ||
        (held.includes(belief) && freezes.some(({ fromSeq }) => covers(belief, fromSeq))),
    ),
  );
  return isHit || expiries.length > 0
    ? []
    : ['No holder froze or lost its connection, so those faults weren’t tested.'];
}

const gapReasons: Readonly<Record<GapPeriod['why'], Omit<Gap, 'code'>>> = {
  trimmed: {
    says: 'Part of the history was left out to keep the recording small.',
    advice: 'Record a shorter run.',
  },
  dropped: { says: 'A process couldn’t write all its records.', advice: 'Record again, on a disk that keeps up.' },
  silent: { says: 'A process stopped writing its records.', advice: 'Record again, on a disk that keeps up.' },
  unobserved: {
    says: 'The server wasn’t observed all the time.',
    advice: 'Record again, while the server can be reached.',
  },
};

/** A long run is always trimmed. If nothing else is missing, what the rest shows is worth telling, although it isn't a pass. */
function withKeptPart(gaps: readonly Gap[], shows: string): readonly Gap[] {
  const [only, another] = gaps;
  return only?.code === 'recording-trimmed' && !another
    ? [{ ...only, says: `${only.says} In the part that was kept, ${shows}` }]
    : gaps;
}

function missing(gaps: readonly GapPeriod[], ...parts: GapPeriod['of'][]): Gap[] {
  const reasons = new Set(gaps.filter(({ of }) => parts.includes(of)).map(({ why }) => why));
  return [...reasons].map((why) => ({ code: `recording-${why}`, ...gapReasons[why] }));
}
