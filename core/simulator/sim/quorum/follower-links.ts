import { later } from '../time.ts';
import type { ToFollower } from './peer-message.ts';
import type { RoleHost } from './role.ts';

/** A follower's connection, as its leader sees it. Source: `LearnerHandler`. */
export interface FollowerLink {
  server: string;
  link: string;
  /** How far the follower has got. Each phase follows the one before. */
  phase: 'connected' | 'epochAcked' | 'syncing' | 'synced';
  acceptedEpoch: number;
  /** The last zxid in its log. */
  zxid: number;
  /** Whether it counts towards the quorum for this epoch: it must not have accepted the epoch from another leader. */
  counts: boolean;
  heardMs: number;
  /** The last tick at which it still counts as alive if it stays silent. */
  lastTick: number;
  /** The earliest proposal that it is known not to have acknowledged. Source: `SyncLimitCheck`. */
  unacked: { zxid: number; sinceMs: number } | undefined;
}

/** A leader's connections to its followers. @param tick the leader's tick count. */
export function followerLinks({ tickTimeMs, initLimit, syncLimit, sendToPeer }: RoleHost, tick: () => number) {
  const links = new Map<string, FollowerLink>();
  const inPhase = (...phases: FollowerLink['phase'][]) =>
    [...links.values()].filter(({ phase }) => phases.includes(phase));
  const send = ({ server, link }: FollowerLink, message: ToFollower | { type: 'hangUp' }) =>
    sendToPeer(server, Object.assign({}, message, { link }));
  const timeoutAtMs = ({ phase, heardMs }: FollowerLink) =>
    later(heardMs, (phase === 'synced' ? syncLimit : initLimit) * tickTimeMs);
  const isBehind = ({ unacked }: FollowerLink, nowMs: number) =>
    unacked !== undefined && later(unacked.sinceMs, syncLimit * tickTimeMs) <= nowMs;

  return {
    /** Replaces any older link from the same server. */
    add(heardMs: number, server: string, link: string, acceptedEpoch: number): FollowerLink {
      for (const older of links.values()) if (older.server === server) links.delete(older.link);
      const added: FollowerLink = {
        server,
        link,
        phase: 'connected',
        acceptedEpoch,
        zxid: 0,
        counts: false,
        heardMs,
        lastTick: tick() + syncLimit,
        unacked: undefined,
      };
      links.set(link, added);
      return added;
    },
    /** Notes that a message arrived on a link. @returns the link, unless it has been closed. */
    touch(nowMs: number, from: string, name: string): FollowerLink | undefined {
      const link = links.get(name);
      if (link?.server !== from) return undefined;
      link.heardMs = nowMs;
      link.lastTick = tick() + syncLimit;
      return link;
    },
    remove: ({ link }: FollowerLink) => void links.delete(link),
    all: (): readonly FollowerLink[] => [...links.values()],
    inPhase,
    send,
    /** Sends to every follower that has been given the leader's log. */
    broadcast(message: ToFollower): void {
      for (const link of inPhase('syncing', 'synced')) send(link, message);
    },
    countAlive: () => inPhase('synced').filter(({ lastTick }) => tick() <= lastTick).length,
    nextDeadlineMs: () => (links.size === 0 ? undefined : Math.min(...[...links.values()].map(timeoutAtMs))),
    /** Drops followers that have been silent, or have left a proposal unacknowledged, for too long. */
    wake(nowMs: number): void {
      for (const link of links.values()) {
        if (timeoutAtMs(link) > nowMs && !isBehind(link, nowMs)) continue;
        send(link, { type: 'hangUp' });
        links.delete(link.link);
      }
    },
  };
}
