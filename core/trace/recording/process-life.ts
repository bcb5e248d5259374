/** When a process ran, was frozen, went unrecorded and ended. */

import type { RecordingGap } from '../record.ts';
import { beatMs } from './line.ts';
import type { HostPeriod } from './host-period.ts';

/** A process that misses this many milliseconds of beats wasn't running. */
const frozenMs = 4 * beatMs;
const mostInterruptions = 30;

/** A freeze, or a gap with its reason. `toMs` is Infinity while it lasts. */
export interface ProcessInterruption extends HostPeriod {
  why: 'frozen' | RecordingGap['why'];
}

/** What the operating system and the folder say about a process that hasn't ended. */
export interface ProcessStatus {
  /** By a signal such as SIGSTOP, or by a debugger. */
  isStopped: boolean;
  /** The disk refuses its lines. */
  isBehind: boolean;
}

export class ProcessLife {
  /** Unique among the processes of a trace. */
  readonly number: number;
  readonly fromMs: number;
  pid = 0;
  thread = 0;
  isPrompt = false;
  /** The participant for each name that its sessions have, in the order of their first use. */
  readonly participants = new Map<string, string>();
  /** By participant: when another process took over the name. */
  readonly restartsMs = new Map<string, number>();
  end: { type: 'kill' | 'exit'; atMs: number } | undefined;
  #interruptions: ProcessInterruption[] = [];
  readonly #unrecorded = new Set<RecordingGap['why']>();
  #lastLineMs: number;
  #aliveMs: number;
  #seenStoppedMs = -Infinity;
  #isBehind = false;

  constructor(number: number, fromMs: number) {
    this.number = number;
    this.fromMs = fromMs;
    this.#lastLineMs = fromMs;
    this.#aliveMs = fromMs;
  }

  wrote(atMs: number): void {
    if (atMs - this.#lastLineMs > frozenMs) this.#interrupt({ why: 'frozen', fromMs: this.#lastLineMs, toMs: atMs });
    this.#lastLineMs = Math.max(this.#lastLineMs, atMs);
  }

  dropped(fromMs: number, toMs: number): void {
    this.wrote(fromMs);
    this.#interrupt({ why: 'dropped', fromMs, toMs });
    this.#lastLineMs = Math.max(this.#lastLineMs, toMs);
  }

  /** All the lines that were on disk at `atMs` must have been read. */
  seenAlive(atMs: number, { isStopped, isBehind }: ProcessStatus): void {
    this.#aliveMs = atMs;
    if (isStopped) this.#seenStoppedMs = atMs;
    this.#isBehind = isBehind;
  }

  /** It has gone without a last line. Its death is put at its last sign of life, so it is never drawn alive for too long. */
  vanished(): void {
    const atMs = Math.max(this.#lastLineMs, this.#aliveMs);
    const silence = this.#silence();
    if (silence) this.#interrupt({ ...silence, toMs: atMs });
    // If its lines didn't reach the disk, its last line may be among them.
    this.end = { type: silence && silence.why !== 'frozen' ? 'exit' : 'kill', atMs };
  }

  get interruptions(): ProcessInterruption[] {
    const silence = this.end ? undefined : this.#silence();
    return silence ? [...this.#interruptions, silence] : this.#interruptions;
  }

  /** The time up to which its lines have certainly arrived. A main thread that writes promptly never has any on their way. */
  get heardUntilMs(): number {
    return this.end || (this.isPrompt && this.thread === 0 && !this.#isBehind) ? Infinity : this.#lastLineMs;
  }

  /** Why some of its records are missing. */
  get unrecorded(): RecordingGap['why'][] {
    const why = this.end ? undefined : this.#silence()?.why;
    return [...this.#unrecorded, ...(why && why !== 'frozen' ? [why] : [])];
  }

  /** Whether everything that it did in this period is known. */
  isRecorded(fromMs: number, toMs: number): boolean {
    return this.interruptions.every((each) => each.why === 'frozen' || each.toMs < fromMs || each.fromMs > toMs);
  }

  /** Silence proves a freeze only if a slow disk or the end of a worker thread can't explain it. */
  #silence(): ProcessInterruption | undefined {
    const lasting = { fromMs: this.#lastLineMs, toMs: Infinity };
    if (this.#isBehind) return { why: 'dropped', ...lasting };
    if (this.#aliveMs - this.#lastLineMs <= frozenMs) return undefined;
    // A stopped process runs for a moment before it writes again, and also before it dies of a signal.
    const isStopped = this.#aliveMs - this.#seenStoppedMs <= frozenMs;
    return { why: isStopped || (this.isPrompt && this.thread === 0) ? 'frozen' : 'silent', ...lasting };
  }

  #interrupt(interruption: ProcessInterruption): void {
    if (interruption.why !== 'frozen') this.#unrecorded.add(interruption.why);
    const all = [...this.#interruptions, interruption];
    if (all.length > mostInterruptions) {
      // The longest freezes are those that can have cost a lock, so the shortest interruption becomes a gap with a neighbour.
      const lengths = all.slice(1).map((next, at) => frozenMsOf(all[at]!) + frozenMsOf(next));
      const at = lengths.indexOf(Math.min(...lengths));
      all.splice(at, 2, { why: 'trimmed', fromMs: all[at]!.fromMs, toMs: all[at + 1]!.toMs });
    }
    this.#interruptions = all;
  }
}

function frozenMsOf({ why, fromMs, toMs }: ProcessInterruption): number {
  return why === 'frozen' ? toMs - fromMs : 0;
}
