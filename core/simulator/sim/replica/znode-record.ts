import { fromBase64 } from '../../../zk/base64.ts';
import { decodeUtf8Loosely } from '../../../zk/utf8.ts';
import type { RecordBody } from '../server/outbox.ts';
import type { ZnodeChange } from '../tree/data-tree.ts';

/** How many characters of a znode's data go into a trace. */
const shownLength = 40;
/** Enough base64 for one more character than that, at four bytes each. A znode may hold a megabyte. */
const decodedLength = 4 * Math.ceil((4 * (shownLength + 1)) / 3);

export function znodeRecord({ change, path, owner, content }: ZnodeChange, zxid: number): RecordBody {
  const record: RecordBody = { kind: 'znode', change: change === 'aclChanged' ? 'changed' : change, path, zxid, owner };
  if (content?.data) record.data = startOf(content.data);
  if (content) record.version = content.version;
  return record;
}

/** @returns the part of a znode's data that goes into a trace. */
export function startOf(base64: string): string {
  const text = decodeUtf8Loosely(fromBase64(base64.slice(0, decodedLength)));
  if (text.length <= shownLength) return text;
  const characters = Array.from(text);
  return characters.length > shownLength ? `${characters.slice(0, shownLength).join('')}…` : text;
}
