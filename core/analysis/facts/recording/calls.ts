/** The calls that a recorded process makes through its policies, and the tries that they lead to. */
import { fieldOf, numberOf, textOf } from '../../../trace/fields.ts';
import type { RecordOf, Typed } from '../../../trace/record.ts';
import { outcomeIn } from '../../../trace/recording/call-outcome.ts';
import type { Step } from '../steps.ts';
import type { RecordedMachine } from './machines.ts';
import { endPeriod, finishOf, periodBetween, type RecordedPeriod, type RecordPlace } from './periods.ts';

/** A policy has `refused` a try that never reached the program's function. */
export type TryOutcome = 'ok' | 'failed' | 'timedOut' | 'cancelled' | 'refused';

interface Attempted extends RecordedPeriod {
  /** Its id, such as `1-1-call#3.2`. */
  call: string;
  /** Undefined if it is still running, or if its end wasn't recorded. */
  outcome?: TryOutcome | undefined;
  /** The code of a failure. */
  error?: string | undefined;
}

/** One run of the program's function, or a policy's refusal to run it, which takes no time. */
export interface RecordedTry extends Attempted {
  /** Counted from 1, if a retry made it. */
  attempt: number | undefined;
  /** The most tries that its retry makes. */
  limit: number | undefined;
  /** When its retry will stop waiting for it. */
  dueMs?: number | undefined;
  /** When its retry will make the next try. */
  nextMs?: number | undefined;
  /** The kind of policy that ended it, such as `breaker`. */
  endedBy?: string | undefined;
  /** It was cancelled because the lock around it was lost or in doubt. */
  isLockLost?: boolean | undefined;
  /** How long the failure asked its caller to wait, as with `Retry-After`. */
  retryAfterMs?: number | undefined;
  /** It takes no time, and stands for what ended a try apart from the calls that the try had made. */
  isAfterCalls?: true;
  /** From here to its end, it only gives its permit back. */
  releasing?: RecordPlace;
}

export interface RecordedCall extends Attempted {
  tries: RecordedTry[];
  /** The try of another stack whose function has made this call. */
  within?: string | undefined;
}

/** A call on its way down through the policies. */
interface CallNode extends RecordedTry {
  root: RecordedCall;
  /** A policy below has made tries of its own for it. */
  isSplit?: true;
}

export interface CallRecords {
  /** Of all the process's policies, in order. */
  steps: readonly Step[];
  /** What its policies send to the program's function. */
  sends: readonly RecordOf<'send'>[];
  /** By address. */
  policies: ReadonlyMap<string, Omit<RecordedMachine, 'periods'>>;
  /** In order, the places at which the process ends or starts to lose records. What is running then has no known end. */
  breaks: readonly RecordPlace[];
}

export function callsOf({ steps, sends, policies, breaks }: CallRecords, end: RecordPlace): RecordedCall[] {
  const calls: RecordedCall[] = [];
  const nodes = new Map<string, CallNode>();
  const running = new Set<CallNode>();
  /** By the address of the retry that made it. */
  const latest = new Map<string, CallNode>();
  let next = 0;

  function cutBefore(seq: number): void {
    for (; next < breaks.length && breaks[next]!.seq < seq; next++) {
      for (const node of running) finish(node, breaks[next]!, { isTornTo: true });
      latest.clear();
    }
  }

  function finish(node: CallNode, at: RecordPlace, how: Partial<RecordedTry>): void {
    running.delete(node);
    for (const ended of node.root.call === node.call ? [node, node.root] : [node])
      endPeriod(Object.assign(ended, how), at);
  }

  function begin(call: string, message: Typed, step: Step): void {
    const parent = nodes.get(call.replace(/\.\d+$/, ''));
    const period = { ...periodBetween(step, end), call };
    const root = parent?.root ?? { ...period, tries: [], within: textOf(message, 'within') };
    if (parent) parent.isSplit = true;
    else calls.push(root);
    const limit = numberOf(policies.get(step.actor)?.input, 'totalCalls');
    const node: CallNode = { ...period, root, attempt: numberOf(message, 'attempt'), limit };
    nodes.set(call, node);
    running.add(node);
    if (message !== step.event) latest.set(step.actor, Object.assign(node, { dueMs: timerOf(step, 'patience') }));
  }

  for (const step of steps) {
    cutBefore(step.seq);
    for (const message of [step.event, ...step.effects]) {
      const call = textOf(message, 'call');
      const node = nodes.get(call ?? '');
      if (call !== undefined && message.type === 'call' && !node) begin(call, message, step);
      const outcome = node && running.has(node) ? outcomeIn(message, step.event) : undefined;
      if (!outcome) continue;
      const retryAfterMs = numberOf(fieldOf(message, 'outcome'), 'retryAfterMs');
      finish(node!, step, { ...outcome, retryAfterMs, endedBy: policies.get(step.actor)?.machine });
    }
    const [last, nextMs] = [latest.get(step.actor), timerOf(step, 'backoff')];
    if (last && nextMs !== undefined) last.nextMs = nextMs;
  }
  cutBefore(Infinity);
  const sent = new Map(sends.map((send) => [`${send.message.type} ${textOf(send.message, 'call')}`, send]));
  for (const { root, isSplit, ...made } of nodes.values())
    if (!isSplit) root.tries.push(...asTry(made, sent.get(`call ${made.call}`), sent.get(`cancel ${made.call}`)));
  return calls;
}

/** A call may wait in a policy, or end there, so it is a try only from when it is sent to the program's function. */
function asTry(
  made: RecordedTry,
  sent: RecordOf<'send'> | undefined,
  cancel: RecordOf<'send'> | undefined,
): RecordedTry[] {
  if (!sent) {
    const isRefused = made.outcome === 'failed' || made.outcome === 'timedOut';
    return isRefused ? [{ ...made, ...periodBetween(finishOf(made), finishOf(made)), outcome: 'refused' }] : [];
  }
  const why = textOf(cancel?.message, 'why');
  const outcome = why === 'timeout' && made.outcome ? 'timedOut' : made.outcome;
  const start = sent.seq < made.toSeq && { fromMs: sent.atMs, fromSeq: sent.seq };
  return [{ ...made, ...start, outcome, isLockLost: why === 'lockLost' }];
}

function timerOf({ set = {} }: Step, name: string): number | undefined {
  return Object.entries(set).find(([id]) => id.startsWith(name))?.[1];
}
