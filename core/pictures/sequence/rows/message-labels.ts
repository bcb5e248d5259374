/** What a message is called where no sentence explains it. */
import { errorIn } from '../../../analysis/facts/calls.ts';
import { callAnswers, type Transfer } from '../../../analysis/facts/messages.ts';
import { writesOf } from '../../../analysis/facts/writes.ts';
import { formatDuration } from '../../../text/duration.ts';
import { isHandshake, numberOf, operationOf, textOf } from '../../../trace/fields.ts';
import {
  answerLabel,
  callLabel,
  checkedToken,
  errorLabel,
  labelOf,
  paymentLabel,
  replyError,
} from '../../stage/read/steps/labels.ts';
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

const electionLabels: Readonly<Record<string, string>> = {
  acquire: 'stand for leader',
  granted: 'elected',
  busy: 'there is a leader',
  release: 'resign',
};

/** For any message but ZooKeeper's. */
export function plainLabel(source: SequenceSource, transfer: Transfer): string {
  const { cast, tries, lockPath, isCandidate } = source;
  const { from, to, body, answer } = transfer;
  if (isHandshake(body)) return body.type;
  if (isCandidate(from) && body.type in electionLabels) return electionLabels[body.type]!;
  if (body.type === 'acquire' && lockPath !== undefined) return `acquire ${lockPath}`;
  // The stage puts a refusal on the write itself. Here it has its own arrow.
  if (body.type === 'write' && answer?.body.type === 'refused') {
    const token = checkedToken(cast, to, numberOf(body, 'token'));
    return token === undefined ? 'write' : `write, token ${token}`;
  }
  if (body.type === 'found' && isUnwritten(source, transfer)) return 'the initial value';
  if (isPlainAnswer(source, transfer)) return answerLabel(transfer, 'OK')[0];
  const attempt = tries.get(transfer);
  if (attempt) return callLabel(cast, transfer, attempt.repeatsKey ? 'same key' : 'idempotency key')[0];
  const error = errorIn(body);
  if (error === undefined) return labels[body.type] ?? labelOf(cast, transfer)[0];
  const waitMs = numberOf(body['outcome'] ?? body, 'retryAfterMs');
  if (error === 'throttled' && waitMs && cast.boxOf(to)?.kind !== 'crowd')
    return `throttled, retry after ${formatDuration(waitMs)}`;
  return labels[error] ?? errorLabel(body, error, 'error')[0];
}

/** The stage calls such a store empty, but nobody would read it if it were. */
function isUnwritten({ run, cast }: SequenceSource, { from, sent }: Transfer): boolean {
  return (
    cast.machineAt(from) === 'resource' &&
    !writesOf(run.trace, from).some(({ isAccepted, step }) => isAccepted && step.seq < sent.seq)
  );
}

function isPlainAnswer({ cast }: SequenceSource, transfer: Transfer): boolean {
  return callAnswers.has(transfer.body.type) && !isError(transfer) && !paymentLabel(cast, transfer);
}

/** Calls repeat each other whatever their keys and receipts, and a crowd's requests whatever their paths. */
export function kindOf(source: SequenceSource, transfer: Transfer, label: string, isOfCrowd: boolean): string {
  const { body } = transfer;
  if (isError(transfer)) return errorIn(body) === 'throttled' ? 'throttled' : label;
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
