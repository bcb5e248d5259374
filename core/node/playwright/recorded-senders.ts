/** Reads from the recordings of a test's processes who sent each request, and why a sender stopped waiting for its reply. */
import { faultRecordsOf, faultSpansOf } from '../../analysis/facts/faults.ts';
import { recordsOfKind, stepsOf, type Step } from '../../analysis/facts/steps.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord, Trace } from '../../trace/record.ts';
import { followRecordings } from '../recording/recordings.ts';
import { hostNowMs } from '../recorder/host-clock.ts';
import { preciseDateMs } from '../wire/date-ms.ts';

/** Every time in this file's results is on the test's clock. */
export interface RecordedRequest {
  /** Absent if the test itself sent it. */
  process: string | undefined;
  atMs: number;
  /** Set if a retry made it. */
  attempt?: number | undefined;
  /** How that retry waited before this try. */
  backoff?: { fromMs: number; toMs: number } | undefined;
  /** Set if a policy gave up the try that made it. `why` is a `WhyAbandoned`. */
  abandoned?: { atMs: number; why: string | undefined } | undefined;
}

export interface ProcessEvent {
  process: string;
  /** With `doubt`, it learns that it may have lost a lock. */
  type: 'pause' | 'kill' | 'exit' | 'doubt';
  fromMs: number;
  /** The end of a pause, which is Infinity if it still lasts. */
  toMs?: number | undefined;
}

export interface RecordedSenders {
  /**
   * Call it once for each request, in order.
   *
   * @param port the remote port of its connection.
   * @param arrivalMs on the host's clock, because the test's clock can be off by more than a request takes to arrive.
   */
  find(port: number | undefined, arrivalMs: number): RecordedRequest | undefined;
  events: ProcessEvent[];
  /** The process of each ZooKeeper session. */
  sessions: ReadonlyMap<string, string>;
}

/** How far the times of two processes may disagree, once both are on the test's clock. */
export const clockSlackMs = 2;

/** A merged trace is about one lock, so each further lock takes another merge. */
const mostLocks = 4;

/** @param folder that of `ZOOTROPE_RECORD`. @param startedAtMs zero on the test's clock, in milliseconds since 1970. */
export function recordedSenders(folder: string, startedAtMs: number): RecordedSenders {
  // In this order, a delay between the two readings moves recorded causes earlier, and never after their effects.
  const elapsedMs = preciseDateMs() - startedAtMs;
  const testZeroMs = hostNowMs() - elapsedMs;
  const recordings = followRecordings(folder);
  try {
    const trace = recordings.trace({ fromMs: testZeroMs, withRequests: true });
    const { locks, lock } = trace.header.recording!;
    const others = locks.filter(({ path }) => path !== lock).slice(0, mostLocks - 1);
    const traces = [trace, ...others.map(({ path }) => recordings.trace({ fromMs: testZeroMs, path }))];
    const shiftOf = ({ header }: Trace): number => header.recording!.zeroMs - testZeroMs;
    return {
      find: requestFinder(trace, shiftOf(trace)),
      events: [...faultsIn(trace, shiftOf(trace)), ...traces.flatMap((each) => doubtsIn(each, shiftOf(each)))],
      sessions: new Map(traces.flatMap(sessionsIn)),
    };
  } finally {
    recordings.close();
  }
}

function stepsOfMachine(trace: Trace, machine: string): Step[] {
  return stepsOf(trace).filter(({ actor }) => trace.header.cast![actor]?.machine === machine);
}

function requestFinder(trace: Trace, shiftMs: number): RecordedSenders['find'] {
  const sends = recordsOfKind(trace, 'send');
  const unmatched = new Set(sends.filter(({ message }) => message.type === 'http'));
  const retrySteps = stepsOfMachine(trace, 'retry');
  const { zeroMs } = trace.header.recording!;

  function describe({ actor, atMs, message }: SendRecord): RecordedRequest {
    const name = participantOf(actor);
    const call = textOf(message, 'call');
    // The test's own process may have any number of clients, and requests that belong to none of them.
    const isTest = trace.header.recording!.pids[name]?.includes(process.pid) && !('lock' in message);
    const request = { process: isTest ? undefined : name, atMs: atMs + shiftMs };
    if (call === undefined) return request;
    const isOwn = (effect: unknown): boolean => `${call}.`.startsWith(`${textOf(effect, 'call')}.`);
    const begun = retrySteps.findLast(
      (step) => step.atMs <= atMs && step.effects.some((effect) => effect.type === 'call' && isOwn(effect)),
    );
    const before = begun && retrySteps.findLast((step) => step.actor === begun.actor && step.seq < begun.seq);
    const hasWaited = before && before.from !== 'waiting' && before.to === 'waiting' && begun.from === 'waiting';
    const cancel = sends.find((send) => send.message.type === 'cancel' && textOf(send.message, 'call') === call);
    return {
      ...request,
      attempt: numberOf(begun?.effects.find(isOwn), 'attempt'),
      backoff: hasWaited ? { fromMs: before.atMs + shiftMs, toMs: begun.atMs + shiftMs } : undefined,
      abandoned: cancel && { atMs: cancel.atMs + shiftMs, why: textOf(cancel.message, 'why') },
    };
  }

  return (port, arrivalMs) => {
    const send = [...unmatched].findLast(
      ({ message, atMs }) =>
        message['port'] === port && atMs + shiftMs >= 0 && zeroMs + atMs <= arrivalMs + clockSlackMs,
    );
    if (!send) return undefined;
    unmatched.delete(send);
    return describe(send);
  };
}

function faultsIn(trace: Trace, shiftMs: number): ProcessEvent[] {
  const pauses = faultSpansOf(trace).flatMap(({ begins: { fault, actor, atMs }, toMs }): ProcessEvent[] =>
    fault.type === 'pause' ? [{ process: actor, type: 'pause', fromMs: atMs + shiftMs, toMs: toMs + shiftMs }] : [],
  );
  const ends = faultRecordsOf(trace).flatMap(({ change, fault: { type }, actor, atMs }): ProcessEvent[] =>
    change === 'begins' && (type === 'kill' || type === 'exit')
      ? [{ process: actor, type, fromMs: atMs + shiftMs }]
      : [],
  );
  return [...pauses, ...ends];
}

function doubtsIn(trace: Trace, shiftMs: number): ProcessEvent[] {
  return stepsOfMachine(trace, 'lock')
    .filter(({ from, to }) => from?.startsWith('held') && /^(doubtful|lost)/.test(to))
    .map(({ actor, atMs }) => ({ process: participantOf(actor), type: 'doubt', fromMs: atMs + shiftMs }));
}

function sessionsIn(trace: Trace): [session: string, process: string][] {
  return stepsOfMachine(trace, 'session').flatMap(({ actor, effects }) =>
    effects.flatMap((effect): [string, string][] => {
      const session = textOf(effect, 'sessionId');
      return session === undefined ? [] : [[session, participantOf(actor)]];
    }),
  );
}
