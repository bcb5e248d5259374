import { setTimeout as sleep } from 'node:timers/promises';
import { clientPresets, connect } from '../../core/node/client.ts';
import { committedIn } from '../../core/incidents/read-history.ts';
import { serverFilesIn } from '../../core/incidents/files.ts';
import { firstBytes } from '../../core/incidents/archive/stored-file.ts';
import { filesAt } from '../../core/node/incident/find-files.ts';
import { streams } from '../../core/simulator/sim/server/streams.ts';
import type { Transaction } from '../../core/zk/disk/transaction.ts';
import { startEnsemble, type RunningEnsemble } from '../servers/start-ensemble.ts';
import { committed } from './committed.ts';
import type { Entry } from './entry.ts';
import { clientFaults, faultsFrom, operatorFaults, serverFaults } from './faults.ts';
import { journal, type Journal } from './journal.ts';
import { judge, type Violation } from './judge.ts';
import type { Program } from './programs.ts';
import { recovered } from './recovered.ts';
import { startContender, type Contender } from './start-contender.ts';
import { strikeAsOperator, strikeClient, strikeServer } from './strike.ts';
import { timeLimit } from './time-limit.ts';

export interface Settings {
  programs: readonly Program[];
  seed: number;
  /** For how long there are faults. */
  forMs: number;
  /** Faults go on after `forMs` until this is true, for up to three minutes. A seed doesn't decide what they hit. */
  isEnough?: (entries: readonly Entry[]) => boolean;
  /** Whether the resource behind a lock refuses writes with an old fencing token. Nothing else makes a lock safe. */
  fenced: boolean;
  signal?: AbortSignal;
  /** Hears of each fault. */
  tell?: (what: string) => void;
  /** Is given the servers' folders before they are removed. */
  keep?: (outcome: Outcome, folders: readonly string[]) => void;
}

export interface Outcome {
  /** In order. */
  log: Entry[];
  violations: Violation[];
}

/** Without faults, everyone has to recover within this time, and to finish within the same: longer than a busy machine takes. */
const patienceMs = 180_000;

/**
 * Has clients contend on an ensemble of three servers, while both are struck by faults. Leaves nothing running, however it ends.
 *
 * @throws when a server does not come back, or `signal` aborts.
 */
export async function nemesis({ programs, fenced, keep, ...settings }: Settings): Promise<Outcome> {
  const story = journal(fenced);
  const contenders: Contender[] = [];
  const ensemble = await startEnsemble({
    tickTimeMs: 500,
    // On a busy machine, followers need more than the usual ten ticks to join.
    config: { initLimit: 20, syncLimit: 8 },
    relayed: true,
    // Servers begin a new log whenever they start: kilobytes, not 64 MB each.
    properties: { 'zookeeper.preAllocSize': 64 },
  });
  const hosts = ensemble.members.map(({ hostPort }) => hostPort);
  try {
    for (const program of programs) contenders.push(await startContender(program, hosts, story.hear));
    await started(contenders, story, timeLimit(patienceMs, settings.signal));
    await strikeAll(ensemble, contenders, story, settings);
    story.note({ is: 'calm' });
    await recovered(story, hosts, timeLimit(patienceMs, settings.signal));
    settings.signal?.throwIfAborted();
    story.note({ is: 'finishing' });
    await Promise.all(contenders.map((contender) => finish(contender, story)));
    const folders = ensemble.members.map(({ dataDir }) => dataDir);
    // The sort is stable: of the same time, what was committed comes first.
    const log = [...committed(transactionsOf(folders)), ...story.entries].sort((a, b) => a.atMs - b.atMs);
    const outcome = { log, violations: judge(log) };
    keep?.(outcome, folders);
    return outcome;
  } catch (error) {
    // When it is stopped, much else fails as well.
    settings.signal?.throwIfAborted();
    throw error;
  } finally {
    await Promise.all(contenders.map((contender) => contender.stop()));
    await ensemble.stop();
  }
}

/** Done when every client has held something. @throws at the limit. */
async function started(contenders: readonly Contender[], { heard }: Journal, limit: AbortController): Promise<void> {
  const left = new Set(contenders.map(({ who }) => who));
  try {
    for await (const said of heard(limit.signal)) {
      if (said.is === 'holds') left.delete(said.who);
      if (left.size === 0) return limit.abort();
    }
  } catch {
    throw new Error(`there has been no fault yet, and no lock for ${[...left].join(', ')}`);
  }
}

