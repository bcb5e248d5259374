import { errorIn, isSuccess } from '../../../../../analysis/facts/calls.ts';
import type { Step } from '../../../../../analysis/facts/steps.ts';
import type { StageCache } from '../../../cache-data.ts';
import type { StagePart } from '../../../stage.ts';
import type { CacheInput } from '../../../../../machines/cache/cache.ts';
import { cacheAsWritten, isTooSlow, type Latencies, withLatency } from '../../../../../machines/cache/rules.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf, textOf } from '../../../../../trace/fields.ts';
import type { Cast, Member } from '../../cast.ts';
import { emits, inputOf } from '../../actors.ts';
import { beforeStart, latest, openTrack, put, totalOf } from '../../open-tracks.ts';

/** Only for a cache whose callers ask for a known number of keys. */
export function cacheParts(feed: Feed, { actors }: Cast, member: Member): StagePart[] {
  const { rules, source } = member.input as CacheInput;
  const keyCount = inputOf(actors, 'arrivals')?.keys;
  if (!keyCount) return [];
  const count = (counts: (step: Step) => boolean) => totalOf(feed, member.steps, (step) => Number(counts(step)));
  const callsTo = (address: string) =>
    totalOf(
      feed,
      member.steps,
      ({ effects }) => effects.filter(({ type, to }) => type === 'call' && to === address).length,
    );
  const cache: StageCache = {
    ...latenciesOf(feed, member),
    keys: keysOf(feed, member, keyCount),
    source: { asked: callsTo(source), answered: count((step) => isFromSource(step) && isSuccess(step.event)) },
    refused: count((step) => isFromSource(step) && !isSuccess(step.event)),
    timeoutMs: rules.storeTimeoutMs,
    limit: numberOf(actors[source]?.input, 'maxConcurrent'),
  };
  return [{ is: 'cache', ...cache }];
}

/** The ids of its lookups end in `.1` for the store, and in `.2` for the source. */
function isFromSource({ event }: Step): boolean {
  return event.type === 'settled' && String(event['call']).endsWith('.2');
}

/** If a cache keeps no window of latencies, the picture uses the window of `cacheAsWritten`. */
function latenciesOf(feed: Feed, { input, steps }: Member): Pick<StageCache, 'latencies' | 'windowSize' | 'bypass'> {
  const { rules, store, warm } = input as CacheInput;
  const bypass = rules.bypass ?? cacheAsWritten.bypass!;
  const latencies = openTrack<number>(feed);
  const isOn = openTrack(feed, false);
  const askedMs = new Map<unknown, number>();
  let window: Latencies = warm?.latencies ?? [];
  for (const tookMs of window) latencies.push([beforeStart.atMs, beforeStart.seq, tookMs]);
  function note(step: Step, call: unknown): void {
    const fromMs = askedMs.get(call);
    if (fromMs === undefined) return;
    askedMs.delete(call);
    const tookMs = isSuccess(step.event) ? step.atMs - fromMs : rules.storeTimeoutMs;
    latencies.push([step.atMs, step.seq, tookMs]);
    window = withLatency(window, tookMs, bypass);
    put(isOn, step, isTooSlow(window, bypass));
  }
  steps.forEach((step) => {
    const { atMs, event, effects } = step;
    if (event.type === 'settled' && (isSuccess(event) || errorIn(event) === 'timeout')) note(step, event['call']);
    for (const { type, call } of effects.filter(({ to }) => to === store)) {
      if (type === 'call') askedMs.set(call, atMs);
      else if (event.type !== 'cancel') note(step, call);
    }
  });
  return {
    latencies,
    windowSize: bypass.window,
    ...(bypass.consulted && { bypass: { aboveMs: bypass.aboveMs, isOn } }),
  };
}

/** The answers that it keeps. Limitation: it ignores jitter and evictions, which the lessons don't have. */
function keysOf(feed: Feed, { input, steps }: Member, length: number): StageCache['keys'] {
  const { rules, warm } = input as CacheInput;
  const keptMs = rules.absentTtlMs + rules.staleMs;
  // A bypass needs the room for its latencies.
  if (!rules.keeps.absent || rules.ttlJitter > 0 || rules.bypass?.consulted) return [];
  const keys: StageCache['keys'] = Array.from({ length }, () => openTrack(feed));
  const keyIn = (call: unknown) => keys[Number(textOf(call, 'key')?.replace('key-', '')) - 1];
  const lookups = new Map<unknown, ReturnType<typeof keyIn>>();
  steps.forEach((step) => {
    const { atMs, event, effects, from } = step;
    if (from === null) {
      for (const key of keys) put(key, step, {});
      for (const entry of warm?.entries ?? []) put(keyIn(entry)!, step, { untilMs: keptMs - entry.ageMs });
    }
    const [asked, found] = [keyIn(event), lookups.get(event['call'])];
    if (asked && emits(step, 'settled')) put(asked, step, { ...latest(asked), servedMs: atMs });
    const isKept = isSuccess(event) && (rules.keeps.fallback || !isFromSource(step));
    if (found && isKept) put(found, step, { ...latest(found), untilMs: atMs + keptMs });
    for (const effect of effects) lookups.set(effect['call'], keyIn(effect));
  });
  return keys;
}
