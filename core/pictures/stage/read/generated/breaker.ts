/** A circuit breaker's code. It handles many calls at once, so its effects tell which line is current. */

import { isSuccess } from '../../../../analysis/facts/calls.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import { flawNotes } from '../../flaw-notes.ts';
import type { Instant } from '../../track.ts';
import type { BreakerRules } from '../../../../machines/breaker/rules.ts';
import type { Threshold } from '../../../../machines/breaker/window.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { numberOf } from '../../../../trace/fields.ts';
import { callText } from './calls.ts';
import { addressOf, emits, inputOf } from '../actors.ts';
import { blameAt, type Lines, type ListingLine, ownSteps, type Program, seconds, states, valuesIn } from './listing.ts';
import { isFailure } from './policies.ts';

const passing = states('breaker', 'closed', 'disabled', 'observing');
const halfOpen = states('breaker', 'halfOpen');
const refusing = states('breaker', 'open', 'isolated');
const onRefusal = { at: refusing, when: ({ from, to }: Step) => from === to };
const onFailure = { at: passing, when: isFailure };
const isCalling = (step: Step) => emits(step, 'call') || (step.from !== step.to && !isFailure(step));

export function breakerCode(program: Program): Lines {
  const { rules } = inputOf(program.own, 'breaker')!;
  const call: ListingLine = {
    text: callText(program, 'breaker').map((text) => `ok = ${text}`),
    at: passing,
    when: isCalling,
  };
  const calling = isPlain(rules) && callingLines(rules, call);
  const counting = countLines(program, rules) ?? rateLines(rules);
  return [
    addressOf(program.own, 'fallback') !== undefined && { text: 'on_error(answer=cached)  # refusals too' },
    ...(calling && counting
      ? [{ text: 'if is_open(): refuse()', ...onRefusal }, ...calling, ...counting, { text: 'return ok' }]
      : libraryLines(program, rules, call)),
  ];
}

/** Whether it has one threshold and one open time, so that a few lines can spell it out. */
function isPlain({ trips, evaluated, open, halfOpen: { extras, deadlineMs }, windowOnClose }: BreakerRules): boolean {
  const hasOneThreshold = trips.length === 1 && trips[0]!.of === 'failures' && evaluated === 'onFailure';
  const hasOneTime = open.jitter === 0 && open.factor === 1 && deadlineMs === undefined;
  return hasOneThreshold && hasOneTime && extras === 'reject' && windowOnClose === 'cleared';
}

const opening = ({ open }: BreakerRules) => `open_for(${seconds(open.firstMs)})`;

/** @returns the call, with what becomes of it unless the breaker is closed. */
function callingLines(rules: BreakerRules, call: ListingLine): Lines | undefined {
  const { permits, reopens, closes } = rules.halfOpen;
  const failures = numberOf(reopens[0], 'calls');
  const isCount = rules.window.kind !== 'time';
  const closing = isCount ? 'close(); failures = 0' : 'close()';
  const trial = (...texts: string[]) =>
    texts.map((text, index): ListingLine => ({ text, topic: 'half-open', ...(index === 0 && { at: halfOpen }) }));
  if (rules.stale === 'dropped' && permits && failures && 'completed' in closes)
    return [
      ...trial(
        'if is_half_open():',
        `  if trials.sent == ${permits}: refuse()`,
        `  ${call.text[0]!.replace(/= .*?\(/, '= trials.call(')}`,
        `  if trials.failed == ${failures}: ${opening(rules)}`,
        ...(isCount
          ? [`  elif trials.done == ${closes.completed}:`, `    ${closing}`]
          : [`  elif trials.done == ${closes.completed}: ${closing}`]),
        '  return ok',
      ),
      call,
      { text: 'if is_open(): return ok  # too late', topic: 'late answers' },
    ];
  if (rules.open.since !== 'lastFailure' || permits || failures !== 1 || !('successes' in closes)) return undefined;
  return [
    call,
    ...trial(
      'if is_open() or is_half_open():',
      `  if not ok: ${opening(rules)}`,
      '  elif is_half_open(): trials.done += 1',
      `  if trials.done == ${closes.successes}: ${closing}`,
      '  return ok',
    ),
  ];
}

