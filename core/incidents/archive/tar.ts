/**
 * Reads v7, ustar, GNU and pax archives. ZooKeeper preallocates its logs, so bsdtar and `tar -S` store them as sparse files,
 * whose maps are in header fields that a tar library doesn't pass on.
 */
import { damagedArchive, type EntryVisitor, firstBytes } from './stored-file.ts';
import {
  blockBytes,
  isTarHeader,
  nameIn,
  parseSize,
  type PaxRecords,
  paxRecordsIn,
  sizeAt,
  textAt,
} from './tar-header.ts';

/** For the headers, sparse map and padding between two files. */
const maxMetadataBytes = 16 * 1024 * 1024;
const zeros = new Uint8Array(256 * 1024);

/** By type flag. Files include contiguous and sparse ones; directories, their listings and volume labels have no content. */
const types = { file: ['', '0', '7', 'S'], link: ['1', '2'], ignored: ['5', 'D', 'V'] };

/** @param chunks the archive, uncompressed. @throws {ArchiveError} */
export async function readTar(chunks: Iterable<Uint8Array>, visitor: EntryVisitor): Promise<void> {
  const source = chunks[Symbol.iterator]();
  const input = new TarInput(source);
  try {
    for (let entry = nextEntry(input); entry; entry = nextEntry(input)) await readEntry(input, entry, visitor);
  } finally {
    source.return?.();
  }
}

interface Entry {
  header: Uint8Array;
  type: string;
  records: PaxRecords;
}

/** Reads on past the end marker, to reach gzip's checksum or an appended archive. */
function nextEntry(input: TarInput): Entry | undefined {
  let records: PaxRecords = [];
  let hasEndMarker = false;
  while (hasEndMarker ? input.skipZeros() : input.hasMore()) {
    const header = input.metadata(blockBytes);
    hasEndMarker = header.every((byte) => byte === 0);
    if (hasEndMarker) continue;
    if (!isTarHeader(header)) throw damagedArchive();
    const type = textAt(header, 156, 1);
    // Pax records (global, or for the next entry), and GNU's long link targets and names.
    if (!['g', 'x', 'K', 'L'].includes(type)) return { header, type, records };
    const body = input.metadata(padded(sizeAt(header, 124)));
    if (type === 'x') records = paxRecordsIn(body);
    if (type === 'L') records.push(['path', textAt(body)]);
  }
  if (!hasEndMarker) throw damagedArchive();
  return undefined;
}

async function readEntry(input: TarInput, { header, type, records }: Entry, visitor: EntryVisitor): Promise<void> {
  const pax = new Map(records);
  const name = pax.get('GNU.sparse.name') ?? pax.get('path') ?? nameIn(header);
  const declared = pax.has('size') ? parseSize(pax.get('size')) : sizeAt(header, 124);
  // Links, devices and directories have no data, whatever size they give.
  const stored = /[1-6]/.test(type) ? 0 : declared;
  const { size, map } = type === 'S' ? gnuLayout(input, header) : paxLayout(input, records, stored);
  visitor.reserve(input.metadataBytes + Math.max(size, stored));
  input.metadataBytes = 0;
  // In v7, only the slash marks a directory.
  const isIgnored = types.ignored.includes(type) || name.endsWith('/');
  if (types.file.includes(type) && !isIgnored) await visitor.file(name, contentOf(input, { size, map }));
  else {
    input.skip(stored);
    if (!isIgnored) visitor.skip(name, types.link.includes(type) ? 'it is a link' : 'it is not a regular file');
  }
  input.skip(padded(stored) - stored);
}

const padded = (bytes: number): number => Math.ceil(bytes / blockBytes) * blockBytes;

interface Layout {
  /** Of the unpacked file. */
  size: number;
  /** The offset and length of each stored part, alternating. The rest of the file is zeros. */
  map: number[];
}

/** The header has room for 4 parts and each further block for 21, followed by a flag that says whether more follow. */
function gnuLayout(input: TarInput, header: Uint8Array): Layout {
  const map: number[] = [];
  for (let part = header.subarray(386, 483); ; part = input.metadata(blockBytes).subarray(0, 505)) {
    for (let at = 0; at < part.length - 1 && part[at]; at += 12) map.push(sizeAt(part, at));
    if (!part.at(-1)) return { size: sizeAt(header, 483), map };
  }
}

/** Sparse format 0.0 has a record for each number, 0.1 has one for all, and 1.0 puts them before the data. */
function paxLayout(input: TarInput, records: PaxRecords, stored: number): Layout {
  const values = (keys: RegExp) => records.flatMap(([key, value]) => (keys.test(key) ? value.split(',') : []));
  const [size] = values(/^GNU\.sparse\.(real)?size$/);
  if (size === undefined) return { size: stored, map: [0, stored] };
  const [major] = values(/^GNU\.sparse\.major$/);
  const map = major === '1' ? leadingMap(input) : values(/^GNU\.sparse\.(offset|numbytes|map)$/);
  return { size: parseSize(size), map: map.map(parseSize) };
}

/** One number a line, starting with the count of parts. */
function leadingMap(input: TarInput): string[] {
  const lines = [''];
  do {
    const [first, ...more] = textAt(input.metadata(blockBytes)).split('\n');
    if (more.length === 0) throw damagedArchive();
    lines.push(lines.pop()! + first!, ...more);
  } while (lines.length < 2 * parseSize(lines[0]) + 2);
  return lines.slice(1, -1);
}

function* contentOf(input: TarInput, { size, map }: Layout): Generator<Uint8Array> {
  let end = 0;
  // The last round adds the hole at the end.
  for (let at = 0; at <= map.length; at += 2) {
    const [offset = size, length = 0] = map.slice(at, at + 2);
    if (offset < end || offset + length > size || map.length % 2 > 0) throw damagedArchive();
    for (; end < offset; end += zeros.length) yield zeros.subarray(0, offset - end);
    yield* input.take(length);
    end = offset + length;
  }
}

class TarInput {
  metadataBytes = 0;
  readonly #source: Iterator<Uint8Array>;
  #rest: Uint8Array = new Uint8Array();

  constructor(source: Iterator<Uint8Array>) {
    this.#source = source;
  }

  hasMore(): boolean {
    while (this.#rest.length === 0) {
      const next = this.#source.next();
      if (next.done === true) return false;
      this.#rest = next.value;
    }
    return true;
  }

  /** @throws {ArchiveError} if the archive ends first. */
  *take(bytes: number): Generator<Uint8Array> {
    for (let left = bytes; left > 0;) {
      if (!this.hasMore()) throw damagedArchive();
      const piece = this.#rest.subarray(0, left);
      this.#rest = this.#rest.subarray(piece.length);
      left -= piece.length;
      yield piece;
    }
  }

  skip(bytes: number): void {
    const pieces = this.take(bytes);
    while (pieces.next().done !== true);
  }

  /** Padding need not be whole blocks. @returns whether anything follows it. */
  skipZeros(): boolean {
    while (this.hasMore() && this.#rest[0] === 0) {
      const end = this.#rest.findIndex((byte) => byte !== 0);
      this.metadata(end < 0 ? this.#rest.length : end);
    }
    return this.hasMore();
  }

  metadata(bytes: number): Uint8Array {
    if ((this.metadataBytes += bytes) > maxMetadataBytes) throw damagedArchive();
    return firstBytes(this.take(bytes), bytes);
  }
}
