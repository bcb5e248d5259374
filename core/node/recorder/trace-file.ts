/** The option `trace`: merges the lines of some sessions, and of this thread's policies, and keeps a file up to date with the result. */

import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeTrace } from '../../trace/ndjson.ts';
import type { Line } from '../../trace/recording/line.ts';
import { Merger } from '../../trace/recording/merger.ts';
import { hostNowMs } from './host-clock.ts';
import { HostSleeps } from './host-sleeps.ts';
import type { DeclaredMachine, LineOutput } from './line-writer.ts';
import { processLine } from './process-line.ts';
import { threadRecorder } from './recorder.ts';
import { ReplacedFile } from './replaced-file.ts';

/** After merging for a millisecond, it leaves the program alone for this many. */
const restPerMs = 20;
/** A session or a lock that changes its state is saved at once, and every other step within this time. */
const refreshMs = 1000;
/** How many files without a session are remembered, so that a program which connects again continues its trace. */
const mostIdleFiles = 8;

const files = new Map<string, TraceFile>();

/**
 * Starts recording for a file. Call `release` when no more sessions will be added on behalf of this call.
 *
 * @throws the file system's error if the file can't be created.
 */
export function openTrace(name: string | URL): TraceFile {
  const path = resolve(name instanceof URL ? fileURLToPath(name) : name);
  const known = files.get(path);
  const file = known?.isContinued() ? known : new TraceFile(path);
  files.delete(path);
  files.set(path, file.retain());
  const idle = [...files].filter(([, other]) => other.isIdle());
  for (const [forgotten] of idle.slice(0, -mostIdleFiles)) files.delete(forgotten);
  return file;
}

export class TraceFile implements LineOutput {
  readonly #file: ReplacedFile;
  readonly #merger = new Merger();
  readonly #sleeps = new HostSleeps();
  /** The traces of several clients are aligned by the time of day. */
  readonly #wallOffsetMs = Date.now() - hostNowMs();
  #users = 0;
  #isFresh = true;
  /** The time of the latest line, once there is one. */
  #lastAt: number | undefined;
  #hasNews = false;
  #hasChangedState = false;
  #savedAt = 0;
  #restsUntil = 0;
  #saving: Promise<void> | undefined;

  constructor(path: string) {
    this.#file = new ReplacedFile(path);
  }

  isIdle(): boolean {
    return this.#users === 0;
  }

  /** A program that has deleted the file of its closed sessions wants a new trace. */
  isContinued(): boolean {
    return !this.isIdle() || this.#file.exists();
  }

  retain(): this {
    if (this.#users++ > 0) return this;
    this.#isFresh = true;
    threadRecorder().add(this);
    return this;
  }

  /** Resolves when the file is up to date, or its disk has failed. */
  async release(): Promise<void> {
    if (--this.#users === 0) threadRecorder().remove(this);
    while (this.#saving) await this.#saving;
    await this.#save();
  }

  begin(at: number): boolean {
    if (!this.#isFresh) return false;
    this.#isFresh = false;
    const fromMs = this.#lastAt;
    this.write(fromMs === undefined ? processLine(at, true) : { at, kind: 'gap', fromMs, dropped: 0 }, undefined);
    return true;
  }

  write(line: Line, owner: DeclaredMachine | undefined): void {
    if (owner && owner.trace !== this) return;
    this.#sleeps.notice(line.at);
    this.#merger.add('own', this.#sleeps.line(line));
    this.#lastAt = line.at;
    if (line.kind === 'exit') return this.#file.replaceNow(this.#text());
    if (line.kind === 'step') {
      this.#hasNews = true;
      this.#hasChangedState ||= owner !== undefined && topLevelOf(line.to) !== topLevelOf(line.from ?? '');
    }
    const isDue = this.#hasChangedState || (this.#hasNews && line.at - this.#savedAt > refreshMs);
    // A beat doesn't keep the process alive, so only a beat offers a slow disk more to write.
    const mayStart = !this.#saving && (line.kind === 'beat' || !this.#file.isSlow);
    if (line.kind === 'beat') this.#file.beat();
    if (isDue && mayStart && line.at >= this.#restsUntil) void this.#save();
  }

  #save(): Promise<void> {
    return (this.#saving ??= this.#saveSoon().finally(() => (this.#saving = undefined)));
  }

  async #saveSoon(): Promise<void> {
    // The other steps of this turn belong in the same version.
    await Promise.resolve();
    this.#hasNews = this.#hasChangedState = false;
    this.#savedAt = hostNowMs();
    const text = this.#text();
    this.#restsUntil = this.#savedAt + (hostNowMs() - this.#savedAt) * restPerMs;
    await this.#file.replace(text, this.isIdle());
  }

  #text(): string {
    const { header, records } = this.#merger.trace(this.#sleeps.time(this.#lastAt ?? hostNowMs()), { everyLock: true });
    const startedAt = new Date(header.recording!.zeroMs + this.#wallOffsetMs).toISOString();
    return writeTrace({ header: { ...header, startedAt }, records });
  }
}

function topLevelOf(state: string): string {
  return state.split('.', 1)[0]!;
}
