/** Follows the recordings in a folder, and merges them into one trace. */

import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Trace } from '../../trace/record.ts';
import type { Line } from '../../trace/recording/line.ts';
import type { LockJudge } from '../../trace/recording/lock-tally.ts';
import { Merger, type TraceQuery } from '../../trace/recording/merger.ts';
import type { Observation } from '../../trace/recording/observation.ts';
import { every, hostNowMs } from '../recorder/host-clock.ts';
import { HostSleeps } from '../recorder/host-sleeps.ts';
import { processState } from './process-state.ts';
import { RecordingTail } from './recording-tail.ts';

export interface Recordings {
  /** Takes what an observer has seen on the server. */
  observe(observation: Observation): void;
  /** Reads what is new. @returns the trace up to now. */
  trace(query?: TraceQuery): Trace;
  /** @returns the participants whose processes are still alive. */
  running(): string[];
  /** Reads for the last time. Later traces end at this moment. */
  close(): void;
}

interface RecordingFiles {
  names: string[];
  numbers: number[];
  isBehind: boolean;
}

/** Something to tell the merger, and when it happened. */
interface News {
  atMs: number;
  tell(): void;
}

const pollMs = 200;
const pruneMs = 1000;
/** The files of ended processes are deleted beyond these limits. The latest stay, because another reader may follow the same folder. */
const mostEnded = 100;
const mostEndedBytes = 16 << 20;

/** @param judge judges every lock before its history is trimmed. */
export function followRecordings(folder: string, judge?: LockJudge): Recordings {
  const merger = new Merger({ judge });
  const sleeps = new HostSleeps();
  const tails = new Map<string, RecordingTail>();
  /** The size of each recording that has been read to its end, oldest first. */
  const ended = new Map<string, number>();
  let observations: Observation[] = [];
  let polledMs = hostNowMs();
  let isClosed = false;
  const wallOffsetMs = Date.now() - polledMs;

  /** Asks about the process before reading its lines, so that a process that is found dead has no unread line. */
  function newsOf(id: string, { numbers, isBehind }: RecordingFiles, nowMs: number): News[] {
    const tail = tails.get(id) ?? new RecordingTail(folder, id, polledMs);
    tails.set(id, tail);
    const state = processState(tail.task ?? Number.parseInt(id));
    let atMs = -Infinity;
    const news = tail.read(numbers).map((line) => {
      atMs = Math.max(atMs, line.at);
      return { atMs, tell: () => addOrSkip(merger, id, sleeps.line(line)) };
    });
    const period = { fromMs: sleeps.time(polledMs), toMs: sleeps.time(nowMs) };
    if (isBehind) news.push({ atMs, tell: () => merger.refused(id, Number.parseInt(id), period) });
    if (state !== 'gone' && !tail.hasExited)
      return [
        ...news,
        { atMs, tell: () => merger.alive(id, period.toMs, { isStopped: state === 'stopped', isBehind }) },
      ];
    tails.delete(id);
    ended.set(id, sum(tail.sizes.values()));
    return [...news, { atMs, tell: () => merger.gone(id) }];
  }

  /** @returns the time up to which everything has been read. It is taken first, so that a stall here doesn't look like a silence. */
  function poll(): number {
    if (isClosed) return polledMs;
    const nowMs = hostNowMs();
    sleeps.notice(nowMs);
    merger.awake(sleeps.time(nowMs));
    const recordings = recordingsIn(folder);
    // A process whose files have been deleted may still be writing, but nothing more can be learned about it.
    for (const id of tails.keys()) if (!recordings.has(id)) recordings.set(id, { ...noFiles(), isBehind: true });
    const news = [
      ...[...recordings].flatMap(([id, files]) => (ended.has(id) ? [] : newsOf(id, files, nowMs))),
      ...observations.map((observation) => ({
        atMs: observation.at,
        tell: () => merger.observe(sleeps.observation(observation)),
      })),
    ];
    observations = [];
    for (const { tell } of news.sort((a, b) => (a.atMs === b.atMs ? 0 : a.atMs - b.atMs))) tell();
    deleteOldest(folder, ended, recordings);
    polledMs = nowMs;
    return nowMs;
  }

  const stopPolling = every(pollMs, poll);
  return {
    observe(observation) {
      if (!isClosed) observations.push(observation);
    },
    trace(query) {
      const { header, records } = merger.trace(sleeps.time(poll()), query);
      const startedAt = new Date(header.recording!.zeroMs + wallOffsetMs).toISOString();
      return { header: { ...header, startedAt }, records };
    },
    running() {
      poll();
      return merger.running();
    },
    close() {
      poll();
      stopPolling();
      isClosed = true;
    },
  };
}

/** Bounds a folder that nobody follows, without reading the recordings. @returns a function that stops it. */
export function pruneRecordings(folder: string): () => void {
  const ended = new Map<string, number>();
  return every(pruneMs, () => {
    const recordings = recordingsIn(folder);
    for (const [id, { names }] of recordings)
      if (!ended.has(id) && processState(Number.parseInt(id)) === 'gone')
        ended.set(id, sum(names.map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0)));
    deleteOldest(folder, ended, recordings);
  });
}

/** A line of another shape, as another version of the recorder may write, leaves a gap. It must not end the watched program. */
function addOrSkip(merger: Merger, id: string, line: Line): void {
  try {
    merger.add(id, line);
  } catch {
    merger.add(id, { kind: 'gap', at: line.at, fromMs: line.at, dropped: 0 });
  }
}

function noFiles(): RecordingFiles {
  return { names: [], numbers: [], isBehind: false };
}

function recordingsIn(folder: string): Map<string, RecordingFiles> {
  const recordings = new Map<string, RecordingFiles>();
  for (const name of namesIn(folder)) {
    const [, id, number] = /^([1-9]\d*-[^.]+)\.(?:(\d+)\.steps|behind)$/.exec(name) ?? [];
    if (id === undefined) continue;
    const files = recordings.get(id) ?? noFiles();
    recordings.set(id, files);
    files.names.push(name);
    if (number === undefined) files.isBehind = true;
    else files.numbers.push(Number(number));
  }
  return recordings;
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

function deleteOldest(folder: string, ended: Map<string, number>, recordings: Map<string, RecordingFiles>): void {
  for (const id of ended.keys()) if (!recordings.has(id)) ended.delete(id);
  let count = ended.size;
  let bytes = sum(ended.values());
  for (const [id, size] of ended) {
    if (count <= mostEnded && bytes <= mostEndedBytes) return;
    try {
      for (const name of recordings.get(id)!.names) rmSync(join(folder, name), { force: true });
    } catch {
      // A file that can't be deleted only takes up room, and its recording stays marked as read.
    }
    count--;
    bytes -= size;
  }
}

function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, each) => total + each, 0);
}
