import { shuffled } from '../../core/machines/session/behaviour.ts';
import { uniformMs, type Draw } from '../../core/simulator/sim/server/streams.ts';

/** What can happen to a server, or to its links to the others. Stopped processes resume, and killed ones restart from their disk. */
export const serverFaults = [
  { does: 'kill', target: 'the leader', forMs: [300, 5000] },
  { does: 'stop', target: 'the leader', forMs: [300, 8000] },
  { does: 'kill', target: 'a follower', forMs: [300, 5000] },
  { does: 'stop', target: 'a follower', forMs: [300, 8000] },
  { does: 'restart', target: 'all in turn', forMs: [0, 500] },
  { does: 'cut off', target: 'a follower', forMs: [2000, 9000] },
  { does: 'cut off', target: 'the leader', forMs: [2000, 9000] },
  { does: 'slow the links to', target: 'a follower', forMs: [2000, 12_000] },
  { does: 'cut off and replace', target: 'the leader', forMs: [2000, 9000] },
] as const;

/** What can happen to a client, or to its connections. */
export const clientFaults = [
  { does: 'stop', target: 'the lock holder', forMs: [3000, 9000] },
  { does: 'stop', target: 'a client', forMs: [300, 9000] },
  { does: 'kill', target: 'a client', forMs: [0, 5000] },
  { does: 'cut off', target: 'a client', forMs: [300, 9000] },
  { does: 'hang up on', target: 'a client', forMs: [0, 0] },
  { does: 'lose a reply to', target: 'a client', forMs: [1000, 1000] },
  { does: 'lose a request of', target: 'a client', forMs: [1000, 1000] },
  { does: 'delay', target: 'a client', forMs: [1000, 6000] },
] as const;

/** Whose znode an operator deletes, by mistake or because something seems to hang. */
export const operatorFaults = [
  { does: 'delete the znode of', target: 'the lock holder', forMs: [0, 0] },
  { does: 'delete the znode of', target: 'the leader', forMs: [0, 0] },
  { does: 'delete the znode of', target: 'who has a permit', forMs: [0, 0] },
  { does: 'delete the znode of', target: 'a reader or a writer', forMs: [0, 0] },
  { does: 'delete the znode of', target: 'a registered service', forMs: [0, 0] },
] as const;

type Kind = typeof serverFaults | typeof clientFaults | typeof operatorFaults;

export type Fault<K extends Kind = Kind> = Pick<K[number], 'does' | 'target'> & {
  /** After the one before has begun or, on servers, has ended. */
  afterMs: number;
  forMs: number;
  /** In [0, 1): picks one of the possible targets. */
  chance: number;
};

/** @returns faults without end: every kind once, in any order, and then again. */
export function* faultsFrom<K extends Kind>(
  kinds: K,
  draw: Draw,
  pauseMs: readonly [number, number],
): Generator<Fault<K>, never> {
  for (;;)
    for (const index of shuffled(kinds.length, draw)) {
      const { does, target, forMs } = kinds[index]!;
      yield {
        does,
        target,
        afterMs: uniformMs(draw, pauseMs),
        forMs: uniformMs(draw, forMs),
        chance: draw(),
      };
    }
}
