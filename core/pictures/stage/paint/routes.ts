import type { Box } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { divide, stack } from './divide.ts';
import { pageHeight } from './parts/page.ts';
import { mix } from './pen.ts';
import { boxesOfKind, centreOf, clamp, frameOf, inset, middleOf, type Scene } from './scene.ts';
import { zookeeperRows } from './sizes.ts';
import type { StageSession, StageWire, ZooKeeperBox } from '../stage.ts';
import { hasHappened } from '../track.ts';

/** The course of a wire, as a quadratic curve. */
export type WireRoute = readonly [from: Point, control: Point, to: Point];

/** How far from a box's corner a wire may leave it. */
const margin = 28;

/**
 * @returns the column (or, across, the row) of ZooKeeper's box that belongs to a card: where its wire, session and znode are. If its sessions
 * overlap, they take turns in the two halves, and this is the half of the latest session at that instant.
 */
export function columnOf(scene: Scene, zookeeper: string, owner: string, at = scene.now): Box {
  const [frame, card] = [frameOf(scene, zookeeper), frameOf(scene, owner)];
  const scale = frame.width / scene.plan.width;
  const column = scene.plan.isAcross
    ? rowOf(scene, frame, owner)
    : { ...frame, x: frame.x + card.x * scale, width: card.width * scale };
  const own = boxesOfKind(scene.stage, 'zookeeper')[0]!.sessions.filter((session) => session.owner === owner);
  if (!own.some((session, index) => overlaps(session, own[index + 1]))) return column;
  const latest = own.findLastIndex(({ from }) => hasHappened(from, at));
  const isRow = scene.plan.isAcross && column.height < frame.height / 2;
  return (isRow ? stack : divide)(column, [1, 1], 0)[Math.max(0, latest) % 2]!;
}

function rowOf({ stage, plan }: Scene, frame: Box, owner: string): Box {
  const cards = stage.boxes.filter(({ tier }) => tier === 'client');
  const top = plan.sizes.head - 4;
  const rows = stack(
    { ...frame, y: frame.y + top, height: frame.height - top },
    cards.map(() => 1),
    0,
  );
  return rows[cards.findIndex(({ id }) => id === owner)] ?? frame;
}

/** Whether the next session starts while this one is alive, as after a quick restart. */
export function overlaps(session: StageSession, next: StageSession | undefined): boolean {
  return next !== undefined && !hasHappened(session.to, next.from);
}

/** Servers with copies also take the row of the znodes, and leave room for their links. */
export function serverCells(scene: Scene, { id, servers }: ZooKeeperBox): Box[] {
  const { sizes, isTight } = scene.plan;
  const [frame, rows] = [inset(frameOf(scene, id), sizes.padding, 0), zookeeperRows(sizes)];
  // The padlock or crown on a znode, and the arcs of watches, need room under the servers.
  const [above, below] = servers[0]?.copy ? (isTight ? [12, 3] : [16, 8]) : [0, 13];
  const height = (servers[0]?.copy ? frame.height - sizes.head : rows.servers) - above - below;
  const cells = divide(
    { ...frame, y: frame.y + sizes.head + above, height },
    servers.map(() => 1),
    servers[0]?.link ? frame.width / (isTight ? 20 : 9) : 6,
  );
  // Each copy stands over the card that reads it.
  const [first, last] = [servers[0], servers.at(-1)].map((own) => own?.copy && scene.plan.frames.get(own.clients[0]!));
  return first && last && first.x > last.x ? cells.reverse() : cells;
}

/** @returns a column (or, across, a row) of a box for each attempt of the call that it gets; none if there is no such call. */
export function attemptColumns(scene: Scene, id: string): Box[] {
  const { attempts = [] } = scene.stage.wires.find(({ between, attempts }) => attempts && between[1] === id) ?? {};
  const { isAcross, sizes } = scene.plan;
  return (isAcross ? stack : divide)(
    inset(frameOf(scene, id), 0, isAcross ? sizes.head - 4 : 0),
    attempts.map(() => 1),
    0,
  );
}

function serverRows(scene: Scene, { between }: StageWire): Box[] {
  const weights = scene.stage.wires.filter(({ server }) => server).map(() => 1);
  return stack(inset(frameOf(scene, between[1]), 0, scene.plan.sizes.head / 2), weights, 0);
}

/** @param attempt from 1; or the server, where each has a wire. */
export function routeOf(scene: Scene, from: string, to: string, attempt?: number): WireRoute {
  const [a, b] = [frameOf(scene, from), frameOf(scene, to)];
  if (scene.plan.isAcross) return laneBetween(scene, from, to, attempt);
  if (a.y === b.y) return arcOf(scene, a, b);
  const tierOf = (id: string) => scene.stage.boxes.find((box) => box.id === id)!.tier;
  if (tierOf(to) === 'client' || (tierOf(from) !== 'client' && a.y < b.y)) {
    const [start, control, end] = routeOf(scene, to, from, attempt);
    return [end, control, start];
  }
  const column = targetColumn(scene, from, to, attempt);
  const x = clamp(middleOf(column), a.x + margin, a.x + a.width - margin);
  const isStraight =
    column === b && middleOf(a) > b.x + margin && middleOf(a) < b.x + b.width - margin && b.width >= a.width;
  const [startX, endX] = isStraight
    ? [middleOf(a), middleOf(a)]
    : [x, column === b ? clamp(x, b.x + margin, b.x + b.width - margin) : middleOf(column)];
  const [startY, endY] = b.y < a.y ? [a.y, b.y + b.height] : [a.y + a.height, b.y];
  return [
    [startX, startY],
    [(startX + endX) / 2, (startY + endY) / 2],
    [endX, endY],
  ];
}

