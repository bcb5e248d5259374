/**
 * Writes a recording's files, as core/trace/recording/line.ts describes them, without ever waiting for a disk.
 *
 * A folder in /dev/shm is memory, so each line is written there at once, and a process that is frozen or killed has lost none.
 * Anywhere else the lines are written in the background, one write at a time. Lines that the disk hasn't taken wait in memory
 * and are offered again at each beat. When too many wait, new ones are dropped until the disk has caught up.
 */

import type { Line } from '../../trace/recording/line.ts';
import type { LineOutput } from './line-writer.ts';
import { processLine } from './process-line.ts';

const fileBytes = 2 << 20;
const keptFiles = 4;
const mostWaitingBytes = 1 << 20;
/** A write is slow if it spans this many beats. A process that was frozen during the write counts only one. */
const slowBeats = 2;

/** Lines that wait for their place in a file. They are written to that place, so writing them twice does no harm. */
interface Chunk {
  file: number;
  position: number;
  text: string;
}

export class StepFiles implements LineOutput {
  readonly #fs = process.getBuiltinModule('node:fs');
  readonly #stem: string;
  readonly #isPrompt: boolean;
  readonly #waiting: Chunk[] = [];
  #waitingBytes = 0;
  /** The file that new lines go to, and its length with all that waits. */
  #file = -1;
  #length = fileBytes;
  #open: { file: number; fd: number } | undefined;
  /** The background write in progress. */
  #writing: { chunk: Chunk | undefined; beats: number } | undefined;
  /** While the disk is slow or refuses lines, only a beat starts a write, and a beat doesn't keep the process alive. */
  #isBehind = false;
  /** The latest change to the file `ID.behind`. They must reach the disk in order. */
  #marking = Promise.resolve();
  #hasWritten = false;
  #hasWarned = false;
  #hasExited = false;
  #gap: { fromMs: number; dropped: number } | undefined;
  #lastAt = 0;

  constructor(folder: string) {
    const absolute = process.getBuiltinModule('node:path').resolve(folder);
    // A test may have replaced `Math.random`, and process ids are used again.
    const unique = process.getBuiltinModule('node:crypto').randomBytes(4).toString('hex');
    this.#stem = `${absolute}/${process.pid}-${unique}`;
    this.#isPrompt = this.#stem.startsWith('/dev/shm/');
  }

