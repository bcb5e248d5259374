/** Every method of `console` writes plain lines to the trace. */

import { programLimits } from '../machines/program/protocol.ts';
import { textOf } from './errors.ts';
import { current, emit } from './turn.ts';

function log(...values: unknown[]): void {
  if (++current.counts.logs <= programLimits.logsPerProcess)
    emit({ type: 'logged', text: textOf(values.map(textOf).join(' ')) });
}

function timeLog(label = 'default', ...values: unknown[]): void {
  const fromMs = current.labels.get(`time ${label}`);
  if (fromMs !== undefined) log(`${label}: ${Math.round(current.nowMs - fromMs)}ms`, ...values);
}

const likeLog = ['log', 'info', 'debug', 'warn', 'error', 'trace', 'dir', 'table', 'group', 'groupCollapsed'];

export const guestConsole = {
  ...Object.fromEntries(likeLog.map((name) => [name, log])),
  groupEnd(): void {},
  clear(): void {},
  assert(holds: unknown, ...values: unknown[]): void {
    if (!holds) log('Assertion failed', ...values);
  },
  count(label = 'default'): void {
    const count = (current.labels.get(`count ${label}`) ?? 0) + 1;
    current.labels.set(`count ${label}`, count);
    log(`${label}: ${count}`);
  },
  countReset: (label = 'default'): void => void current.labels.delete(`count ${label}`),
  time: (label = 'default'): void => void current.labels.set(`time ${label}`, current.nowMs),
  timeLog,
  timeEnd(label = 'default'): void {
    timeLog(label);
    current.labels.delete(`time ${label}`);
  },
};
