import { isTransactionLog } from '../zk/disk/log-record.ts';
import type { NamedFile } from './server-files.ts';

/** Source: the magic numbers of these formats, as Latin-1. Office documents are archives, too, but nobody wants to unpack them. */
const kinds: readonly [RegExp, string][] = [
  [/^(?:\u0089PNG|\u00ff\u00d8\u00ff|GIF8|RIFF[^]{4}WEBP|[^]{4}ftyp(?:heic|avif|mif1)|<svg)/, 'a picture'],
  [/^%PDF-/, 'a PDF'],
  [/^(?:PK[^\w\s]{2}|7z\u00bc\u00af)|^[^]{257}ustar/, 'an archive'],
];
const document = /\.(?:docx|xlsx|pptx|od[tsp])$/i;
/** Packed in a way that is not read here, so only the name shows it. */
const archive = /\.(?:tgz|tbz2?|txz|bz2|xz|zst|lz4|rar)$/i;

/** @returns what a file is that neither a server nor a client can have written, if that shows. */
export function unusableFileKind({ name, head }: Pick<NamedFile, 'name' | 'head'>): string | undefined {
  if (document.test(name)) return 'a document';
  if (archive.test(name)) return 'an archive';
  const text = String.fromCharCode(...head);
  return kinds.find(([beginning]) => beginning.test(text))?.[1];
}

/** What a server, its administrator or an operating system has beside the logs. */
const usual =
  /^(?:\..*|myid|acceptedEpoch|currentEpoch|initialize|replace_existing|.*\.pid|.*\.cfg(?:\..*)?|log4j.*|logback.*|Thumbs\.db|desktop\.ini)$/;
/** Nobody reads a longer list. */
const mostNames = 5;

/** @param others files that nobody could use. @returns a sentence that names those which somebody may miss. */
export function leftOut(others: readonly NamedFile[]): string[] {
  const missed = others.filter(({ name, bytes, head }) => {
    return bytes > 0 && !isTransactionLog(head) && !usual.test(name.slice(name.lastIndexOf('/') + 1));
  });
  if (missed.length === 0) return [];
  const names = missed.slice(0, mostNames).map(nameWithKind).join(', ');
  const more = missed.length > mostNames ? ` and ${missed.length - mostNames} more` : '';
  return [`Left out, as neither a server nor a client wrote ${missed.length === 1 ? 'it' : 'them'}: ${names}${more}`];
}

/** @returns `shot.png (a picture)` */
export function nameWithKind(file: NamedFile): string {
  const kind = unusableFileKind(file);
  return `${file.name}${kind === undefined ? '' : ` (${kind})`}`;
}
