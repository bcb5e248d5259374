import type { StageZnode, Status, ZnodeStatus, ZooKeeperBox } from '../../../stage.ts';
import type { Instant } from '../../../track.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { textOf } from '../../../../../trace/fields.ts';
import { ancestorsOf, baseName } from '../../../../../zk/paths.ts';
import { type Cast, membersOf } from '../../cast.ts';
import { changesOf, latest, merged, openList, put } from '../../open-tracks.ts';
import { boxFinder, type BoxRole } from '../../roles.ts';
import { killsOf } from '../condition.ts';
import { copyOf } from '../copies.ts';
import { isUnder, turnsOf } from '../line.ts';
import { treeOf, type ZnodeLife } from './tree.ts';

export const leftBehind = (cast: Cast, life: ZnodeLife): ZnodeStatus => ({
  text: `${whose(cast, life)}, left behind`,
  short: 'left behind',
  tone: 'waits',
  isLeftBehind: true,
});

const whose = ({ nameOf }: Cast, { owner }: ZnodeLife): string => (owner ? `${nameOf(owner)}’s` : 'ephemeral');

/** The znodes that exist. */
type Shown = ReadonlyMap<ZnodeLife, StageZnode>;

/** @returns all znodes except those that the cast's paths show to be parents. */
export function znodesIn(feed: Feed, cast: Cast, roles: readonly BoxRole[]): Pick<ZooKeeperBox, 'parent' | 'znodes'> {
  const boxOf = boxFinder(roles);
  const paths = membersOf(feed, cast).flatMap(({ machine, input }) => {
    const path = textOf(input, 'path');
    return path === undefined ? [] : [{ path, isLine: /lock|semaphore/i.test(machine) }];
  });
  const parents = new Set(paths.flatMap(({ path, isLine }) => ancestorsOf(isLine ? `${path}/child` : path)));
  const parent = paths.every(({ path, isLine }) => isLine && path === paths[0]!.path) ? paths[0]?.path : undefined;
  const znodes = openList<StageZnode>(feed, ({ status }) => [status]);
  const shown = new Map<ZnodeLife, StageZnode>();
  treeOf(feed, cast).forEach(({ change, path, life }) => {
    if (change === 'created' && !parents.has(path) && !cast.scene?.hides?.includes(life.owner ?? '')) {
      const owner = boxOf(life.owner ?? '');
      znodes.push({
        path,
        name: znodeName(path, parent),
        from: life.from,
        ...(owner && { owner: owner.id }),
        status: [],
      });
      shown.set(life, znodes.at(-1)!);
      // Its turn may have been decided before this subscriber was called.
      if (life.owner !== undefined) put(znodes.at(-1)!.status, life.from, ownerStatus(cast, life));
    }
    if (!life.to || !shown.has(life)) return;
    shown.get(life)!.to = life.to;
    shown.delete(life);
  });
  showData(feed, cast, shown);
  showOwners(
    feed,
    cast,
    shown,
    roles.filter(({ kind }) => kind === 'card'),
  );
  return { ...(parent !== undefined && { parent }), znodes };
}

/** `/lock/616e61__lock__0000000001` → `lock-0001`. */
export function znodeName(path: string, parent: string | undefined): string {
  const own = baseName(path);
  const [, word, digits] = /([a-z]+)[-_]*\d{6}(\d{4})$/.exec(own) ?? [];
  const name = word === undefined ? own : `${word}-${digits}`;
  return parent === undefined ? path.slice(0, -own.length) + name : name;
}

/** A persistent znode shows its data, in the harm tone while a follower does harm with an old copy. */
function showData(feed: Feed, cast: Cast, shown: Shown): void {
  const copies = membersOf(feed, cast).flatMap((member) =>
    member.machine === 'follower' ? [copyOf(feed, cast, member)] : [],
  );
  const show = (znode: StageZnode, now: Instant, text: string) => {
    const isClashing = copies.some(({ path, belief }) => path === znode.path && latest(belief)?.tone === 'harm');
    put(znode.status, now, { text, tone: isClashing ? 'harm' : 'done' });
  };
  treeOf(feed, cast).forEach(({ life, data = '', ...now }) => {
    const znode = shown.get(life);
    if (!znode || life.owner !== undefined) return;
    if (data !== '') znode.hasData = true;
    show(znode, now, znode.hasData ? data : 'exists');
  });
  merged(...copies.map(({ belief }) => changesOf(belief))).forEach((now) => {
    for (const znode of shown.values()) if (znode.hasData) show(znode, now, latest(znode.status)!.text);
  });
}

/** An ephemeral znode shows its owner and its turn. A card's is left behind once its process dies or its lock gives up. */
function showOwners(feed: Feed, cast: Cast, shown: Shown, cards: readonly BoxRole[]): void {
  const left = new WeakSet<ZnodeLife>();
  turnsOf(feed, cast).forEach(({ life, ...now }) => {
    if (shown.has(life) && !left.has(life)) put(shown.get(life)!.status, now, ownerStatus(cast, life));
  });
  const leave = (now: Instant, who: string, path = '') => {
    for (const [life, { status }] of shown) {
      if (life.owner !== who || !isUnder(life.path, path)) continue;
      left.add(life);
      put(status, now, leftBehind(cast, life));
    }
  };
  for (const { id } of cards) {
    killsOf(feed, [id]).forEach((kill) => leave(kill, id));
    feed.steps(`${id}/lock`).forEach((step) => {
      if (step.to === 'failed') leave(step, id, textOf(cast.actors[step.actor]?.input, 'path'));
    });
  }
}

function ownerStatus(cast: Cast, life: ZnodeLife): Status {
  const text = whose(cast, life);
  if (!life.turn) return { text, tone: 'holds' };
  if (life.turn === 'waits') return { text, tone: 'waits' };
  return { text: `${text}, and ${life.turn}`, short: text, tone: 'holds' };
}