/**
 * Servers are struck one after the other; of clients, several at a time; and an operator deletes znodes. Done when all have been mended.
 */
async function strikeAll(
  ensemble: RunningEnsemble,
  contenders: readonly Contender[],
  story: Journal,
  {
    seed,
    forMs,
    isEnough = () => true,
    signal,
    tell,
  }: Pick<Settings, 'seed' | 'forMs' | 'isEnough' | 'signal' | 'tell'>,
): Promise<void> {
  const { note, heard } = story;
  const chance = streams(seed);
  const limit = timeLimit(forMs + patienceMs, signal);
  const until = limit.signal;

  function announce(what: string, lastsMs: number): void {
    const text = lastsMs === 0 ? what : `${what} for ${(lastsMs / 1000).toFixed(1)} s`;
    note({ is: 'fault', what: text });
    tell?.(text);
  }

  async function strikeServers(): Promise<void> {
    for (const fault of faultsFrom(serverFaults, chance('servers'), [1000, 4000])) {
      await sleep(fault.afterMs, undefined, { signal: until });
      announce(`${fault.does} ${fault.target}`, fault.forMs);
      await strikeServer(fault, ensemble, signal);
    }
  }

  async function strikeClients(): Promise<void> {
    const lasting: Promise<void>[] = [];
    try {
      for (const fault of faultsFrom(clientFaults, chance('clients'), [500, 3000])) {
        await sleep(fault.afterMs, undefined, { signal: until });
        const who = fault.target === 'a client' ? undefined : await holder();
        const one =
          contenders.find((each) => each.who === who) ?? contenders[Math.floor(fault.chance * contenders.length)]!;
        announce(`${fault.does} ${one.who}`, fault.forMs);
        lasting.push(strikeClient(fault, one, signal));
      }
    } finally {
      await Promise.all(lasting);
    }
  }

  async function deleteZnodes(): Promise<void> {
    const hosts = ensemble.members.map(({ hostPort }) => hostPort).join(',');
    const operator = await connect(hosts, { connectWithinMs: patienceMs, behaviour: clientPresets.curator5 });
    try {
      for (const fault of faultsFrom(operatorFaults, chance('operator'), [100, 500])) {
        await sleep(fault.afterMs, undefined, { signal: until });
        announce(`${fault.does} ${fault.target}`, 0);
        // It may not get through: the servers are being struck.
        await strikeAsOperator(fault, operator, story).catch(() => undefined);
      }
    } finally {
      await operator.close();
    }
  }

  /** The next holder of the lock, at the moment when it gets it. */
  async function holder(): Promise<string | undefined> {
    for await (const said of heard(until)) if (said.is === 'holds' && said.line === '/nemesis/lock') return said.who;
    return undefined;
  }

  async function endWhenEnough(): Promise<void> {
    await sleep(forMs, undefined, { signal: until });
    while (!isEnough(story.entries)) await sleep(500, undefined, { signal: until });
    limit.abort();
  }

  const strikes = [strikeServers(), strikeClients(), deleteZnodes(), endWhenEnough()].map((strike) =>
    strike.catch((error: unknown) => {
      if (until.aborted && (error as Error).name === 'AbortError') return;
      limit.abort();
      throw error;
    }),
  );
  await Promise.allSettled(strikes);
  await Promise.all(strikes);
  signal?.throwIfAborted();
}

async function finish({ who, running }: Contender, { note }: Journal): Promise<void> {
  running.finish();
  const tooLong = `has not finished after ${patienceMs / 1000} s`;
  const why = await Promise.race([running.ended, sleep(patienceMs, tooLong, { ref: false })]);
  note({ is: 'ended', who, ...(why !== undefined && { why }) });
}

/** @param folders one for each server. */
function transactionsOf(folders: readonly string[]): Iterable<Transaction> {
  const ignored = () => undefined;
  const files = filesAt(folders, ignored).map(({ name, bytes, chunks }) => {
    return { name, bytes, head: firstBytes(chunks(), 300), pieces: chunks };
  });
  return committedIn(serverFilesIn(files), {
    damaged: ignored,
    discarded: ignored,
    shared: ignored,
  });
}
