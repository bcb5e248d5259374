import { randomBytes } from 'node:crypto';
import { closeSync, fstatSync, lstatSync, openSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { isatty } from 'node:tty';
import { withFileErrors } from '../wire/file-lines.ts';
import { withVisibleControls } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { writeHeader, writeRecord } from '../../trace/ndjson.ts';
import type { TraceHeader, TraceRecord } from '../../trace/record.ts';
import { withProgress } from './progress.ts';
import { startReplacement, type Replacement } from './replace-file.ts';

const standardOutput = 1;

interface OutFile {
  write: (text: string | Buffer) => void;
  keep: () => void;
  discard: () => void;
}

/**
 * Opens the file of `--out`. It writes to a new file, `FILE.RANDOM.part`, which replaces the named one once it is
 * complete; a killed process leaves what was written so far. Pipes, devices and `-` (standard output) are written directly.
 *
 * @throws {UsageError} here and in each method, when the file cannot be written. A symbolic link is refused, because
 * users don't expect it to be replaced.
 */
function outFile(file: string): OutFile {
  if (file === '-') return { write: print, keep: () => undefined, discard: () => undefined };
  const writing = <T>(write: () => T) => withFileErrors(file, write, 'write');
  const { descriptor, keep, discard } = writing(() => open(file));
  const isTerminal = isatty(descriptor);
  return {
    write: (text: string | Buffer) =>
      writing(() => writeFileSync(descriptor, isTerminal ? withVisibleControls(String(text)) : text)),
    keep: () => writing(keep),
    discard,
  };
}

function print(text: string | Buffer): void {
  process.stdout.write(process.stdout.isTTY ? withVisibleControls(String(text)) : text);
}

/** Writes a whole file through `outFile`. */
export function saveText(file: string, text: string | Buffer): void {
  const out = outFile(file);
  try {
    out.write(text);
    out.keep();
  } catch (error) {
    out.discard();
    throw error;
  }
}

/** Finds out before a long run whether its result can be saved, and leaves the file as it is. @throws {UsageError} */
export function checkWritable(file: string): void {
  // Opening a named pipe would wait for a reader, and closing it would send that reader away.
  if (!withFileErrors(file, () => statSync(file, { throwIfNoEntry: false }), 'write')?.isFIFO())
    outFile(file).discard();
}

function open(file: string): Replacement {
  const stats = statSync(file, { throwIfNoEntry: false });
  // Reopening it would write from the start, over what the shell has already put there.
  if (stats?.isFile() && isStandardOutput(file)) return direct(standardOutput);
  if (stats && !stats.isFile()) return direct(openSync(file, 'w'));
  if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink())
    throw new UsageError(`${file} is a link to ${readlinkSync(file)}; give the name of the file itself`);
  return startReplacement(file, { temporary: `${file}.${randomBytes(4).toString('hex')}.part` });
}

/** What is written to a stream can't be taken back. */
function direct(descriptor: number): Replacement {
  let mustClose = descriptor !== standardOutput;
  function close(): void {
    if (mustClose) closeSync(descriptor);
    mustClose = false;
  }
  return { descriptor, keep: close, discard: close };
}

/** Whether this file is our standard output, such as `-`, or `/dev/stdout` redirected to a file or pipe. */
export function isStandardOutput(file: string): boolean {
  if (file === '-') return true;
  const stats = withFileErrors(file, () => statSync(file, { throwIfNoEntry: false }), 'write');
  if (!stats || stats.isCharacterDevice()) return false;
  // Outside Linux these are not links to the open file, so the device numbers need not match.
  if (file === '/dev/stdout' || file === '/dev/fd/1') return true;
  const { dev, ino } = fstatSync(standardOutput);
  return stats.dev === dev && stats.ino === ino;
}

/** Writes records as they come, so that a killed process leaves what it saw. @throws {UsageError} as `outFile` does. */
export function traceFile(file: string, header: TraceHeader) {
  const { write, keep, discard } = outFile(file);
  try {
    write(writeHeader(header));
  } catch (error) {
    discard();
    throw error;
  }
  const add = (record: TraceRecord) => write(writeRecord(record));
  const isOnScreen =
    file === '-' ? process.stdout.isTTY : statSync(file, { throwIfNoEntry: false })?.isCharacterDevice();
  /** Shows progress, unless the records themselves go to the screen. */
  const addAll = (records: readonly TraceRecord[]) =>
    withProgress((bar) => {
      for (const [at, record] of records.entries()) {
        add(record);
        if (!isOnScreen) bar.update(`writing ${file}`, at / records.length);
      }
    });
  return { add, addAll, keep, discard };
}
