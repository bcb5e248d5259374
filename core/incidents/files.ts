/** The files that the user opened, and which server each belongs to. */
import { sha1 } from '@noble/hashes/legacy.js';
import { groupBy } from '../collections/group-by.ts';
import { fileHeaderBytes, isTransactionLog } from '../zk/disk/log-record.ts';
import { isSnapshot } from '../zk/disk/snapshot.ts';
import { serverOrigins } from './server-origins.ts';

/** A file on disk, or one dropped on the page. */
export interface NamedFile {
  /** With its folders, as in `zk1/version-2/log.1`. */
  name: string;
  bytes: number;
  /** Its first 300 bytes, unpacked; fewer if it is shorter. */
  head: Uint8Array;
  /** The whole file in chunks, unpacked. */
  pieces(): Iterable<Uint8Array>;
}

/** @returns the name of a file without its folders. */
export function fileName(path: string): string {
  return path.replace(/^.*[/\\]/s, '');
}

/** The same file may have been opened twice, as in an archive and in its folder. @returns the first of each. */
export function withoutCopies(files: readonly NamedFile[]): NamedFile[] {
  const alike = groupBy(files, ({ name, head }) => `${fileName(name)}/${head.join()}`);
  const distinct = [...alike.values()].flatMap((group) =>
    group.length === 1 ? group : [...groupBy(group, digestOf).values()].map(([first]) => first!),
  );
  const kept = new Set(distinct);
  return files.filter((file) => kept.has(file));
}

function digestOf(file: NamedFile): string {
  const hash = sha1.create();
  for (const piece of file.pieces()) hash.update(piece);
  return hash.digest().join();
}

export interface DiskFile extends NamedFile {
  /** For a log, its first transaction; for a snapshot, the last one that it certainly contains. */
  zxid: number;
}

export interface ServerFiles {
  /** The logs of each server, by ascending zxid. */
  servers: DiskFile[][];
  /** For each of `servers`, a number. Those that may be copies from one server have the same. */
  origins: number[];
  /** The snapshots of all servers, by ascending zxid. The state is the same on each. */
  snapshots: DiskFile[];
  /** Files of other kinds. */
  others: NamedFile[];
}

/** After a record's header, its session and its cxid. */
const firstZxidAt = fileHeaderBytes + 12 + 12;

/** Copies often get a prefix or suffix: `zk1-log.1`, `log.1.zk1`. */
const logName = /^(.*?)log\.[0-9a-f]+(.*?)(?:\.(?:gz|snappy))?$/;
const snapshotName = /snapshot\.([0-9a-f]+)/;
/** Recognised by name, because the header of a damaged one can't be unpacked. */
const packedSnapshot = /^snapshot\.[0-9a-f]+\.(gz|snappy)$/;

export function serverFilesIn(files: readonly NamedFile[]): ServerFiles {
  /** By folder, plus any prefix or suffix that distinguishes a server's files from another's. */
  const logs = new Map<string, DiskFile[]>();
  const [snapshots, others]: [DiskFile[], NamedFile[]] = [[], []];
  for (const file of files) {
    const folder = file.name.slice(0, file.name.lastIndexOf('/') + 1);
    const name = file.name.slice(folder.length);
    if (isTransactionLog(file.head)) {
      const zxid = zxidAt(file.head, firstZxidAt);
      if (!(zxid > 0)) {
        // The file is preallocated, but has no transactions yet.
        others.push(file);
        continue;
      }
      const [, before = '', behind = ''] = logName.exec(name) ?? [];
      const key = `${folder}${before}${behind}`;
      logs.set(key, [...(logs.get(key) ?? []), { ...file, zxid }]);
    } else if (isSnapshot(file.head) || packedSnapshot.test(name))
      snapshots.push({ ...file, zxid: parseInt(snapshotName.exec(name)?.[1] ?? '0', 16) });
    else others.push(file);
  }
  const servers = [...logs.values()];
  for (const list of [snapshots, ...servers]) list.sort((a, b) => a.zxid - b.zxid);
  return { servers, origins: serverOrigins([...logs.keys()], others), snapshots, others };
}

function zxidAt(bytes: Uint8Array, at: number): number {
  if (bytes.length < at + 8) return 0;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  return view.getUint32(at) * 2 ** 32 + view.getUint32(at + 4);
}

/** The files can't be used. The message is one line, and says what to do instead. */
export class Unreadable extends Error {
  override name = 'Unreadable';
}
