import { isServer } from '../../../simulator/scenario/faults.ts';
import { displayName, storeWords } from '../build/naming.ts';
import { counted } from '../../../text/count.ts';
import { capitalize, formatList } from '../../../text/sentence.ts';
import { formatDuration, formatTimeOfDay } from '../../../text/duration.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import { inPlural, isPlural } from '../parse/form.ts';
import type { ScriptEvent } from '../parse/events.ts';
import { formatTime } from '../parse/tokens.ts';
import type { Setup } from '../build/setup.ts';

/** Qualifies a “never” if the run hit its time limit: the event might have come later. */
export function upToTheEnd({ trace, endMs, instant }: RunView, until: string): string {
  const last = trace.records.at(-1);
  return last?.kind === 'end' && last.why === 'time' ? ` ${until} ${instant(endMs)}, where this run ends` : '';
}

/** An event as a sentence without its full stop, and its negation. */
export function describeEvent(event: ScriptEvent, setup: Setup): { does: string; never: string } {
  const { who, path, isAgain, isState, count } = event;
  const isBreaker = event.does === 'open' || event.does === 'close';
  const subject = isBreaker ? 'The breaker' : displayName(who, setup.naming);
  const name = count || (who === 'somebody' && !isBreaker) ? capitalize(who) : subject;
  const words = {
    hold: `has ${path !== undefined && (setup.permits === 1 || setup.paths!.length > 1) ? path : heldThing(setup)}`,
    write: describeWriting(setup),
    lead: 'leads',
    lose: setup.holds === 'election' ? 'loses the lead' : `loses ${heldThing(setup)}`,
    expire: 'loses the session',
    giveUp: 'gives up',
    letGo: `lets go of ${heldThing(setup)}`,
    done: 'is done',
    refuse: 'is refused',
    findable: 'is listed',
    missing: 'is missing',
    open: isState ? 'is open' : 'opens',
    close: isState ? 'is closed' : 'closes',
    charge: 'charges',
    succeed: 'succeeds',
    throttle: 'is throttled',
    wait: `waits longer than ${formatTime(event.longerThanMs ?? 0)}`,
    recover: 'recovers',
  }[event.does];
  const again = isAgain ? ' again' : '';
  const never = words.startsWith('is ') ? words.replace('is', 'is never') : `never ${words}`;
  const does = `${name} ${count && isPlural(who) ? inPlural(words) : words}${again}`;
  if (who === 'somebody') return { does, never: `Nobody ${words}${again}` };
  if (count) return { does, never: `It never happens that ${who}${does.slice(name.length)}` };
  return { does, never: `${name} ${never}${again}` };
}

/** What a client holds. */
export const heldThing = ({ permits }: Setup): string => (permits > 1 ? 'a permit' : 'the lock');

/** A name in the middle of a sentence: `Ana`, `the bank`. */
export function nameInSentence(who: string, { names, naming, spellings }: Setup): string {
  return names.includes(who) || isServer(who) ? naming.whoIs(who) : storeWords(who, { spellings }).phrase;
}

/** Lower-cases the first word of a sentence, unless it is a name. */
export function inSentence(sentence: string, { naming }: Setup): string {
  if (naming.startsWithName(sentence)) return sentence;
  return sentence.replace(/^(?:The|Somebody|Everybody|Nobody|At|No|It) /, (word) => word.toLowerCase());
}

export function formatInterval({ fromMs, toMs }: Interval, { endMs, instant }: RunView): string {
  if (fromMs === toMs) return `at ${instant(fromMs)}`;
  if (instant(fromMs) === instant(toMs)) return `for ${formatDuration(toMs - fromMs)} at ${instant(fromMs)}`;
  return `from ${instant(fromMs)} ${toMs > endMs ? 'on' : `to ${instant(toMs)}`}`;
}

/** `from 1 s to 2 s and from 5 s on`. Of many intervals, only the few around `nearMs` are named. */
export function formatIntervals(intervals: readonly Interval[], nearMs: number, run: RunView): string {
  const next = intervals.findLastIndex(({ fromMs }) => fromMs <= nearMs) + 1;
  const from = Math.max(0, Math.min(next - 2, intervals.length - 3));
  const named = intervals.slice(from, from + 3).map((interval) => formatInterval(interval, run));
  return formatList(intervals.length > 3 ? [...named, counted(intervals.length - 3, 'other times')] : named);
}

/** Formats a time that is compared with a limit, with more digits if the two would otherwise look equal. */
export function formatNearLimit(atMs: number, limitMs: number, { naming, clockMs, offsetMs }: Setup): string {
  const looksEqual = formatDuration(atMs) === formatDuration(limitMs) && atMs !== limitMs;
  if (!looksEqual || offsetMs !== undefined) return naming.instant(atMs);
  return clockMs === undefined ? `${Math.round(atMs) / 1000} s` : formatTimeOfDay(clockMs + atMs, 3);
}

/** Explains a delay that is only due to a late start, which the text may not mention: `, since Bo starts only at 1 s`. */
export function lateStart(
  { who }: ScriptEvent,
  atMs: number,
  limitMs: number,
  { names, starts, naming }: Setup,
): string {
  const [last] = (names.includes(who) ? [who] : names).toSorted((a, b) => starts[b]! - starts[a]!);
  const startMs = starts[last!] ?? 0;
  const isCause = atMs >= limitMs && startMs > 500 && startMs <= atMs && atMs - startMs < 300;
  return isCause ? `, since ${naming.whoIs(last!)} starts only at ${naming.instant(startMs)}` : '';
}

/** Whether the store has a proper name. Clients write the report, but they write to S3. */
export const isNamedStore = ({ written, spellings }: Setup): boolean =>
  spellings?.get(written?.name ?? '')?.hasArticle === false;

export const describeWriting = (setup: Setup): string =>
  setup.written ? `writes ${isNamedStore(setup) ? 'to ' : ''}${resourceName(setup)}` : 'writes';

/** `the report`, or a path as it is. Undefined if the text writes to nothing. */
export function resourceName(setup: Setup): string | undefined {
  return setup.written && storeWords(setup.written.name, setup).phrase;
}
