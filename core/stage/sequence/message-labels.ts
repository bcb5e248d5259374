/** What a message is called where no sentence explains it. */
import { errorIn } from '../../facts/calls.ts';
import { callAnswers, type Transfer } from '../../facts/messages.ts';
import { isHandshake, numberOf, operationOf, textOf } from '../../trace/fields.ts';
import { checkedToken, labelOf, paymentLabel, replyError } from '../steps/labels.ts';
import type { SequenceSource } from './entry.ts';

/** By the type of a message, or by a call's error. The stage's own words for these are too terse. */
const labels: Readonly<Record<string, string>> = {
  written: 'OK',
  vacant: 'the lock is free',
  notOwned: 'not the holder',
  lapsed: 'the lock has expired',
  throttled: 'throttled',
  rejected: 'refused at once',
};

/** For any message but ZooKeeper's. */
export function plainLabel(source: SequenceSource, transfer: Transfer): string {
  const { cast, tries } = source;
  const { to, body, answer } = transfer;
  if (isHandshake(body)) return body.type;
  // The stage puts a refusal on the write itself. Here it has its own arrow.
  if (body.type === 'write' && answer?.body.type === 'refused') {
    const token = checkedToken(cast, to, numberOf(body, 'token'));
    return token === undefined ? 'write' : `write, token ${token}`;
  }
  const [label] = labelOf(cast, transfer);
  if (isPlainAnswer(source, transfer)) return label.replace('answer', 'OK');
  const attempt = tries.get(transfer);
  if (attempt) return label.replace(', key', attempt.repeatsKey ? ', same key' : ', idempotency key');
  return labels[errorIn(body) ?? body.type] ?? (label === 'failed' ? 'error' : label);
}

function isPlainAnswer({ cast }: SequenceSource, transfer: Transfer): boolean {
  return callAnswers.has(transfer.body.type) && !isError(transfer) && !paymentLabel(cast, transfer);
}

/** Calls repeat each other whatever their keys and receipts, and a crowd's requests whatever their paths. */
export function kindOf(source: SequenceSource, transfer: Transfer, label: string, isOfCrowd: boolean): string {
  const { body } = transfer;
  if (isError(transfer)) return label;
  if (isPlainAnswer(source, transfer)) return 'OK';
  const [own, short = own] = labelOf(source.cast, transfer);
  return textOf(body, 'call') !== undefined || (isOfCrowd && label === own) ? short : label;
}

const refusals = new Set(['refused', 'notOwned', 'lapsed', 'conflict', 'soldOut']);

export function isError({ body, request }: Transfer): boolean {
  // That a znode doesn't exist is an answer to `exists`.
  if (body.type === 'reply')
    return replyError(body) !== undefined && (!request || operationOf(request.body) !== 'exists');
  const isExpired = body.type === 'connected' && body['timeoutMs'] === 0;
  return errorIn(body) !== undefined || refusals.has(body.type) || isExpired;
}
