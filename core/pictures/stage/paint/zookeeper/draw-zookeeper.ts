import { formatCount } from '../../../../text/count.ts';
import type { Tone } from '../../../timeline/timeline.ts';
import { type Box, textWidth } from '../../../shapes/shape.ts';
import { line, type Point, rect } from '../../../shapes/canvas.ts';
import { gridOf, winding } from '../dot-grids.ts';
import { drawHeading, drawPlate } from '../draw-card.ts';
import { drawLine } from '../draw-lock.ts';
import { drawOwnSessions } from './draw-own-sessions.ts';
import { drawPool } from './draw-pool.ts';
import { drawServers } from './draw-servers.ts';
import { dialOf, drawSession, hangsZnodes, isOnePath } from '../draw-session.ts';
import { mix, polar } from '../pen.ts';
import { phoneWidth } from '../phone.ts';
import { roomsOf } from '../rooms.ts';
import { columnOf, type WireRoute } from '../routes.ts';
import {
  arrowhead,
  baseline,
  boxesOfKind,
  centreOf,
  clamp,
  curve,
  drawStatus,
  drawTag,
  frameOf,
  hasNewSession,
  inset,
  isAlive,
  isShown,
  middleOf,
  type Scene,
  writeFitting,
} from '../scene.ts';
import { zookeeperRows } from '../sizes.ts';
import type { StageWatch, StageZnode, ZooKeeperBox } from '../../stage.ts';
import { hasHappened, indexAt, valueAt } from '../../track.ts';

interface PlacedZnode {
  znode: StageZnode;
  box: Box;
}

/** With less room than this for each, znodes are drawn as a queue of dots. */
const narrowestZnode = 76;
const lowestZnode = 28;

export function drawZooKeeper(scene: Scene, zookeeper: ZooKeeperBox): void {
  const frame = frameOf(scene, zookeeper.id);
  const { sizes, isTight, isAcross, drawing } = scene.plan;
  drawPlate(scene, zookeeper, frame, false);
  drawHeading(scene, zookeeper);
  if (zookeeper.closeUp && isAcross) return drawOwnSessions(scene, zookeeper, zookeeper.closeUp);
  if (drawing?.drawInZooKeeper) return drawing.drawInZooKeeper(scene, zookeeper);
  drawServers(scene, zookeeper);
  if (!zookeeper.pool) for (const session of zookeeper.sessions) drawSession(scene, zookeeper, session);
  if (zookeeper.hidesRecipe) return drawLine(scene, zookeeper);
  if (zookeeper.servers[0]?.copy) return;
  const parent = { look: '', size: sizes.text, width: Math.min(120, frame.width - 120) };
  if (!isTight)
    writeFitting(
      scene,
      [zookeeper.pool ? '' : zookeeper.parent, ''],
      [frame.x + 114, baseline(frame.y + sizes.head / 2 + 2, sizes.name)],
      parent,
    );
  const rows = zookeeperRows(sizes);
  const top = frame.y + sizes.head + (zookeeper.servers.length > 0 ? rows.servers : 0);
  const room = isAcross
    ? besideSessions(scene, zookeeper)
    : { ...inset(frame, sizes.padding, 0), y: top, height: rows.znodes };
  if (zookeeper.pool) return drawPool(scene, zookeeper, zookeeper.pool);
  // A story's rows grow with the room.
  const used = rows.znodes + (zookeeper.sessions.length > 0 ? rows.sessions : 0) + 4;
  const spare = scene.stage.isStory ? Math.max(0, frame.y + frame.height - top - used) : 0;
  const height = isTight ? (spare < 16 ? 26 : 40) : 46;
  const row = { ...inset(frame, 4, 0), y: top + rows.znodes + spare * 0.8 - height - (isTight ? 2 : 8), height };
  const shown = zookeeper.znodes.filter((znode) => (znode.isTorn ? isAlive(znode, scene.now) : isShown(znode, scene)));
  const isCrowded = zookeeper.znodes.some(({ owner }) =>
    scene.stage.boxes.some(({ id, kind }) => id === owner && kind === 'crowd'),
  );
  if (isCrowded && isAcross && zookeeper.parent === undefined && isOnePath(zookeeper))
    return drawContested(scene, zookeeper);
  if (isCrowded || shown.length > (isAcross ? room.height / lowestZnode : row.width / narrowestZnode))
    return drawQueue(scene, zookeeper, { ...room, height: room.height - (isAcross ? sizes.line : 0) });
  drawCounts(scene, zookeeper, []);
  const placed = hangsZnodes(scene, zookeeper)
    ? hangZnode(scene, zookeeper)
    : isAcross
      ? stackZnodes(scene, zookeeper, shown, room)
      : placeZnodes(scene, zookeeper, shown, row);
  if (!scene.stage.isRecorded) for (const znode of placed) drawString(scene, zookeeper, znode);
  for (const znode of placed) drawZnode(scene, znode);
  const holder = valueAt(scene.stage.lock?.holder ?? [], scene.now);
  const first = placed.find(({ znode }) => znode.owner === holder && isAlive(znode, scene.now));
  if (first) scene.lockSeat = [first.box.x + 4, first.box.y - 4];
  for (const watch of zookeeper.watches) drawWatch(scene, zookeeper, watch, placed, row);
}

