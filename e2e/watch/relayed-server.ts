/** A server in another process, behind a network with faults. Its record is what an ordinary client hears. */
import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '../../core/node/client.ts';
import { serveUpstream } from '../../core/node/serve/upstream.ts';
import { announcedName } from '../../core/node/wire/client-name.ts';
import { readOnOption } from '../../core/node/wire/servers.ts';
import { nowMs, type ServerSession, type ServerZnode } from './truth.ts';
import type { WitnessedServer } from './witnessed-server.ts';

const probeMs = 25;

/** @param gate the path below which znodes are recorded. */
export async function relayedServer(hostPort: string, gate: string): Promise<WitnessedServer> {
  const znodes = new Map<string, ServerZnode>();
  const sessions = new Map<string, ServerSession>();
  /** The latest request for each znode's name, without its sequence number. */
  const asked = new Map<string, { session: string; atMs: number }>();
  const heardMs = new Map<string, number>();
  const changes = new EventEmitter();
  const relay = await serveUpstream(readOnOption(hostPort), 0, {
    onRequest(session, request) {
      const name = announcedName(request);
      if (name !== undefined) sessions.set(session, { id: session, name });
      if (request.op.startsWith('create') && 'path' in request) asked.set(request.path, { session, atMs: nowMs() });
    },
  });
  const zk = await connect(hostPort, { timeoutMs: 60_000 });
  /** A server answers in order, so a change that it hasn't reported yet came after the last probe that it has answered. */
  let probedMs = nowMs();
  let isStopped = false;
  await zk.addWatch(gate, 'persistentRecursive', ({ type, path }) => {
    const request = asked.get(path.replace(/\d{10}$/, ''));
    if (path === gate || !request) return;
    if (type === 'NodeCreated') znodes.set(path, { path, session: request.session, created: [request.atMs, nowMs()] });
    if (type === 'NodeDeleted') znodes.get(path)!.stamped = [probedMs, nowMs()];
    changes.emit('change');
  });
  async function probe(): Promise<void> {
    while (!isStopped) {
      const sentMs = nowMs();
      await zk.exists('/');
      // The notifications that arrived with the answer are delivered first.
      await sleep(probeMs);
      probedMs = sentMs;
    }
  }
  const probing = probe();
  const withDeletion = (znode: ServerZnode): ServerZnode => ({
    ...znode,
    deleted: [znode.stamped![0], heardMs.get(znode.path) ?? Infinity],
  });
  return {
    connectString: relay.connectString,
    directConnectString: hostPort,
    network: relay.network,
    liveSessionOf: (name) => [...sessions.values()].findLast((session) => session.name === name)?.id,
    heard(line) {
      if ('znode' in line && line.znode.change === 'deleted') heardMs.set(line.znode.path, nowMs());
    },
    async untilVacant() {
      while ([...znodes.values()].some(({ stamped }) => !stamped)) await once(changes, 'change');
    },
    records: () => ({ znodes: [...znodes.values()].map(withDeletion), sessions: [...sessions.values()] }),
    async stop() {
      isStopped = true;
      await probing.finally(() => Promise.all([zk.close(), relay.stop()]));
    },
  };
}
