/** The embedded ensemble as a test has it, with a record of its own transactions. */
import { EventEmitter, once } from 'node:events';
import type { ClientNetwork } from '../../core/node/serve/client-network.ts';
import { serve, type ServeObserver, type Serving } from '../../core/node/serve/serve.ts';
import { ensembleOf, type OpenEnsemble } from '../../core/node/serve/start-ensemble.ts';
import { znodeChangesIn } from '../../core/node/serve/trial/transaction-observer.ts';
import { startTrialOn } from '../../core/node/serve/trial/trial.ts';
import { announcedName } from '../../core/node/wire/client-name.ts';
import type { Observation } from '../../core/trace/recording/observation.ts';
import { type Bracket, nowMs, type ServerSession, type ServerZnode, type Truth } from './truth.ts';

export interface WitnessedServer {
  /** For the processes, whose connections pass through `network`. */
  connectString: string;
  network: ClientNetwork;
  /** For the observer. */
  directConnectString: string;
  /** What Playwright's fixture would have of it. */
  ensemble?: OpenEnsemble;
  liveSessionOf(name: string): string | undefined;
  expire?(session: string): void;
  /** Closes a bracket: a picture may not place a change later than the observer reported it. */
  heard(line: Observation): void;
  /** Waits until the sessions of killed processes have expired. */
  untilVacant(): Promise<void>;
  records(): Pick<Truth, 'znodes' | 'sessions'>;
  stop(): Promise<void>;
}

/** @param claims the test's checks. */
export async function witnessedServer(claims: readonly string[] = []): Promise<WitnessedServer> {
  const znodes = new Map<string, ServerZnode>();
  const sessions = new Map<string, ServerSession>();
  const live = new Set<string>();
  const changes = new EventEmitter();
  let serving: Serving;

  const witness = {
    onRequest(session, request) {
      const name = announcedName(request);
      if (name !== undefined) sessions.get(session)!.name = name;
    },
    applied({ header: { session, timeMs }, txn, asker }) {
      function noteDeletion(path: string): void {
        const stamped: Bracket = [nowMs() - (serving.ensemble.dateMs() - timeMs), nowMs()];
        if (znodes.has(path)) Object.assign(znodes.get(path)!, { deleted: [nowMs(), Infinity], stamped });
      }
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
  } satisfies ServeObserver;

  async function start(observer: ServeObserver): Promise<Serving> {
    const onRequest: ServeObserver['onRequest'] = (...asked) => {
      witness.onRequest(...asked);
      observer.onRequest!(...asked);
    };
    const settings = { host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 100, maxConnections: 0 } as const;
    serving = await serve(settings, { ...observer, onRequest });
    // A request names its sender. To look up the process of each session as well would stall the other runs' servers.
    return { ...serving, network: { ...serving.network, connections: () => [] } };
  }

  const trial = await startTrialOn(start, { claims, seesService: true, applied: witness.applied });
  return {
    connectString: trial.connectString,
    directConnectString: trial.connectString,
    network: trial.network,
    ensemble: ensembleOf(trial),
    liveSessionOf: (name) => [...live].findLast((id) => sessions.get(id)!.name === name),
    expire(id) {
      sessions.get(id)!.isForced = true;
      trial.ensemble.expire(id);
    },
    heard(line) {
      if (!('znode' in line)) return;
      const znode = znodes.get(line.znode.path);
      const change = line.znode.change === 'deleted' ? 'deleted' : 'created';
      if (znode?.[change]) znode[change] = [znode[change][0], Math.min(znode[change][1], nowMs())];
    },
    async untilVacant() {
      while ([...znodes.values()].some(({ deleted }) => !deleted)) await once(changes, 'change');
    },
    records: () => ({ znodes: [...znodes.values()], sessions: [...sessions.values()] }),
    stop: trial.stop,
  };
}
