import type { ConnectRequest, ConnectResponse } from '../../zk/messages.ts';
import type { Clock } from '../wire/clock.ts';
import { askProgress, type FailedAttempt } from '../wire/no-session.ts';
import { hostPort, type ServerAddress } from '../wire/servers.ts';

export interface DataLossDetector {
  connecting(handshake: ConnectRequest): void;
  connected(answer: ConnectResponse): void;
  failed(server: ServerAddress, failure: FailedAttempt): void;
}

/** A series of attempts to resume one session. */
interface Outage {
  lastZxid: number;
  hangUps: number;
  isAsking: boolean;
  /** When a server was first found to be serving, but behind us. */
  behindSinceMs?: number;
  isExplained: boolean;
}

/**
 * A server hangs up on a client that has seen a later transaction than it has. After it has lost its data, it therefore
 * never says that the session is gone. Source: `ZooKeeperServer.processConnectRequest` of Apache ZooKeeper 3.8.
 *
 * @param onLoss is called after a warning, when the session can't exist any more.
 */
export function dataLossDetector(now: Clock, onLoss: () => void): DataLossDetector {
  let outage: Outage | undefined;
  let timeoutMs = 0;

  async function investigate(server: ServerAddress, current: Outage): Promise<void> {
    current.isAsking = true;
    const progress = await askProgress(server);
    current.isAsking = false;
    if (current !== outage || !progress || progress.zxid >= current.lastZxid) return;
    current.behindSinceMs ??= now();
    // One server of several may only be lagging.
    if (!progress.isStandalone && now() - current.behindSinceMs < timeoutMs) return;
    current.isExplained = true;
    const zxids = `its last zxid is 0x${progress.zxid.toString(16)}, but this client has seen 0x${current.lastZxid.toString(16)}`;
    process.emitWarning(
      `${hostPort(server)} refuses the session, and seems to have lost data: ${zxids}. Fencing tokens may now be lower than before`,
    );
    onLoss();
  }

  return {
    connecting({ lastZxidSeen: lastZxid }) {
      if (lastZxid === 0) outage = undefined;
      else outage ??= { lastZxid, hangUps: 0, isAsking: false, isExplained: false };
    },
    connected(answer) {
      outage = undefined;
      timeoutMs = answer.timeoutMs;
    },
    failed(server, { kind }) {
      if (kind !== 'hungUp' || !outage || outage.isAsking || outage.isExplained) return;
      // A server that is starting hangs up too, so the first time is no reason to ask.
      if (++outage.hangUps > 1) void investigate(server, outage);
    },
  };
}
