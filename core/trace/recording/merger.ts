/**
 * Turns the lines of several processes, and an observer's view of the server, into one trace.
 *
 *   lines ──▶ recording-reader ──▶ histories ──▶ select ──▶ addresses ──▶ assemble ──▶ trace
 *   observations ──▶ contenders ──────┘ ⇅
 *                                  lock-ledger ⇄ judge
 *
 * Each line is read once. A trace is built afresh every time, because a late line can change what earlier ones mean.
 */

import type { RecordingTally, LockTally, RecordingGap, Trace } from '../record.ts';
import { sequenceOf } from './contenders.ts';
import type { KeptFailure } from './failures.ts';
import { Histories } from './histories.ts';
import type { HostPeriod } from './host-period.ts';
import type { Line } from './line.ts';
import { LockLedger, type LedgerReading } from './lock-ledger.ts';
import { sumOfTallies, type LockJudge } from './lock-tally.ts';
import { mostLocks, parentOf, SeenLocks } from './seen-locks.ts';
import { Scribe } from './machine-reader.ts';
import type { Observation } from './observation.ts';
import { ProcessLife, type ProcessStatus } from './process-life.ts';
import { RecordingReader } from './recording-reader.ts';
import { participantAt } from './roster.ts';
import { droppedOutside, select } from './select.ts';
import { traceOf } from './trace-of.ts';

export interface TraceQuery {
  /** The lock to show. By default, it is the first that came to harm, or else the busiest. */
  path?: string | undefined;
  /** Leaves out what was over before this time, on the host's monotonic clock. */
  fromMs?: number | undefined;
  /** Adds the HTTP requests that the processes sent. */
  withRequests?: boolean | undefined;
  /** Adds all the records of the other locks, and not only their failures. */
  everyLock?: boolean | undefined;
}

export interface MergerSettings {
  /** Without a judge, a lock's history is trimmed all the same, and no claim about that part can hold. */
  judge?: LockJudge | undefined;
  /** Multiplies the number of records that are kept. */
  scale?: number;
}

const mostEndedWithDrops = 30;
const sweepMs = 250;

export class Merger {
  readonly #histories: Histories;
  readonly #locks: SeenLocks;
  /** By recording, until its process is gone. */
  readonly #readers = new Map<string, RecordingReader>();
  /** By recording: the processes of which no line has reached the disk. */
  readonly #unheard = new Map<string, ProcessLife>();
  #endedWithDrops: ProcessLife[] = [];
  /** Why records of the processes that have ended are missing. */
  readonly #unrecorded = new Set<RecordingGap['why']>();
  readonly #ledger: LockLedger | undefined;
  #processes = 0;
  #firstLineMs = Infinity;
  /** Lines up to this time are being added. A later line may have overtaken those of another process. */
  #readMs = Infinity;
  #sweptMs = -Infinity;

  constructor({ judge, scale = 1 }: MergerSettings = {}) {
    this.#histories = new Histories(scale);
    this.#locks = new SeenLocks(this.#histories, judge !== undefined);
    this.#ledger = judge && new LockLedger(this.#histories, this.#locks, judge, scale);
  }