/** Across: the column for znodes, which leaves a margin for the arcs of watches. */
function besideSessions(scene: Scene, { id, sessions }: ZooKeeperBox): Box {
  const { x, y, width, height } = frameOf(scene, id);
  const [left, top] = [sessions.length > 0 ? width * 0.47 : 20, scene.plan.sizes.head - 4];
  return { x: x + left, y: y + top, width: width - left - (sessions.length > 0 ? 8 : 20), height: height - top };
}

/** The one znode that a crowd races for, with a ray for each watch on it. One that has fired stays, dotted. */
function drawContested(scene: Scene, zookeeper: ZooKeeperBox): void {
  const { body } = roomsOf(scene, zookeeper);
  const [[x, y], reach] = [centreOf(body), Math.min(body.width, body.height) / 2 - 4];
  const most = Math.max(...scene.stage.boxes.map(({ members }) => members.length)) - 1;
  const { crowdWatches = [] } = zookeeper;
  const counts = crowdWatches.slice(0, indexAt(crowdWatches, scene.now) + 1).map(([, , count]) => count);
  const peak = counts.reduce((highest, count) => Math.max(highest, count), 0);
  for (let nth = 0; nth < peak; nth++) {
    const isSet = nth < counts.at(-1)!;
    scene.pen.line(isSet ? 'line waits' : 'line dotted done', [x, y], polar([x, y], reach, nth / most));
    scene.pen.dot(isSet ? 'fill waits' : 'fill done', polar([x, y], reach, nth / most), 4);
  }
  const znode = zookeeper.znodes.find((own) => isAlive(own, scene.now));
  scene.pen.layer();
  scene.pen.dot('box', [x, y], reach * 0.48);
  scene.pen.dot(znode ? 'ground holds' : 'dashed', [x, y], reach * 0.48);
  scene.pen.text(znode ? 'strong ink' : '', [x, y], znode?.name ?? 'free', scene.plan.sizes.name);
  drawCounts(scene, zookeeper, []);
}

/** The latest znode, under its session. It leaves an outline when it's deleted. */
function hangZnode(scene: Scene, zookeeper: ZooKeeperBox): PlacedZnode[] {
  const znode = zookeeper.znodes.findLast(({ from }) => hasHappened(from, scene.now));
  if (!znode) return [];
  const frame = frameOf(scene, zookeeper.id);
  const width = Math.min(frame.width - 12, 180);
  const height = scene.stage.isStory && frame.height > 250 ? 44 : clamp(frame.height / 8, 21, 32);
  const y = frame.y + frame.height - height - Math.min(10, height * 0.3);
  return [{ znode, box: { x: middleOf(frame) - width / 2, y, width, height } }];
}