  begin(at: number, isLast: boolean): boolean {
    const isBlocked = this.#gap ? this.#waitingBytes > 0 : this.#waitingBytes > mostWaitingBytes;
    if (isBlocked && !isLast) {
      this.#gap ??= { fromMs: this.#lastAt, dropped: 0 };
      return false;
    }
    const gap = this.#gap;
    const isFull = this.#length >= fileBytes;
    this.#gap = undefined;
    if (isFull) {
      this.#file++;
      this.#length = 0;
      // The gap comes first in time, so that a reader doesn't take the silence before this line for a freeze.
      this.write(processLine(gap?.fromMs ?? at, this.#isPrompt));
    }
    if (gap) this.write({ at, kind: 'gap', ...gap });
    return isFull || gap !== undefined;
  }

  write(line: Line): void {
    if (this.#hasExited) return;
    if (this.#gap) this.#gap.dropped++;
    else this.#queue(line);
    if (line.kind === 'exit') return this.#finish();
    if (line.kind === 'beat' && this.#writing && ++this.#writing.beats >= slowBeats) this.#setBehind(true);
    if (this.#writing || (this.#isBehind && line.kind !== 'beat')) return;
    if (this.#isPrompt) this.#writeNow();
    else void this.#writeInBackground();
  }

  #queue(line: Line): void {
    const text = `${JSON.stringify(line)}\n`;
    const bytes = Buffer.byteLength(text);
    const last = this.#waiting.at(-1);
    if (last?.file === this.#file && last !== this.#writing?.chunk) last.text += text;
    else this.#waiting.push({ file: this.#file, position: this.#length, text });
    this.#length += bytes;
    this.#waitingBytes += bytes;
    this.#lastAt = line.at;
  }

  #finish(): void {
    this.#hasExited = true;
    if (this.#isPrompt || !this.#isBehind) this.#writeNow();
  }

  #writeNow(): void {
    const fs = this.#fs;
    try {
      for (let chunk = this.#waiting[0]; chunk; chunk = this.#waiting[0]) {
        const { file, position, text } = chunk;
        if (this.#open?.file !== file) {
          const fd = fs.openSync(this.#pathOf(file), this.#flags(), 0o600);
          // At the exit, a background write may still be using the previous descriptor.
          if (this.#open && !this.#writing) fs.closeSync(this.#open.fd);
          this.#open = { file, fd };
          if (file >= keptFiles) fs.rmSync(this.#pathOf(file - keptFiles), { force: true });
        }
        this.#written(chunk, fs.writeSync(this.#open.fd, text, position));
      }
      this.#setBehind(false);
    } catch (error) {
      this.#failed(error as NodeJS.ErrnoException);
    }
  }

  async #writeInBackground(): Promise<void> {
    const fs = this.#fs;
    const { promisify } = process.getBuiltinModule('node:util');
    const writing = (this.#writing = { chunk: undefined as Chunk | undefined, beats: 0 });
    // The other lines of this turn join the first write.
    await Promise.resolve();
    try {
      while (writing.beats < slowBeats && (writing.chunk = this.#waiting[0])) {
        const { file, position, text } = writing.chunk;
        writing.beats = 0;
        if (this.#open?.file !== file) {
          const fd = await promisify(fs.open)(this.#pathOf(file), this.#flags(), 0o600);
          if (this.#open) fs.close(this.#open.fd, ignore);
          this.#open = { file, fd };
          if (file >= keptFiles) fs.unlink(this.#pathOf(file - keptFiles), ignore);
        }
        const { bytesWritten } = await promisify(fs.write)(this.#open.fd, text, position);
        this.#written(writing.chunk, bytesWritten);
      }
      if (writing.beats < slowBeats) this.#setBehind(false);
    } catch (error) {
      this.#failed(error as NodeJS.ErrnoException);
    }
    this.#writing = undefined;
  }

  /** @throws if the disk took only a part of the chunk. */
  #written({ text }: Chunk, bytes: number): void {
    if (bytes < Buffer.byteLength(text)) throw new Error('the disk is full');
    this.#hasWritten = true;
    this.#waiting.shift();
    this.#waitingBytes -= bytes;
  }

  #failed(error: NodeJS.ErrnoException): void {
    // Whoever reads the folder removes it when they have seen enough.
    const isDismissed = error.code === 'ENOENT' && this.#hasWritten;
    if (!this.#hasWarned && !isDismissed)
      process.emitWarning(`ZOOTROPE_RECORD: the recording can't be written, and may have a gap: ${error.message}`);
    this.#hasWarned = true;
    // The next try opens the file again, in case the fault lies with the descriptor.
    if (this.#open) this.#fs.close(this.#open.fd, ignore);
    this.#open = undefined;
    this.#setBehind(true);
  }

  /** Tells readers that the silence is the disk's. A full disk usually still has room for an empty file. */
  #setBehind(isBehind: boolean): void {
    if (isBehind === this.#isBehind) return;
    this.#isBehind = isBehind;
    const marker = `${this.#stem}.behind`;
    const { writeFile, unlink } = this.#fs.promises;
    this.#marking = this.#marking.then(() => (isBehind ? writeFile(marker, '') : unlink(marker))).catch(ignore);
  }

  #pathOf(file: number): string {
    return `${this.#stem}.${file}.steps`;
  }

  #flags(): number {
    // Windows has no O_NONBLOCK, and `|` takes undefined for 0.
    const { O_WRONLY, O_CREAT, O_NONBLOCK } = this.#fs.constants;
    return O_WRONLY | O_CREAT | O_NONBLOCK;
  }
}

function ignore(): void {}
