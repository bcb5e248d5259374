import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Entry } from './entry.ts';
import type { Outcome } from './nemesis.ts';

/** What is drawn, around the first violation. */
const [beforeMs, afterMs] = [20_000, 500];
/** How many of the most recent holders `zootrope open` knows. */
const mostHolders = 10;

/** A seed reproduces only the faults, so a run with a violation leaves its logs. */
export function keepIfViolated(seed: number): (outcome: Outcome, servers: readonly string[]) => void {
  return (outcome, servers) => {
    if (outcome.violations.length > 0) console.error(keepRun(`test-results/nemesis-${seed}`, outcome, servers));
  };
}

/**
 * Keeps the servers' files and every client's log in a folder, and draws the first violation with `zootrope open`.
 *
 * @returns what there is, for people.
 */
function keepRun(folder: string, { log, violations }: Outcome, servers: readonly string[]): string {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  servers.forEach((dataDir, index) => cpSync(dataDir, join(folder, `server-${index + 1}`), { recursive: true }));
  writeFileSync(join(folder, 'log.ndjson'), log.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  const znodes = new Map(log.flatMap((entry) => (entry.is === 'created' ? [[entry.token, entry.path]] : [])));
  for (const who of new Set(log.flatMap((entry) => ('who' in entry ? [entry.who] : [])))) {
    const own = log.filter((entry) => 'who' in entry && entry.who === who);
    writeFileSync(join(folder, `${who}.log`), own.map((entry) => `${textOf(entry, znodes)}\n`).join(''));
  }
  const kept = `${folder} has the files of the servers and the logs of the clients`;
  const first = violations.find(({ line }) => line !== undefined);
  if (!first) return kept;
  const toMs = first.atMs + afterMs;
  const holders = log.flatMap((entry) =>
    entry.is === 'holds' && entry.line === first.line && entry.atMs < toMs ? [entry.who] : [],
  );
  const known = new Set([first.who, ...holders.slice(-mostHolders)]);
  const options = [
    ...['--path', first.line!, '--from', timeOf(first.atMs - beforeMs), '--to', timeOf(toMs), '--data'],
    ...['--out', join(folder, 'figure.html')],
    ...[...known].flatMap((who) => ['--client', `${who}=${join(folder, `${who}.log`)}`]),
  ];
  const files = servers.map((_, index) => join(folder, `server-${index + 1}`));
  const { stdout, stderr } = spawnSync(process.execPath, ['dist/core/node/cli.js', 'open', ...files, ...options], {
    encoding: 'utf8',
  });
  return `${kept}\n${stdout}${stderr}`.trim();
}

/** As `zootrope open --client` reads it: it knows a client by its sessions, or by what libraries put in the names of znodes. */
function textOf({ atMs, is, ...more }: Entry, znodes: ReadonlyMap<number, string>): string {
  const details = Object.entries(more).filter(([name]) => name !== 'who');
  const znode = is === 'holds' && 'token' in more ? [`znode ${znodes.get(more.token)}`] : [];
  return [`${timeOf(atMs)} ${is}`, ...details.map(([name, value]) => `${name} ${String(value)}`), ...znode].join(', ');
}

function timeOf(atMs: number): string {
  return new Date(atMs).toISOString();
}
