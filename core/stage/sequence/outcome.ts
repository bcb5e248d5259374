import { groupBy } from '../../collections/group-by.ts';
import { errorIn } from '../../facts/calls.ts';
import { chargesOf } from '../../facts/charges.ts';
import type { Transfer } from '../../facts/messages.ts';
import { callOfTry } from '../../facts/overload.ts';
import { checksTokens, writesOf } from '../../facts/writes.ts';
import { counted } from '../../text/count.ts';
import { textOf } from '../../trace/fields.ts';
import type { SequenceSource } from './entry.ts';

/** @returns what has come of a run's only call or payment; undefined for any other run. */
export function outcomeOfCall(source: SequenceSource): string | undefined {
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
    const factors = hops
      .map(({ length }, hop) => length / (hops[hop - 1]?.length ?? 1))
      .filter((factor) => factor !== 1);
    const product = factors.length > 1 && factors.every(Number.isInteger) ? `${factors.join(' × ')} = ` : '';
    const load = `becomes ${product}${deepest.length} calls to ${cast.name(deepest[0]!.to)}, and`;
    return run.capitalize(`${caller}’s one request ${deepest.length > 1 ? `${load} ` : ''}fails at ${when}.`);
  }
  const failures = calls.filter(fails).length;
  const hidden = failures > 0 && own.length === 1 ? `, and never sees the ${counted(failures, 'failed tries')}` : '';
  return run.capitalize(`${caller} gets its answer at ${when}${own.length > 1 ? `, on try ${own.length}` : hidden}.`);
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

/** @returns what the store's check has prevented, if it has refused a write and no harm is done. */
export function outcomeOfFencing({ run, cast }: SequenceSource): string | undefined {
  const writes = checksTokens(run.trace) && run.harms.length === 0 ? writesOf(run.trace) : [];
  const refused = writes.find(({ isAccepted }) => !isAccepted);
  const kept = refused && writes.findLast(({ isAccepted, step }) => isAccepted && step.seq < refused.step.seq);
  if (!kept) return undefined;
  return `The fencing token stops ${cast.name(refused.who)}’s late write, and ${cast.name(kept.who)}’s data is safe.`;
}
