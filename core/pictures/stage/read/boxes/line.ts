import { memoizeByKey } from '../../../../collections/memoize-by-key.ts';
import { ownedBy } from '../actors.ts';
import type { Instant } from '../../track.ts';
import type { Stream } from '../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { parentOf } from '../../../../zk/paths.ts';
import type { Cast } from '../cast.ts';
import { Channel, oncePerFeed } from '../open-tracks.ts';
import { treeOf, type ZnodeLife } from './ensemble/tree.ts';

export function isUnder(path: string, ancestor: string): boolean {
  return path === ancestor || path.startsWith(`${ancestor}/`);
}

/** Whether a participant takes one of several permits. */
export function usesSemaphore({ actors }: Cast, who: string): boolean {
  const own = Object.values(ownedBy([who], actors));
  return own.some(({ machine, input }) => machine.id === 'semaphore' || (numberOf(input, 'permits') ?? 1) > 1);
}

/** Each ephemeral znode when it is created, when its turn changes, and when it is deleted. Sequential ones stand in a line. */
export const turnsOf = oncePerFeed((feed, cast: Cast): Stream<Instant & { life: ZnodeLife }> => {
  const turns = new Channel<Instant & { life: ZnodeLife }>();
  const ruleOf = ruleFinder(cast);
  const lines = new Map<string | undefined, ZnodeLife[]>();
  treeOf(feed, cast).forEach(({ atMs, seq, change, path, life }) => {
    if (life.owner === undefined || change === 'changed') return;
    const isInLine = /\d{10}$/.test(path);
    if (!isInLine || life.to) turns.send({ atMs, seq, life });
    if (!isInLine) return;
    const others = (lines.get(parentOf(path)) ?? []).filter((other) => other !== life);
    const line = life.to ? others : joined(others, life);
    lines.set(parentOf(path), line);
    line.forEach((own, place) => {
      const before = own.turn;
      own.turn = turnAt(line, place, ruleOf(own));
      if (own.turn !== before) turns.send({ atMs, seq, life: own });
    });
  });
  return turns;
});

function joined(line: readonly ZnodeLife[], life: ZnodeLife): ZnodeLife[] {
  const lastAhead = line.findLastIndex((other) => sequenceOf(other) <= sequenceOf(life));
  return line.toSpliced(lastAhead + 1, 0, life);
}

function turnAt(line: readonly ZnodeLife[], place: number, { permits, waitsFor }: Rule): ZnodeLife['turn'] {
  if (place === 0) return 'first';
  const isAhead = ({ path }: ZnodeLife) => waitsFor.some((kind) => path.includes(kind));
  const ahead = waitsFor.length > 0 ? line.slice(0, place).filter(isAhead).length : place;
  return ahead < permits ? 'admitted' : 'waits';
}

const sequenceOf = ({ path }: ZnodeLife): number => Number(path.slice(-10));

interface Rule {
  permits: number;
  /** A reader waits only for znodes with one of these in their names. */
  waitsFor: string[];
}

/** A znode's rule comes from the input of the lock that its owner has at that path. */
function ruleFinder({ actors }: Cast): (life: ZnodeLife) => Rule {
  const locks = Object.entries(actors).filter(([, { input }]) => numberOf(input, 'permits') !== undefined);
  return memoizeByKey((life: ZnodeLife): Rule => {
    const [, lock] =
      locks.find(([address, { input }]) => {
        return participantOf(address) === life.owner && textOf(input, 'path') === parentOf(life.path);
      }) ?? [];
    const waitsFor = fieldOf(lock?.input, 'waitsFor');
    return {
      permits: numberOf(lock?.input, 'permits') ?? 1,
      waitsFor: Array.isArray(waitsFor) ? waitsFor.map(String) : [],
    };
  }, new WeakMap());
}
