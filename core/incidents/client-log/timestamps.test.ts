import { describe, expect, test } from 'vitest';
import { timestampReader } from './timestamps.ts';

const at = '2026-12-17T21:40:05.123Z';
const nearMs = Date.parse('2026-12-23T08:00:00Z');
const read = (line: string) => timestampReader({ nearMs })(line);
const text = (atMs: number | undefined) => new Date(atMs ?? NaN).toISOString();

describe('a time is read as loggers write it', () => {
  test.each([
    ['2026-12-17T21:40:05.123Z INFO x', at],
    ['2026-12-17 21:40:05,123 INFO x', at],
    ['[2026-12-17 21:40:05,123] INFO x', at],
    ['INFO  [2026-12-17 21:40:05,123] x', at],
    ['2026-12-17T21:40:05.123456789Z stdout F x', at],
    ['2026-12-17 22:40:05.123 +0100 x', at],
    ['2026-12-17T22:40:05.123+01:00 x', at],
    ['2026-12-17 22:40:05.123+01 x', at],
    ['2026-12-17 22:40:05.123 CET x', at],
    ['2026-12-17 16:40:05.123 EST x', at],
    ['2026-12-17 21:40:05.123 UTC x', at],
    ['2026-12-17 21:40:05.123 INFO x', at],
    ['2026.12.17 21:40:05.123456 [ 812 ] {} <Error> x', at],
    ['20261217T214005.123Z x', at],
    ['2026/12/17 21:40:05 x', '2026-12-17T21:40:05.000Z'],
    ['26/12/17 21:40:05 INFO x', '2026-12-17T21:40:05.000Z'],
    ['17/12/26 21:40:05 INFO x', '2026-12-17T21:40:05.000Z'],
    ['[17/12/26 21:40:05:123 CST] main x', at],
    ['17.12.2026 21:40:05.123 x', at],
    ['17-12-2026 21:40:05.123 x', at],
    ['17-12-2026T21:40:05.123 x', at],
    ['12/17/2026, 9:40:05 PM x', '2026-12-17T21:40:05.000Z'],
    ['17-Dec-2026 21:40:05.123 INFO x', at],
    ['17 Dec 2026 21:40:05,123 INFO x', at],
    ['Dec 17, 2026 9:40:05 PM org.apache.zookeeper.ClientCnxn run', '2026-12-17T21:40:05.000Z'],
    ['Dec 17, 2026 12:40:05 AM x', '2026-12-17T00:40:05.000Z'],
    ['10.0.0.1 - - [17/Dec/2026:22:40:05 +0100] "GET / HTTP/1.1" 200', '2026-12-17T21:40:05.000Z'],
    ['Dec 17, 2026 @ 21:40:05.123 x', at],
    ['12/17/26 9:40:05.123 PM x', at],
    ['app.log:812:2026-12-17 21:40:05,123 x', at],
    ['> 2026-12-17 21:40:05,123 x', at],
    ['"2026-12-17T21:40:05.123Z","x"', at],
    ['Thu Dec 17 21:40:05 2026 x', '2026-12-17T21:40:05.000Z'],
    ['Thu Dec 17 22:40:05 CET 2026 x', '2026-12-17T21:40:05.000Z'],
    ['Dec 17 21:40:05 host app[812]: x', '2026-12-17T21:40:05.000Z'],
    ['Dec  7 21:40:05 host app[812]: x', '2026-12-07T21:40:05.000Z'],
    ['I1217 21:40:05.123456   812 lock.go:12] x', at],
    ['1797543605.123 x', at],
    ['1797543605123 x', at],
    ['21:40:05.123 [main] INFO x', '2026-12-23T21:40:05.123Z'],
    ['{"level":30,"time":1797543605123,"msg":"x"}', at],
    ['{"msg":"next run 2026-12-18T03:00:00Z","time":"2026-12-17T21:40:05.123Z"}', at],
    ['{"level":"info","ts":1797543605.123,"msg":"x"}', at],
    ['{"@timestamp":"2026-12-17T21:40:05.123Z","message":"x"}', at],
    ['{"__REALTIME_TIMESTAMP":"1797543605123456","MESSAGE":"x"}', at],
    ['time="2026-12-17T21:40:05Z" level=info msg=x', '2026-12-17T21:40:05.000Z'],
    ['ts=1797543605.123 caller=x.go:1 msg=x', at],
  ])('%s', (line, expected) => {
    expect(text(read(line)?.atMs)).toBe(expected);
  });
});

test.each([
  ['\tat org.apache.zookeeper.ClientCnxn.run(ClientCnxn.java:1290)'],
  ['Caused by: java.net.ConnectException'],
  ['no time here'],
  ['until 2026-12-18 03:00:00 there is nothing to do'],
])('a line that belongs to the one before has no time: %s', (line) => {
  const next = timestampReader({ nearMs });
  next('2026-12-17 21:40:05,123 INFO x');
  expect(next(line)).toBeUndefined();
});

test('lines of one minute are read alike, with and without what they share', () => {
  const lines = ['05,123', '05,9', '59', '07,123456', 'xx'].map((rest) => `2026-12-17 21:40:${rest} +0100 INFO`);
  const next = timestampReader({ nearMs });
  expect(lines.map((line) => next(line)?.atMs)).toEqual(lines.map((line) => read(line)?.atMs));
  expect(next('2026-12-17 21:40:09 INFO')?.knownBy).toBe('local');
});

test('without a date, the day advances at midnight', () => {
  const next = timestampReader({ nearMs });
  const [before, after] = ['23:59:59.900 x', '00:00:01.100 x'].map((line) => next(line)!);
  expect(after!.atMs - before!.atMs).toBe(1200);
  expect(after!.knownBy).toBe('none');
});

test('a log of last May that is read in December is not of next May', () => {
  expect(text(read('May 30 21:40:05 host app: x')?.atMs)).toBe('2026-05-30T21:40:05.000Z');
  expect(text(timestampReader({ nearMs: Date.parse('2027-01-02') })('Dec 31 21:40:05 host x')?.atMs)).toMatch(
    /^2026-12-31/,
  );
});

test('a local time is in the zone that is given', () => {
  const next = timestampReader({ aheadMs: () => 3_600_000 });
  expect(next('2026-12-17 22:40:05,123 x')).toMatchObject({ atMs: Date.parse(at), knownBy: 'local' });
  expect(next('2026-12-17 21:40:05,123Z x')).toMatchObject({ atMs: Date.parse(at), knownBy: 'zone' });
});
