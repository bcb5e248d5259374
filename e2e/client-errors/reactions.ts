/**
 * What a release's wrappers do with each failure by default. table.csv has a column for each release but
 * 0.1.1, which exported no wrappers.
 *
 * A cell has three words: for a plain function, for `http(…)`, and for `withRetry` and `withBreaker`. Releases before
 * 0.4.0 have only the first. Each letter is a reaction, and a dot stands for its absence:
 *
 *   R  retried
 *   W  retried even as a write that must not happen twice
 *   B  counted as a failure by a breaker
 *   H  followed by a hedge's next copy
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createActor, toPromise, type AnyActorLogic } from 'xstate';
import type * as Machines from '../../core/node/machines/index.ts';
import { collectFailures } from './failures.ts';

type Work = () => Promise<unknown>;
type Wrap = (work: Work) => (url: string, init: RequestInit) => Promise<unknown>;
type Wrappers = Partial<Record<'retry' | 'circuitBreaker' | 'hedge', (options: object) => Wrap>>;

/** Cells by failure. */
export type Column = Record<string, string>;

const tableFile = join(import.meta.dirname, 'table.csv');

/** @returns the columns by release, oldest first. */
export function readTable(): Record<string, Column> {
  const lines = readFileSync(tableFile, 'utf8').trim().split(/\r?\n/);
  const [head, ...rows] = lines.map((line) => line.split(',').map((cell) => cell.trim()));
  const columnAt = (at: number) => Object.fromEntries(rows.map((row) => [`${row[0]}, ${row[1]}`, row[at + 2]!]));
  return Object.fromEntries(head!.slice(2).map((release, at) => [release, columnAt(at)]));
}

export function writeTable(table: Record<string, Column>): void {
  const columns = Object.values(table);
  const names = new Set(columns.flatMap(Object.keys));
  const rows = Array.from(names, (name) => [...name.split(', '), ...columns.map((column) => column[name] ?? '')]);
  writeFileSync(tableFile, `${[['client', 'failure', ...Object.keys(table)], ...rows].join('\n')}\n`);
}

export async function reactionsOf(machines: typeof Machines): Promise<Column> {
  const column: Column = {};
  for (const [name, answer] of await collectFailures()) {
    const words = await Promise.all(wrappersOf(machines).map((wrappers) => reactionTo(answer, wrappers)));
    column[name] = words.join(' ');
  }
  return column;
}

function wrappersOf({ retry, circuitBreaker, hedge, ...machines }: typeof Machines): Wrappers[] {
  const around = (mark: (work: Work) => Work): Wrappers => ({
    retry: (options) => (work) => retry(mark(work), options),
    circuitBreaker: (options) => (work) => circuitBreaker(mark(work), options),
    hedge: (options) => (work) => hedge(mark(work), options),
  });
  const invoking = (logic: AnyActorLogic) => () => toPromise(createActor(logic).start());
  const invoked: Wrappers = {
    retry: (options) => (work) => invoking(machines.withRetry(work, options)),
    circuitBreaker: (options) => (work) => invoking(machines.withBreaker(work, options)),
  };
  return [around((work) => work), ...('http' in machines ? [around(machines.http), invoked] : [])];
}

async function reactionTo(answer: Promise<unknown>, { retry, circuitBreaker, hedge }: Wrappers): Promise<string> {
  /** Makes one call for each method. Nothing is sent: the work gives the recorded answer. */
  async function attemptsUnder(wrap: Wrap, ...methods: string[]): Promise<number> {
    let attempts = 0;
    const call = wrap(() => answer.finally(() => attempts++));
    for (const method of methods) await call('/', { method }).catch(() => {});
    return attempts;
  }
  const twice = { totalCalls: 2, backoff: { kind: 'none' } };
  const opensAtOnce = { minimumCalls: 1, slowMs: 600_000, openForMs: 600_000 };
  const reactions = {
    R: (await attemptsUnder(retry!(twice), 'GET')) === 2,
    W: (await attemptsUnder(retry!({ ...twice, whenUnsure: 'ifIdempotent' }), 'POST')) === 2,
    B: (await attemptsUnder(circuitBreaker!(opensAtOnce), 'GET', 'GET')) === 1,
    ...(hedge && { H: (await attemptsUnder(hedge({ hedgingDelayMs: 600_000 }), 'GET')) === 2 }),
  };
  return Object.entries(reactions)
    .map(([letter, happens]) => (happens ? letter : '.'))
    .join('');
}
