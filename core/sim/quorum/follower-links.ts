import { later } from '../time.ts';
import type { ToFollower } from './peer-message.ts';
import type { RoleSurroundings } from './role.ts';

/** A follower's connection, as its leader sees it. Source: `LearnerHandler`. */
export interface FollowerLink {
  server: string;
  link: string;
  /** What is known of the follower: each presupposes the one before. */
  phase: 'acceptedEpoch' | 'log' | 'inStep' | 'synced';
  acceptedEpoch: number;
  /** The last zxid in its log. */
  zxid: number;
  /** Whether it has agreed to this leader's epoch as to no other's. */
  counts: boolean;
  heardMs: number;
  /** The last tick of the leader at which it still counts, if nothing more is heard of it. */
  lastTick: number;
  /** The earliest proposal that we know it has not acknowledged. Source: `SyncLimitCheck`. */
  unacked: { zxid: number; sinceMs: number } | undefined;
}

export interface LinkLimits extends Pick<RoleSurroundings, 'tickTimeMs' | 'initLimit' | 'syncLimit' | 'tell'> {
  /** The leader's own count. */
  tick(): number;
}

export function followerLinks({ tickTimeMs, initLimit, syncLimit, tick, tell: put }: LinkLimits) {
  const links = new Map<string, FollowerLink>();
  const inPhase = (...phases: FollowerLink['phase'][]) =>
    [...links.values()].filter(({ phase }) => phases.includes(phase));
  const tell = ({ server, link }: FollowerLink, message: ToFollower | { type: 'hangUp' }) =>
    put(server, Object.assign({}, message, { link }));
  const silentMs = ({ phase, heardMs }: FollowerLink) =>
    later(heardMs, (phase === 'synced' ? syncLimit : initLimit) * tickTimeMs);

  const isBehind = ({ unacked }: FollowerLink, nowMs: number) =>
    unacked !== undefined && later(unacked.sinceMs, syncLimit * tickTimeMs) <= nowMs;

  return {
    /** A follower has only one: an older one is of no use any more. */
    add(heardMs: number, server: string, link: string, acceptedEpoch: number): FollowerLink {
      for (const older of links.values()) if (older.server === server) links.delete(older.link);
      const heard = { heardMs, lastTick: tick() + syncLimit, unacked: undefined };
      const fresh: FollowerLink = {
        server,
        link,
        phase: 'acceptedEpoch',
        acceptedEpoch,
        zxid: 0,
        counts: false,
        ...heard,
      };
      links.set(link, fresh);
      return fresh;
    },
    /** @returns the link on which this was said, if it is still there. */
    heard(nowMs: number, from: string, name: string): FollowerLink | undefined {
      const link = links.get(name);
      if (link?.server !== from) return undefined;
      link.heardMs = nowMs;
      link.lastTick = tick() + syncLimit;
      return link;
    },
    remove: ({ link }: FollowerLink) => void links.delete(link),
    all: (): readonly FollowerLink[] => [...links.values()],
    inPhase,
    tell,
    /** How many followers have been heard from since long enough ago. */
    counted: (now: number) => inPhase('synced').filter(({ lastTick }) => now <= lastTick).length,
    /** When the first of them will have been silent for too long. */
    nextDeadlineMs: () => (links.size === 0 ? undefined : Math.min(...[...links.values()].map(silentMs))),
    /** Hangs up on those that have, and on those that have left a proposal without an answer for as long. */
    wake(nowMs: number): void {
      for (const link of links.values()) {
        if (silentMs(link) > nowMs && !isBehind(link, nowMs)) continue;
        tell(link, { type: 'hangUp' });
        links.delete(link.link);
      }
    },
  };
}
