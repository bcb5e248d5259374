import { type Entry, type FileEntry, Reader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';
import {
  ArchiveError,
  damagedArchive,
  type EntryVisitor,
  firstBytes,
  itemsOf,
  type StoredFile,
} from './stored-file.ts';

/** Stored and Deflate, which the platform unpacks. Source: section 4.4.5 of the ZIP specification. */
const knownMethods = [0, 8];

/** @throws {ArchiveError} */
export async function readZip(file: StoredFile, visitor: EntryVisitor): Promise<void> {
  const entries: FileEntry[] = [];
  // The directory has every size, so an archive is refused before anything is unpacked.
  for await (const entry of entriesOf(file)) {
    visitor.reserve(entry.uncompressedSize);
    if (entry.directory) continue;
    if (entry.encrypted) throw new ArchiveError('is encrypted; unpack it with its password, and open the folder');
    if (!knownMethods.includes(entry.compressionMethod))
      throw new ArchiveError('is compressed with another method than Deflate; unpack it, and open the folder');
    entries.push(entry);
  }
  for (const entry of entries) {
    if (entry.symlink) visitor.skip(entry.filename, 'it is a link');
    else await visitor.file(entry.filename, itemsOf(contentOf(entry)));
  }
}

async function* entriesOf(file: StoredFile): AsyncGenerator<Entry> {
  // Names are only shown, never used as paths.
  const zip = new ZipReader(new RangeReader(file), { useWebWorkers: false, filenameValidation: 'tolerant' });
  try {
    yield* zip.getEntriesGenerator();
  } catch (error) {
    throw damagedArchive(error);
  }
}

/** The stream fails if the content doesn't have the size and checksum that the directory gives. */
function contentOf(entry: FileEntry): ReadableStream<Uint8Array> {
  let fail: (error: unknown) => void;
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
    start: (controller) => void (fail = (error) => controller.error(error)),
  });
  entry.getData(writable, { checkCrc32: true }).catch((error: unknown) => fail(error));
  return readable;
}

class RangeReader extends Reader<StoredFile> {
  readonly #file: StoredFile;

  constructor(file: StoredFile) {
    super(file);
    this.#file = file;
    this.size = file.bytes;
  }

  override readUint8Array(from: number, length: number): Promise<Uint8Array> {
    const count = Math.max(0, Math.min(length, this.size - from));
    return Promise.resolve(firstBytes(this.#file.chunks(from, from + count), count));
  }
}
