/** Keys with a TTL: a bar while they exist, and a note when they expire. */
import { type DiagramDraft, type DraftBar, type DraftRow, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import { type DiagramSource, searchBy } from './source.ts';

export function readKeys({ marks }: DiagramSource): DiagramDraft {
  const rows: DraftRow[] = [];
  const bars: DraftBar[] = [];
  const open = new Map<string, { bar: DraftBar; ttlMs: number | undefined }>();
  const changes = searchBy(marks('key'), ({ who, key }) => `${who} ${key}`);
  // A store's first keys have no TTL, but one that turns a taker away stands for a key that has.
  for (const { who, key, seq } of marks('keyTaken')) {
    const id = `${who} ${key}`;
    if (open.has(id) || changes.before(id, seq)) continue;
    bars.push({ column: who, look: 'keeps', label: key, from: { atMs: 0, seq: 0 }, to: undefined });
    open.set(id, { bar: bars.at(-1)!, ttlMs: undefined });
  }
  for (const mark of marks('key')) {
    const { who, key, change, ttlMs } = mark;
    const id = `${who} ${key}`;
    const current = open.get(id);
    if (change === 'expired') {
      const ttl = current?.ttlMs ? ` (TTL ${durationText(current.ttlMs)})` : '';
      rows.push(noteAt({ ...mark, scope: undefined }, 'wait', `${key} expires${ttl}`));
    }
    if (change !== 'set') {
      if (current) current.bar.to = mark;
      open.delete(id);
    } else if (current) current.ttlMs = ttlMs;
    else if (ttlMs !== undefined) {
      bars.push({ column: who, look: 'keeps', label: key, from: mark, to: undefined });
      open.set(id, { bar: bars.at(-1)!, ttlMs });
    }
  }
  return { rows, bars };
}
