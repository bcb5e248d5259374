import { capitalize, formatList } from '../../text/sentence.ts';
import type { RunView } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import { holdersOf, timesOf, writesOf } from './happened.ts';
import type { ScriptEvent, Counter } from '../parse/events.ts';
import { insteadOf, nearly, occurrences, whole, whoWrote } from './occurrences.ts';
import { clock, lateStart, clockBeside, saying, stretch, upToTheEnd } from './wording.ts';
import { called, type Setup } from '../build/setup.ts';
import { tallyOf } from './counters.ts';
import type { Bound, Assertion, Expectation } from '../parse/script.ts';

/** Whether what was expected is so, and one sentence that says why. */
export interface Judgement {
  holds: boolean;
  says: string;
  atMs?: number;
  /** It is so by luck alone, or all but happened. */
  isClose?: boolean;
}

export function judge({ claim }: Pick<Expectation, 'claim'>, run: RunView, setup: Setup): Judgement {
  const { says, ...judgement } = judgementOf(claim, run, setup);
  return { ...judgement, says: capitalize(says) };
}

function judgementOf(claim: Assertion, run: RunView, setup: Setup): Judgement {
  const { bound } = claim;
  if ('how' in claim && (claim.how === 'ever' || bound?.is === 'at')) {
    const judged = bound ? inTime(claim.event, bound, run, setup) : ever(claim.event, run, setup);
    return claim.how === 'never' ? { ...judged, holds: !judged.holds } : judged;
  }
  const part = partOf(bound, run, setup);
  if (!part) return { holds: false, says: neverSaid((bound!.than as { after: ScriptEvent }).after, run, setup) };
  if ('counter' in claim) return counted(claim, part, run, setup);
  if ('least' in claim) return often(claim, part, run, setup);
  return claim.how === 'never' ? never(claim.event, part, run, setup) : always(claim, part, run, setup);
}

/** @returns undefined if what it is measured by never happens. */
function partOf(bound: Bound | undefined, run: RunView, setup: Setup): Interval | undefined {
  if (!bound) return whole;
  const limitMs = limitOf(bound, run, setup);
  if (limitMs === undefined) return undefined;
  // An author who was told “at 22 s” may write just that.
  if (bound.is === 'at') return { fromMs: limitMs - 500, toMs: limitMs + 500 };
  return { fromMs: bound.is === 'before' ? 0 : limitMs, toMs: bound.is === 'after' ? Infinity : limitMs };
}

function limitOf({ than }: Bound, run: RunView, setup: Setup): number | undefined {
  return 'atMs' in than ? Math.min(than.atMs, run.endMs) : timesOf(than.after, run, setup)[0]?.fromMs;
}

const isIn = (part: Interval) => (interval: Interval) =>
  interval.fromMs < part.toMs && (interval.toMs > part.fromMs || interval.fromMs >= part.fromMs);

function neverSaid(event: ScriptEvent, run: RunView, setup: Setup): string {
  // Of several, one who doesn't says more.
  const one = event.count ? setup.names.find((who) => timesOf(alone(event, who), run, setup).length === 0) : undefined;
  return `${saying(one === undefined ? event : alone(event, one), setup).never}${upToTheEnd(run)}.`;
}

const alone = ({ count: _, ...event }: ScriptEvent, who: string): ScriptEvent => ({ ...event, who });

function ever(event: ScriptEvent, run: RunView, setup: Setup): Judgement {
  const [first] = timesOf(event, run, setup);
  if (!first) return { holds: false, says: neverSaid(event, run, setup) };
  const { does } = saying(whose(event, first), setup);
  // How long something is missing says more than when that begins.
  const isLong = event.isState && ['missing', 'findable', 'open'].includes(event.does);
  return {
    holds: true,
    says: `${does} ${isLong ? stretch(first, run) : `at ${clock(first.fromMs)}`}.`,
    atMs: first.fromMs,
  };
}

/** Of somebody, who it was. */
const whose = (event: ScriptEvent, { who }: { who?: string }): ScriptEvent =>
  event.who === 'somebody' && who !== undefined ? { ...event, who } : event;

