/** Runs code against a text, and refuses runs whose result could be due to the stand-in. */
import type { CallsPlan } from '../../../authoring/language/own-code/calls-run.ts';
import { verdictOfCalls } from '../../../authoring/language/own-code/calls-verdict.ts';
import { judgeCalls, playCalls, withOwnCode } from '../../../authoring/language/own-code/play-calls.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import type { Trace } from '../../../trace/record.ts';
import type { LoggedRun } from '../result.ts';
import { EarlierTimers } from './earlier-timers.ts';
import type { CreateCaller, LostAs, TryCallsOptions } from './options.ts';
import { queuedChargesGap, type SentRequests } from './queued-charges.ts';
import { realWork } from './real-work.ts';
import type { ClockReading } from './scope.ts';
import { VirtualRun } from './virtual-run.ts';

/** What only the driver sees of a run. */
type Sightings = Omit<LoggedRun, keyof TextRun> & { sent?: SentRequests };

export class SpoiledRun extends Error {}

const unrepeatable =
  'the run does not repeat, so your code keeps state between runs, has its own source of time or chance, or compares the virtual clock with a time from before the run; create clients, breakers, limiters and caches inside the function that you give tryCalls';

/** Every reported run starts here, so that a seed always gives the same one. */
const fixedOrigin: ClockReading = { dateMs: Date.UTC(2026, 0, 1), uptimeMs: 0, monotonicMs: 0 };

const minuteMs = 60_000;

/** A little after the real time, and on a whole minute like `fixedOrigin`. */
function laterOrigin(): ClockReading {
  const later = (ms: number) => (Math.ceil(ms / minuteMs) + 1) * minuteMs;
  return {
    dateMs: later(Date.now()),
    uptimeMs: later(performance.now()),
    monotonicMs: later(1000 * process.hrtime()[0]),
  };
}

/** Paths and error messages may contain ids from a counter, and the service ignores both. */
const behaviourOf = ({ run }: TextRun): string =>
  JSON.stringify(
    run!.trace.records.map((record) => [
      record.atMs,
      record.actor,
      record.kind === 'step' && [record.event.type, record.event['key'], 'error' in record.event],
    ]),
  );

export class CodeRunner {
  readonly text: string;
  readonly #create: CreateCaller;
  readonly #options: TryCallsOptions;
  readonly #behaviours = new Map<string, string>();
  readonly #earlierTimers = new EarlierTimers();

  constructor(text: string, create: CreateCaller, options: TryCallsOptions) {
    this.text = text;
    this.#create = create;
    this.#options = options;
  }

  /** What the verdicts so far take for granted. */
  get assumption(): string | undefined {
    return this.#earlierTimers.assumption;
  }

  /** The real time lies between the two runs' clocks. If they agree, no time that was read before them matters. @throws {SpoiledRun} */
  async runTwice(text: string, seed: number, lostAs?: LostAs): Promise<LoggedRun> {
    await this.run(text, seed, lostAs, laterOrigin());
    return this.run(text, seed, lostAs);
  }

  /**
   * The search may add lines to `text`, and set `lostAs`.
   *
   * @throws {SpoiledRun} also if an earlier run of it went differently.
   */
  async run(text: string, seed: number, lostAs?: LostAs, origin = fixedOrigin): Promise<LoggedRun> {
    const lines = text
      .slice(this.text.trimEnd().length)
      .split('\n')
      .filter((line) => line.trim());
    const added = [...lines.map((line) => `“${line}”`), ...(lostAs ? [`lostAs: '${lostAs}'`] : [])].join(' and ');
    const spoiled = (reason: string) => new SpoiledRun(reason + (added && ` (the search added ${added})`));
    const options = { ...this.#options, ...(lostAs && { lostAs }) };
    let seen: Sightings = { requests: [] };
    const played = await playCalls(text, seed, async (plan) => {
      const result = await this.#play(plan, options, origin);
      if (result.failure !== undefined) throw spoiled(result.failure);
      seen = result.seen;
      return result.trace;
    });
    const doubt = this.#earlierTimers.doubtAbout(played);
    if (doubt) throw spoiled(doubt);
    const key = `${seed} ${lostAs} ${text}`;
    const behaviour = behaviourOf(played);
    if ((this.#behaviours.get(key) ?? behaviour) !== behaviour) throw new SpoiledRun(unrepeatable);
    this.#behaviours.set(key, behaviour);
    const { sent, ...sightings } = seen;
    const gap = sent && queuedChargesGap(played, sent);
    if (!gap || verdictOfCalls(played).status === 'broken') return { ...played, ...sightings };
    return { ...judgeCalls(withOwnCode(played.run!.trace, { untested: [gap] })), ...sightings };
  }

  async #play(
    plan: CallsPlan,
    options: TryCallsOptions,
    origin: ClockReading,
    isWarm = false,
  ): Promise<{ trace: Trace; seen: Sightings; failure: string | undefined }> {
    const run = new VirtualRun(plan, options, origin);
    run.sandbox.patches.push(...this.#earlierTimers.patches());
    const trace = await run.play(this.#create);
    const { failure, work } = run.sandbox;
    const seen = { requests: run.arrived, sent: run.sent, lackedRetryAfter: run.sandbox.lackedRetryAfter };
    if (failure !== undefined) return { trace, seen, failure };
    // Modules and configuration files are loaded once, so the first test in a process would differ from the others.
    if (!isWarm && (work.hasImported || work.hasUsedFiles)) return this.#play(plan, options, origin, true);
    if (work.hasUsedFiles) return { trace, seen, failure: realWork('does file I/O') };
    return { trace, seen, failure: run.errorAfterSuccess && (await this.#blameBody(plan, origin)) };
  }

  /** @returns a reason if the code rejects our default body even without any fault. */
  async #blameBody({ header, scenario }: CallsPlan, origin: ClockReading): Promise<string | undefined> {
    if (this.#options.answer !== undefined || this.#options.chunks) return undefined;
    const script = scenario.script.filter(({ event }) => event.type === 'start');
    const calm = new VirtualRun(
      { header, scenario: { ...scenario, script, faults: [], timedMessageFaults: [] } },
      this.#options,
      origin,
    );
    await calm.play(this.#create);
    const error = calm.errorAfterSuccess;
    return (
      error &&
      `your code fails after every 200 (${error}), probably because our default body has only an id; set the option answer to the body that it expects`
    );
  }
}
