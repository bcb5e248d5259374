/** Strips what terminals, containers and log collectors add to a line. */
import { withoutCredential } from '../../text/credentials.ts';
import { plainSpaces } from '../../text/plain-spaces.ts';
import { printable } from '../../text/printable.ts';

export interface Unwrapped {
  /** The pod or docker compose service that the line is prefixed with. */
  source: string | undefined;
  text: string;
}

const unusual = /[^\t -~]/;
const levels = /^(?:trace|debug|info|notice|warn|warning|error|fatal|severe|critical|main)$/i;
/** The names that `kubectl logs --prefix`, `docker compose logs`, `docker service logs`, stern and grep put before each line. */
const prefixes = [
  /^\[pod\/([^/\]]+)\/[^\]]+\] ?/,
  /^([\w.-]+(?:@[\w.-]+)?) +\| ?/,
  /^((?:[a-z\d]+-)+(?:[a-z\d]{5}|\d+)) [a-z\d-]+ (?=[[\d{])/,
  /^([\w./-]+)\.log(?:[.-][\w.-]+)?:(?:\d+:(?!\d\d:\d\d[ .,]))?(?! )/,
];

/** @returns the file's name, if this is the heading that `tail` prints above each of several files. */
export function headingOf(line: string): string | undefined {
  return line.startsWith('==> ') ? /^==> (.+?)(?:\.log(?:[.-][\w.-]+)?)? <==$/.exec(line)?.[1] : undefined;
}

export function unwrap(line: string): Unwrapped {
  let text = line;
  if (unusual.test(text)) text = plainSpaces(printable(text).replaceAll('\r', ''));
  // Most lines begin with their time.
  if (/^(?:\d{4}[-/]|\[?\d\d)/.test(text)) return { source: undefined, text };
  for (const prefix of prefixes) {
    const [all, source] = prefix.exec(text) ?? [];
    if (all !== undefined && !levels.test(source!)) return { source, text: text.slice(all.length) };
  }
  return { source: undefined, text };
}

/**
 * Strips what follows the timestamp: `host app[812]: ` in a journal, `stdout F ` in a container's file, `app[worker.1]:
 * ` and the like on cloud platforms.
 */
export function unwrapAfterTimestamp(text: string): Unwrapped {
  const cloud = /^ (?:\[(APP\/[^\]]+)\] ?(?:OUT|ERR) |(app\[[\w.-]+\]): )/.exec(text);
  if (cloud) return { source: cloud[1] ?? cloud[2], text: text.slice(cloud[0].length) };
  if (text.includes(']: ')) {
    const [all, host, process] = /^:? ?([\w.-]+) ([\w./@-]+\[\d+\]): ?/.exec(text) ?? [];
    if (all !== undefined) return { source: `${host} ${process}`, text: text.slice(all.length) };
  }
  const isContainer = text.startsWith(' stdout ') || text.startsWith(' stderr ');
  return { source: undefined, text: isContainer ? text.slice(' stdout F '.length) : text };
}

/** The fields in which JSON loggers put the message and its details. */
const fields =
  'logger loggerName logger_name name msg message @m log MESSAGE textPayload jsonPayload event text short_message body err error exception stack_trace thrown stack exc_info extendedStackTrace'.split(
    ' ',
  );

/** @returns a JSON line as a logger would have written it as text, and any other line unchanged. */
export function textOf(line: string): string {
  if (!line.startsWith('{')) return line;
  let entry: Record<string, unknown>;
  try {
    entry = JSON.parse(line) as Record<string, unknown>;
  } catch {
    return line;
  }
  const values = fields.map((field) => entry[field]).filter((value) => value !== undefined && value !== null);
  return printable(values.map(asText).join(' '));
}

/** @returns the pod, or the host and process, that wrote the line. */
export function sourceOfJson(line: string): string | undefined {
  const pod = /"pod_name":\s*"([^"]+)"/.exec(line)?.[1];
  const pid = pod ?? /"_?(?:pid|PID)":\s*"?(\d+)/.exec(line)?.[1];
  return pod ?? (pid && `${/"(?:hostname|_HOSTNAME)":\s*"([^"]+)"/.exec(line)?.[1] ?? ''} ${pid}`.trim());
}

function asText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .map(([name, field]) => asText(withoutCredential(name, field)))
    .join(' ');
}

/**
 * `jq` and cloud command-line tools print JSON over many lines: one record after another, or a list of them, perhaps in
 * an envelope such as `{ "events": [`.
 *
 * @returns each such record as one line. The lines of any other log pass through.
 */
export function* joinJsonRecords(lines: Iterable<string>): Generator<string> {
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
