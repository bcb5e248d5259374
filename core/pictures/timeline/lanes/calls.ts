import type { Mark, Span } from '../timeline.ts';
import { errorIn, requestsIn, isAnswered, isSuccess } from '../../../analysis/facts/calls.ts';
import { stepsOf, type Step } from '../../../analysis/facts/steps.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { during, ground, inTurn, type Look, type LookChange, blank } from '../spans.ts';
import { stopAt, stopsAt, markOf, statesOf } from './states.ts';
import { formatCount } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { type StateMark, wordsFor } from '../../words/state-words.ts';

const late = { look: 'bar', tone: 'harm', label: 'waiting too long', says: 'waits too long' } as const;
const unanswered = {
  look: 'thin',
  tone: 'harm',
  label: 'no answer',
  means: 'fails or gets no answer',
  says: 'gets no answer',
} as const;
/** The minimum length of a row, as a fraction of the run: most answers come too soon to be visible. */
const leastShare = 1 / 80;
const answered = { look: 'thin', tone: 'holds', says: 'is answered' } as const;
const turnedAway = { look: 'thin', tone: 'done', label: 'turned away', says: 'is turned away' } as const;

/** More rows would be too thin to see. With more calls, only every second or third is drawn. */
const mostRows = 150;

export function callRowsAre(shown: readonly unknown[], made: readonly unknown[]): string {
  return shown.length < made.length
    ? `Each row is a call (${shown.length} of ${formatCount(made.length)}).`
    : 'Each row is a call.';
}

export function sampledRows<Row>(rows: readonly Row[]): Row[] {
  const every = Math.ceil(rows.length / mostRows);
  return rows.filter((_, at) => at % every === 0);
}

/**
 * A thin row for each call, in the order in which they are made: how long it waits, and whether it is answered or turned away.
 *
 * @param address of the caller. The lane is left out if it makes no call.
 * @param patienceMs a longer wait is harm. Without it, a call that gets no answer is harm.
 */
export function calls(id: string, name: string, address: string, patienceMs?: number): LaneOf {
  return (run) => {
    const made = requestsIn(stepsOf(run.trace, address)).filter(({ fromMs }) => fromMs < run.endMs);
    if (made.length === 0) return undefined;
    const shown = sampledRows(made);
    const seenMs = run.endMs * leastShare;
    const spans = shown.flatMap((call, row): Span[] => {
      const { fromMs, toMs } = call;
      const waits: Span = { row, fromMs, toMs, look: 'thin', tone: 'waits', says: 'waits' };
      if (patienceMs === undefined) {
        const end = { row, fromMs: toMs, toMs: toMs + seenMs };
        if (isAnswered(call)) return [waits, { ...end, ...answered }];
        // The whole row has the colour of its outcome, but that is only told when the call or the timeline ends.
        const knownMs = Math.max(fromMs, Math.min(toMs, run.endMs - seenMs));
        return [
          { ...waits, ...unanswered, toMs: knownMs, says: waits.says },
          { ...end, ...unanswered, fromMs: knownMs, label: undefined },
        ];
      }
      return [
        ...during([waits], [{ fromMs: fromMs + patienceMs, toMs: Infinity }], late),
        { row, fromMs: toMs, toMs: toMs + seenMs, ...(isAnswered(call) ? answered : turnedAway) },
      ];
    });
    return { id, name, rows: shown.length, rowsAre: callRowsAre(shown, made), spans };
  };
}

/** A caller that waits until its answer comes or it leaves. @param address of the asker: `ana/asker`. */
export function askerLane(id: string, name: string, address: string): LaneOf {
  return (run) => {
    const steps = stepsOf(run.trace, address).filter(({ from, to }) => from !== to);
    if (steps.length === 0) return undefined;
    const answered = steps.filter((step) => markOf(run, step) === 'done');
    const left = steps.filter((step) => markOf(run, step) === 'lost');
    const dots = answered.map(({ atMs }) => ({ atMs, look: 'dot', tone: 'holds', says: 'gets its answer' }) as const);
    return { id, name, spans: statesOf(run, address), marks: [...dots, ...left.map(stopAt)] };
  };
}

/**
 * A service's real health, whatever a breaker concludes, with a mark for each call that fails at random. Left out if
 * the run has no such actor.
 *
 * @param limitMs the callers' timeout. A slower service is drawn as hanging.
 */
export function service(name: string, address = 'service', limitMs = 0): LaneOf {
  return (run) => {
    const steps = stepsOf(run.trace, address);
    if (steps.length === 0) return undefined;
    let serviceMs = 0;
    let failing = 0;
    const looks: LookChange[] = [];
    const failures: Step[] = [];
    for (const step of steps) {
      const { atMs, from, to, event, effects } = step;
      if (event.type === 'slow') serviceMs = numberOf(event, 'serviceMs') ?? 0;
      if (event.type === 'fails') failing = numberOf(event, 'failing') ?? 0;
      if (looks.length === 0 || from !== to || event.type === 'slow' || event.type === 'fails')
        looks.push({
          atMs,
          ...(unwell[wordsFor(run.words, address, to).mark] ?? answering(serviceMs, failing, limitMs)),
        });
      if (looks.at(-1)!.tone === well.tone && effects.some(({ message }) => textOf(message, 'type') === 'refused'))
        failures.push(step);
    }
    return { id: address, name, spans: inTurn(looks), marks: stopsAt(failures, 'a call fails') };
  };
}

