/** The embedded ensemble, with a record of its own transactions. */
import { EventEmitter, once } from 'node:events';
import { serve } from '../../core/node/serve/serve.ts';
import { znodeChangesIn } from '../../core/node/serve/trial/transaction-observer.ts';
import { announcedName } from '../../core/node/wire/client-name.ts';
import type { Observation } from '../../core/trace/recording/observation.ts';
import { nowMs, type ServerSession, type ServerZnode, type Truth } from './truth.ts';

export type WitnessedServer = Awaited<ReturnType<typeof witnessedServer>>;

export async function witnessedServer() {
  const znodes = new Map<string, ServerZnode>();
  const sessions = new Map<string, ServerSession>();
  const live = new Set<string>();
  const changes = new EventEmitter();

  function noteDeletion(path: string): void {
    const znode = znodes.get(path);
    if (znode) znode.deleted = [nowMs(), Infinity];
  }

  const serving = await serve(
    { host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 100, maxConnections: 0 },
    {
      onRequest(session, request) {
        const name = announcedName(request);
        if (name !== undefined) sessions.get(session)!.name = name;
      },
      applied({ header: { session }, txn, asker }) {
        if (txn.type === 'createSession') {
          sessions.set(session, { id: session });
          live.add(session);
        }
        if (txn.type === 'closeSession' && live.delete(session)) {
          if (!asker) sessions.get(session)!.expiredMs = nowMs();
          txn.paths.forEach(noteDeletion);
        }
        for (const change of znodeChangesIn(txn)) {
          const { type, path } = change;
          if (type === 'delete') noteDeletion(path);
          if (type === 'create' && change.kind === 'ephemeral')
            znodes.set(path, { path, session, created: [nowMs(), Infinity] });
        }
        changes.emit('change');
      },
    },
  );
  return {
    ...serving,
    liveSessionOf: (name: string): string | undefined => [...live].findLast((id) => sessions.get(id)!.name === name),
    expire(id: string): void {
      sessions.get(id)!.isForced = true;
      serving.ensemble.expire(id);
    },
    /** Closes a bracket: a picture may not place a change later than the observer reported it. */
    heard(line: Observation): void {
      if (!('znode' in line)) return;
      const znode = znodes.get(line.znode.path);
      const change = line.znode.change === 'deleted' ? 'deleted' : 'created';
      if (znode?.[change]) znode[change] = [znode[change][0], Math.min(znode[change][1], nowMs())];
    },
    /** Waits until the sessions of killed processes have expired. */
    async untilVacant(): Promise<void> {
      while ([...znodes.values()].some(({ deleted }) => !deleted)) await once(changes, 'change');
    },
    records: (): Omit<Truth, 'lives'> => ({ znodes: [...znodes.values()], sessions: [...sessions.values()] }),
  };
}
