/** Lets synchronous code call an asynchronous function, by running it in a thread and waiting for that. */
import { MessageChannel, type MessagePort, parentPort, receiveMessageOnPort, type Worker } from 'node:worker_threads';

/** Each call has its own port and flags, so a late answer can't be mistaken for the next one. */
interface Call {
  request: string;
  port: MessagePort;
  answered: Int32Array;
  /** Counts the starts and ends of watched steps, so it is odd during one. */
  steps: Int32Array;
}

const sharedNumber = (): Int32Array => new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/**
 * @param start starts a script that uses `answerCalls`. It runs at the first call, and again after a failure.
 * @param stepLimitMs how long one `watchedStep` may compute. Each step also restarts the call's timeout.
 * @returns a function that gives the thread's answer, which is empty if it exited, or undefined after a timeout.
 */
export function blockingThread(
  start: () => Worker,
  stepLimitMs = Infinity,
): (request: string, timeoutMs: number) => string | undefined {
  let worker: Worker | undefined;
  return (request, timeoutMs) => {
    // A blocked caller gets no events, so the cause of a crash follows later, as a warning.
    worker ??= start().on('error', (error: Error) => process.emitWarning(error));
    worker.unref();
    const { port1: inbox, port2: port } = new MessageChannel();
    const call: Call = { request, port, answered: sharedNumber(), steps: sharedNumber() };
    worker.postMessage(call, [port]);
    const isInTime = waitFor(call, timeoutMs, stepLimitMs);
    const received = receiveMessageOnPort(inbox);
    inbox.close();
    if (received) return received.message as string;
    void worker.terminate();
    worker = undefined;
    return isInTime ? '' : undefined;
  };
}

const pollMs = 100;

function waitFor({ answered, steps }: Call, timeoutMs: number, stepLimitMs: number): boolean {
  let latest = { step: 0, waitedMs: 0, computedMs: startComputeClock() };
  while (Atomics.wait(answered, 0, 0, pollMs) === 'timed-out') {
    latest.waitedMs += pollMs;
    const step = Atomics.load(steps, 0);
    if (step !== latest.step) latest = { step, waitedMs: 0, computedMs: startComputeClock() };
    if (latest.waitedMs >= timeoutMs || (step % 2 === 1 && latest.computedMs() >= stepLimitMs)) return false;
  }
  return true;
}

/** A busy machine stretches real time, and other threads add to the process's CPU time, so this clock reads the lesser. */
export function startComputeClock(): () => number {
  const startedMs = performance.now();
  const usage = process.cpuUsage();
  return () => Math.min(performance.now() - startedMs, process.cpuUsage(usage).user / 1000);
}

let currentCall: Call | undefined;

/** The thread's side. */
export function answerCalls(answer: (request: string) => Promise<string>): void {
  async function respond(call: Call): Promise<void> {
    currentCall = call;
    call.port.postMessage(await answer(call.request));
    wake(call);
  }
  process.on('exit', () => currentCall && wake(currentCall));
  parentPort!.on('message', (call: Call) => void respond(call));
}

function wake({ answered }: Call): void {
  Atomics.store(answered, 0, 1);
  Atomics.notify(answered, 0);
}

/** Runs a part of an answer that should be brief, but that only the caller can stop. */
export function watchedStep<T>(work: () => T): T {
  const { steps } = currentCall!;
  Atomics.add(steps, 0, 1);
  try {
    return work();
  } finally {
    Atomics.add(steps, 0, 1);
  }
}
