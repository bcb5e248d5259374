/**
 * A file that is replaced as a whole, so that it is complete whenever its process is killed.
 *
 * It never overwrites what another process wrote. An earlier `ana.ndjson` is renamed to `ana.1.ndjson`, or the next free number,
 * and a process that is still writing that file follows it there.
 */

import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';

/** A write is slow if it spans this many beats. A process that was frozen during the write counts only one. */
const slowBeats = 4;

/** Fails instead of waiting for the reader of a pipe. */
const withoutWaiting = fs.constants.O_WRONLY | fs.constants.O_APPEND | fs.constants.O_NONBLOCK;

/** Such a name may lead to an ordinary file, but that file also has the program's own output. */
const openDescriptor = /^\/(dev\/std(out|err)|(dev|proc\/[^/]+)\/fd\/\d+)$/;

export class ReplacedFile {
  readonly #name: string;
  /** A device or a pipe can't be replaced, so it gets only the last version. */
  readonly #isStream: boolean;
  readonly #draft: string;
  /** Each version gets the permissions of the file that was there first. */
  readonly #permissions: { mode: number };
  /** The number in the file's present name, or 0 for none. */
  #number = 0;
  /** The inode of our latest version, and during a rename also that of the one before. */
  #inodes: (bigint | undefined)[] = [];
  #isWriting = false;
  #beats = 0;
  #hasWarned = false;

  /** @throws the file system's error if the file can't be created. */
  constructor(name: string) {
    const found = fs.statSync(name, { throwIfNoEntry: false });
    this.#isStream = found !== undefined && (openDescriptor.test(name) || !(found.isFile() || found.isDirectory()));
    this.#permissions = { mode: (found?.mode ?? 0o666) & 0o777 };
    if (!this.#isStream) fs.appendFileSync(name, '');
    this.#name = this.#isStream ? name : fs.realpathSync(name);
    this.#draft = join(dirname(this.#name), `.${basename(this.#name)}.${randomBytes(4).toString('hex')}`);
    if (this.#isStream) return;
    if (found?.size) {
      let number = 1;
      while (fs.existsSync(this.#numbered(number))) number++;
      fs.renameSync(this.#name, this.#numbered(number));
      fs.appendFileSync(this.#name, '', this.#permissions);
    }
    this.#inodes = [fs.statSync(this.#name, exactly)?.ino];
  }

  /** Whether the write in progress, or else the latest one, has taken long. */
  get isSlow(): boolean {
    return this.#beats >= slowBeats;
  }

  beat(): void {
    if (this.#isWriting) this.#beats++;
  }

  exists(): boolean {
    return fs.existsSync(this.#path);
  }

  /** Call it only after the previous call has resolved. It never rejects. */
  async replace(text: string, isLast: boolean): Promise<void> {
    if (this.#isStream && !isLast) return;
    this.#isWriting = true;
    this.#beats = 0;
    try {
      if (this.#isStream) return await writeFile(this.#name, text, { flag: withoutWaiting });
      await writeFile(this.#draft, text, this.#permissions);
      const { ino } = await stat(this.#draft, { bigint: true });
      while (this.#isForeign(await stat(this.#path, { bigint: true }).catch(() => undefined))) this.#number++;
      this.#inodes = [ino, this.#inodes[0]];
      await rename(this.#draft, this.#path).catch((error: unknown) => {
        this.#inodes.shift();
        throw error;
      });
      this.#inodes = [ino];
    } catch (error) {
      this.#warn(error);
      await rm(this.#draft, { force: true }).catch(() => {});
    } finally {
      this.#isWriting = false;
    }
  }

  /** For the exit, when nothing asynchronous runs any more. With a slow disk, the previous version stays. */
  replaceNow(text: string): void {
    if (this.isSlow) return;
    const draft = `${this.#draft}.last`;
    try {
      if (this.#isStream) return fs.writeFileSync(this.#name, text, { flag: withoutWaiting as unknown as string });
      // An older version that is on its way must not arrive after this one.
      fs.rmSync(this.#draft, { force: true });
      try {
        fs.writeFileSync(draft, text, this.#permissions);
        while (this.#isForeign(fs.statSync(this.#path, exactly))) this.#number++;
        fs.renameSync(draft, this.#path);
      } finally {
        fs.rmSync(draft, { force: true });
      }
    } catch (error) {
      this.#warn(error);
    }
  }

  get #path(): string {
    return this.#numbered(this.#number);
  }

  #isForeign(found: fs.BigIntStats | undefined): boolean {
    return found !== undefined && !this.#inodes.includes(found.ino);
  }

  #numbered(number: number): string {
    const extension = extname(this.#name);
    return number === 0
      ? this.#name
      : `${this.#name.slice(0, this.#name.length - extension.length)}.${number}${extension}`;
  }

  #warn(error: unknown): void {
    if (!this.#hasWarned)
      process.emitWarning(`the trace in ${this.#name} can't be updated: ${(error as Error).message}`);
    this.#hasWarned = true;
  }
}

const exactly = { bigint: true, throwIfNoEntry: false } as const;
