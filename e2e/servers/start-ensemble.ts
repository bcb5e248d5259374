/**
 * An Apache ZooKeeper ensemble of one's own: servers that can be killed, frozen and started again, each with what it
 * has on its disk.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findZooKeeper } from './find-zookeeper.ts';
import { fourLetterWord } from './four-letter-word.ts';
import { lastingPort } from './free-port.ts';
import { freePeerPorts, peerNetwork, type PeerNetwork, type PeerPorts } from './peer-network.ts';
import { runJvm, type JavaRecipe, type Jvm } from './run-jvm.ts';
import { untilServing } from './until-serving.ts';
import { linesOf, zooCfg } from './zookeeper-jvm.ts';

export interface RunningEnsemble {
  /** By ascending id. */
  members: readonly Member[];
  /** Of the server that leads. @throws when none does. */
  leader: () => Promise<Member>;
  /** The links between the servers, if the ensemble was started with `relayed`. */
  network: PeerNetwork | undefined;
  /** Ends them all and removes their data. */
  stop: () => Promise<void>;
}

export interface Member {
  /** From 1: the `N` of `server.N`. */
  id: number;
  hostPort: string;
  /** Has its logs and snapshots, in `version-2`. */
  dataDir: string;
  /** SIGKILL is a crash, SIGSTOP a silence, SIGCONT its end. */
  kill: (signal: NodeJS.Signals) => void;
  /** For `javaThreads`, if the ensemble was started to be debugged. */
  debugPort?: number;
  /** Runs it again after a crash. */
  start: () => Promise<void>;
  /** `leader`, `follower`, or undefined while it does not serve. */
  mode: () => Promise<string | undefined>;
  /** Resolves when it serves. @throws if it doesn't in time; a minute by default. */
  serving: (withinMs?: number) => Promise<unknown>;
}

export interface EnsembleStart {
  servers?: 1 | 3 | 5;
  tickTimeMs?: number;
  /** Further lines of zoo.cfg, such as `syncLimit`. */
  config?: Readonly<Record<string, string | number | boolean>>;
  /** Properties of Java's, by their whole name. */
  properties?: Readonly<Record<string, string | number>>;
  /** Gives each server a `debugPort`. */
  debug?: boolean;
  /** Gives the ensemble a `network`. Its relays run in this process, which must not block. */
  relayed?: boolean;
}

/** @throws when there is no ZooKeeper that runs in a JVM of ours, or it does not serve: with the end of a log. */
export async function startEnsemble(start: EnsembleStart = {}, attempts = 3): Promise<RunningEnsemble> {
  const { servers = 3, tickTimeMs = 2000, config = {}, properties, debug = false, relayed = false } = start;
  const { found, missing } = await findZooKeeper();
  if (found?.kind !== 'java') throw new Error(`no ZooKeeper to run: ${missing ?? 'only one that is running already'}`);
  const ids = Array.from({ length: servers }, (_, index) => index + 1);
  const recipe: JavaRecipe = found;
  // A standalone server that took a member's port first would answer in its place, and disappear later.
  const free = await Promise.all(Array.from({ length: 2 * servers }, lastingPort));
  const peers = new Map<number, PeerPorts>();
  for (const id of ids) peers.set(id, await freePeerPorts());
  const network = relayed ? await peerNetwork(peers) : undefined;
  const quorumOf = (own: number) =>
    linesOf({
      initLimit: 10,
      syncLimit: 5,
      quorumListenOnAllIPs: false,
      ...config,
      ...Object.fromEntries(ids.map((id) => [`server.${id}`, addressOf(network?.portsOf(own, id) ?? peers.get(id)!)])),
    });
  const home = mkdtempSync(join(tmpdir(), 'zootrope-ensemble-'));
  const jvms = new Map<number, Jvm>();

  function member(id: number): Member {
    const dir = join(home, String(id));
    const [port = 0, spare] = free.slice(2 * (id - 1));
    const debugPort = debug ? spare : undefined;
    const hostPort = `127.0.0.1:${port}`;
    mkdirSync(join(dir, 'data'), { recursive: true });
    writeFileSync(join(dir, 'data', 'myid'), `${id}\n`);
    const cfg = zooCfg(join(dir, 'data'), port, tickTimeMs) + quorumOf(id);
    const run = () => jvms.set(id, runJvm(recipe, dir, cfg, { properties, debugPort }));
    run();
    return {
      id,
      hostPort,
      dataDir: join(dir, 'data'),
      mode: () => modeOf(hostPort),
      ...(debugPort !== undefined && { debugPort }),
      kill: (signal) => jvms.get(id)!.kill(signal),
      async start() {
        await jvms.get(id)!.stop();
        run();
      },
      serving: (withinMs = 150_000) => untilServing(hostPort, recipe.from, withinMs, () => jvms.get(id)!.failure()),
    };
  }

  async function stop(): Promise<void> {
    await Promise.all([...jvms.values()].map((jvm) => jvm.stop()));
    network?.close();
    rmSync(home, { recursive: true, force: true });
  }

  const members = ids.map(member);
  try {
    await Promise.all(members.map((member) => member.serving()));
  } catch (error) {
    await stop();
    // Another process took one of the ports before its server did.
    if (attempts > 1 && String(error).includes('Address already in use')) return startEnsemble(start, attempts - 1);
    throw error;
  }
  return {
    members,
    network,
    stop,
    async leader() {
      // A frozen server never answers, and on a busy machine the leader may answer late.
      for (const withinMs of [500, 2000, 8000])
        for (const member of members)
          if (/leader|standalone/.test((await modeOf(member.hostPort, withinMs)) ?? '')) return member;
      throw new Error('nobody leads');
    },
  };
}

/** `host:quorum:election` */
function addressOf({ quorum, election }: PeerPorts): string {
  return `127.0.0.1:${quorum}:${election}`;
}

async function modeOf(hostPort: string, withinMs = 500): Promise<string | undefined> {
  const said = await fourLetterWord(hostPort, 'srvr', withinMs).catch(() => '');
  return /^Mode: (\w+)/m.exec(said)?.[1];
}
