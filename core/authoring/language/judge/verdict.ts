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
import { formatInterval, heldThing } from './wording.ts';
import { coverageOf, type JudgedScript, type Untested } from './untested.ts';
import { combine, holdsUnless, notTested, summaryOf, type Verdict } from '../../../text/verdict.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Setup } from '../build/setup.ts';

/** The result of a text's run, in a sentence or two. */
export interface TextHeadline {
  /** Absent for an illustration, which claims nothing. */
  verdict?: Verdict;
  /** `lead` and `detail` together. */
  says: string;
  /** The answer to what was expected: `True.`, `Not quite.` */
  lead?: string;
  detail?: string;
  /** For a text without an expectation: one that would be true. */
  offer?: string;
}

interface Remark extends Pick<TextHeadline, 'says' | 'offer'> {
  isWell?: boolean;
}

const byLuck = 'Only by luck.';

/** With one of these gaps, the run isn't the one that the text describes. */
const wholeRunCodes: readonly Untested['code'][] = ['ambiguous-number', 'fault-hits-nothing', 'fault-never-comes'];

/** @returns a verdict for each `expect`, in order. After a fault that missed, none holds. */
export function expectationVerdicts(played: JudgedScript, coverage = coverageOf(played)): Verdict[] {
  const { untested, undecided, caveats } = coverage;
  return (played.judged ?? []).map(({ line, holds, says, hasWarning }): Verdict => {
    if (!holds && !undecided.includes(line)) return { status: 'broken', says, line };
    const gaps = untested.filter((gap) => gap.line === line || wholeRunCodes.includes(gap.code));
    const own = caveats.filter((caveat) => caveat.line === line && caveat.code === 'not-at-risk');
    const remarks = [...(hasWarning ? ['That is true only technically.'] : []), ...own.map((caveat) => caveat.says)];
    return holdsUnless(gaps, says, remarks);
  });
}

/** @returns undefined for a text with diagnostics. */
export function headlineOf(played: JudgedScript, coverage = coverageOf(played)): TextHeadline | undefined {
  const { judged, run, setup, injected = [], idle = [] } = played;
  if (!judged || !run || !setup) return undefined;
  const [gap, ...gaps] = coverage.untested;
  const [first, ...more] = expectationVerdicts(played, coverage);
  const verdict = first && combine([first, ...more]);
  // “Only by luck” and “Not quite” have said it already.
  const hasMargin = !judged.some(({ isClose }) => isClose);
  const close = () => (hasMargin ? (lostRace(injected, run, setup) ?? closeCall(injected, run, setup) ?? []) : []);
  if (verdict?.status === 'broken') {
    const { isClose } = judged.find(({ line, says }) => line === verdict.line && says === verdict.says)!;
    return { verdict, ...answer(isClose ? 'Not quite.' : 'Not true.', verdict.says, close()) };
  }
  // An illustration may have a fault that misses. But one whose fault never comes states an event that doesn't happen.
  if (gap && (verdict || idle.length > 0 || played.script.ambiguities))
    return { verdict: notTested(gap, ...gaps), ...untestedAnswer(gap) };
  if (gap && !worstCounted(run, setup)) return untestedAnswer(gap);
  const caveats = coverage.caveats.map(({ says }) => says);
  // The headline must not hide this, with or without an expectation.
  const warning = describeRivals(run, setup) ?? describeExcess(played.script, run, setup);
  if (!verdict) {
    const { says, offer } = remarkOn(run, setup, warning);
    const missing = gap ? `Not everything is tested. ${gap.says}` : [];
    return { says: [says, close(), missing, caveats].flat().join(' '), ...(offer !== undefined && { offer }) };
  }
  // Of several true expectations, prefer a lucky one, then one with a warning, then one that the figure can show.
  const shown =
    judged.find(({ isClose }) => isClose) ??
    judged.find(({ hasWarning }) => hasWarning) ??
    judged.find(({ atMs }) => atMs !== undefined) ??
    judged[0]!;
  const lead = shown.isClose ? byLuck : shown.hasWarning ? 'Only technically.' : 'True.';
  const hidden = lead === 'True.' && warning !== undefined ? [warning] : [];
  return {
    verdict: holdsUnless([], shown.says, [...hidden, ...(verdict.status === 'holds' ? verdict.caveats : [])]),
    ...answer(lead, shown.says, hidden, close(), caveats),
  };
}

/** The headline for the readers of a published figure. They haven't seen the expectation, so a true one gets no answer. */
export function plainHeadline({ verdict, says, lead, detail = says }: TextHeadline): string {
  if (verdict?.status !== 'holds') return says;
  return lead === byLuck ? `${detail} That is only luck.` : detail;
}

function answer(lead: string, ...sentences: (string | string[])[]): TextHeadline {
  const detail = sentences.flat().join(' ');
  return { says: `${lead} ${detail}`, lead, detail };
}

function untestedAnswer(gap: Untested): TextHeadline {
  const says = summaryOf(notTested(gap));
  return { says, lead: says.slice(0, -gap.says.length).trim(), detail: gap.says };
}

/** Whether everything is as expected and no harm is done, so that a search for faults makes sense. This takes long in a long run. */
export function goesWell(played: JudgedScript, coverage = coverageOf(played)): boolean {
  const { script, judged, run, setup } = played;
  if (!judged || !run || !setup || coverage.untested.length > 0) return false;
  const warning = describeRivals(run, setup) ?? describeExcess(script, run, setup);
  if (judged.length === 0) return remarkOn(run, setup, warning).isWell ?? false;
  const arePlain = judged.every(({ holds, isClose, hasWarning }) => holds && !isClose && !hasWarning);
  return arePlain && warning === undefined && !troubleIn(run, setup);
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
  const { names, served } = setup;
  if (served === undefined) return undefined;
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
  if (setup.holds !== 'lock' || setup.served) return undefined;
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
    return {
      says: `${run.capitalize(first.says)}.`,
      offer: `expect a ${counter.singular.replace('the lock', heldThing(setup))}`,
    };
  }
  return undefined;
}

/** @returns a participant that never gets the lock, or isn't registered at the end. */
export function emptyHanded(run: RunView, setup: Setup): Remark | undefined {
  const { names, holds } = setup;
  const neverHolds = (who: string) => timesOf({ who, does: 'hold' }, run, setup).length === 0;
  const without = holds === 'lock' && !setup.served && names.length <= 6 && names.find(neverHolds);
  if (without)
    return {
      says: `${run.nameOf(without)} never gets ${heldThing(setup)}.`,
      offer: `expect ${typedName(without, setup)} never holds ${heldThing(setup)}`,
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
