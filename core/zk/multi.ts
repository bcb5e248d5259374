/**
 * The framing of a multi: a header comes before each operation or result, and one after the last.
 *
 * Source: `MultiOperationRecord` and `MultiResponse` of Apache ZooKeeper 3.8.
 */
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';

/** Every item has a header, so the input's size bounds the number of items. */
export function readMulti<Item>(jute: JuteReader, read: (code: number) => Item): Item[] {
  const items: Item[] = [];
  for (;;) {
    const code = jute.int('type');
    const isLast = jute.bool('done');
    jute.int('err');
    if (isLast) return items;
    items.push(read(code));
  }
}

export function writeMultiHeader(jute: JuteWriter, type: number, error: number, isLast = false): void {
  jute.int(type, 'type');
  jute.bool(isLast);
  jute.int(error, 'err');
}

export function writeMultiEnd(jute: JuteWriter): void {
  writeMultiHeader(jute, -1, -1, true);
}
