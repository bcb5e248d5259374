import { closeSync, openSync, readdirSync, readFileSync, readSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import type { NamedFile } from '../../incident/files.ts';
import { unpackedSnappy } from '../../zk/disk/snappy.ts';
import { UsageError } from '../wire/usage-error.ts';

/** Enough for `INCIDENT/DAY/SERVER/dataDir/version-2` in a folder of copies. */
const maxDepth = 8;

/**
 * Lists the given files and the files in the given folders, following links. Snapshots next to a given log are
 * included.
 *
 * @param note is called with a sentence for each file that can't be read.
 * @throws {UsageError} for a given path that doesn't exist or can't be read.
 */
export function filesAt(paths: readonly string[], note: (text: string) => void): NamedFile[] {
  const seen = new Set<string>();
  const found: NamedFile[] = [];

  function visit(path: string, depth: number, isNamed: boolean): void {
    const stats = isNamed ? statSync(path, { throwIfNoEntry: false }) : statOf(path);
    if (!stats && isNamed) throw new UsageError(`${path} does not exist`);
    if (!stats || seen.has(idOf(stats))) return;
    if (!stats.isDirectory() && !stats.isFile()) return;
    readable(path, isNamed, () => {
      if (stats.isDirectory()) {
        seen.add(idOf(stats));
        if (depth > 0) for (const name of readdirSync(path).sort()) visit(join(path, name), depth - 1, false);
      } else {
        const file = fileAt(path, stats.size, note);
        seen.add(idOf(stats));
        found.push(file);
      }
    });
  }

  function readable(path: string, isNamed: boolean, read: () => void): void {
    try {
      read();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EACCES' && code !== 'EPERM') throw error;
      if (isNamed)
        throw new UsageError(`cannot read ${path}: permission denied; it belongs to the user that ZooKeeper runs as`);
      // Only root can read lost+found, and it holds nothing of ZooKeeper's.
      if (basename(path) !== 'lost+found') note(`${path} was left out: permission denied`);
    }
  }

  for (const path of paths) visit(path, maxDepth, true);
  for (const path of paths)
    if (/^log\./.test(basename(path)) && statOf(path)?.isFile())
      for (const name of namesBeside(path)) visit(join(dirname(path), name), 0, false);
  return found;
}

function namesBeside(path: string): string[] {
  try {
    return readdirSync(dirname(path)).filter((name) => name.startsWith('snapshot.'));
  } catch {
    return [];
  }
}

/** @returns undefined for a dangling link. */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

const idOf = ({ dev, ino }: Stats) => `${dev}:${ino}`;

const headBytes = 300;

function fileAt(name: string, bytes: number, note: (text: string) => void): NamedFile {
  const packed = name.endsWith('.gz') ? 'gzip' : name.endsWith('.snappy') ? 'snappy' : undefined;
  const [start = new Uint8Array()] = piecesOf(name, packed ? 64 * 1024 : headBytes);

  function* unpacked(): Generator<Uint8Array> {
    try {
      if (!packed) yield* piecesOf(name);
      else if (packed === 'snappy') yield* unpackedSnappy(piecesOf(name));
      else yield gunzipSync(readFileSync(name), { finishFlush: constants.Z_SYNC_FLUSH });
    } catch (error) {
      if (!packed) throw error;
      note(`${basename(name)} cannot be unpacked: ${(error as Error).message}`);
    }
  }

  return { name, bytes, head: headOf(start, packed).subarray(0, headBytes), pieces: unpacked };
}

function headOf(start: Uint8Array, packed: 'gzip' | 'snappy' | undefined): Uint8Array {
  if (!packed) return start;
  try {
    if (packed === 'gzip') return gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH });
    for (const piece of unpackedSnappy([start])) return piece;
  } catch {
    // It only looks like a packed file.
  }
  return new Uint8Array();
}

function* piecesOf(file: string, pieceBytes = 256 * 1024): Generator<Uint8Array> {
  const descriptor = openSync(file, 'r');
  const piece = Buffer.allocUnsafeSlow(pieceBytes);
  try {
    for (;;) {
      const length = readSync(descriptor, piece);
      if (length === 0) return;
      yield piece.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}
