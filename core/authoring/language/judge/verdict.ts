import { typedName } from '../parse/spellings.ts';
import { displayName } from '../build/naming.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import { holdersOf, timesOf, jobsDone } from './event-times.ts';
import { closeCall } from './close-call.ts';
import { describeExcess } from './excess-load.ts';
import { describeRivals, workAfterLoss } from './split-brain.ts';
import { harmsOf } from './harms.ts';
import { lostRace } from './lost-race.ts';
import { counters, lockHarms, type Counter } from '../parse/events.ts';
import { occurrences, tallyOf } from './occurrences.ts';
import { formatInterval } from './wording.ts';
import { coverageOf, type Coverage, type JudgedScript } from './untested.ts';
import type { Judgement } from './judge.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Setup } from '../build/setup.ts';

/** The result of a text's run, in one sentence. */
export interface Verdict {
  /** `open`: nothing was expected. `untested`: a fault hit nothing, or the run can't decide what was expected. */
  is: 'true' | 'untrue' | 'untested' | 'open';
  /** The answer that is true all the same, if an earlier release may have written it on a page. See `wasOverlooked`. */
  literally?: 'true' | 'open';
  /** The whole verdict: `lead` and `detail`, if it has them. */
  says: string;
  /** The answer to what was expected: `True.`, `Not quite.` */
  lead?: string;
  detail?: string;
  /** For a text without an expectation: one that would be true. */
  offer?: string;
  /** Everything is as expected and no harm is done, so a search for faults makes sense. */
  isWell?: boolean;
  /** It is true, but no all-clear: there is a split brain, a load that can't last, or a line that proves nothing. */
  hasWarning?: boolean;
}

type Remark = Pick<Verdict, 'says' | 'offer' | 'isWell'>;

function answer(is: Verdict['is'], lead: string, { says: detail }: Pick<Judgement, 'says'>): Verdict {
  return { is, says: `${lead} ${detail}`, lead, detail };
}

/** @returns undefined for a text with diagnostics. */
export function verdictOf(played: JudgedScript, coverage = coverageOf(played)): Verdict | undefined {
  const verdict = headlineOf(played, coverage);
  if (verdict?.is !== 'true' || played.judged!.some(({ isClose }) => isClose)) return verdict;
  const [run, setup] = [played.run!, played.setup!];
  const isWell = !verdict.hasWarning && !troubleIn(run, setup);
  const lacksEvidence = coverage.untested.length > 0 || coverage.caveats.some(({ code }) => code === 'not-at-risk');
  return { ...verdict, isWell, ...(lacksEvidence && { hasWarning: true }) };
}

/** The verdict's words. For a text that is true, this skips the search for other harm, which takes long in a long run. */
export function headlineOf(played: JudgedScript, coverage: Coverage): Verdict | undefined {
  const { judged, run, setup, injected = [] } = played;
  if (!judged || !run || !setup) return undefined;
  const verdict = plainVerdict(played, coverage, run, setup);
  // “Only by luck” and “Not quite” have said it already.
  const isPlain = verdict.is !== 'untested' && !judged.some(({ isClose }) => isClose);
  const close = isPlain ? (lostRace(injected, run, setup) ?? closeCall(injected, run, setup)) : undefined;
  const more = [close ?? [], qualificationsOf(verdict, coverage)].flat();
  const extended = (start: string) => [start, ...more].join(' ');
  const { says, detail } = verdict;
  return { ...verdict, says: extended(says), ...(detail !== undefined && { detail: extended(detail) }) };
}

/** A caption has only the verdict, so that must say what `check` warns of. */
function qualificationsOf({ is }: Verdict, { untested: [gap], caveats }: Coverage): string[] {
  if (is === 'untested' || is === 'untrue') return [];
  return [...(gap ? [`Not everything is tested. ${gap.says}`] : []), ...caveats.map(({ says }) => says)];
}

