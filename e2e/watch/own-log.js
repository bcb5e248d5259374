/**
 * A process's own account of what it did, as `LogEntry` in truth.ts has it. The log shares no code with the recorder, and it is
 * written synchronously, so that SIGKILL loses nothing.
 */
import { openSync, writeSync } from 'node:fs';

const file = openSync(`${process.env.LOGS}/${process.pid}.log`, 'ax');
const nowMs = () => Number(process.hrtime.bigint()) / 1e6;
let beatMs = nowMs();
let turn;

function write(entry) {
  writeSync(file, `${JSON.stringify(entry)}\n`);
}

setInterval(() => write({ type: 'beat', sinceMs: (beatMs = nowMs()) }), 50).unref();

/** Notes something that happens in this turn of the event loop, which is after the last beat and before the next `turn` line. */
export function note(type, fields) {
  write({ type, ...fields, sinceMs: beatMs, notedMs: nowMs() });
  turn ??= setImmediate(() => {
    turn = undefined;
    write({ type: 'turn', sinceMs: nowMs() });
  });
}
