/** What a recording of running programs proves. A claim is made only about machines that the programs use. */
import { counted, formatCount } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { capitalize, formatFirst, formatList } from '../../text/sentence.ts';
import { type Gap, holdsUnless, type Verdict } from '../../text/verdict.ts';
import type { CallTally, LockTally, Trace } from '../../trace/record.ts';
import { emptyTally, sumOfTallies } from '../../trace/recording/lock-tally.ts';
import { longestOf, worstOf } from '../facts/gate/account.ts';
import { type RecordingFacts, recordingOf } from '../facts/recording.ts';
import { gapsFor } from '../facts/recording/gaps.ts';
import { covers, type RecordedPeriod } from '../facts/recording/periods.ts';
import { permitOf, tellExcess, tellFalseBelief } from './gate-story.ts';
import { type JudgedLock, judgedLocksOf } from './judged-locks.ts';

export interface RecordingClaim {
  id: 'one-holder' | 'true-beliefs' | 'calls-succeed' | 'other-locks' | 'something-recorded';
  statement: string;
  verdict: Verdict;
}

type TalliedLock = JudgedLock & { tally: LockTally };

const mostNames = 3;
const mostStories = 5;

/** @param path judges only this lock, and no calls. */
export function claimsOfRecording(trace: Trace, path?: string): RecordingClaim[] {
  const locks = judgedLocksOf(trace).filter((lock) => path === undefined || lock.path === path);
  const tallied = locks.filter((lock): lock is TalliedLock => lock.tally !== undefined);
  const claims = [
    ...lockClaims(tallied, recordingOf(trace).isObserved),
    ...(path === undefined ? callClaims(trace) : []),
    ...otherLockClaims(locks.filter(({ tally }) => !tally)),
  ];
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

function lockClaims(locks: readonly TalliedLock[], isObserved: boolean): RecordingClaim[] {
  if (locks.length === 0) return [];
  const total = locks.reduce((sum, { tally }) => sumOfTallies(sum, tally), emptyTally);
  const statements = statementsAbout(locks);
  const claims: RecordingClaim[] = [
    { id: 'one-holder', statement: statements.oneHolder, verdict: oneHolder(locks, total) },
  ];
  if (isObserved || total.falseBeliefs > 0)
    claims.push({ id: 'true-beliefs', statement: statements.trueBeliefs, verdict: trueBeliefs(locks, total) });
  return claims;
}

function statementsAbout([first, second]: readonly JudgedLock[]): { oneHolder: string; trueBeliefs: string } {
  const lock = second ? undefined : first!.facts?.lock;
  if (!lock)
    return {
      oneHolder: 'no lock has more recorded holders at a time than it admits',
      trueBeliefs: 'no process believes that it holds a lock after its znode is gone',
    };
  const holds = `${lock.kind === 'election' ? 'leads' : 'holds'} ${permitOf(lock)}`;
  return {
    oneHolder:
      lock.permits > 1
        ? `at most ${lock.permits} recorded processes at a time believe that they hold ${permitOf(lock)}`
        : `at most one recorded process at a time believes that it ${holds}`,
    trueBeliefs: `no process believes that it ${holds} after its znode is gone`,
  };
}

/** @returns `/a and /b`, or `/a, /b, /c and other locks`. */
function namesOf(locks: readonly JudgedLock[]): string {
  const paths = locks.flatMap(({ path }) => path ?? []);
  const named = paths.slice(0, mostNames);
  const others = paths.length < locks.length ? 'other locks' : counted(paths.length - named.length, 'other locks');
  return formatList(named.length < locks.length ? [...named, others] : named);
}

/**
 * @param tell tells the worst failure in a lock's records, if they have one.
 * @returns undefined if no lock had a failure of this kind.
 */
function brokenBy(
  locks: readonly TalliedLock[],
  kind: 'overlaps' | 'falseBeliefs',
  tell: (facts: RecordingFacts) => string | undefined,
): Verdict | undefined {
  const what = kind === 'overlaps' ? 'overlaps' : 'false beliefs';
  const failed = locks.filter(({ tally }) => tally[kind] > 0);
  const stories = failed.flatMap((lock) => {
    const [story, count] = [lock.facts && tell(lock.facts), lock.tally[kind]];
    const where = locks.length > 1 ? ` at ${lock.path}` : '';
    const others = count > 1 ? ` The recording has ${formatCount(count)} such ${what}${where}.` : '';
    return story === undefined ? [] : { lock, says: story + others };
  });
  const told = stories.slice(0, mostStories);
  const rest = failed.filter((lock) => !told.some((story) => story.lock === lock));
  const count = rest.reduce((sum, { tally }) => sum + tally[kind], 0);
  const more =
    rest.length > 0
      ? [`${capitalize(namesOf(rest))} had ${counted(count, what)}${told.length > 0 ? ', too' : ''}.`]
      : [];
  return failed.length > 0
    ? { status: 'broken', says: [...told.map(({ says }) => says), ...more].join(' ') }
    : undefined;
}

function oneHolder(locks: readonly TalliedLock[], total: LockTally): Verdict {
  const broken = brokenBy(locks, 'overlaps', ({ account }) => {
    const excess = longestOf(account.excesses);
    return excess && tellExcess(account, excess);
  });
  if (broken) return broken;
  // One contested lock shows that the programs were put to the test, so a lock that nobody waited for is then only a caveat.
  const quiet = locks.filter(({ tally }) => !tally.isContested);
  const says = `No recorded process had to wait for another at ${namesOf(quiet)}, so nothing was at risk${total.isContested ? ' there' : ''}.`;
  const uncontested = {
    code: 'no-contention',
    says,
    advice: 'Record several processes that want the lock at the same time.',
  };
  const times = total.taken === 1 ? 'once' : total.taken === 2 ? 'twice' : `${formatCount(total.taken)} times`;
  const seen = `${capitalize(namesOf(locks))} ${locks.length > 1 ? 'were' : 'was'} taken ${times}, with no overlap.`;
  const codes = total.gaps.filter((code) => code !== 'recording-unobserved' && code !== 'znode-unseen');
  const gaps = [...gapsOf(codes), ...(total.isContested ? [] : [uncontested])];
  return holdsUnless(withKeptPart(gaps, seen), seen, [...(quiet.length > 0 ? [says] : []), ...untroubled(total)]);
}

function trueBeliefs(locks: readonly TalliedLock[], total: LockTally): Verdict {
  const broken = brokenBy(locks, 'falseBeliefs', (facts) => {
    const worst = worstOf(facts.account.falseBeliefs);
    if (!worst) return undefined;
    const when = ` The belief was false from ${formatDuration(worst.fromMs)} on.`;
    return tellFalseBelief(facts.account, worst) + causeOf(facts, worst.who, worst) + when;
  });
  if (broken) return broken;
  const noHolder = { code: 'no-holder', says: 'No recorded process held the lock.', advice: 'Record for longer.' };
  const gaps = [...gapsOf(total.gaps), ...(total.taken > 0 ? [] : [noHolder])];
  return holdsUnless(gaps, 'Every holder had its znode on the server.', untroubled(total));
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

function untroubled({ isTroubled }: LockTally): string[] {
  return isTroubled ? [] : ['No holder froze or lost its connection, so those faults weren’t tested.'];
}

/** An earlier release saved only one lock. Another may have had two holders, so such a recording as a whole must not pass. */
function otherLockClaims(unjudged: readonly JudgedLock[]): RecordingClaim[] {
  if (unjudged.length === 0) return [];
  const gap = {
    code: 'other-locks',
    says: `The programs also used ${namesOf(unjudged)}, of which the file has no records.`,
    advice: 'Record again with this version of zootrope watch, which judges every lock.',
  };
  return [{ id: 'other-locks', statement: 'the other locks work too', verdict: holdsUnless([gap], '') }];
}

function callClaims(trace: Trace): RecordingClaim[] {
  const facts = recordingOf(trace);
  const { judged } = trace.header.recording ?? {};
  const tally = judged?.calls ?? callTallyOf(facts);
  if (tally.begun === 0 && !facts.gaps.some(({ of }) => of === 'calls')) return [];
  const inRecords = gapsFor(facts.gaps, 'calls').map(({ why }) => why);
  const reasons = judged ? [...judged.unrecorded, ...inRecords.filter((why) => why !== 'trimmed')] : inRecords;
  const verdict = callsSucceed(tally, gapsOf(reasons.map((why) => `recording-${why}`)));
  return [{ id: 'calls-succeed', statement: 'no call fails for good', verdict }];
}

/** Before version 1.7, a recording's header didn't count its calls. */
function callTallyOf({ processes }: RecordingFacts): CallTally {
  const calls = processes.flatMap(({ name, calls: own }) => own.map((call) => ({ ...call, name })));
  const withOutcome = (...outcomes: unknown[]) => calls.filter(({ outcome }) => outcomes.includes(outcome));
  const [succeeded, failed] = [withOutcome('ok'), withOutcome('failed', 'timedOut', 'refused')];
  return {
    begun: calls.length,
    succeeded: succeeded.length,
    retried: succeeded.filter(({ tries }) => tries.some(({ outcome }) => outcome !== 'ok')).length,
    failed: failed.length,
    cancelled: withOutcome('cancelled').length,
    failedIn: [...new Set(failed.map(({ name }) => name))],
  };
}

function callsSucceed(
  { begun, succeeded, retried, failed, cancelled, failedIn }: CallTally,
  gaps: readonly Gap[],
): Verdict {
  if (failed > 0)
    return {
      status: 'broken',
      says: `${formatCount(failed)} of ${counted(begun, 'calls')} failed, in ${formatFirst(failedIn, mostNames)}.`,
    };
  const unended = { code: 'no-outcome', says: 'No call ran to its end.', advice: 'Record for longer.' };
  const open = begun - succeeded - cancelled;
  return holdsUnless(
    [...gaps, ...(succeeded > 0 ? [] : [unended])],
    `${counted(succeeded, 'calls')} succeeded${retried > 0 ? `, ${formatCount(retried)} of them after a failed try` : ''}.`,
    [
      retried === 0 && 'None of them had a failed try, so the handling of failures wasn’t tested.',
      cancelled > 0 && `The program cancelled ${counted(cancelled, 'calls')}.`,
      open > 0 && `The recording doesn’t show the end of ${counted(open, 'calls')}.`,
    ].filter((caveat) => caveat !== false),
  );
}

const gapsByCode: Readonly<Record<string, Omit<Gap, 'code'>>> = {
  'recording-trimmed': {
    says: 'Part of the history was left out to keep the recording small.',
    advice: 'Record with this version of zootrope watch, which judges that part first.',
  },
  'recording-dropped': {
    says: 'A process couldn’t write all its records.',
    advice: 'Record again, on a disk that keeps up.',
  },
  'recording-silent': {
    says: 'A process stopped writing its records.',
    advice: 'Record again, on a disk that keeps up.',
  },
  'recording-late': {
    says: 'A process’s records came too late to be judged.',
    advice: 'Record again, on a disk that keeps up.',
  },
  'recording-unobserved': {
    says: 'The server wasn’t observed all the time.',
    advice: 'Record again, while the server can be reached.',
  },
  'znode-unseen': {
    says: 'The observer didn’t see the znode of every holder.',
    advice: 'Check that --on names the ensemble that the program uses.',
  },
};

/** A later version may name a gap that this one doesn't know, which must not pass either. */
function gapsOf(codes: readonly string[]): Gap[] {
  const unknown = {
    says: 'The recording lacks some evidence.',
    advice: 'Check it with the version of Zootrope that wrote it.',
  };
  return [...new Set(codes)].map((code) => ({
    code,
    ...(Object.hasOwn(gapsByCode, code) ? gapsByCode[code]! : unknown),
  }));
}

/** If only what was trimmed without being judged is missing, what the rest shows is worth telling, although it isn't a pass. */
function withKeptPart(gaps: readonly Gap[], shows: string): readonly Gap[] {
  const [only, another] = gaps;
  return only?.code === 'recording-trimmed' && !another
    ? [{ ...only, says: `${only.says} In the part that was kept, ${shows}` }]
    : gaps;
}
