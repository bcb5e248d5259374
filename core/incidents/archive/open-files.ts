/**
 * Turns stored files into readable ones: archives are replaced by their entries, and compressed files are unpacked as
 * they are read. This folder uses web streams and no other platform API, so the command line and the page share it. Each
 * library is loaded when a file needs it.
 */
import { type NamedFile, Unreadable } from '../files.ts';
import { unpackedSnappy } from '../../zk/disk/snappy.ts';
import { WireError } from '../../zk/wire-error.ts';
import {
  ArchiveError,
  damagedArchive,
  type EntryVisitor,
  firstBytes,
  type EntryStore,
  type StoredFile,
} from './stored-file.ts';
import { blockBytes, isTarHeader } from './tar-header.ts';

export interface OpenOptions {
  store: EntryStore;
  /** Whether the user named this file itself, and not just its folder. */
  isNamed: (name: string) => boolean;
  /** Called with a sentence for each file that can't be read, or not to its end; also later, while it is read. */
  note: (text: string) => void;
}

/** For each archive, including those inside it. */
const limits = { gigabytes: 4, entries: 20_000, depth: 4 };
const headBytes = 300;

/** ZIP files that hold no logs. */
const notBundle = /\.(?:[jwe]ar|whl|docx|xlsx|pptx|od[tsp])$/i;
const bundleName = /\.(?:zip|tar|tgz|tar\.gz)$/i;

/** What one archive and those inside it have unpacked so far. */
interface Usage {
  bytes: number;
  entries: number;
}

/** @throws {Unreadable} for an archive that the user named and that can't be read. Any other gets a note. */
export async function openFiles(stored: readonly StoredFile[], options: OpenOptions): Promise<NamedFile[]> {
  const { store, isNamed, note } = options;

  async function open(file: StoredFile, usage: Usage, depth: number): Promise<NamedFile[]> {
    const unpacked = await unpackerOf(file);
    const head = headOf(unpacked);
    try {
      const read = await archiveReaderOf(file, head, unpacked);
      if (!read) return [namedFile(file, head, unpacked, note)];
      if (depth === limits.depth) throw new ArchiveError(`is inside ${depth} other archives; unpack it first`);
      const files: NamedFile[][] = [];
      for (const entry of await unpack(file.name, read, usage, { store, note }))
        files.push(await open(entry, usage, depth + 1));
      return files.flat();
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error;
      if (isNamed(file.name)) throw new Unreadable(`${file.name} ${error.message}`);
      note(`${file.name} was left out: it ${error.message}`);
      return [];
    }
  }

  const files: NamedFile[][] = [];
  for (const file of stored) files.push(await open(file, { bytes: 0, entries: 0 }, 0));
  return files.flat();
}

type Pieces = NamedFile['pieces'];

async function unpackerOf(file: StoredFile): Promise<Pieces> {
  const magic = firstBytes(file.chunks(0, 8), 8);
  if (String.fromCharCode(...magic).startsWith('\u0082SNAPPY')) return () => unpackedSnappy(file.chunks());
  return isGzip(magic) ? gunzipperOf(() => file.chunks()) : () => file.chunks();
}

const isGzip = (head: Uint8Array): boolean => head[0] === 0x1f && head[1] === 0x8b;

async function gunzipperOf(pieces: Pieces): Promise<Pieces> {
  const { gunzipped } = await import('./gzip.ts');
  return () => gunzipped(pieces());
}

function* untilDamaged(pieces: Pieces, onDamage?: (error: Error) => void): Generator<Uint8Array> {
  try {
    yield* pieces();
  } catch (error) {
    if (!(error instanceof ArchiveError || error instanceof WireError)) throw error;
    onDamage?.(error);
  }
}

const headOf = (pieces: Pieces): Uint8Array => firstBytes(untilDamaged(pieces), blockBytes);

function namedFile(
  { name, bytes }: StoredFile,
  head: Uint8Array,
  pieces: Pieces,
  note: OpenOptions['note'],
): NamedFile {
  const report = () => note(`${name} is damaged or cut off, so part of it may be missing or wrong`);
  return { name, bytes, head: head.subarray(0, headBytes), pieces: () => untilDamaged(pieces, report) };
}

type ArchiveReader = (visitor: EntryVisitor) => Promise<void>;

/** @returns undefined if the file is not an archive. @throws {ArchiveError} if only its name says that it is one. */
async function archiveReaderOf(file: StoredFile, head: Uint8Array, pieces: Pieces): Promise<ArchiveReader | undefined> {
  const magic = String.fromCharCode(...firstBytes(file.chunks(0, 4), 4));
  if (['PK\u0003\u0004', 'PK\u0005\u0006'].includes(magic) && !notBundle.test(file.name)) {
    const { readZip } = await import('./zip.ts');
    return (visitor) => readZip(file, visitor);
  }
  // A web server may gzip a .tgz again.
  const tar = isGzip(head) ? await gunzipperOf(pieces) : pieces;
  if (isTarHeader(tar === pieces ? head : headOf(tar))) {
    const { readTar } = await import('./tar.ts');
    return (visitor) =>
      readTar(
        untilDamaged(tar, (error) => {
          throw damagedArchive(error);
        }),
        visitor,
      );
  }
  if (bundleName.test(file.name) && !isHidden(file.name)) throw damagedArchive();
  return undefined;
}

/** macOS adds a file `._NAME` with the attributes of each file. */
const isHidden = (name: string): boolean => /(?:^|\/)\._[^/]*$/.test(name);

/** @returns all entries, or none: a part of an archive could pass for the whole. @throws {ArchiveError} */
async function unpack(
  archive: string,
  read: ArchiveReader,
  usage: Usage,
  { store, note }: Pick<OpenOptions, 'store' | 'note'>,
): Promise<StoredFile[]> {
  const entries: StoredFile[] = [];
  await read({
    reserve(bytes) {
      const tooLarge = (limit: string) => new ArchiveError(`has more than ${limit}; unpack it, and open the folder`);
      if ((usage.bytes += bytes) > limits.gigabytes * 1e9) throw tooLarge(`${limits.gigabytes} GB in it`);
      if (++usage.entries > limits.entries) throw tooLarge(`${limits.entries} entries`);
    },
    async file(name, content) {
      entries.push({ ...(await store(content)), name: entryName(archive, name) });
    },
    skip: (name, why) => note(`${entryName(archive, name)} was left out: ${why}`),
  });
  if (entries.length === 0) throw new ArchiveError('has no files in it');
  return entries;
}

/** Always below the archive's own name, and safe to print on a terminal. */
function entryName(archive: string, name: string): string {
  const parts = name.split(/[/\\]/).filter((part) => !['', '.', '..'].includes(part));
  return [archive, ...parts].join('/').replace(/\p{Cc}/gu, '?');
}
