/** A file's bytes as they are stored, perhaps compressed. */
export interface StoredFile {
  /** With its folders. An archive counts as a folder: `bundle.zip/zk1/log.1`. */
  name: string;
  bytes: number;
  /** The file, or a range of it. A chunk's memory may be reused once the next is requested. */
  chunks: (from?: number, to?: number) => Iterable<Uint8Array>;
}

/** A chunk's memory may be reused once the next is requested. */
type EntryContent = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Temporary storage for a file from an archive. It takes no name, so no entry can choose where it is written. */
export type EntryStore = (content: EntryContent) => Promise<Omit<StoredFile, 'name'>>;

/** What the reader of an archive calls for its entries, one at a time. */
export interface EntryVisitor {
  /** Counts an entry against the limits before it is unpacked. @throws {ArchiveError} */
  reserve(bytes: number): void;
  file(name: string, content: EntryContent): Promise<void>;
  /** @param why as in `it is a link`. */
  skip(name: string, why: string): void;
}

/** The message continues a sentence that begins with the file's name: `is damaged or incomplete; …`. */
export class ArchiveError extends Error {
  override name = 'ArchiveError';
}

export function damagedArchive(cause?: unknown): ArchiveError {
  return new ArchiveError('is damaged or incomplete; get another copy of it', { cause });
}

/** Iterates over a stream, which not every browser can do by itself. @throws {ArchiveError} when the stream fails. */
export async function* itemsOf<T>(stream: ReadableStream<T>): AsyncGenerator<T> {
  const reader = stream.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } catch (error) {
    throw damagedArchive(error);
  } finally {
    // Fails if the stream has already failed, which was reported above.
    reader.cancel().catch(() => undefined);
  }
}

/** @returns a copy of the first bytes; fewer if there aren't that many. */
export function firstBytes(chunks: Iterable<Uint8Array>, count: number): Uint8Array {
  const bytes = new Uint8Array(count);
  let filled = 0;
  for (const chunk of chunks) {
    const part = chunk.subarray(0, count - filled);
    bytes.set(part, filled);
    filled += part.length;
    if (filled === count) break;
  }
  return bytes.subarray(0, filled);
}
