/** The bank's side of a ledger of payments, and what the customer sees of it. */
import { errorIn, isSuccess } from '../../../analysis/facts/calls.ts';
import { type Charge, chargesOf, isPending } from '../../../analysis/facts/charges.ts';
import { type Transfer, transfersOf } from '../../../analysis/facts/messages.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { elided } from '../../shapes/shape.ts';
import type { Status } from '../../stage/stage.ts';
import { instantOf } from '../../stage/track.ts';
import { addressOf, inputOf } from '../../stage/read/actors.ts';
import { beforeStart } from '../../stage/read/open-tracks.ts';
import type { Run } from '../../stage/read/run.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Typed } from '../../../trace/record.ts';
import { amissAt, type Change, lateReply, messageOf, trackFrom } from './build-entries.ts';
import type { LedgerCustomer, LedgerLine, LedgerSlip, SlipContent } from './data.ts';

export const hasBank = ({ actors }: Run): boolean => addressOf(actors, 'charge') !== undefined;
export const bankOf = ({ actors }: Run): string => participantOf(addressOf(actors, 'charge')!);

/** @returns the requests to charge, in the order of their sending. */
export function paymentsOf(run: Run): Transfer[] {
  const bank = bankOf(run);
  return transfersOf(run.trace).transfers.filter(({ to, body }) => participantOf(to) === bank && body.type === 'call');
}

/** A key that the bank ignores isn't shown. */
function keyOf({ actors }: Run, { body }: Transfer): string | undefined {
  return inputOf(actors, 'charge')!.knowsKeys ? textOf(body, 'key') : undefined;
}

/** A long key keeps both its ends, since two keys may differ at either. */
function keyLabels(key: string, price: number): string[] {
  return [`$${price}, ${elided(key, 90, 13)}`, elided(key, 60, 13)];
}

/** A reply is late if the caller's machine ignores it. */
export function paymentLine(run: Run, payment: Transfer, row: number, price: number): LedgerLine {
  const { from, sent, answer } = payment;
  const line = chargeLine(run, payment, row, price);
  const heard = stepsOf(run.trace, from).find(({ cause }) => cause === answer?.ended?.seq);
  if (line.reply && heard?.effects.length === 0) line.reply = lateReply(line.reply, heard.atMs - sent.atMs);
  return line;
}

/** A payment as the network sees it. */
export function chargeLine(run: Run, payment: Transfer, row: number, price: number): LedgerLine {
  const { from, sent, answer } = payment;
  const key = keyOf(run, payment);
  const isRetry = paymentsOf(run).some(
    (other) => other.from === from && other.to === payment.to && other.sent.seq < sent.seq,
  );
  const plain = [`${isRetry ? 'retry' : 'charge'} $${price}`, `$${price}`];
  const labels = key === undefined ? plain : [`${plain[0]}, ${key}`, ...keyLabels(key, price), ...plain];
  const request = { ...messageOf(payment, labels, 'request'), hasKey: key !== undefined };
  const reply = answer && messageOf(answer, ['paid'], 'reply');
  return { caller: { box: participantOf(from), row }, service: { box: bankOf(run), row }, request, reply };
}

/** The bank makes a new charge, or recognizes the key, or never hears of the request. */
export function paymentSlip(run: Run, payment: Transfer, row: number, price: number): LedgerSlip {
  const { call } = payment.body;
  const steps = stepsOf(run.trace, addressOf(run.actors, 'charge'));
  const taken = steps.find(({ event }) => event.type === 'call' && event['call'] === call);
  const slip = (...changes: Change<SlipContent>[]) => ({ box: bankOf(run), row, content: trackFrom(changes) });
  if (!taken)
    return slip([payment.ended, { text: '$0', notes: ['never asked', 'not asked'], tone: 'done', isBlank: true }]);
  const forMs = numberOf(
    taken.effects.find(({ type }) => type === 'work'),
    'forMs',
  );
  if (forMs === undefined)
    return slip([taken, { text: '$0', notes: ['same key', 'repeat'], tone: 'holds', icon: 'key' }]);
  const wait = { fromMs: taken.atMs, toMs: taken.atMs + forMs };
  const charging: Change<SlipContent> = [taken, { text: 'charging', tone: 'calls', wait }];
  const charge = chargesOf(run.trace).find(({ request }) => request === call);
  if (!charge) return slip(charging);
  const text = `−$${price}`;
  const hasKey = keyOf(run, payment) !== undefined;
  const repeatNotes = hasKey ? ['new key: charged again', 'new key'] : ['charged again', 'again'];
  const made: SlipContent = charge.isRepeat
    ? { text, notes: repeatNotes, tone: amissAt(run, charge.step) }
    : { text, notes: ['charged'], tone: 'holds', ...(hasKey && { icon: 'key' }) };
  return slip(charging, [charge.step, made]);
}

/** @param address from which the customer's calls come. */
export function customerOf(run: Run, box: string, address: string, price: number): LedgerCustomer {
  const steps = stepsOf(run.trace);
  const taps = steps.filter(({ event }) => event.type === 'call' && event['from'] === address);
  const charges = customerCharges(run, chargesOf(run.trace));
  const answers = steps.flatMap((step) =>
    step.effects
      .filter((effect) => effect.type === 'settled' && effect['to'] === address && errorIn(effect) !== 'inProgress')
      .map((effect): Change<Status> => [step, screenAfter(effect)]),
  );
  const screen = trackFrom<Status>([
    [beforeStart, cart],
    ...taps.map((tap): Change<Status> => [tap, paying]),
    ...answers,
    [run.harms.find(({ kind }) => kind === 'misled'), { ...failure, tone: 'harm' }],
  ]);
  return { box, price, screen, taps: taps.map(instantOf), charges };
}

function screenAfter(settled: Typed): Status {
  if (isPending(settled)) return pending;
  return isSuccess(settled) ? thanks : failure;
}

export function customerCharges(run: Run, charges: readonly Charge[]): LedgerCustomer['charges'] {
  return charges.map(({ step, isRepeat }) => ({ ...instantOf(step), tone: isRepeat ? amissAt(run, step) : 'holds' }));
}

export const uncharged: Change<SlipContent> = [
  beforeStart,
  { text: '$0', notes: ['so far'], tone: 'done', isBlank: true },
];

export function totalOf({ charges, price }: LedgerCustomer): LedgerSlip['content'] {
  const totals = charges.map((charge, index): Change<SlipContent> => [
    charge,
    { text: `−$${price * (index + 1)}`, notes: ['in total'], tone: charge.tone },
  ]);
  return trackFrom([uncharged, ...totals]);
}

export const cart: Status = { text: 'Your cart', tone: 'done' };
export const paying: Status = { text: 'Paying…', tone: 'calls' };
export const thanks: Status = { text: 'Thank you!', tone: 'holds' };
export const pending: Status = { text: 'Payment pending', short: 'Pending', tone: 'doubtful' };
export const failure: Status = { text: 'Payment failed', short: 'Failed', tone: 'done' };