/** Across, a znode is level with its owner's session. */
function stackZnodes(
  scene: Scene,
  { id, parent }: ZooKeeperBox,
  znodes: readonly StageZnode[],
  room: Box,
): PlacedZnode[] {
  if (scene.stage.isStory && znodes.length === 1 && znodes[0]!.hasData) {
    const lowerHalf = { ...frameOf(scene, id), y: room.y + room.height / 2, height: room.height / 2 };
    return [{ znode: znodes[0]!, box: inset(lowerHalf, 14, Math.max(4, lowerHalf.height / 2 - 44)) }];
  }
  const isLarge = scene.stage.isStory && parent === undefined && room.width > 100;
  const pitch = Math.min(isLarge ? 82 : 50, room.height / znodes.length);
  const levelOf = ({ owner, from }: StageZnode) =>
    centreOf(owner === undefined ? room : columnOf(scene, id, owner, from))[1];
  return spread(znodes, levelOf, [room.y, room.y + room.height], pitch).map(({ znode, middle }) => ({
    znode,
    box: { ...room, y: middle - pitch / 2 + 3, height: pitch - 6 },
  }));
}

/** Puts each znode as near to where it wants to be as the others allow. */
function spread(
  znodes: readonly StageZnode[],
  wantedBy: (znode: StageZnode) => number,
  [start, end]: readonly [number, number],
  pitch: number,
): { znode: StageZnode; middle: number }[] {
  let middle = start - pitch / 2;
  return znodes
    .toSorted((a, b) => wantedBy(a) - wantedBy(b))
    .map((znode, index) => {
      middle = clamp(wantedBy(znode), middle + pitch, end - (znodes.length - index - 0.5) * pitch);
      return { znode, middle };
    });
}

/** Ties an ephemeral znode to its session. */
function drawString(scene: Scene, zookeeper: ZooKeeperBox, { znode, box }: PlacedZnode): void {
  if (!isAlive(znode, scene.now) || !zookeeper.sessions.some(({ owner }) => owner === znode.owner)) return;
  const { at, radius } = dialOf(scene, zookeeper, znode.owner!, znode.from);
  const end: Point = [clamp(at[0], box.x, box.x + box.width), clamp(at[1], box.y, box.y + box.height)];
  const [dx, dy] = [end[0] - at[0], end[1] - at[1]];
  line(scene, 'line done', mix(at, end, (radius + 2) / Math.max(radius + 2, Math.sqrt(dx * dx + dy * dy))), end);
}

/** In tiers, a znode stands above its owner's card. */
function placeZnodes(scene: Scene, { id }: ZooKeeperBox, znodes: readonly StageZnode[], row: Box): PlacedZnode[] {
  const longest = Math.max(
    0,
    ...znodes.flatMap(({ hasData, status }) => (hasData ? status.map(([, , { text }]) => text.length) : [])),
  );
  const widest = (scene.plan.isTight && scene.plan.width < phoneWidth ? 104 : 156) + (longest > 5 ? 56 : 0);
  const cards = scene.stage.isStory ? boxesOfKind(scene.stage, 'card').length : 0;
  const pitch = Math.min(widest + 8, row.width / Math.max(cards, znodes.length));
  const columnFor = ({ owner, from }: StageZnode) =>
    middleOf(owner === undefined ? row : columnOf(scene, id, owner, from));
  return spread(znodes, columnFor, [row.x, row.x + row.width], pitch).map(({ znode, middle }) => ({
    znode,
    box: { ...row, x: middle - pitch / 2 + 4, width: pitch - 8 },
  }));
}

