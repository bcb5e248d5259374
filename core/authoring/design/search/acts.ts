/** What happens at each participant in a run, named so that the same act can be found in another run. */

import {
  lockMethods,
  narrator,
  zookeeperId,
  type DesignMark,
  type DesignMessage,
  type DesignScope,
} from '../../../machines/program/design-protocol.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, StepRecord, TraceRecord } from '../../../trace/record.ts';
import { codeEffects, isCode } from '../code-effects.ts';
import type { DesignRun } from '../design.ts';
import { turnOf } from './read-run.ts';

/** A message that arrives, or a step without one that has a row in the diagram. */
export interface Act {
  kind: 'request' | 'reply' | 'local';
  /** Unique in its run. It leaves out arguments and times, which differ between runs. */
  id: string;
  /** Its method, and the key or path if that is known. */
  operation: string;
  /** Where it takes effect, and who sent it. */
  at: string;
  from: string;
  scope: DesignScope;
  label: string;
  sentSeq: number;
  /** Infinite if it never arrives. */
  seq: number;
  /** The fields, keys or znodes that it changes, and the last step at which it does. */
  writes: string[];
  lastWriteSeq: number;
  /** The one key or znode that it reads, if that is known. */
  subject?: string | undefined;
  answer?: string;
}

const zookeeperWrites = ['create', 'setData', 'delete'];

/** @returns the acts in the order in which they take effect. */
export function actsIn(run: DesignRun): Act[] {
  const counts = new Map<string, number>();
  return [...callActs(run), ...zookeeperActs(run.records), ...run.records.flatMap(localAct)]
    .map((act) => {
      const kind = [act.at, act.from, act.scope.origin, act.operation, act.id].join(' ');
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
      return { ...act, id: `${kind} ${counts.get(kind)}` };
    })
    .filter(({ seq, label, at, from }) => seq < Infinity && label !== '' && at !== narrator && from !== narrator)
    .sort((a, b) => a.seq - b.seq);
}

function sentAct(
  { actor, seq }: TraceRecord,
  act: Pick<Act, 'kind' | 'id' | 'operation' | 'at' | 'scope' | 'label'>,
): Act {
  return { ...act, from: participantOf(actor), sentSeq: seq, seq: Infinity, writes: [], lastWriteSeq: -1 };
}

function addWrites(act: Act | undefined, step: StepRecord): void {
  const names = turnOf(step)?.changes.map(([name]) => name) ?? [];
  if (!act || names.length === 0) return;
  act.writes = [...new Set([...act.writes, ...names])];
  act.lastWriteSeq = step.seq;
}

function callActs({ plan, records }: DesignRun): Act[] {
  const stores = new Set(plan.columns.flatMap(({ id, kind }) => (kind === 'store' ? id : [])));
  const requests = new Map<unknown, Act>();
  const replies = new Map<unknown, Act>();

  function notePost(step: StepRecord, at: string, message: DesignMessage): void {
    const { call, scope, label = '' } = message;
    const request = requests.get(call);
    if (message.type === 'invoke') {
      const subject = stores.has(at) ? keyOf(message) : undefined;
      const operation = `${message.method} ${subject}`;
      requests.set(call, {
        ...sentAct(step, { kind: 'request', id: `${message.line}`, operation, at, scope, label }),
        subject,
      });
      // Made now, so that replies are counted in the order of their requests.
      const reply = {
        kind: 'reply',
        id: `${message.line}`,
        operation: `reply ${operation}`,
        scope,
        label: '',
      } as const;
      replies.set(call, { ...sentAct(step, { ...reply, at: participantOf(step.actor) }), from: at });
    } else if (request && request.answer === undefined) {
      request.answer = `${message.type} ${message.json}`;
      Object.assign(replies.get(call)!, { label, sentSeq: step.seq });
    }
  }

  for (const step of records) {
    if (step.kind !== 'step' || !isCode(step.actor)) continue;
    const { type, call } = step.event as { type: string; call?: string };
    const arrived = type === 'invoke' ? requests.get(call) : type === 'answered' ? replies.get(call) : undefined;
    if (arrived?.seq === Infinity) arrived.seq = step.seq;
    addWrites(arrived, step);
    // A method may go on after an `await`. Its task has the id of its call.
    if (type !== 'invoke') for (const { id } of turnOf(step)?.tasks ?? []) addWrites(requests.get(id), step);
    for (const effect of codeEffects(step))
      if (effect.type === 'post') notePost(step, participantOf(effect.to), effect.message);
  }
  return [...requests.values(), ...replies.values()];
}

/** @returns the key of a store's command. */
function keyOf({ method, json }: DesignMessage & { type: 'invoke' }): string | undefined {
  if (!['get', 'set', 'del', 'incr'].includes(method)) return undefined;
  const [, key] = /^\[("(?:[^"\\]|\\.)*"|\d+)[,\]]/.exec(json) ?? [];
  return key && String(JSON.parse(key));
}

/** A recipe such as `lock` sends many requests, and is left out. */
function zookeeperActs(records: readonly TraceRecord[]): Act[] {
  const byCall = new Map<string, Act>();
  const bySend = new Map<number | null, Act>();
  const unsent = new Set<Act>();

  function noteSend({ actor, seq, message }: SendRecord): void {
    const path = textOf(message['request'] ?? message, 'path');
    const act = [...unsent].find(({ from, subject }) => from === participantOf(actor) && subject === path);
    if (act && unsent.delete(act)) bySend.set(seq, act);
  }

  for (const record of records) {
    if (record.kind === 'send' && record.to === zookeeperId) noteSend(record);
    const arrived = record.kind === 'arrive' && bySend.get(record.cause);
    if (arrived) arrived.seq = record.seq;
    for (const effect of codeEffects(record)) {
      if (effect.type !== 'marked' || effect.mark.is !== 'zk') continue;
      const { step, call, method, path, text } = effect.mark;
      const made = byCall.get(call);
      if (made) made.answer ??= text;
      if (step !== 'request' || lockMethods.includes(method) || method === 'release') continue;
      const operation = `${method} ${path}`;
      const act = sentAct(record, {
        kind: 'request',
        id: `${effect.line}`,
        operation,
        at: zookeeperId,
        scope: effect.scope,
        label: text,
      });
      Object.assign(act, { subject: path, writes: zookeeperWrites.includes(method) ? [path] : [] });
      byCall.set(call, act);
      unsent.add(act);
    }
  }
  return [...byCall.values()];
}

/** A timer or a start that changes a field. */
function localAct(step: TraceRecord): Act[] {
  if (step.kind !== 'step' || !['worked', 'cue'].includes(step.event.type)) return [];
  const [act] = codeEffects(step).flatMap((effect) => {
    const label = effect.type === 'marked' && rowLabel(effect.mark);
    if (!label) return [];
    const at = participantOf(step.actor);
    return {
      ...sentAct(step, { kind: 'local', id: '', operation: label, at, scope: effect.scope, label }),
      seq: step.seq,
    };
  });
  addWrites(act, step);
  return act?.writes.length ? [act] : [];
}

function rowLabel(mark: DesignMark): string | undefined {
  if (mark.is === 'key' && mark.change === 'expired') return `${mark.key} expires`;
  return mark.is === 'note' || mark.is === 'status' ? mark.text : undefined;
}
