import { bisect } from '../../collections/bisect.ts';
import type { EndRecord } from '../../trace/record.ts';
import { alarm, clock, timerDelay } from '../wire/clock.ts';

type Ending = EndRecord['why'] | Error;

interface LoopHooks {
  nextDeadlineMs(): number | undefined;
  wake(): void;
  afterStep(): void;
  /** Whether a connection may still bring an event. */
  isBusy(): boolean;
}

/** The run's clock and timers. It ends the run when there is nothing left to wait for. */
export class RunLoop {
  readonly now = clock();
  readonly finished: Promise<Ending>;
  readonly #hooks: LoopHooks;
  /** In order of time. Separate timers could fire early, or out of order. */
  readonly #agenda: { atMs: number; onDue: () => void }[] = [];
  #timer: NodeJS.Timeout | undefined;
  // The alarm may fire early. Then nothing is due, and `step` sets it again.
  readonly #alarm = alarm(() => this.step(this.#hooks.wake));
  /** Events that are still to come: cues, the end of work, messages. */
  #expected = 0;
  #isFinished = false;
  #resolve!: (why: Ending) => void;

  constructor(hooks: LoopHooks) {
    this.#hooks = hooks;
    this.finished = new Promise((resolve) => (this.#resolve = resolve));
  }

  /** Handles one event from outside. Events after the end, such as those of closing connections, are ignored. */
  step(handle: () => void): void {
    if (this.#isFinished) return;
    try {
      handle();
      this.#hooks.afterStep();
    } catch (error) {
      // The caller is a socket or a timer. The sockets must stay usable, to close the sessions.
      return this.finish(error instanceof Error ? error : new Error(String(error)));
    }
    const deadlineMs = this.#hooks.nextDeadlineMs();
    this.#alarm.set(deadlineMs === undefined ? undefined : deadlineMs - this.now());
    if (deadlineMs === undefined && this.#expected === 0 && !this.#hooks.isBusy()) this.finish('quiet');
  }

  /** Keeps the run going until a matching `complete`. */
  expect(): void {
    this.#expected++;
  }

  complete(handle: () => void): void {
    this.#expected--;
    this.step(handle);
  }

  after(delayMs: number, handle: () => void): void {
    this.at(this.now() + delayMs, handle);
  }

  at(atMs: number, handle: () => void): void {
    this.expect();
    this.#schedule(atMs, () => this.complete(handle));
  }

  /** Like `at`, but doesn't keep the run going. */
  ifRunningAt(atMs: number, handle: () => void): void {
    this.#schedule(atMs, () => this.step(handle));
  }

  #schedule(atMs: number, onDue: () => void): void {
    const index = bisect(this.#agenda, (entry) => entry.atMs > atMs);
    this.#agenda.splice(index, 0, { atMs, onDue });
    if (index === 0) this.#setTimer();
  }

  #setTimer(): void {
    clearTimeout(this.#timer);
    const [next] = this.#agenda;
    if (next && !this.#isFinished) this.#timer = setTimeout(() => this.#runDue(), timerDelay(next.atMs - this.now()));
  }

  #runDue(): void {
    const nowMs = this.now();
    while (this.#agenda[0] && this.#agenda[0].atMs <= nowMs) this.#agenda.shift()!.onDue();
    this.#setTimer();
  }

  finish(why: Ending): void {
    this.#isFinished = true;
    this.#resolve(why);
  }

  clearTimers(): void {
    this.#alarm.set(undefined);
    clearTimeout(this.#timer);
  }
}
