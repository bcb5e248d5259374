/** The calls that a recorded process makes through its policies, and the tries that they lead to. */
import { fieldOf, numberOf, textOf } from '../../../trace/fields.ts';
import type { Typed } from '../../../trace/record.ts';
import type { Step } from '../steps.ts';
import { endPeriod, periodBetween, type RecordedPeriod, type RecordPlace } from './periods.ts';

/** A policy has `refused` a call that never reached the program's function. */
export type TryOutcome = 'ok' | 'failed' | 'timedOut' | 'cancelled' | 'refused';

interface Attempted extends RecordedPeriod {
  /** Its id, such as `billing-1/call#3.2`. */
  call: string;
  /** Undefined if it is still running, or if its end wasn't recorded. */
  outcome?: TryOutcome | undefined;
  /** The code of a failure, such as `open`. */
  error?: string | undefined;
}

export interface RecordedTry extends Attempted {
  /** Counted from 1, if a retry made it. */
  attempt: number | undefined;
  /** The most tries that its retry makes. */
  limit: number | undefined;
  /** When its retry will stop waiting for it. */
  dueMs: number | undefined;
  /** When its retry will make the next try. */
  nextMs?: number | undefined;
}

export interface RecordedCall extends Attempted {
  tries: RecordedTry[];
}

interface CallNode extends RecordedTry {
  root: RecordedCall;
  /** A policy below has made tries of its own for it. */
  isSplit?: true;
  /** The policies that have passed it on. */
  passedBy: string[];
}

/**
 * @param steps of all the process's policies, in order.
 * @param breaks in order, the places at which the process ends or starts to lose records. What is running then has no known end.
 * @param limitOf the most tries of the retry at an address.
 */
export function callsOf(
  steps: readonly Step[],
  breaks: readonly RecordPlace[],
  end: RecordPlace,
  limitOf: (address: string) => number | undefined,
): RecordedCall[] {
  const calls: RecordedCall[] = [];
  const all: CallNode[] = [];
  const running = new Map<string, CallNode>();
  /** By the address of the retry that made it. */
  const latest = new Map<string, CallNode>();
  let next = 0;

  function cutBefore(seq: number): void {
    for (; next < breaks.length && breaks[next]!.seq < seq; next++) {
      for (const node of running.values()) finish(node, breaks[next]!);
      latest.clear();
    }
  }

  function finish(node: CallNode, at: RecordPlace, outcome?: TryOutcome, error?: string): void {
    running.delete(node.call);
    for (const ended of node.root.call === node.call ? [node, node.root] : [node]) {
      endPeriod(ended, at);
      if (outcome) Object.assign(ended, { outcome, error });
      else ended.isTornTo = true;
    }
  }

  function begin(call: string, message: Typed, step: Step): CallNode {
    const parent = running.get(call.replace(/\.\d+$/, ''));
    const period = { ...periodBetween(step, end), call };
    const root = parent?.root ?? { ...period, tries: [] };
    if (parent) parent.isSplit = true;
    else calls.push(root);
    const attempt = numberOf(message, 'attempt');
    const node = { ...period, root, attempt, limit: limitOf(step.actor), dueMs: undefined, passedBy: [] };
    all.push(node);
    running.set(call, node);
    return node;
  }

  function read(message: Typed, step: Step): void {
    const call = textOf(message, 'call');
    if (call === undefined) return;
    const isEffect = message !== step.event;
    const node = running.get(call);
    if (message.type === 'call') {
      const made = node ?? begin(call, message, step);
      if (isEffect) made.passedBy.push(step.actor);
      if (isEffect && !node) latest.set(step.actor, Object.assign(made, { dueMs: timerOf(step, 'patience') }));
    } else if (node && message.type === 'cancel') {
      const isTimeout = message['timedOut'] === true || step.event.type.startsWith('xstate.after');
      finish(node, step, isTimeout ? 'timedOut' : 'cancelled');
    } else if (node && message.type === 'settled') {
      const outcome = fieldOf(message, 'outcome');
      const isRefused = isEffect && !node.isSplit && !node.passedBy.includes(step.actor);
      const failure = isRefused ? 'refused' : 'failed';
      finish(node, step, textOf(outcome, 'type') === 'succeeded' ? 'ok' : failure, textOf(outcome, 'error'));
    }
  }

  for (const step of steps) {
    cutBefore(step.seq);
    for (const message of [step.event, ...step.effects]) read(message, step);
    const [last, nextMs] = [latest.get(step.actor), timerOf(step, 'backoff')];
    if (last && nextMs !== undefined) last.nextMs = nextMs;
  }
  cutBefore(Infinity);
  for (const { root, isSplit, passedBy: _, ...made } of all) if (!isSplit) root.tries.push(made);
  return calls;
}

function timerOf({ set = {} }: Step, name: string): number | undefined {
  return Object.entries(set).find(([id]) => id.startsWith(name))?.[1];
}
