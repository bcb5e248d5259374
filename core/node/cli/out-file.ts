import {
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readlinkSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { UsageError } from '../wire/usage-error.ts';
import { writeHeader, writeRecord } from '../../trace/ndjson.ts';
import type { TraceHeader, TraceRecord } from '../../trace/record.ts';
import { withProgress } from './progress.ts';

const standardOutput = 1;

/**
 * What `--out` names, being written. Each method throws a UsageError when that fails.
 *
 * Writes to `FILE.part`, which replaces the file once it is complete; a killed process leaves what was written so far. Pipes
 * and devices are written to directly.
 *
 * @throws {UsageError} when it cannot be written, or is a link to a file: nobody expects that to be replaced.
 */
export function outFile(file: string) {
  const { descriptor, part } = writing(file, () => open(file));
  let isOpen = true;

  function close(): void {
    if (isOpen && descriptor !== standardOutput) closeSync(descriptor);
    isOpen = false;
  }

  return {
    write: (text: string) => writing(file, () => writeFileSync(descriptor, text)),
    /** All is written: it replaces the file of this name. */
    keep(): void {
      writing(file, close);
      if (part !== undefined) writing(file, () => renameSync(part, file));
    },
    /** Leaves a file of this name as it was. */
    discard(): void {
      close();
      if (part !== undefined) rmSync(part, { force: true });
    },
  };
}

export type OutFile = ReturnType<typeof outFile>;

/** Writes a whole file at once, with the same care. */
export function saveText(file: string, text: string): void {
  const out = outFile(file);
  try {
    out.write(text);
    out.keep();
  } catch (error) {
    out.discard();
    throw error;
  }
}

/** @returns where to write; `part` is the name of that until it is complete, and absent for what cannot be replaced. */
function open(file: string): { descriptor: number; part?: string } {
  const there = statSync(file, { throwIfNoEntry: false });
  // Opened again, a file would be written from its beginning, over what the shell has put there.
  if (there?.isFile() && isStandardOutput(file)) return { descriptor: standardOutput };
  if (there && !there.isFile()) return { descriptor: openSync(file, 'w') };
  if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink())
    throw new UsageError(`${file} is a link to ${readlinkSync(file)}; give the name of the file itself`);
  const { O_WRONLY, O_CREAT, O_TRUNC, O_NOFOLLOW } = constants;
  const part = `${file}.part`;
  return { descriptor: openSync(part, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW), part };
}

/** Whether what is written to this file comes out on standard output: `/dev/stdout`, unless that is a terminal or the like. */
export function isStandardOutput(file: string): boolean {
  const there = statSync(file, { throwIfNoEntry: false });
  return there !== undefined && !there.isCharacterDevice() && isSame(there, fstatSync(standardOutput));
}

function isSame(a: Stats, b: Stats): boolean {
  return a.dev === b.dev && a.ino === b.ino;
}

const reasons: Record<string, string> = {
  ENOENT: 'there is no such folder',
  ENOSPC: 'the disk is full',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
  EPIPE: 'nobody reads it any more',
};

function writing<T>(file: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const code = String((error as NodeJS.ErrnoException).code);
    throw new UsageError(`cannot write ${file}: ${reasons[code] ?? code}`);
  }
}

/** A trace on its way to a file. Each method throws a UsageError when the file cannot be written. */
interface TraceFile extends Pick<OutFile, 'keep' | 'discard'> {
  add(record: TraceRecord): void;
  /** Shows progress, unless the records themselves go to the screen. */
  addAll(records: readonly TraceRecord[]): void;
}

/** Writes records as they come: a recorder that is killed leaves what it saw. @throws {UsageError} as `outFile` does. */
export function traceFile(file: string, header: TraceHeader): TraceFile {
  const { write, keep, discard } = outFile(file);
  try {
    write(writeHeader(header));
  } catch (error) {
    discard();
    throw error;
  }
  const add = (record: TraceRecord) => write(writeRecord(record));
  const isOnScreen = statSync(file, { throwIfNoEntry: false })?.isCharacterDevice();
  const addAll = (records: readonly TraceRecord[]) =>
    withProgress((bar) => {
      for (const [at, record] of records.entries()) {
        add(record);
        if (!isOnScreen) bar.update(`writing ${file}`, at / records.length);
      }
    });
  return { add, addAll, keep, discard };
}
