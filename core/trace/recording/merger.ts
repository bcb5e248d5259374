/**
 * Turns the lines of several processes, and an observer's view of the server, into one trace.
 *
 *   lines ──▶ recording-reader ──▶ histories ──▶ select ──▶ addresses ──▶ assemble ──▶ trace
 *   observations ──▶ contenders ──────┘
 *
 * Each line is read once. A trace is built afresh every time, because a late line can change what earlier ones mean.
 */

import { recordedTraceVersion, zootropeVersion, type Trace, type TraceHeader } from '../record.ts';
import { addressesOf } from './addresses.ts';
import { assemble } from './assemble.ts';
import { sequenceOf } from './contenders.ts';
import { Histories } from './histories.ts';
import type { HostPeriod } from './host-period.ts';
import type { Line } from './line.ts';
import { SeenLocks, parentOf } from './seen-locks.ts';
import { Scribe } from './machine-reader.ts';
import type { Observation } from './observation.ts';
import { ProcessLife, type ProcessStatus } from './process-life.ts';
import { RecordingReader } from './recording-reader.ts';
import { participantAt } from './roster.ts';
import { droppedOutside, select } from './select.ts';

export interface TraceQuery {
  /** The lock to show. By default, it is the busiest. */
  path?: string | undefined;
  /** Leaves out what was over before this time, on the host's monotonic clock. */
  fromMs?: number | undefined;
  /** Adds the HTTP requests that the processes sent. */
  withRequests?: boolean | undefined;
  /** Adds the records of the other locks. */
  everyLock?: boolean | undefined;
}

const mostEndedWithDrops = 30;

export class Merger {
  readonly #histories: Histories;
  readonly #locks: SeenLocks;
  /** By recording, until its process is gone. */
  readonly #readers = new Map<string, RecordingReader>();
  /** By recording: the processes of which no line has reached the disk. */
  readonly #unheard = new Map<string, ProcessLife>();
  #endedWithDrops: ProcessLife[] = [];
  #processes = 0;
  #firstLineMs = Infinity;

  /** @param scale multiplies the number of records that are kept. */
  constructor(scale = 1) {
    this.#histories = new Histories(scale);
    this.#locks = new SeenLocks(this.#histories);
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
    if (life.interruptions.some(({ why }) => why === 'dropped'))
      this.#endedWithDrops = [...this.#endedWithDrops, life].slice(-mostEndedWithDrops);
  }

  /** Reports that the observer's own process is running. A long pause between two reports is a period without the observer. */
  awake(atMs: number): void {
    this.#histories.observer.awake(atMs);
  }

  observe(observation: Observation): void {
    const { at } = observation;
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

  trace(nowMs: number, { path, fromMs = -Infinity, withRequests = false, everyLock }: TraceQuery = {}): Trace {
    const lock = this.#locks.choose(path);
    const locks = everyLock ? this.#locks.all : [this.#locks.get(lock ?? '') ?? []].flat();
    const selection = select(this.#histories, { locks, period: { fromMs, toMs: nowMs }, withRequests });
    const { entries, requests, processes, completeMs } = selection;
    const lives = [...Array.from(this.#readers.values(), ({ life }) => life), ...this.#unheard.values()];
    selection.disturbances.push(...droppedOutside(selection, [...lives, ...this.#endedWithDrops]));
    const startMs = fromMs > -Infinity ? fromMs : this.#firstLineMs;
    // Time 0 is the first line, so the times in successive traces agree. Whatever the observer saw earlier is there from the start.
    let zeroMs = Math.min(startMs, nowMs);
    let endMs = nowMs;
    for (const { atMs, place } of [...entries, ...requests]) {
      if (place || fromMs > -Infinity) zeroMs = Math.min(zeroMs, atMs);
      endMs = Math.max(endMs, atMs);
    }
    for (const disturbance of selection.disturbances) endMs = Math.max(endMs, disturbance.fromMs);
    const addresses = addressesOf(new Set(entries.flatMap(({ place }) => place ?? [])));
    const header: TraceHeader = {
      schema: 'zootrope-trace',
      version: recordedTraceVersion,
      writtenBy: zootropeVersion,
      lesson: '',
      variant: '',
      seed: 0,
      knobs: {},
      cast: addresses.cast,
      recording: {
        zeroMs,
        fromMs: Math.round((Math.min(Math.max(zeroMs, fromMs, completeMs), endMs) - zeroMs) * 1000) / 1000,
        isObserved: this.#histories.observer.exists,
        locks: this.#locks.list(lock),
        ...(lock !== undefined && { lock }),
        pids: Object.fromEntries([...processes].map(([who, lives]) => [who, lives.map(({ pid }) => pid)])),
      },
      world: 'tap',
      vantage: 'client',
    };
    return { header, records: assemble(selection, addresses, { fromMs: zeroMs, toMs: endMs }) };
  }
}
