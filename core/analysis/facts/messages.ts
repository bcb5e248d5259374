/** The messages of a run, each paired with its request or its answer. */
import { memoizeByKey } from '../../collections/memoize-by-key.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { messageNames } from '../../trace/message-names.ts';
import type { Trace, TraceRecord, Typed } from '../../trace/record.ts';
import type { Step } from './steps.ts';

/** A message on the network, or a call between actors that doesn't cross it. */
export interface Transfer {
  /** Addresses. */
  from: string;
  to: string;
  body: Typed;
  /** In a recording, the arrival stands in for a send that wasn't observed. */
  sent: TraceRecord;
  ended: TraceRecord | undefined;
  isLocal: boolean;
  /** Its name in decisions. */
  name: string | undefined;
  /** The request that it answers. */
  request: Transfer | undefined;
  answer: Transfer | undefined;
  /** It is the second arrival of a message that the network has duplicated. */
  isCopy?: true;
}

interface Transfers {
  /** In the order of sending, without copies. */
  transfers: Transfer[];
  /** By `seq`: the message whose arrival or loss a record is, or follows from at once. */
  received: (Transfer | undefined)[];
}

/** An address's unanswered requests, by id. */
type OpenRequests = (address: string) => Map<string | number, Transfer>;

const localMessages = new Set(['call', 'consult', 'consulted']);
/** The messages that can end a call. */
export const callAnswers: ReadonlySet<string> = new Set(['answered', 'throttled', 'refused', 'settled']);
const answers = new Set([...callAnswers, 'reply', 'connected', 'consulted']);

/** @param includesLocal whether to include the calls between two addresses that don't cross the network. */
export function transfersOf(trace: Trace, includesLocal?: (from: string, to: string) => boolean): Transfers {
  const { records, header } = trace;
  const transfers: Transfer[] = [];
  const received: Transfers['received'] = [];
  const bySend: Transfer[] = [];
  const openAt: OpenRequests = memoizeByKey(() => new Map<string | number, Transfer>());
  const nameOf = messageNames();

  function add(from: string, to: string, body: Typed, sent: TraceRecord, ended?: Step): Transfer {
    const name = sent.kind === 'send' && header.world === 'sim' ? nameOf(sent) : undefined;
    const isLocal = sent.kind === 'step';
    const transfer: Transfer = { from, to, body, sent, ended, isLocal, name, request: undefined, answer: undefined };
    transfers.push(transfer);
    const request = requestOf(transfer, received[sent.seq], openAt);
    transfer.request = request;
    if (request) request.answer = transfer;
    return transfer;
  }

  function addLocal(sent: Step, to: string, body: Typed, ended: Step): void {
    if (includesLocal?.(sent.actor, to)) add(sent.actor, to, body, sent, ended);
  }

  function readStep(step: Step): void {
    const cause = localMessages.has(step.event.type) ? records[step.cause ?? -1] : undefined;
    if (cause?.kind === 'step') addLocal(cause, step.actor, step.event, step);
    // A caller that doesn't care about outcomes has no step for them.
    for (const effect of step.effects)
      if (effect.type === 'settled') addLocal(step, textOf(effect, 'to') ?? '', effect, step);
  }

  for (const record of records) {
    received[record.seq] = followsAtOnce(trace, record) ? received[record.cause!] : undefined;
    if (record.kind === 'send') bySend[record.seq] = add(record.actor, record.to, record.message, record);
    if (record.kind === 'step') readStep(record);
    if (record.kind !== 'arrive' && record.kind !== 'lost') continue;
    let transfer = record.cause === null ? undefined : bySend[record.cause];
    if (!transfer && record.kind === 'arrive' && record.message)
      transfer = add(record.from, record.actor, record.message, record);
    // A duplicate is a message of its own, with the same send.
    if (transfer?.ended) transfer = { ...transfer, answer: undefined, isCopy: true };
    if (transfer) transfer.ended = record;
    received[record.seq] = transfer;
  }
  return { transfers, received };
}

/** Whether a record has a cause, and neither a wait nor the network lies between the two. */
export function followsAtOnce({ header, records }: Trace, record: TraceRecord): boolean {
  if (record.cause === null || record.kind === 'arrive' || record.kind === 'lost') return false;
  if (header.world === 'sim') return records[record.cause]?.atMs === record.atMs;
  // In a recording, time passes between any two records.
  return record.kind !== 'step' || record.event.type !== 'worked';
}

/**
 * Pairs messages by their id if they have one, and otherwise by cause.
 *
 * @param received the message that the sender is reacting to.
 */
function requestOf(transfer: Transfer, received: Transfer | undefined, openAt: OpenRequests): Transfer | undefined {
  const { from, to, body, isLocal } = transfer;
  const isHandshake = body.type === 'connect' || body.type === 'connected';
  const ownId =
    numberOf(body, 'xid') ??
    textOf(body, 'call') ??
    (isLocal || body.type === 'consult' ? textOf(body, 'id') : undefined);
  const id = ownId ?? (isHandshake ? 'session' : undefined);
  if (id === undefined) {
    const isAnswer = body.type !== 'notification' && received?.from === to && received.to === from && !received.request;
    return isAnswer ? received : undefined;
  }
  if (!answers.has(body.type)) return void openAt(from).set(id, transfer);
  const open = openAt(to);
  const request = open.get(id);
  open.delete(id);
  return request;
}