function drawZnode(scene: Scene, { znode, box }: PlacedZnode): void {
  const { now, plan } = scene;
  const isGone = !isAlive(znode, now);
  const status = (!isGone && valueAt(znode.status, now)) || { text: isGone ? 'deleted' : '', tone: 'done' as const };
  const [x, y, width] = [middleOf(box), box.y + box.height / 2, box.width - 10];
  const lettering = { look: isGone ? '' : 'ink', size: plan.sizes.text, width };
  const isTinted = status.tone === 'holds' || (status.tone === 'harm' && !znode.hasData);
  rect(scene, isGone ? 'dashed' : isTinted ? `ground ${status.tone}` : 'paper', box, 7);
  if (znode.hasData && !isGone && box.height > 60) {
    scene.pen.text('', [x, y - 22], znode.name, plan.sizes.text);
    scene.pen.text('strong ink', [x, y + 11], status.text, 36);
  } else if (znode.hasData && !isGone && (box.width > 140 || box.height < 38)) {
    const [right, size] = [box.x + box.width - 8, plan.isTight ? 14 : 18];
    const used =
      status.tone === 'harm' && textWidth(status.text, size) < width / 2
        ? drawTag(scene, status.text, 'harm', [right, y, 'end'], size)
        : writeFitting(scene, [status.text, status.short], [right, baseline(y, size), 'end'], {
            look: 'strong ink',
            size,
            width: width * 0.6,
          });
    writeFitting(scene, [znode.name], [box.x + 8, baseline(y, lettering.size)], {
      ...lettering,
      width: width - used - 10,
    });
  } else if (box.height < 38) {
    // Under its owner's dial, whose it is goes without saying.
    const remarks = plan.isAcross && status.tone === 'holds' ? [] : [status.text, status.short];
    const longer = remarks.map((text) => (text ? `${znode.name}: ${text}` : undefined));
    writeFitting(scene, [...longer, znode.name], [x, baseline(y, 13), 'middle'], lettering);
  } else {
    const size = box.height > 60 && textWidth(znode.name, 26) < width ? 26 : lettering.size;
    writeFitting(scene, [znode.name], [x, baseline(y - 9, 14), 'middle'], { ...lettering, size });
    drawStatus(scene, status, [x, y + (size > 20 ? 18 : 10), 'middle'], width, znode.hasData ? 16 : 13);
  }
}

/** The znodes of a crowd, in the order of their creation. */
function drawQueue(scene: Scene, zookeeper: ZooKeeperBox, room: Box): void {
  const { znodes } = zookeeper;
  const alive = znodes.filter((znode) => isAlive(znode, scene.now));
  const tones = alive.map(({ status }): Tone => (valueAt(status, scene.now)?.tone === 'holds' ? 'holds' : 'waits'));
  const holders = tones.filter((tone) => tone === 'holds').length;
  const all = `${alive.length} ${alive.length === 1 ? 'znode' : 'znodes'}`;
  const texts = [
    ...(holders > 0 ? [`${holders} holding, ${alive.length - holders} waiting`, `${alive.length - holders} wait`] : []),
    all,
    String(alive.length),
  ];
  drawCounts(scene, zookeeper, texts);
  if (scene.stage.isStory && zookeeper.crowdWatches) {
    const { pitch, spot } = winding(inset(room, 0, 4), znodes.length, 40);
    scene.pen.line('line waits', ...tones.map((_, index) => spot(index)));
    return tones.forEach((tone, index) =>
      scene.pen.dot(`${tone === 'holds' ? 'fill' : 'ground'} ${tone}`, spot(index), pitch * 0.3),
    );
  }
  const grid = gridOf(inset(room, 0, 2), Math.max(alive.length, Math.min(60, znodes.length)));
  for (const [index, tone] of tones.entries()) scene.pen.dot(`fill ${tone}`, grid.spot(index), grid.radius);
}

/** Writes the first of these counts that fits, with the number of a crowd's watches if there is room. */
function drawCounts(scene: Scene, zookeeper: ZooKeeperBox, texts: readonly string[]): void {
  const { isTight, isAcross, sizes } = scene.plan;
  const count = valueAt(zookeeper.crowdWatches ?? [], scene.now) ?? 0;
  const watches = `${formatCount(count)} ${count === 1 ? 'watch' : 'watches'}`;
  const all = count > 0 ? [[...texts.slice(0, 1), watches].join(', '), ...texts] : texts;
  if (all.length === 0) return;
  const room = roomsOf(scene, zookeeper)[isAcross ? 'foot' : 'head'];
  const spot = [room.x + room.width, baseline(centreOf(room)[1] + 1, sizes.text), 'end'] as const;
  writeFitting(scene, all, spot, {
    look: '',
    size: sizes.text,
    width: room.width - (isAcross ? 0 : isTight ? 80 : 104),
  });
}

