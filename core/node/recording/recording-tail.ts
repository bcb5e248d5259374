/** Reads the files of one recording as they grow. See core/trace/recording/line.ts for their format. */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { numberOf, textOf } from '../../trace/fields.ts';
import type { Line } from '../../trace/recording/line.ts';

export class RecordingTail {
  readonly #folder: string;
  readonly #id: string;
  #file = 0;
  #offset = 0;
  /** The time of the last line. At first it is when the folder was last read, which says nothing about a recording that is older. */
  #lastMs: number;
  #hasSkipped = false;
  hasExited = false;
  /** The system's id of its thread, if that is a worker thread. */
  task: number | undefined;
  /** The size of each file that has been read, by its number. */
  readonly sizes = new Map<number, number>();

  constructor(folder: string, id: string, sinceMs: number) {
    this.#folder = folder;
    this.#id = id;
    this.#lastMs = sinceMs;
  }

  /**
   * @param files the numbers of the files that exist.
   * @returns the whole lines that are new. A gap stands for whatever was deleted or damaged before it could be read.
   */
  read(files: readonly number[]): Line[] {
    const lines: Line[] = [];
    for (const file of this.sizes.keys()) if (!files.includes(file)) this.sizes.delete(file);
    for (const file of files.filter((file) => file >= this.#file).sort((a, b) => a - b)) {
      if (file > this.#file) {
        // The previous file may end in a torn line, or may have grown before it was deleted.
        this.#hasSkipped ||= file > this.#file + 1 || this.sizes.get(this.#file) !== this.#offset;
        this.#file = file;
        this.#offset = 0;
      }
      for (const text of this.#newLines()) this.#parse(text, lines);
    }
    return lines;
  }

  #newLines(): string[] {
    let descriptor: number | undefined;
    try {
      descriptor = openSync(join(this.#folder, `${this.#id}.${this.#file}.steps`), 'r');
      const { size } = fstatSync(descriptor);
      this.sizes.set(this.#file, size);
      const buffer = Buffer.allocUnsafe(Math.max(0, size - this.#offset));
      const bytes = buffer.subarray(0, readSync(descriptor, buffer, 0, buffer.length, this.#offset));
      const length = bytes.lastIndexOf('\n') + 1;
      this.#offset += length;
      return bytes.toString('utf8', 0, length).split('\n').slice(0, -1);
    } catch {
      this.#hasSkipped = true;
      return [];
    } finally {
      if (descriptor !== undefined) closeSync(descriptor);
    }
  }

  #parse(text: string, lines: Line[]): void {
    const line = lineIn(text);
    if (!line) return void (this.#hasSkipped = true);
    const fromMs = this.#lastMs <= line.at ? this.#lastMs : -Infinity;
    if (this.#hasSkipped) lines.push({ kind: 'gap', at: line.at, fromMs, dropped: 0 });
    this.#hasSkipped = false;
    this.#lastMs = line.at;
    this.hasExited ||= line.kind === 'exit';
    if (line.kind === 'process') this.task = line.task;
    lines.push(line);
  }
}

function lineIn(text: string): Line | undefined {
  try {
    const line: unknown = JSON.parse(text);
    return numberOf(line, 'at') !== undefined && textOf(line, 'kind') !== undefined ? (line as Line) : undefined;
  } catch {
    return undefined;
  }
}
