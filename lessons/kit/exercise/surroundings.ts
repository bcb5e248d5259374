/** What several exercises put around the reader's code. */

import { bank, withStatement } from '../../../core/simulator/cast/calls.ts';
import { sessionActor } from '../../../core/simulator/cast/session.ts';
import { chargesOf } from '../../../core/analysis/facts/charges.ts';
import { actsOf, type CodePlace } from '../../../core/analysis/facts/programs.ts';
import type { Step } from '../../../core/analysis/facts/steps.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import type { Cue } from '../../../core/simulator/scenario/scenario.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { toBase64 } from '../../../core/zk/base64.ts';
import type { Request } from '../../../core/zk/messages.ts';
import { encodeUtf8 } from '../../../core/zk/utf8.ts';

/** A client that only does what the script says. */
export function admin(servers: number): Actors {
  return sessionActor('admin', { timeoutMs: 40_000, servers }, []);
}

export function byAdmin(request: Request): Omit<Cue, 'atMs'> {
  return { to: 'admin/session', event: { type: 'submit', id: request.op, request } };
}

export function createRequest(path: string, text = ''): Request {
  return { op: 'create', path, data: toBase64(encodeUtf8(text)), mode: 'persistent' };
}

export function setDataRequest(path: string, text: string): Request {
  return { op: 'setData', path, data: toBase64(encodeUtf8(text)), version: -1 };
}

/** The admin makes these requests, and leaves before the reader's code starts. */
export function preparedZnodes(requests: readonly Request[], servers: number): { actors: Actors; script: Cue[] } {
  const close = { atMs: 150, to: 'admin/session', event: { type: 'close' } };
  return { actors: admin(servers), script: [...requests.map((request) => ({ atMs: 0, ...byAdmin(request) })), close] };
}

/** Without faults, a charge's reply and the request that follows it have arrived by then. */
export const bankReplyMs = 100;

/** A bank that honours idempotency keys. */
export function keyedBank(): { actors: Actors } {
  return { actors: withStatement(bank({ serviceMs: 500, knowsKeys: true })) };
}

export function chargesFor(trace: Trace, orderId: string): Step[] {
  return chargesOf(trace).flatMap(({ order, step }) => (order === orderId ? [step] : []));
}

export function timesCharged(trace: Trace, payload: string): number {
  return chargesFor(trace, payload).length;
}

/** @returns the last call that asked the bank for this charge. */
export function lastChargeCall(trace: Trace, payload: string): CodePlace | undefined {
  return actsOf(trace, 'post').findLast(({ to, message }) => to === 'bank/api' && message['payload'] === payload);
}
