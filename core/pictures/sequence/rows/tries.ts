import { errorIn } from '../../../analysis/facts/calls.ts';
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { endsMidReply } from '../../../analysis/facts/requests.ts';
import { type Step, stepsOf } from '../../../analysis/facts/steps.ts';
import type { Instant } from '../../stage/track.ts';
import { isHandshake, numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { StageCast } from '../../stage/read/steps/cast.ts';
import { largestLimit } from './wording.ts';

/** One try of a call, as its caller sees it. */
export interface CallTry {
  /** Counted from 1. It is absent if the caller never tries again. */
  number: number | undefined;
  /** How many tries the caller allows itself, if it has a limit. */
  limit: number | undefined;
  /** The step at which the caller stopped waiting for the answer. */
  timeout: Step | undefined;
  /** Whether this attempt has the same idempotency key as the previous one. */
  repeatsKey: boolean;
  /** The caller's wait between the try before and this one. */
  wait: { from: Instant; to: Instant } | undefined;
}

export function triesOf(cast: StageCast, transfers: readonly Transfer[]): Map<Transfer, CallTry> {
  const timeouts = timeoutsOf(cast);
  const limits = limitsOf(cast);
  const { ownCode } = cast.run.trace.header;
  const tries = new Map<Transfer, CallTry>();
  /** By caller and call: its latest try. */
  const latest = new Map<string, { end: Instant | undefined; key: unknown }>();
  for (const transfer of transfers) {
    const { from, body, sent, answer } = transfer;
    const caller = cast.boxOf(from)?.id;
    if (body.type !== 'call' || isHandshake(body) || caller === undefined) continue;
    const id = `${caller} ${textOf(body, 'call')}`;
    const timeout = timeouts.get(id);
    const limit = limits.get(caller);
    // A service can't see which requests over HTTP are retries.
    const retries = (limit ?? 1) > 1 || (ownCode !== undefined && !ownCode.onDemand);
    const number = retries ? numberOf(body, 'attempt') : undefined;
    const call = id.replace(/\.\d+$/, '');
    const before = (number ?? 1) > 1 ? latest.get(call) : undefined;
    tries.set(transfer, {
      number,
      limit: (limit ?? Infinity) <= largestLimit ? limit : undefined,
      timeout,
      repeatsKey: 'key' in body && body['key'] === before?.key,
      wait: before?.end && sent.atMs - before.end.atMs >= 1 ? { from: before.end, to: sent } : undefined,
    });
    latest.set(call, { end: timeout ?? answer?.ended, key: body['key'] });
  }
  return withoutIdleNumbers(tries);
}

/** “Try 1 of 3” only distracts if its caller never needs another. */
function withoutIdleNumbers(tries: Map<Transfer, CallTry>): Map<Transfer, CallTry> {
  const retrying = new Set([...tries].flatMap(([{ from }, { number = 1 }]) => (number > 1 ? participantOf(from) : [])));
  for (const [{ from }, attempt] of tries) if (!retrying.has(participantOf(from))) attempt.number = undefined;
  return tries;
}

/** @returns the step at which each attempt times out, keyed by its caller's box and the attempt's id. */
function timeoutsOf({ run, boxOf, machineAt }: StageCast): Map<string, Step> {
  const timeouts = new Map<string, Step>();
  for (const step of stepsOf(run.trace)) {
    const { actor, event, effects } = step;
    const isAbort = event.type === 'aborted' && !event['isRefused'] && !event['isReset'] && !endsMidReply(event);
    const isTimer = event.type.startsWith('xstate.after');
    const ended = isTimer
      ? effects.find((effect) => effect.type === 'cancel' || errorIn(effect) === 'timeout')
      : undefined;
    if (isAbort || ended) timeouts.set(`${boxOf(actor)?.id} ${textOf(ended ?? event, 'call')}`, step);
    // An asker makes one call, and leaves without telling anybody.
    else if (isTimer && machineAt(actor) === 'asker') timeouts.set(`${boxOf(actor)?.id} ${actor}#1`, step);
  }
  return timeouts;
}

/** @returns how many attempts each caller allows itself, keyed by its box. */
function limitsOf({ run, addressesOf, boxOf }: StageCast): Map<string | undefined, number> {
  const retrying = (['retry', 'caller', 'hedge'] as const).flatMap((machine) => addressesOf(machine));
  return new Map(
    retrying.map((address) => [boxOf(address)?.id, numberOf(run.actors[address]!.input, 'totalCalls') ?? Infinity]),
  );
}