function plainVerdict({ script, judged = [] }: JudgedScript, coverage: Coverage, run: RunView, setup: Setup): Verdict {
  const { untested, undecided } = coverage;
  const wrong = judged.find(({ holds, line }) => !holds && !undecided.includes(line));
  if (wrong) return answer('untrue', wrong.isClose ? 'Not quite.' : 'Not true.', wrong);
  const [gap] = untested;
  const isDecided = () => (judged.length > 0 ? undecided.length === 0 : worstCounted(run, setup) !== undefined);
  if (gap && !isDecided()) {
    const passedBefore = untested.every(({ wasOverlooked }) => wasOverlooked) && judged.every(({ holds }) => holds);
    const literally = judged.length > 0 ? 'true' : 'open';
    return { ...answer('untested', 'Not tested.', gap), ...(passedBefore && { literally }) };
  }
  const lucky = judged.find(({ isClose }) => isClose);
  if (lucky) return answer('true', 'Only by luck.', lucky);
  // Of several true expectations, prefer one with a warning, then one that the figure can show.
  const shown =
    judged.find(({ hasWarning }) => hasWarning) ?? judged.find(({ atMs }) => atMs !== undefined) ?? judged[0];
  // The verdict must not hide this, with or without an expectation.
  const warning = describeRivals(run, setup) ?? describeExcess(script, run, setup);
  if (!shown) return { is: 'open', ...remarkOn(run, setup, warning) };
  if (shown.hasWarning) return { ...answer('true', 'Only technically.', shown), hasWarning: true };
  if (warning === undefined) return answer('true', 'True.', shown);
  return { ...answer('true', 'True.', { says: `${shown.says} ${warning}` }), hasWarning: true };
}

const unwanted: readonly Counter['id'][] = [...lockHarms, 'refusedCall', 'throttledCall'];

/** For a text without an expectation: the worst thing that happened, and an expectation that describes it. */
function remarkOn(run: RunView, setup: Setup, warning: string | undefined): Remark {
  const well = { isWell: true, says: 'Nothing goes wrong.', ...(setup.written && { offer: 'expect no late write' }) };
  const remark = troubleIn(run, setup) ?? lossIn(run, setup) ?? unfinished(run, setup);
  if (warning === undefined) return remark ?? well;
  return { ...remark, says: remark ? `${remark.says} ${warning}` : warning };
}

/** Harm, or a risk of it such as a false holder. */
function troubleIn(run: RunView, setup: Setup): Remark | undefined {
  const remark = failures(run, setup) ?? worstCounted(run, setup) ?? emptyHanded(run, setup);
  const [harm] = remark ? [] : harmsOf(run, setup);
  return harm ? { says: run.capitalize(harm.text) } : remark;
}

/** Calls and payments that failed for their caller. */
function failures(run: RunView, setup: Setup): Remark | undefined {
  const { names, holds, served } = setup;
  if (holds !== undefined || served === undefined) return undefined;
  const calls = tallyOf('failedCall', run, setup)!;
  if (calls.count > 0) {
    const isRefused = occurrences({ id: 'refusedCall' }, run, setup).length > 0;
    return { says: `${run.capitalize(calls.says)}.`, offer: `expect a ${isRefused ? 'refused' : 'failed'} call` };
  }
  const [who = ''] = names;
  const [failed] = timesOf({ who, does: 'giveUp' }, run, setup);
  const charges = occurrences({ id: 'charge' }, run, setup);
  if (!failed || charges.length > 1) return undefined;
  const charged = charges[0] ? `, and is charged at ${run.instant(charges[0].atMs)}` : ', and isn’t charged';
  const though = served === 'service' ? '' : charged;
  return {
    says: `${displayName(who, setup.naming)} gives up at ${run.instant(failed.fromMs)}${though}.`,
    offer: `expect ${typedName(who, setup)} gives up`,
  };
}