/** The part of a box at which wires end. Writes go to a store's current page, and not to what lies below it. */
function portOf(scene: Scene, id: string): Box {
  const frame = frameOf(scene, id);
  const [part, another] = boxesOfKind(scene.stage, 'panel').find((box) => box.id === id)?.parts ?? [];
  if (part?.is !== 'page' || another) return frame;
  const { head } = scene.plan.sizes;
  return { ...frame, height: head + pageHeight(part, { ...frame, height: frame.height - head }) };
}

/** Calls take the upper lane, and answers the lower. A wire is level with the smaller of its boxes. */
function laneBetween(scene: Scene, from: string, to: string, attempt = 0): WireRoute {
  const wire = scene.stage.wires.find(({ between }) => between.includes(from) && between.includes(to));
  const [a, b] = [frameOf(scene, from), frameOf(scene, to)];
  const source = portOf(scene, from);
  const target = portOf(scene, to);
  const row = wire?.server
    ? serverRows(scene, wire)[attempt - 1]
    : wire?.attempts && attemptColumns(scene, wire.between[1])[attempt - 1];
  const lane =
    (wire?.attempts ? Math.min(13, scene.plan.lane) : scene.plan.lane) * (wire?.between[1] === from ? 1 : -1);
  const [, level] = centreOf(row ?? (a.height < b.height ? a : b));
  // Wires that slant also cross each other, which is easier to follow with the lanes close together.
  const spread = [source, target].every(({ y, height }) => level > y && level < y + height) ? 1 : 0.2;
  const endAt = (own: Box, other: Box): Point => {
    const clear = Math.min(20, own.height / 2);
    return [
      own.x < other.x ? own.x + own.width : own.x,
      clamp(level, own.y + clear, own.y + own.height - clear) + lane * spread,
    ];
  };
  const [start, end] = [endAt(source, target), endAt(target, source)];
  return [start, mix(start, end, 0.5), end];
}

/** @returns the seats of a crowd, each of which has a strand of the wire; none for a wire with lanes. */
export function fanOf({ stage, plan, seats }: Scene, { between }: StageWire): Point[] {
  const crowd = stage.boxes.find(({ id, kind }) => id === between[0] && kind === 'crowd');
  return crowd && plan.isAcross
    ? crowd.members.map((member) => seats.get(member)).filter((seat) => seat !== undefined)
    : [];
}

/** The strands stay apart, so that calls that are in step look like a wall. */
export function strandsOf(scene: Scene, { between }: StageWire): (seat: Point) => [Point, Point] {
  const [start, , end] = routeOf(scene, ...between);
  const [, middle] = centreOf(frameOf(scene, between[0]));
  return ([, y]) => [
    [start[0], middle + (y - middle) * 0.85],
    [end[0], end[1] + scene.plan.lane + (y - middle) * 0.3],
  ];
}

function targetColumn(scene: Scene, from: string, to: string, attempt: number | undefined): Box {
  const box = scene.stage.boxes.find(({ id }) => id === to);
  if (box?.kind === 'zookeeper') {
    const server = box.servers.findIndex(({ copy, clients }) => copy && clients.includes(from));
    return serverCells(scene, box)[server] ?? columnOf(scene, to, from);
  }
  return attemptColumns(scene, to)[(attempt ?? 0) - 1] ?? frameOf(scene, to);
}

/** Boxes of one tier are joined by an arc, on the side where the wires are. */
function arcOf({ plan }: Scene, a: Box, b: Box): WireRoute {
  const side = Math.sign(b.x - a.x);
  const [fromX, toX] = [middleOf(a) + (side * a.width) / 4, middleOf(b) - (side * b.width) / 4];
  const isUnder = [...plan.frames.values()].every((frame) => frame.y >= a.y);
  const y = isUnder ? a.y + a.height : a.y;
  const rise = (plan.isTight ? 26 : 52) * (isUnder ? 1 : -1);
  return [
    [fromX, y],
    [(fromX + toX) / 2, y + rise],
    [toX, y],
  ];
}

/** @param part from 0 to 1. */
export function pointOn([from, control, to]: WireRoute, part: number): Point {
  const along = (i: 0 | 1) =>
    (1 - part) * (1 - part) * from[i] + 2 * part * (1 - part) * control[i] + part * part * to[i];
  return [along(0), along(1)];
}