function never(event: ScriptEvent, part: Interval, run: RunView, setup: Setup): Judgement {
  const times = timesOf(event, run, setup);
  const had = event.does === 'close' ? 'open' : event.does === 'lose' ? 'hold' : undefined;
  // Who never opens has nothing to close, and who never has the lock can't lose it.
  if (had && times.length === 0 && timesOf({ who: event.who, does: had }, run, setup).length === 0)
    return { holds: false, says: neverSaid({ who: event.who, does: had }, run, setup) };
  const found = times.find(isIn(part));
  const told = found ?? times.at(part.fromMs > 0 ? -1 : 0);
  if (!told) return { holds: true, says: neverSaid(event, run, setup) };
  const { does } = saying(whose(event, told), setup);
  const isLong = part.fromMs > 0 && event.isState;
  return {
    holds: !found,
    says: `${does} ${isLong ? stretch(told, run) : `at ${clock(told.fromMs)}`}.`,
    atMs: told.fromMs,
  };
}

/** From the first time on, unless said. */
function always(
  { event, bound }: Extract<Assertion, { event: ScriptEvent }>,
  part: Interval,
  run: RunView,
  setup: Setup,
): Judgement {
  const times = joined(timesOf(event, run, setup));
  const [first] = times;
  if (!first) return { holds: false, says: neverSaid(event, run, setup) };
  const fromMs = bound?.is === 'after' ? part.fromMs : first.fromMs;
  const toMs = Math.min(part.toMs, run.endMs);
  const holds = times.some((time) => time.fromMs <= fromMs && time.toMs >= toMs);
  const { does } = saying(event, setup);
  return { holds, says: `${does} ${formatList(times.map((time) => stretch(time, run)))}.`, atMs: fromMs };
}

/** One takes over from another, which takes a moment. */
function joined(times: readonly Interval[]): Interval[] {
  const all: Interval[] = [];
  for (const time of times) {
    const last = all.at(-1);
    if (last && time.fromMs - last.toMs <= momentMs) last.toMs = Math.max(last.toMs, time.toMs);
    else all.push({ ...time });
  }
  return all;
}

const momentMs = 100;

function often(
  { event, least, most }: { event: ScriptEvent; least: number; most: number },
  part: Interval,
  run: RunView,
  setup: Setup,
): Judgement {
  const times = timesOf(event, run, setup).filter(isIn(part));
  const [first] = times;
  const holds = times.length >= least && times.length <= most;
  if (!first) return { holds, says: neverSaid(event, run, setup) };
  const all = times.slice(0, 3).map(({ fromMs }) => clock(fromMs));
  const more = times.length > 3 ? ` and ${times.length - 3} times more` : '';
  return { holds, says: `${saying(event, setup).does} at ${formatList(all)}${more}.`, atMs: first.fromMs };
}

/** Before or after a time or something else, or at a time. */
function inTime(event: ScriptEvent, bound: Bound, run: RunView, setup: Setup): Judgement {
  const { is, than } = bound;
  const times = timesOf(event, run, setup);
  const words = saying(whose(event, times[0] ?? {}), setup);
  const limitMs = limitOf(bound, run, setup);
  if (is === 'at' && limitMs !== undefined) return atTime(event, limitMs, run, setup);
  // A breaker that starts closed only “closes” after it has been open.
  const isShut = is === 'before' && event.does === 'close' && times.length > 1 && times[0]!.fromMs === 0;
  const first = times[isShut ? 1 : 0]?.fromMs;
  if (first === undefined) return { holds: false, says: neverSaid(event, run, setup) };
  const other = 'after' in than ? than.after : undefined;
  if (limitMs === undefined) return { holds: false, says: neverSaid(other!, run, setup) };
  // What has begun before is still so after that.
  const lasting = event.isState && is === 'after' ? times.find(({ toMs }) => toMs > limitMs) : undefined;
  if (lasting && first < limitMs)
    return { holds: true, says: `${words.does} ${stretch(lasting, run)}.`, atMs: lasting.fromMs };
  const holds = is === 'before' ? first < limitMs : lasting !== undefined || first >= limitMs;
  const apartMs = Math.round(Math.abs(first - limitMs));
  // Nobody can tell two writes apart that come so soon after each other.
  const isClose = !holds && apartMs < 500 && event.does === 'write' && other?.does === 'write';
  const by = isClose ? `, ${clock(apartMs)} ${first < limitMs ? 'before' : 'after'}` : '';
  const beside = other ? saying(other, setup).does.replace(/^The /, 'the ') : '';
  const next = isClose
    ? `${by} ${called(other.who)}`
    : other
      ? `, ${beside} at ${clock(limitMs)}`
      : holds
        ? ''
        : lateStart(event, first, limitMs, setup);
  return {
    holds,
    says: `${words.does} at ${clockBeside(first, 'atMs' in than ? than.atMs : limitMs)}${next}.`,
    atMs: first,
    ...(isClose && { isClose }),
  };
}

