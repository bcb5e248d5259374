import { accessSync, closeSync, constants, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { StoredFile } from '../../incidents/archive/stored-file.ts';
import { UsageError } from '../../text/usage-error.ts';

/** Enough for `INCIDENT/DAY/SERVER/dataDir/version-2` in a folder of copies. */
const maxDepth = 8;

/**
 * Lists the given files and the files in the given folders, following links. Snapshots next to a given log are
 * included.
 *
 * @param note is called with a sentence for each file or folder that is left out.
 * @throws {UsageError} for a given path that doesn't exist or can't be read.
 */
export function filesAt(paths: readonly string[], note: (text: string) => void): StoredFile[] {
  const seen = new Set<string>();
  const found: StoredFile[] = [];

  function visit(path: string, depth: number, isNamed: boolean): void {
    const leaveOut = (why: string) => {
      if (isNamed) throw new UsageError(`cannot read ${path}: ${why}`);
      // Only root can read lost+found, and it holds nothing of ZooKeeper's.
      if (basename(path) !== 'lost+found') note(`${path} was left out: ${why}`);
    };
    try {
      const stats = statSync(path);
      if (seen.has(idOf(stats))) return;
      if (stats.isFile()) found.push(fileAt(path, stats.size));
      else if (!stats.isDirectory()) return leaveOut('it is not a regular file; save its content in one');
      else if (depth === 0) return leaveOut(`it is more than ${maxDepth} folders deep; name it as well`);
      seen.add(idOf(stats));
      if (stats.isDirectory()) for (const name of readdirSync(path).sort()) visit(join(path, name), depth - 1, false);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === undefined) throw error;
      if (isNamed && (code === 'ENOENT' || code === 'ENOTDIR')) throw new UsageError(`${path} does not exist`);
      const hint = isNamed && code === 'EACCES' ? '; it belongs to the user that ZooKeeper runs as' : '';
      leaveOut(`${reasons[code] ?? code}${hint}`);
    }
  }

  for (const path of paths) visit(path, maxDepth, true);
  for (const path of paths)
    if (/^log\./.test(basename(path)) && statSync(path).isFile())
      for (const name of namesBeside(path)) visit(join(dirname(path), name), 0, false);
  return found;
}

const reasons: Record<string, string> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ENOENT: 'it is a link to a file that does not exist',
  ELOOP: 'it is a link to itself',
};

function namesBeside(path: string): string[] {
  try {
    return readdirSync(dirname(path)).filter((name) => name.startsWith('snapshot.'));
  } catch {
    return [];
  }
}

const idOf = ({ dev, ino }: Stats) => `${dev}:${ino}`;

function fileAt(name: string, bytes: number): StoredFile {
  accessSync(name, constants.R_OK);
  return {
    name,
    bytes,
    // A running server's log may have grown since it was listed.
    *chunks(from = 0, to = Infinity) {
      const descriptor = openSync(name, 'r');
      try {
        yield* chunksOf(descriptor, from, to);
      } finally {
        closeSync(descriptor);
      }
    },
  };
}

const chunkBytes = 256 * 1024;

/** Reads a range of an open file. All chunks share one buffer. */
export function* chunksOf(descriptor: number, from: number, to: number): Generator<Uint8Array> {
  const chunk = Buffer.allocUnsafeSlow(Math.max(0, Math.min(chunkBytes, to - from)));
  for (let at = from; at < to;) {
    const length = readSync(descriptor, chunk, 0, Math.min(chunk.length, to - at), at);
    if (length === 0) return;
    at += length;
    yield chunk.subarray(0, length);
  }
}
