import { isTransactionLog } from '../zk/disk/log-record.ts';
import { unusableFileKind, nameWithKind } from './left-out.ts';
import type { NamedFile } from './server-files.ts';

/** @returns why there is nothing to read in these files. */
export function nothingIn(paths: readonly string[], files: readonly NamedFile[]): string {
  const archive = files.find((file) => unusableFileKind(file) === 'an archive');
  if (archive) return `${archive.name} is an archive: unpack it, and open the folder`;
  const blank = files.find(({ bytes }) => bytes === 0);
  if (blank && paths.includes(blank.name)) return `${blank.name} is empty`;
  const empty = files.find(({ head }) => isTransactionLog(head));
  if (empty) return `${empty.name} has no transactions yet; the server’s other logs may have some`;
  const named = paths.map((path) => {
    const file = files.find(({ name }) => name === path);
    return file ? nameWithKind(file) : path;
  });
  return `no transaction log in ${named.join(', ')}; a server keeps them in version-2/ below its dataLogDir, or else its dataDir`;
}