function atTime(event: ScriptEvent, atMs: number, run: RunView, setup: Setup): Judgement {
  const times = timesOf(event, run, setup);
  // An author who was told “at 22 s” may write just that.
  const now = times.find(({ fromMs, toMs }) => {
    return (fromMs <= atMs && atMs <= toMs) || clock(fromMs) === clock(atMs);
  });
  if (event.who === 'nobody' && !now) {
    const has = holdersOf(run, setup, event.path).find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs);
    if (has) {
      const { does } = saying({ ...event, who: has.participant }, setup);
      return { holds: false, says: `${does} at ${clock(atMs)}.`, atMs };
    }
  }
  if (now && event.who === 'somebody') {
    const { does } = saying(whose({ ...event, isState: true }, now), setup);
    return { holds: true, says: `${does} ${stretch(now, run)}.`, atMs };
  }
  const [end] = event.lasts && !now && times.length > 0 ? [times.at(-1)!.toMs] : [];
  if (end !== undefined) return { holds: false, says: `${called(event.who)} closes at ${clock(end)}.`, atMs: end };
  const lasting = saying({ ...event, isState: true }, setup);
  const says =
    times.length === 0
      ? neverSaid({ ...event, isState: true }, run, setup)
      : `${lasting.does} ${times.map((time) => stretch(time, run)).join(' and ')}.`;
  return { holds: now !== undefined, says, atMs };
}

function counted(
  { counter, least, most, bound }: Extract<Assertion, { counter: Counter }>,
  part: Interval,
  run: RunView,
  setup: Setup,
): Judgement {
  const isSo = (count: number) => count >= least && count <= most;
  const when = bound ? `${bound.is} ${measure(bound, part, setup)}, ` : '';
  const tally = tallyOf(counter.id, run, setup, part);
  if (tally) {
    const { count, says, isClose = false, atMs } = tally;
    const holds = isSo(count);
    return {
      holds,
      says: `${when}${says}.`,
      ...(atMs !== undefined && { atMs }),
      ...(isClose && !holds && { isClose }),
    };
  }
  const all = occurrences(counter, run, setup, part).filter(({ atMs, toMs = atMs }) =>
    isIn(part)({ fromMs: atMs, toMs }),
  );
  const holds = isSo(all.length);
  const [first] = all;
  const close = first || bound ? undefined : nearly(counter, run, setup);
  if (close) return { holds, isClose: true, ...close };
  if (!first)
    return { holds, says: `${when}there is no ${counter.singular}${bound ? '' : insteadOf(counter, run, setup)}.` };
  if (all.length === 1) return { holds, says: `${first.says}, at ${clock(first.atMs)}.`, atMs: first.atMs };
  // Each writes in turn: that there are two says nothing of what went wrong, but who wrote last may.
  const isTold = counter.id === 'write' && all.length < 4;
  const each = isTold ? `: ${whoWrote(writesOf(run, setup), all)}` : `, the first at ${clock(first.atMs)}`;
  return { holds, says: `${when}there are ${all.length} ${counter.plural}${each}.`, atMs: first.atMs };
}

/** `30 s`, or what happens then. */
function measure({ is, than }: Bound, part: Interval, setup: Setup): string {
  const atMs = is === 'before' ? part.toMs : is === 'at' ? part.fromMs + 500 : part.fromMs;
  return 'after' in than ? `${saying(than.after, setup).does} at ${clock(atMs)}` : clock(atMs);
}
