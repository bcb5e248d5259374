import type { NamedFile } from '../../../core/incident/files.ts';
import { unpackedSnappy } from '../../../core/zk/disk/snappy.ts';

/** A file that was dropped or chosen, or pasted lines. */
export interface Dropped {
  /** With its folders, as in `zk1/version-2/log.1`. */
  name: string;
  blob: Blob;
}

const pieceBytes = 256 * 1024;
const headBytes = 300;

/**
 * Adapts a browser file for `core/incident`. Works only in a worker, where files can be read synchronously.
 *
 * @param onRead called with the number of bytes read since the last call.
 */
export async function openedFile({ name, blob }: Dropped, onRead: (bytes: number) => void): Promise<NamedFile> {
  const whole = name.endsWith('.gz') ? await unzipped(blob) : blob;
  const pieces = name.endsWith('.snappy')
    ? () => unpackedSnappy(piecesOf(whole, onRead))
    : () => piecesOf(whole, onRead);
  return { name, bytes: blob.size, head: headOf(pieces), pieces };
}

function* piecesOf(blob: Blob, onRead: (bytes: number) => void): Generator<Uint8Array> {
  const reader = new FileReaderSync();
  for (let at = 0; at < blob.size; at += pieceBytes) {
    const piece = new Uint8Array(reader.readAsArrayBuffer(blob.slice(at, at + pieceBytes)));
    onRead(piece.length);
    yield piece;
  }
}

function headOf(pieces: () => Iterable<Uint8Array>): Uint8Array {
  try {
    for (const piece of pieces()) return piece.slice(0, headBytes);
  } catch (error) {
    if (error instanceof DOMException) throw error;
    // The name says that it is compressed, but it isn't.
  }
  return new Uint8Array();
}

/** Decompresses as much as it can: a file that is still being written is truncated. */
async function unzipped(blob: Blob): Promise<Blob> {
  const reader = blob.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) pieces.push(next.value);
  } catch {
    if (pieces.length === 0) return blob;
  }
  return new Blob(pieces);
}