/** A participant lost the lock or the lead without releasing it, and who has it afterwards. */
function lossIn(run: RunView, setup: Setup): Remark | undefined {
  const { holds, permits } = setup;
  if (holds === 'registrar') return absence(run, setup);
  if (holds === undefined) return undefined;
  if (permits > 1) {
    const [work] = workAfterLoss(run, setup);
    return work && { says: `${run.nameOf(work.who)} works on without a permit ${formatInterval(work, run)}.` };
  }
  const [first] = timesOf({ who: 'somebody', does: 'lose' }, run, setup);
  if (!first) return undefined;
  const next = holdersOf(run, setup).find(({ fromMs }) => fromMs >= first.fromMs);
  const [what, has] = holds === 'election' ? ['the lead', 'leads'] : ['the lock', 'has it'];
  const then = next
    ? `${run.nameOf(next.participant)} ${has} ${formatInterval(next, run)}`
    : `nobody ${has} after that`;
  const offer =
    next && holds === 'election'
      ? `${typedName(next.participant, setup)} leads`
      : `${typedName(first.who!, setup)} loses the lock`;
  return {
    says: `${run.nameOf(first.who!)} loses ${what} at ${run.instant(first.fromMs)}, and ${then}.`,
    offer: `expect ${offer}`,
  };
}

/** A participant that got the lock but didn't finish its work. */
function unfinished(run: RunView, setup: Setup): Remark | undefined {
  if (setup.holds !== 'lock') return undefined;
  const jobs = jobsDone(run, setup);
  const who = setup.names.find((name) => !jobs.some((job) => job.who === name));
  if (who === undefined) return undefined;
  const count = jobs.length === 1 ? 'once' : `${jobs.length} times`;
  const offer = jobs.length > 0 ? `expect the job runs ${count}` : undefined;
  return { says: `${run.nameOf(who)} doesn’t come to the end of the work.`, offer };
}

/** @returns the worst of these counters that occurs, in a sentence, and the expectation that describes it. */
export function worstCounted(run: RunView, setup: Setup, ids: readonly Counter['id'][] = unwanted): Remark | undefined {
  for (const counter of counters) {
    const isMeant = ids.includes(counter.id) && appliesTo(counter.id, setup);
    if (!isMeant && counter.id !== 'charge') continue;
    const all = occurrences(counter, run, setup);
    const [first, second] = all;
    if (counter.id === 'charge' && second)
      return { says: `The same order is paid ${all.length} times.`, offer: `expect ${all.length} ${counter.plural}` };
    if (!first || !isMeant) continue;
    return { says: `${run.capitalize(first.says)}.`, offer: `expect a ${counter.singular}` };
  }
  return undefined;
}

/** @returns a participant that never gets the lock, or isn't registered at the end. */
export function emptyHanded(run: RunView, setup: Setup): Remark | undefined {
  const { names, holds } = setup;
  const neverHolds = (who: string) => timesOf({ who, does: 'hold' }, run, setup).length === 0;
  const without = holds === 'lock' && names.length <= 6 && names.find(neverHolds);
  if (without)
    return {
      says: `${run.nameOf(without)} never gets the lock.`,
      offer: `expect ${typedName(without, setup)} never holds the lock`,
    };
  return holds === 'registrar' ? absence(run, setup, ({ toMs }) => toMs === Infinity) : undefined;
}

/** A participant whose registry entry went missing. */
function absence(run: RunView, setup: Setup, counts: (gap: Interval) => boolean = () => true) {
  const gaps = setup.names.flatMap((who) =>
    timesOf({ who, does: 'missing' }, run, setup).map((gap) => ({ who, ...gap })),
  );
  const missing = gaps.find(counts);
  if (!missing) return undefined;
  const { who, fromMs, toMs } = missing;
  const [until, end] = toMs === Infinity ? ['on', ' at the end'] : [`to ${run.instant(toMs)}`, ''];
  return {
    says: `${run.nameOf(who)} is missing from ${run.instant(fromMs)} ${until}.`,
    offer: `expect ${typedName(who, setup)} is missing${end}`,
  };
}

/** Whether a harm applies to this kind of run: a service with a missing entry, for example, isn't a false holder. */
function appliesTo(id: Counter['id'], { isGuarded, holds }: Setup): boolean {
  if (id === 'falseHolder') return holds === 'lock';
  if (id === 'falseLeader') return holds === 'election';
  return isGuarded !== false || !id.endsWith('Write');
}
