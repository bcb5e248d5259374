/**
 * `jq` and the command lines of clouds print JSON over many lines: one record after another, or a list of them, perhaps in an envelope such
 * as `{ "events": [`.
 *
 * @returns each such record as one line; the lines of any other log as they are.
 */
export function* wholeRecords(lines: Iterable<string>): Generator<string> {
  let count = 0;
  let isJson = false;
  let record: string[] = [];
  /** The line that ends the record, without its comma. */
  let end = '';
  for (const line of lines) {
    if (count++ === 0) isJson = /^\s*[[{]\s*$/.test(line);
    if (!isJson) {
      yield line;
    } else if (count === 2 && /^\s*"\w+": \[\s*$/.test(line)) {
      record = [];
    } else if (record.length > 0) {
      const isEnd = line.startsWith(end);
      record.push(isEnd ? '}' : line.trim());
      if (isEnd) yield record.splice(0).join('');
    } else if (line.trim() === '{') {
      record = ['{'];
      end = line.trimEnd().replace('\ufeff', '').replace('{', '}');
    } else {
      yield line;
    }
  }
  yield* record;
}