/** @returns how a watch looks now; undefined if it isn't shown. */
function watchLook(
  scene: Scene,
  { watches }: ZooKeeperBox,
  watch: StageWatch,
): { tone: Tone; word: string; short?: string } | undefined {
  const { now, step } = scene;
  if (isAlive(watch, now)) return { tone: 'waits', word: 'watch' };
  const isLatest =
    watches.findLast(
      ({ owner, path, from }) => owner === watch.owner && path === watch.path && hasHappened(from, now),
    ) === watch;
  // The absence of a lost watch is the point, so it stays until a new one is set.
  if (watch.end === 'lost' && isLatest) return { tone: 'done', word: 'watch is gone', short: 'no watch' };
  if (watch.end !== 'fired' || !isLatest || !isShown(watch, scene)) return undefined;
  const isUnderWay = step.messages.some(({ to, ended }) => to === watch.owner && !hasHappened(ended, now));
  return isUnderWay
    ? { tone: 'calls', word: 'watch fires', short: 'fires' }
    : { tone: 'done', word: 'watch has fired', short: 'fired' };
}

/** An arc from the watcher's own znode, or from its session, to the znode that it watches. */
function drawWatch(
  scene: Scene,
  zookeeper: ZooKeeperBox,
  watch: StageWatch,
  placed: readonly PlacedZnode[],
  row: Box,
): void {
  const look = watchLook(scene, zookeeper, watch);
  const target = placed.findLast(({ znode }) => znode.path === watch.path);
  if (!look || !target) return;
  if (target.znode.owner === watch.owner) return drawOwnWatch(scene, zookeeper, watch, target);
  const own = placed.find(({ znode }) => znode.owner === watch.owner && isAlive(znode, scene.now));
  const column = columnOf(scene, zookeeper.id, watch.owner);
  const { isAcross } = scene.plan;
  const points = isAcross
    ? arcAcross(own?.box ?? watcherIn(scene, zookeeper, watch), target.box)
    : own
      ? arcBetween(own.box, target.box, scene.plan.isTight)
      : arcFromBelow(column, target.box, row);
  const card = scene.stage.boxes.find(({ id }) => id === watch.owner)!;
  // With a reader's code, a whole herd may watch one znode. All its arcs are drawn, and only the open card's is named.
  const mayBeHerd = card.kind === 'card' && card.listing.window !== undefined;
  // A waiter that has left the line may still have a watch, but nothing waits for it.
  if (
    !points ||
    (!own &&
      !mayBeHerd &&
      target.znode.owner !== undefined &&
      zookeeper.znodes.some(({ owner, path }) => owner === watch.owner && path !== watch.path))
  )
    return;
  const [from, control, to] = points;
  // An arc would start at the new session, which never had this watch.
  const isOld = !own && watch.end === 'lost' && hasNewSession(zookeeper, watch.owner, watch.from, scene.now);
  if (!isOld) {
    curve(scene, `line ${look.tone}${look.tone === 'done' ? ' dotted' : ''}`, from, control, to);
    arrowhead(scene, `fill ${look.tone}`, control, to, 9);
  }
  if (own && (scene.plan.isTight || (look.tone === 'waits' && scene.openCard !== watch.owner))) return;
  if (mayBeHerd && scene.openCard !== watch.owner) return;
  const lettering = { look: look.tone === 'waits' ? 'waits' : `strong ${look.tone}`, size: scene.plan.sizes.text };
  const texts = [`${card.name}’s ${isOld ? 'old ' : ''}${look.word}`, look.word, look.short];
  if (isAcross) {
    const [side, right] = [Math.sign(from[1] - to[1]) || 1, target.box.x + target.box.width];
    // Clear of the padlock or crown on the corner of its own znode.
    const y = own ? from[1] - side * 17 : from[1] + side * Math.min(46, column.height / 2 - 7);
    const isClear = placed.every(({ box }) => y + 7 < box.y || y - 7 > box.y + box.height);
    const [x, width] = own
      ? [from[0] - 5, target.box.width - 8]
      : [right, right - (scene.stage.isStory ? from[0] - 12 : column.x + 6)];
    if (isClear) writeFitting(scene, [...texts, ''], [x, baseline(y, 13), 'end'], { ...lettering, size: 13, width });
  } else if (own)
    writeFitting(scene, texts, [control[0], (from[1] + control[1]) / 2 - 6, 'middle'], { ...lettering, width: 200 });
  else if (to[0] > from[0])
    writeFitting(scene, texts, [to[0] - 8, to[1] - 6, 'end'], { ...lettering, width: to[0] - row.x - 8 });
  else writeFitting(scene, texts, [to[0] + 8, to[1] - 6], { ...lettering, width: row.x + row.width - to[0] - 8 });
}

