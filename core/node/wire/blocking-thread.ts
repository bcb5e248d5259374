/** Lets synchronous code call an asynchronous function, by running it in a thread and waiting for that. */
import { MessageChannel, type MessagePort, parentPort, receiveMessageOnPort, type Worker } from 'node:worker_threads';

/** Each call has its own port and flag, so a late answer can't be mistaken for the next one. */
interface Call {
  request: string;
  port: MessagePort;
  answered: Int32Array;
}

/**
 * @param start starts a script that uses `answerCalls`. It runs at the first call, and again after a failure.
 * @returns a function that gives the thread's answer, which is empty if it exited, or undefined after a timeout.
 */
export function blockingThread(start: () => Worker): (request: string, timeoutMs: number) => string | undefined {
  let worker: Worker | undefined;
  return (request, timeoutMs) => {
    // A blocked caller gets no events, so the cause of a crash follows later, as a warning.
    worker ??= start().on('error', (error: Error) => process.emitWarning(error));
    worker.unref();
    const { port1: inbox, port2: port } = new MessageChannel();
    const answered = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    worker.postMessage({ request, port, answered } satisfies Call, [port]);
    const hasTimedOut = Atomics.wait(answered, 0, 0, timeoutMs) === 'timed-out';
    const received = receiveMessageOnPort(inbox);
    inbox.close();
    if (received) return received.message as string;
    void worker.terminate();
    worker = undefined;
    return hasTimedOut ? undefined : '';
  };
}

/** The thread's side. */
export function answerCalls(answer: (request: string) => Promise<string>): void {
  async function respond({ request, port, answered }: Call): Promise<void> {
    const wakeCaller = (): void => {
      Atomics.store(answered, 0, 1);
      Atomics.notify(answered, 0);
    };
    process.once('exit', wakeCaller);
    port.postMessage(await answer(request));
    process.off('exit', wakeCaller);
    wakeCaller();
  }
  parentPort!.on('message', (call: Call) => void respond(call));
}
