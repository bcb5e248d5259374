import { type Instant, setValue, type Track } from '../../frame/stage/track.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { parentOf } from '../../zk/paths.ts';
import type { Run } from '../run.ts';
import { type ZnodeLife, znodeLivesOf } from './tree.ts';

/** `admitted`: it isn't first, but has one of several permits or shares a read lock. */
export type Turn = 'first' | 'admitted' | 'waits';

/** For each ephemeral sequential znode: where it stands in its line. */
export type Turns = ReadonlyMap<ZnodeLife, Track<Turn>>;

export function isUnder(path: string, ancestor: string): boolean {
  return path === ancestor || path.startsWith(`${ancestor}/`);
}

/** Whether a participant takes one of several permits. */
export function usesSemaphore({ actors }: Run, who: string): boolean {
  return Object.entries(actors).some(
    ([address, { machine, input }]) =>
      participantOf(address) === who && (machine.id === 'semaphore' || (numberOf(input, 'permits') ?? 1) > 1),
  );
}

export function lineTurnsOf(run: Run): Turns {
  const contenders = znodeLivesOf(run.trace).filter(({ path, owner }) => owner !== undefined && /\d{10}$/.test(path));
  const turns = new Map(contenders.map((life): [ZnodeLife, Track<Turn>] => [life, []]));
  const ruleOf = ruleFinder(run);
  const lines = new Map<string | undefined, ZnodeLife[]>();
  const changes = contenders.flatMap((life) => [life.from, life.to].flatMap((at) => (at ? [{ at, life }] : [])));
  for (const { at, life } of changes.sort((a, b) => a.at.seq - b.at.seq)) {
    const others = (lines.get(parentOf(life.path)) ?? []).filter((other) => other !== life);
    const line = at === life.to ? others : [...others, life].sort((a, b) => sequenceOf(a) - sequenceOf(b));
    lines.set(parentOf(life.path), line);
    judge(line, at);
  }
  function judge(line: readonly ZnodeLife[], at: Instant): void {
    for (const [place, life] of line.entries()) {
      const { permits, waitsFor } = ruleOf(life);
      const isAhead = ({ path }: ZnodeLife) => waitsFor.some((kind) => path.includes(kind));
      const ahead = waitsFor.length > 0 ? line.slice(0, place).filter(isAhead).length : place;
      const later = ahead < permits ? 'admitted' : 'waits';
      setValue(turns.get(life)!, at, place === 0 ? 'first' : later);
    }
  }
  return turns;
}

const sequenceOf = ({ path }: ZnodeLife): number => Number(path.slice(-10));

interface Rule {
  permits: number;
  /** A reader waits only for znodes with one of these in their names. */
  waitsFor: string[];
}

/** A znode's rule comes from the input of the lock that its owner has at that path. */
function ruleFinder({ actors }: Run): (life: ZnodeLife) => Rule {
  const locks = Object.entries(actors).filter(([, { input }]) => numberOf(input, 'permits') !== undefined);
  const rules = new Map<ZnodeLife, Rule>();
  return (life) => {
    if (rules.has(life)) return rules.get(life)!;
    const [, lock] =
      locks.find(([address, { input }]) => {
        return participantOf(address) === life.owner && textOf(input, 'path') === parentOf(life.path);
      }) ?? [];
    const waitsFor = fieldOf(lock?.input, 'waitsFor');
    const rule = {
      permits: numberOf(lock?.input, 'permits') ?? 1,
      waitsFor: Array.isArray(waitsFor) ? waitsFor.map(String) : [],
    };
    rules.set(life, rule);
    return rule;
  };
}
