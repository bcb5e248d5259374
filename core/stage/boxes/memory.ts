import { isSuccess } from '../../facts/calls.ts';
import type { PartOf, StagePart } from '../../frame/stage/stage.ts';
import type { CacheRules } from '../../machines/cache/rules.ts';
import type { Feed } from '../../trace/feed.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import type { Cast, Member } from '../cast.ts';
import { emits, inputOf } from '../code/listing.ts';
import { latest, openTrack, put } from '../fold.ts';

/** The answers that a cache keeps to serve stale. Limitation: it ignores jitter and evictions, which the lessons don't have. */
export function memoryParts(feed: Feed, { actors }: Cast, { input, steps }: Member): StagePart[] {
  const { absentTtlMs, staleMs, ttlJitter } = (input as { rules: CacheRules }).rules;
  const length = numberOf(inputOf(actors, 'arrivals'), 'keys');
  if (!length || staleMs === 0 || ttlJitter > 0) return [];
  const keys: PartOf<'memory'>['keys'] = Array.from({ length }, () => openTrack(feed));
  const keyIn = (call: unknown) => keys[Number(textOf(call, 'key')?.replace('key-', '')) - 1];
  const lookups = new Map<unknown, ReturnType<typeof keyIn>>();
  steps.forEach((step) => {
    const { atMs, event, effects, from } = step;
    if (from === null) for (const key of keys) put(key, step, {});
    const [asked, found] = [keyIn(event), lookups.get(event['call'])];
    if (asked && emits(step, 'settled')) put(asked, step, { ...latest(asked), servedMs: atMs });
    if (found && isSuccess(event)) put(found, step, { ...latest(found), untilMs: atMs + absentTtlMs + staleMs });
    for (const effect of effects) lookups.set(effect['call'], keyIn(effect));
  });
  return [{ is: 'memory', keys }];
}
