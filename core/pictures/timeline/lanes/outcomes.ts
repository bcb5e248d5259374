/** Lanes that sum up a stream of calls: how those made at each time end. */
import { breakerOf } from '../../../analysis/facts/breaker.ts';
import { isAnswered, requestsIn } from '../../../analysis/facts/calls.ts';
import { joinIntervals } from '../../../analysis/facts/intervals.ts';
import { type CallOutcome, callOutcomes, throttlesOf } from '../../../analysis/facts/overload.ts';
import { type Interval, stepsOf } from '../../../analysis/facts/steps.ts';
import type { Span } from '../timeline.ts';
import type { LaneOf } from '../run-view.ts';
import { during, ground, inTurn, isIn, type Look, type LookChange } from '../spans.ts';
import { formatCount } from '../../../text/count.ts';

const succeed = ground('holds', 'succeed', 'OK');
const fail = ground('waits', 'fail');
const areRefused = ground('harm', 'are refused without a try', 'refused');
const areThrottled = ground('harm', 'are throttled', 'throttled');
const hang: Look = { ...ground('waits', 'get no answer'), look: 'silent' };

/** The calls through a breaker. Their failures are only the cause of what it does. */
export function breakerOutcomes(id: string, name: string): LaneOf {
  return ({ trace, endMs }) => {
    const life = breakerOf(trace);
    if (!life) return undefined;
    const passed = life.calls.map(({ atMs, endedMs, ok }) => ({
      atMs,
      ...(endedMs === null ? hang : ok ? succeed : fail),
    }));
    const refused = life.rejectedMs.map((atMs) => ({ atMs, ...areRefused }));
    return { id, name, spans: spansOf([...passed, ...refused], endMs) };
  };
}

/** The calls that one source makes. The lane is left out if they all succeed. */
export function callerOutcomes(id: string, name: string, address: string): LaneOf {
  return ({ trace, endMs }) => {
    const calls = requestsIn(stepsOf(trace, address)).map((call): LookChange => {
      const look: Look = !call.answer ? hang : isAnswered(call) ? succeed : { ...fail, tone: 'harm' };
      return { atMs: call.fromMs, ...look };
    });
    const spans = spansOf(calls, endMs);
    return spans.some(({ tone }) => tone !== 'holds') ? { id, name, spans } : undefined;
  };
}

/** The calls of steady callers to a service with a capacity or a rate limit. @param sources the machines that make them. */
export function loadOutcomes(id: string, name: string, sources: readonly string[]): LaneOf {
  return ({ trace, endMs }) => {
    const throttled = new Set(throttlesOf(trace).map(({ call }) => call));
    const lookOf = ({ id: call, result }: CallOutcome): Look => {
      if (result !== 'failed') return result === 'answered' ? succeed : hang;
      return throttled.has(call) ? areThrottled : { ...fail, tone: 'harm' };
    };
    const calls = callOutcomes(trace, sources).map((call) => ({ atMs: call.fromMs, ...lookOf(call) }));
    return { id, name: sources.length === 1 ? `${name}’s calls` : `Calls of ${name}`, spans: spansOf(calls, endMs) };
  };
}

/** A lane with more stretches of failures than this would be a barcode, so those close together are merged. */
const mostStretches = 6;
/** Calls that began this shortly before the last one may simply not have ended yet. */
const underWayMs = 5000;

function spansOf(unsorted: readonly LookChange[], endMs: number): Span[] {
  const all = unsorted.toSorted((a, b) => a.atMs - b.atMs);
  const ended = all.findLastIndex(({ says }) => says !== hang.says) + 1;
  const isHanging = (all.at(-1)?.atMs ?? 0) - (all[ended]?.atMs ?? Infinity) > underWayMs;
  const calls = isHanging ? all : all.slice(0, ended);
  const spans = inTurn(calls);
  const isFailure = ({ says }: Look): boolean => says === fail.says || says === areThrottled.says;
  const failing = spans.filter(isFailure);
  if (failing.length <= mostStretches) return spans.map((span) => withCount(span, calls, endMs));
  const isMixed = (stretch: Interval) => calls.some(({ atMs, tone }) => tone === 'holds' && isIn([stretch], atMs));
  const mixed = joinIntervals(failing, endMs / mostStretches).filter(isMixed);
  const someFail = ground(failing[0]!.tone, 'some fail');
  const merged = during(spans, mixed, (span) => (isFailure(span) || span.says === succeed.says) && someFail);
  return inTurn(merged.map((span) => ({ ...span, atMs: span.fromMs })));
}

/** `fail` becomes `12 fail`. */
function withCount(span: Span, calls: readonly LookChange[], endMs: number): Span {
  if (span.tone === 'holds' || span.toMs > endMs) return span;
  const { length } = calls.filter(({ atMs }) => isIn([span], atMs));
  if (length === 1 && span.says === fail.says) return { ...span, label: '1 fails', means: span.says };
  if (length < 2) return span;
  const count = formatCount(length);
  return { ...span, label: `${count} ${span.says}`, short: span.short && `${count} ${span.short}`, means: span.says };
}