function countLines(program: Program, rules: BreakerRules): Lines | undefined {
  const { kind } = rules.window;
  const limit = numberOf(rules.trips[0], 'calls');
  if (limit === undefined || (kind !== 'cumulative' && kind !== 'consecutive')) return undefined;
  return [
    { text: 'if not ok: failures += 1', ...onFailure, ...countingFlaw(program, rules) },
    kind === 'consecutive' && { text: 'else: failures = 0' },
    { text: `if failures >= ${limit}: ${opening(rules)}`, at: refusing, ...countedFailures(program, rules) },
  ];
}

function rateLines(rules: BreakerRules): Lines | undefined {
  const { window, trips, open } = rules;
  const [trip] = trips;
  if (window.kind !== 'time' || !trip || 'calls' in trip) return undefined;
  const reset = open.firstMs < window.windowMs ? '; calls.clear()' : '';
  return [
    { text: 'calls.add(ok)', ...onFailure },
    { text: `calls.drop_older_than(seconds=${seconds(window.windowMs)})` },
    { text: `if ok or len(calls) < ${trip.minimumVolume}: return ok` },
    { text: `if calls.${conditionOf(trip)}:` },
    { text: `  ${opening(rules)}${reset}`, at: refusing },
  ].map((line) => ({ ...line, topic: 'failure rate' }));
}

/** A breaker with more rules than a listing can spell out is shown as its caller sees it. */
function libraryLines(program: Program, rules: BreakerRules, call: ListingLine): Lines {
  const { firstMs, factor, maxMs, jitter } = rules.open;
  const growth = factor > 1 && maxMs > firstMs ? ', then longer' : '';
  const inARow = rules.window.kind === 'consecutive' ? ' in a row' : '';
  const at = [...passing, ...halfOpen];
  return [
    ...rules.trips.map((trip, index) => ({
      text: `# ${index === 0 ? 'opens' : 'or'} at ${conditionOf(trip)}${inARow}`,
    })),
    { text: `# for ${jitter > 0 ? 'up to ' : ''}${formatDuration(firstMs)}${growth}` },
    { text: 'breaker.admit()  # or refuse', ...onRefusal },
    { ...call, at },
    {
      text: 'breaker.record(ok)',
      at: [...at, ...refusing],
      when: (step) => isFailure(step) || step.from !== step.to,
      ...countedFailures(program, rules),
      ...countingFlaw(program, rules),
    },
  ];
}

function conditionOf(trip: Threshold): string {
  if ('calls' in trip) return `${trip.of} >= ${trip.calls}`;
  const share = Number((trip.share / trip.per).toFixed(3));
  return `${trip.of === 'slow' ? 'slow' : 'fail'}_rate ${trip.exceeded === 'at' ? '>=' : '>'} ${share}`;
}

function countedFailures(program: Program, { trips }: BreakerRules): Pick<ListingLine, 'values'> {
  const limit = numberOf(
    trips.find(({ of }) => of === 'failures'),
    'calls',
  );
  const countIn = ({ values }: Step) => numberOf(values, 'failures')?.toString().concat(` of ${limit}`);
  return limit === undefined ? {} : { values: valuesIn(program, 'breaker', countIn) };
}

function countingFlaw(program: Program, { window }: BreakerRules): Pick<ListingLine, 'flaw'> {
  if (window.kind !== 'cumulative') return {};
  return { flaw: () => blameAt(needlessOpening(program), flawNotes.cumulativeCount) };
}

/** A service that answers this share of its calls is healthy. */
const healthyShare = 0.9;

/** @returns where the breaker first opens, if the service has been healthy, and has just answered a call. */
function needlessOpening(program: Program): Instant | undefined {
  let [answers, successes, wasSuccess] = [0, 0, false];
  for (const step of ownSteps(program, 'breaker')) {
    if (step.to.startsWith('open')) return wasSuccess && successes >= healthyShare * answers ? step : undefined;
    if (step.event.type !== 'settled') continue;
    wasSuccess = isSuccess(step.event);
    answers++;
    if (wasSuccess) successes++;
  }
  return undefined;
}
