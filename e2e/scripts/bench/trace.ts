import type * as NdjsonModule from '../../../core/trace/ndjson.ts';
import type { TraceRecord } from '../../../core/trace/record.ts';
import { built } from './built.ts';
import { interleaved, ratio } from './rounds.ts';

const records = 100_000;

/** What it costs to read and check a trace, beside `JSON.parse` alone on each of its lines. */
export async function benchTrace(rounds: number, progress: (line: string) => void) {
  const { readTrace, writeTrace } = await built<typeof NdjsonModule>('core/trace/ndjson.js');
  const text = writeTrace({
    header: {
      schema: 'zootrope-trace',
      version: '1.0',
      lesson: 'none',
      variant: 'none',
      seed: 1,
      knobs: {},
      world: 'sim',
      vantage: 'omniscient',
    },
    records: Array.from({ length: records }, (_, seq) => recordAt(seq)),
  });
  const found = await interleaved(
    {
      readTrace: () => costOf(() => readTrace(text)),
      parse: () => costOf(() => text.split('\n').map((line) => line && (JSON.parse(line) as unknown))),
    },
    rounds,
    progress,
  );
  return {
    unit: 'µs of processor time a record',
    ...found,
    ratios: { 'readTrace / JSON.parse': ratio(found.readTrace, found.parse) },
  };
}

function recordAt(seq: number): TraceRecord {
  return {
    seq,
    atMs: seq / 1000,
    actor: 'ana/lock',
    kind: 'step',
    cause: seq === 0 ? null : seq - 1,
    event: { type: 'held', token: seq },
    from: 'waiting',
    to: 'held',
    effects: [{ type: 'held', token: seq }],
  };
}

function costOf(work: () => unknown): Promise<number> {
  const began = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(began);
  return Promise.resolve((user + system) / records);
}