  /** A recording's lines must come in their order. Those of different recordings should come roughly in the order of their times. */
  add(recording: string, line: Line): void {
    let reader = this.#readers.get(recording);
    if (!reader) {
      this.#unheard.delete(recording);
      const life = new ProcessLife(
        ++this.#processes,
        line.kind === 'gap' && line.fromMs > -Infinity ? line.fromMs : line.at,
      );
      reader = new RecordingReader(new Scribe(this.#histories, this.#locks, life));
      this.#readers.set(recording, reader);
      this.#firstLineMs = Math.min(this.#firstLineMs, life.fromMs);
    }
    this.#histories.landmarks.expire(line.at);
    reader.read(line);
    this.#sweep(line.at);
  }

  /** Reports that the disk has refused a process's lines in a period. It matters only if the disk has taken none. */
  refused(recording: string, pid: number, { fromMs, toMs }: HostPeriod): void {
    if (this.#readers.has(recording)) return;
    const life = this.#unheard.get(recording) ?? Object.assign(new ProcessLife(0, fromMs), { pid });
    life.seenAlive(toMs, { isStopped: false, isBehind: true });
    this.#unheard.set(recording, life);
  }

  /** Reports that a process existed at `atMs`. The lines that it had written by then must have been added. */
  alive(recording: string, atMs: number, status: ProcessStatus): void {
    this.#readers.get(recording)?.life.seenAlive(atMs, status);
  }

  /** Reports that a process has ended. All its lines must have been added. */
  gone(recording: string): void {
    const reader = this.#readers.get(recording);
    const life = reader?.life ?? this.#unheard.get(recording);
    if (!life) return;
    if (!life.end) life.vanished();
    reader?.close();
    this.#readers.delete(recording);
    this.#unheard.delete(recording);
    for (const why of life.unrecorded) this.#unrecorded.add(why);
    if (life.interruptions.some(({ why }) => why === 'dropped'))
      this.#endedWithDrops = [...this.#endedWithDrops, life].slice(-mostEndedWithDrops);
  }

  /** Reports that the observer's own process is running. A long pause between two reports is a period without the observer. */
  awake(atMs: number): void {
    this.#histories.observer.awake(atMs);
    this.#readMs = atMs;
  }

  observe(observation: Observation): void {
    const { at } = observation;
    this.#sweep(at);
    if ('observer' in observation) return this.#histories.observer[observation.observer](at);
    if ('listed' in observation) {
      const { path, children, askedAt } = observation.listed;
      return this.#locks.get(path)?.contenders.listed(children, { fromMs: askedAt, toMs: at }, true);
    }
    const { path } = observation.znode;
    if (sequenceOf(path) >= 0) this.#locks.use(parentOf(path), at).contenders.observe(observation);
  }

  /** @returns the participants whose processes haven't ended. */
  running(): string[] {
    return Array.from(this.#readers.values(), ({ life }) => participantAt({ process: life, name: undefined }));
  }

  trace(nowMs: number, { path, fromMs = -Infinity, withRequests = false, everyLock = false }: TraceQuery = {}): Trace {
    const reading = this.#ledger?.read(nowMs);
    const failures = this.#histories.failures(reading?.harms).filter(({ toMs }) => toMs >= fromMs);
    const shown = this.#locks.choose(path, reading?.harms.all[0]?.place);
    const failed = new Set(failures.map(({ place }) => place));
    const locks = this.#locks
      .list(failures)
      .filter((lock, rank) => rank < mostLocks || everyLock || lock.path === shown || failed.has(lock.path));
    // A lock that no recorded process has asked for may still be chosen, to see its znodes.
    const unasked = this.#locks.all.filter((lock) => lock.path === shown && lock.turns === 0);
    const period = { fromMs, toMs: nowMs };
    const selection = select(this.#histories, {
      locks: [...locks, ...unasked],
      shown,
      everyLock,
      failures,
      period,
      withRequests,
    });
    selection.locks = selection.locks.filter(({ turns }) => turns > 0);
    selection.disturbances.push(...droppedOutside(selection, [...this.#lives(), ...this.#endedWithDrops]));
    // Time 0 is the first line, so the times in successive traces agree.
    let zeroMs = fromMs > -Infinity ? fromMs : this.#firstLineMs;
    if (fromMs > -Infinity) for (const { atMs } of selection.entries) zeroMs = Math.min(zeroMs, atMs);
    const trace = traceOf(this.#histories, selection, { fromMs: zeroMs, toMs: nowMs }, shown);
    const recording = trace.header.recording!;
    const { callTally } = this.#histories;
    recording.judged = {
      calls: { ...callTally, failedIn: [...callTally.failedIn] },
      ...(reading && { locks: talliesOf(reading, recording.locks) }),
      unrecorded: [...new Set([...this.#unrecorded, ...this.#lives().flatMap((life) => life.unrecorded)])],
      failures: periodsOf(failures, recording.zeroMs),
    };
    return trace;
  }

  #lives(): ProcessLife[] {
    return [...Array.from(this.#readers.values(), ({ life }) => life), ...this.#unheard.values()];
  }

  #sweep(atMs: number): void {
    const nowMs = Math.min(atMs, this.#readMs);
    if (nowMs < this.#sweptMs + sweepMs) return;
    this.#sweptMs = nowMs;
    if (this.#ledger) this.#ledger.settle(nowMs, Math.min(...this.#lives().map((life) => life.heardUntilMs)));
    else for (const lock of this.#locks.surplus(this.#histories.failures())) this.#locks.forget(lock);
  }
}

/** @returns the tally of each listed lock, and one for all the others if there were any. */
function talliesOf({ tallies, forgotten }: LedgerReading, listed: readonly { path: string }[]): LockTally[] {
  const paths = new Set(listed.map(({ path }) => path));
  const others = [...tallies].reduce(
    (sum, [path, tally]) => (paths.has(path) ? sum : sumOfTallies(sum, tally)),
    forgotten,
  );
  const named = [...paths].map((path) => ({ path, ...tallies.get(path)! }));
  return others.taken > 0 || others.gaps.length > 0 ? [...named, others] : named;
}

function periodsOf(failures: readonly KeptFailure[], zeroMs: number): RecordingTally['failures'] {
  const since = (hostMs: number) => Math.max(0, Math.round((hostMs - zeroMs) * 1000) / 1000);
  return failures
    .map(({ fromMs, toMs, call, place }) => ({
      fromMs: since(fromMs),
      toMs: since(toMs),
      ...(!call && { lock: place }),
    }))
    .sort((a, b) => a.fromMs - b.fromMs);
}
