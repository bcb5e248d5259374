/** Calls between participants: a request and its reply. */

import {
  codeAddress,
  resetMessage,
  type DesignMessage,
  type DesignScope,
} from '../../machines/program/design-protocol.ts';
import type { ProgramEvent } from '../../machines/program/protocol.ts';
import { crash, namedError } from '../errors.ts';
import { validCallback } from './arguments.ts';
import { labelOf } from './labels.ts';
import { packMessage, unpack } from './pack.ts';
import { emitEffect, expectEvent, inScope, mark, nextId, perProcess, running, type AuthorFunction } from './process.ts';
import { keepTask, promiseOf } from './tasks.ts';

export type CallRequest = Extract<DesignMessage, { type: 'invoke' }>;

/** Errors that the diagram already shows, as a reply or a timeout. */
export const drawnErrors = perProcess(() => new Set<unknown>());

export function drawn<T>(error: T): T {
  drawnErrors().add(error);
  return error;
}

export function sendCall(to: string, method: string, given: unknown[], label: string): Promise<unknown> {
  const { scope, turn, line } = running();
  const call = nextId();
  const message: CallRequest = { type: 'invoke', call, method, json: packMessage(given), label, scope, line };
  let describeReply: AuthorFunction | undefined;
  emitEffect({ type: 'post', to: codeAddress(to), message });
  const reply = new Promise<ProgramEvent>((resolve) => expectEvent(call, resolve)).then(({ type, json, isReset }) => {
    // Nobody waits for an event, so it is only lost.
    if (isReset && message.isEvent) return;
    if (isReset) throw drawn(namedError('ConnectionError', resetMessage));
    const value = unpack(json as string);
    if (type === 'refused') throw drawn(value);
    if (describeReply) mark({ is: 'replyLabel', call, text: labelOf(describeReply(value) ?? '') });
    return value;
  });
  turn.calls.set(reply, message);
  return Object.assign(reply, {
    label(text: unknown, describe?: unknown): Promise<unknown> {
      message.label = labelOf(text);
      if (describe !== undefined)
        describeReply = validCallback(describe, ".label('take', (ok) => (ok ? 'granted' : 'refused'))");
      return reply;
    },
  });
}

export interface CallHandler {
  run(): unknown;
  describe(result: unknown): { label?: string | undefined; isRefusal?: boolean };
}

export function serveCall({ call, scope, from }: CallRequest & { from: string }, handler: CallHandler): void {
  const { timeouts: _, ...inherited } = scope;
  const own: DesignScope = { ...inherited, task: call, caller: from.split('/')[0]! };
  const post = (message: DesignMessage): void => emitEffect({ type: 'post', to: from, message });
  const answer = (value: unknown): void =>
    post({ type: 'answered', call, json: packMessage(value), scope, ...handler.describe(value) });
  const refuse = (error: unknown): void => {
    // Without the memory for an error, QuickJS throws null.
    if (error === null) crash(error);
    post({ type: 'refused', call, json: packMessage(error), scope, label: labelOf(error) });
  };
  inScope(
    own,
    () =>
      void keepTask(
        'open',
        promiseOf(() => handler.run()),
      )
        .then(answer, refuse)
        .catch(crash),
  );
}

export function caller(): object | undefined {
  const { handles, scope, setup } = running();
  return handles.get(scope.caller ?? setup.name);
}