/** A restarted client watches the znode that still hangs from its old session. */
function drawOwnWatch(scene: Scene, zookeeper: ZooKeeperBox, watch: StageWatch, { znode, box }: PlacedZnode): void {
  const isOld = hasNewSession(zookeeper, watch.owner, znode.from, watch.from);
  if (!isOld || !isAlive(watch, scene.now) || !hangsZnodes(scene, zookeeper)) return;
  const { at, radius } = dialOf(scene, zookeeper, watch.owner, watch.from);
  line(scene, 'line waits', [at[0], at[1] + radius + 3], [at[0], box.y - 4]);
  arrowhead(scene, 'fill waits', at, [at[0], box.y - 1], 9);
}

/** Across, the watch of a client without a znode starts at its session, or else where its wire ends. */
function watcherIn(scene: Scene, zookeeper: ZooKeeperBox, { owner, from }: StageWatch): Box {
  const { at, radius } = dialOf(scene, zookeeper, owner, from);
  const x = zookeeper.sessions.some((session) => session.owner === owner)
    ? at[0] + radius + 4
    : frameOf(scene, zookeeper.id).x + 2;
  return { x, y: at[1], width: 0, height: 0 };
}

function arcAcross(own: Box, target: Box): WireRoute {
  const [[, ownY], [middle, targetY]] = [centreOf(own), centreOf(target)];
  const side = Math.sign(targetY - ownY);
  const [fromY, toY] = [ownY + (side * own.height) / 2, targetY - side * (target.height / 2 + 1)];
  const x = target.x + target.width - 6;
  if (own.width > 0)
    return [
      [x, fromY],
      [x + clamp(Math.abs(toY - fromY) / 4, 6, 24), (fromY + toY) / 2],
      [x, toY],
    ];
  const endX = Math.min(x, Math.max(middle, own.x + 40));
  const isLevel = Math.abs(targetY - ownY) < target.height / 2 + 10;
  return [[own.x, ownY], isLevel ? [own.x, targetY] : [endX, ownY], isLevel ? [target.x - 1, targetY] : [endX, toY]];
}

function arcBetween(own: Box, target: Box, isTight: boolean): WireRoute {
  const side = Math.sign(target.x - own.x);
  const [from, to] = [middleOf(own) + side * own.width * 0.28, middleOf(target) - side * target.width * 0.28];
  const rise = clamp(Math.abs(to - from) / 4, isTight ? 10 : 14, isTight ? 12 : 40);
  return [
    [from, own.y],
    [(from + to) / 2, own.y - rise],
    [to, own.y - 1],
  ];
}

function arcFromBelow(column: Box, target: Box, row: Box): WireRoute | undefined {
  const [x, y] = [middleOf(column), row.y + row.height / 2];
  const side = Math.sign(middleOf(target) - x);
  const edge = middleOf(target) - side * (target.width / 2 + 2);
  const start = side > 0 ? Math.min(x, edge - 50) : Math.max(x, edge + 50);
  if (side === 0 || start < row.x || start > row.x + row.width) return undefined;
  return [
    [start, row.y + row.height + 6],
    [start, y],
    [edge, y],
  ];
}
