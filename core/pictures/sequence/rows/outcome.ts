import { groupBy } from '../../../collections/group-by.ts';
import { errorIn } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { callOfTry, throttlesOf } from '../../../analysis/facts/overload.ts';
import { checksTokens, writesOf } from '../../../analysis/facts/writes.ts';
import type { Sequence } from '../sequence.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { textOf } from '../../../trace/fields.ts';
import { lastSentence } from '../../stage/read/steps/bookends.ts';
import { tellHarms } from '../../stage/read/steps/tell-harms.ts';
import type { SequenceSource } from './entry.ts';

/**
 * @param verdict on what a text's author expects. It stands in for a run that has no sentence of its own here.
 * @param doubt why the run is no all-clear. It replaces the outcome of a run without harm.
 */
export function outcomeOf(source: SequenceSource, verdict: string | undefined, doubt?: string): Sequence['outcome'] {
  const { run, cast, candidates } = source;
  if (doubt !== undefined && run.harms.length === 0) return { text: doubt, look: 'plain' };
  const own = outcomeOfCall(source) ?? outcomeOfFencing(source) ?? outcomeOfRace(source);
  const text =
    run.verdict ??
    own ??
    (verdict && [throttlingIn(source), verdict].filter(Boolean).join(' ')) ??
    (tellHarms(cast, run.harms).join(' ') || run.capitalize(lastSentence(cast, candidates)));
  return { text, look: run.harms.length > 0 ? 'harm' : text === own ? 'safe' : 'plain' };
}

/** @returns what has come of a run's only call or payment; undefined for any other run. */
function outcomeOfCall(source: SequenceSource): string | undefined {
  const { run, cast, tries } = source;
  const calls = [...tries.keys()];
  const ids = new Set(calls.map(({ body }) => callOfTry(textOf(body, 'call') ?? '')));
  // Somebody's own code decides for itself what an answer means, and a client that asks the bank makes more than one call.
  if (ids.size !== 1 || run.trace.header.ownCode || cast.addressesOf('statement').length > 0) return undefined;
  const hops = [...groupBy(calls, ({ from }) => cast.boxOf(from)).values()];
  const own = hops[0]!;
  const last = own.at(-1)!;
  const end = tries.get(last)!.timeout ?? last.answer?.ended;
  if (end === undefined || end.kind === 'lost') return undefined;
  const fails = (call: Transfer): boolean =>
    tries.get(call)!.timeout !== undefined || !call.answer || errorIn(call.answer.body) !== undefined;
  const caller = cast.name(last.from);
  const deepest = hops.at(-1)!;
  if (cast.addressesOf('charge').length > 0) return paymentOutcome(source, caller, fails(last), deepest.length);
  const when = run.instant(end.atMs);
  if (fails(last)) {
    const late = tries.get(last)!.timeout && own.length === 1 && last.answer?.ended;
    if (late && errorIn(last.answer!.body) === undefined)
      return run.capitalize(
        `${caller} gives up at ${when}, and the answer comes ${formatDuration(late.atMs - end.atMs)} too late.`,
      );
    const load = `${deepest.length} calls to ${cast.name(deepest[0]!.to)}`;
    const product = productOfTries(source, hops);
    if (product !== undefined) return `1 request × ${product} = ${load}, and it still fails.`;
    return run.capitalize(
      `${caller}’s one request ${deepest.length > 1 ? `becomes ${load}, and ` : ''}fails at ${when}.`,
    );
  }
  if (run.harms.some(({ victim }) => victim === cast.boxOf(last.from)?.id)) return undefined;
  const failures = calls.filter(fails).length;
  const hidden = failures > 0 && own.length === 1 ? `, and never sees the ${counted(failures, 'failed tries')}` : '';
  return run.capitalize(`${caller} gets its answer at ${when}${own.length > 1 ? `, on try ${own.length}` : hidden}.`);
}

/** @param hops the calls of each caller in a chain. @returns `3 tries by App × 3 by API`; undefined unless they multiply evenly. */
function productOfTries({ cast }: SequenceSource, hops: readonly Transfer[][]): string | undefined {
  const factors = hops
    .map((calls, hop) => ({ who: cast.name(calls[0]!.from), tries: calls.length / (hops[hop - 1]?.length ?? 1) }))
    .filter(({ tries }) => tries !== 1);
  if (factors.length < 2 || !factors.every(({ tries }) => Number.isInteger(tries))) return undefined;
  return factors.map(({ who, tries }, at) => `${tries} ${at === 0 ? 'tries ' : ''}by ${who}`).join(' × ');
}

function paymentOutcome({ run }: SequenceSource, payer: string, hasFailed: boolean, tries: number): string {
  const { length } = chargesOf(run.trace);
  const times = ['not at all', 'once', 'twice'][length] ?? `${length} times`;
  const charged = length === 0 ? 'isn’t charged' : `is charged ${times}`;
  const isAsTold = length === Number(!hasFailed);
  const told = `${payer} sees one ${hasFailed ? 'failed' : 'successful'} payment`;
  const despite = isAsTold && !hasFailed && tries > 1 ? `, despite ${tries} tries` : '';
  return run.capitalize(`${told}, ${isAsTold ? 'and' : 'but'} the card ${charged}${despite}.`);
}

/** A throttled try is harm, even if its call succeeds in the end. @returns undefined if there is none. */
function throttlingIn({ run, cast }: SequenceSource): string | undefined {
  const throttles = run.harms.length > 0 ? throttlesOf(run.trace) : [];
  if (throttles.length === 0) return undefined;
  return run.capitalize(`${cast.name(throttles[0]!.step.actor)} throttles ${counted(throttles.length, 'tries')}.`);
}

/** @returns what a deadlock or a lost update comes to, if that is the run's only harm. */
function outcomeOfRace({ run, cast }: SequenceSource): string | undefined {
  const [harm, another] = run.harms;
  if (another || !harm) return undefined;
  if (harm.kind === 'deadlock') return 'No lock is released and nobody gives up, so the wait lasts forever.';
  const write = harm.kind === 'lost-update' && writesOf(run.trace).find(({ step }) => step.seq === harm.seq);
  if (!write || !write.overwrites) return undefined;
  return `The update by ${cast.name(write.overwrites.who)} is lost, because ${cast.name(write.who)} reads before it and writes after it.`;
}

/** @returns what the store's check has prevented, if it has refused a write and no harm is done. */
function outcomeOfFencing({ run, cast }: SequenceSource): string | undefined {
  const writes = checksTokens(run.trace) && run.harms.length === 0 ? writesOf(run.trace) : [];
  const refused = writes.find(({ isAccepted }) => !isAccepted);
  const kept = refused && writes.findLast(({ isAccepted, step }) => isAccepted && step.seq < refused.step.seq);
  if (!kept) return undefined;
  return `The fencing token stops ${cast.name(refused.who)}’s late write, and ${cast.name(kept.who)}’s data is safe.`;
}
