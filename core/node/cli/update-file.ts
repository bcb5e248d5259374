/** Changes files that belong to the user's project: pages, and the pictures in them. */
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../../text/usage-error.ts';
import { withFileErrors } from '../wire/file-lines.ts';
import { startReplacement } from './replace-file.ts';

/** Another program has saved, moved or deleted a file since it was read. */
export class ChangedFileError extends UsageError {}

/**
 * Writes a whole file through any symbolic and hard links, and touches no other.
 *
 * Limitation: editors take no lock, so a save can still fall between the comparison and the next system call.
 *
 * @param read what the file held when it was read, if the new content was made from that.
 * @throws {UsageError} when it cannot be written, or no longer holds that.
 */
export function updateFile(file: string, content: string | Buffer, read?: Buffer): void {
  function update(): void {
    const target = existsSync(file) ? realpathSync(file) : file;
    const { descriptor, keep, discard } = startReplacement(target, {
      temporary: join(dirname(target), `.zootrope-${randomUUID()}.tmp`),
      keepsLinks: true,
      beforeReplacing: () => read && assertUnchanged(file, read),
    });
    try {
      writeFileSync(descriptor, content);
      keep();
    } finally {
      discard();
    }
  }
  withFileErrors(file, update, 'write');
}

/** @param read what the file held when it was read. @throws {ChangedFileError} */
export function assertUnchanged(file: string, read: Buffer): void {
  const stats = withFileErrors(file, () => statSync(file, { throwIfNoEntry: false }));
  if (stats && !stats.isFile()) throw new UsageError(`cannot update ${file}: it is not a regular file`);
  if (stats?.size === read.length && withFileErrors(file, () => readFileSync(file)).equals(read)) return;
  throw new ChangedFileError(`${file} changed while it was checked, so it was left as saved; run the command again`);
}