const well: Look = { look: 'ground', tone: 'holds', says: 'healthy' };
/** A service that answers is still unhealthy if it is too slow for its callers or fails half of the calls. */
function answering(serviceMs: number, failing: number, limitMs: number): Look {
  const takes = `takes ${formatDuration(serviceMs)}`;
  const fails = `fails ${Math.round(1000 * failing) / 10}% of calls`;
  if (limitMs > 0 && serviceMs >= limitMs) return { ...ground('done', takes), look: 'silent' };
  if (failing >= 0.5) return { ...ground('done', fails), look: 'ghost', isTimed: true };
  const says = [...(serviceMs > 0 ? [takes] : []), ...(failing > 0 ? [fails] : [])].join(', ');
  return says === '' ? well : ground('holds', says);
}

const unwell: Partial<Record<StateMark, Look>> = {
  still: { ...ground('done', 'hangs'), look: 'silent', isTimed: true },
  doubtful: { ...ground('done', 'half down'), look: 'ghost', isTimed: true },
  lost: { ...ground('done', 'down'), look: 'gap', isTimed: true },
};

/**
 * What one retry layer does for the single request of `asker`: a bar for each attempt, a tick where it begins, and harm
 * once the asker has left. Left out if the run has no such asker.
 *
 * @param address of the retry. If it handles several calls at once, each gets a row.
 */
export function tries(id: string, name: string, asker: string, address = id): LaneOf {
  return (run) => {
    const asked = stepsOf(run.trace, asker);
    if (asked.length === 0) return undefined;
    const leftMs = asked.find((step) => markOf(run, step) === 'lost')?.atMs ?? Infinity;
    const calls = attemptsOf(run, address);
    const spans = calls.flatMap((steps, row): Span[] => {
      const states = inTurn(steps.map((step, at) => ({ atMs: step.atMs, ...attemptLookOf(run, step, steps[at + 1]) })));
      const shown = states.filter(({ look }) => look !== 'none');
      return calls.length === 1 ? shown : shown.map((span) => ({ ...span, row, look: 'thin' }));
    });
    return {
      id,
      name,
      ...(calls.length > 1 && { rows: calls.length, rowsAre: 'Each row is a call.' }),
      spans: during(spans, [{ fromMs: leftMs, toMs: Infinity }], {
        tone: 'harm',
        means: 'nobody waits for it any more',
      }),
      marks: calls.flatMap((steps, row) =>
        tryTicks(run, steps, leftMs).map((tick) => (calls.length > 1 ? { ...tick, row } : tick)),
      ),
      counts: 'tries',
    };
  };
}

/** A try that is over this soon has no visible bar, so its tick says how it ends. */
const instantMs = 100;

/** @param steps of one call. @param leftMs when its asker leaves. */
function tryTicks(run: RunView, steps: readonly Step[], leftMs: number): Mark[] {
  const starts = steps.filter((step) => markOf(run, step) === 'calls');
  return starts.map((start, index): Mark => {
    const { atMs } = start;
    const end = steps[steps.indexOf(start) + 1];
    const outcome = !end || end.atMs - atMs > instantMs ? '' : end.effects.some(isSuccess) ? ' succeeds' : ' fails';
    const says = `try ${index + 1}${outcome}`;
    if (atMs > leftMs) return { atMs, look: 'tick', tone: 'harm', says, means: 'a try that nobody waits for' };
    return { atMs, look: 'tick', tone: 'calls', says, means: 'a try' };
  });
}

/** @param next the step that ends this one's state. */
function attemptLookOf(run: RunView, step: Step, next: Step | undefined): Look {
  const look = attemptLooks[markOf(run, step)] ?? blank;
  const timesOut =
    look.tone === 'calls' && next && (next.event.type.startsWith('xstate.after') || errorIn(next.event) === 'timeout');
  return timesOut ? { ...look, label: 'waits until it times out', short: 'times out' } : look;
}

const attemptLooks: Partial<Record<StateMark, Look>> = {
  calls: { look: 'bar', tone: 'calls', label: 'waits for an answer', short: 'calls', says: 'tries' },
  'backs-off': { look: 'thin', tone: 'waits', short: 'backs off', says: 'waits to try again' },
};

/** The state changes of a retry layer, grouped by the call that they handle. */
function attemptsOf(run: RunView, address: string): Step[][] {
  const steps = stepsOf(run.trace).filter(({ from, to }) => from !== to);
  const its = steps.filter(({ actor }) => actor === address || actor.startsWith(`${address}-`));
  const tried = [...new Set(its.map(({ actor }) => actor))].map((actor) => its.filter((step) => step.actor === actor));
  return tried.filter((steps) => steps.some((step) => markOf(run, step) === 'calls'));
}
