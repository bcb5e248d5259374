import * as v from 'valibot';
import { traceVersion, type RecordKind, type Trace, type TraceHeader, type TraceRecord } from './record.ts';
import { headerSchema, recordSchemas } from './schema.ts';

/** Why a text is not a valid trace, in one line that also says what was expected. */
export class TraceError extends Error {
  override name = 'TraceError';
  /** From 1, as editors count. */
  readonly line: number;
  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
    this.line = line;
  }
}

export interface ReadTrace extends Trace {
  /** The last line was cut short (its recorder was killed) and has been left out. */
  truncated: boolean;
}

const headerOrder = blank(headerSchema.entries);
const recordOrder = Object.fromEntries(
  Object.entries(recordSchemas).map(([kind, schema]) => [kind, blank(schema.entries)]),
) as Record<RecordKind, Record<string, undefined>>;

/** @returns an object that fixes the key order. Keys left undefined are not written. */
function blank(entries: object): Record<string, undefined> {
  return Object.fromEntries(Object.keys(entries).map((key) => [key, undefined]));
}

/** @returns the first line of a trace, with its newline. */
export function writeHeader(header: TraceHeader): string {
  return `${JSON.stringify({ ...headerOrder, ...header })}\n`;
}

/** @returns one further line, with its newline. Fields come in the order of the schema. */
export function writeRecord(record: TraceRecord): string {
  return `${JSON.stringify({ ...recordOrder[record.kind], ...record })}\n`;
}

/** Whether two values have the same JSON, apart from the order of keys, which a tool such as `jq -S` changes. */
export function isSameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b) || JSON.stringify(a, sortKeys) === JSON.stringify(b, sortKeys);
}

function sortKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** @returns the trace as NDJSON: equal traces give equal bytes. */
export function writeTrace({ header, records }: Trace): string {
  return writeHeader(header) + records.map(writeRecord).join('');
}

/**
 * Reads NDJSON written by any version of this major or an older one. Unknown fields are kept and ignored. An unknown
 * kind is an error, so a new kind needs a new major version.
 *
 * @throws {TraceError} and nothing else.
 */
export function readTrace(text: string): ReadTrace {
  const lines = text.split(text.includes('\r') ? /\r\n?|\n/ : '\n');
  const first = Math.max(
    0,
    lines.findIndex((line) => line.trim() !== ''),
  );
  const header = readHeader(lines[first]!, first + 1);
  const records: TraceRecord[] = [];
  for (let at = first + 1; at < lines.length; at++) {
    const line = lines[at]!;
    if (line.trim() === '') continue;
    if (at === lines.length - 1 && isCutShort(line)) return { header, records, truncated: true };
    records.push(readRecord(line, records.length, records.at(-1)?.atMs, at + 1));
  }
  return { header, records, truncated: false };
}

/** @returns whether a line is the header of a trace, even a damaged one. Its keys may come in any order. */
export function isHeader(line: string): boolean {
  return line.includes('"zootrope-trace"') && /^\s*\{(?:.*[,\s])?"schema"\s*:\s*"zootrope-trace"/s.test(line);
}

/** @returns whether a last line without a newline was cut short: no JSON object is a prefix of another. */
export function isCutShort(line: string): boolean {
  return line.trimStart().startsWith('{') && parse(line) === undefined;
}

/** Reads the first line, without its newline. @throws {TraceError} */
export function readHeader(line: string, number = 1): TraceHeader {
  const found = parse(line);
  if (found === undefined && isHeader(line))
    throw new TraceError(number, 'the header is cut short or damaged; it must be one JSON object');
  if (!isObject(found) || found['schema'] !== 'zootrope-trace')
    throw new TraceError(number, 'this is not a trace; its first line must be {"schema":"zootrope-trace","version":…}');
  const version = typeof found['version'] === 'string' ? found['version'] : shown(found['version']);
  const [major = NaN] = version.split('.').map(Number);
  const [known = NaN] = traceVersion.split('.').map(Number);
  if (major > known)
    throw new TraceError(
      number,
      `version ${version.slice(0, 60)} is newer than ${known}.x, which this zootrope reads; update it`,
    );
  const result = v.safeParse(headerSchema, found, { abortEarly: true });
  if (!result.success) throw new TraceError(number, problemIn('the header', result.issues[0]));
  return found as unknown as TraceHeader;
}

/**
 * Reads one further line, without its newline. A record must be at index `seq`, follow its cause, and not go back in
 * time.
 *
 * @param seq how many records come before it.
 * @param earliest the time of the last of them.
 * @param number of the line, for errors.
 * @throws {TraceError}
 */
export function readRecord(line: string, seq: number, earliest = 0, number = seq + 2): TraceRecord {
  const invalid = (problem: string) => new TraceError(number, problem);
  const found = parse(line);
  if (found === undefined) throw invalid(`this is not JSON; it must be one record, such as ${example}`);
  if (!isObject(found)) throw invalid(`this is not an object; it must be one record, such as ${example}`);
  const { kind } = found;
  if (typeof kind !== 'string' || !Object.hasOwn(recordSchemas, kind))
    throw invalid(`"kind" is ${shown(kind)}; it must be one of ${Object.keys(recordSchemas).join(', ')}`);
  const result = v.safeParse(recordSchemas[kind as RecordKind], found, { abortEarly: true });
  if (!result.success) throw invalid(problemIn(`this ${kind}`, result.issues[0]));
  const record = found as unknown as TraceRecord;
  if (record.seq !== seq) throw invalid(`"seq" is ${record.seq}; it must be ${seq}`);
  if (record.cause !== null && record.cause >= record.seq)
    throw invalid(`"cause" is ${record.cause}; it must be the seq of an earlier record, or null`);
  if (record.atMs < earliest)
    throw invalid(`"atMs" is ${record.atMs}; it must not be before the record above, at ${earliest}`);
  return record;
}

const example = '{"seq":0,"atMs":0,"actor":"ana/lock","kind":"step","cause":null,…}';

/** @returns undefined if it is not JSON; no JSON text parses to that. */
function parse(line: string): unknown {
  try {
    return JSON.parse(line) as unknown;
  } catch {
    // JSON allows neither a no-break space nor a byte order mark between its tokens. The last quote is optional, or a cut line would take quadratic time.
    if (!/[^\S ]/.test(line)) return undefined;
    const plain = line.replace(/("[^"\\]*(?:\\.[^"\\]*)*"?)|[^\S ]/g, (_all, quoted?: string) => quoted ?? ' ');
    return plain === line ? undefined : parse(plain);
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function shown(value: unknown): string {
  try {
    return value === undefined ? 'missing' : JSON.stringify(value).slice(0, 60);
  } catch {
    return 'nested too deeply';
  }
}

/** @returns a message such as `"atMs" of this step is "soon"; it must be number`. */
function problemIn(where: string, issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue) ?? '';
  // For a missing key, valibot expects the key's own name.
  if (issue.path?.at(-1)?.origin === 'key' && issue.input === undefined) return `"${path}" of ${where} is missing`;
  const wanted = {
    integer: 'an integer',
    min_value: 'at least 0',
    min_length: 'a name',
    iso_timestamp: 'an ISO 8601 instant',
  }[issue.type];
  return `"${path}" of ${where} is ${shown(issue.path?.at(-1)?.value)}; it must be ${wanted ?? issue.expected ?? 'of another form'}`;
}
