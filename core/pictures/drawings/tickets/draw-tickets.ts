import { type Box, textWidth } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { drawPadlock } from '../../stage/paint/draw-lock.ts';
import { drawSession } from '../../stage/paint/draw-session.ts';
import { markOf } from '../../stage/paint/pen.ts';
import { columnOf, type WireRoute } from '../../stage/paint/routes.ts';
import {
  arrowhead,
  baseline,
  centreOf,
  clamp,
  curve,
  drawTag,
  frameOf,
  inset,
  isAlive,
  middleOf,
  type Scene,
  writeFitting,
} from '../../stage/paint/scene.ts';
import type { StageWatch, ZooKeeperBox } from '../../stage/stage.ts';
import { hasHappened, valueAt } from '../../stage/track.ts';
import { formatRoughDuration } from '../../../text/duration.ts';
import type { StageTicket, StageTickets } from './data.ts';

/** Across, beside the tickets: for the arcs of watches, and for the sessions' dials. */
const arcRoom = 30;
const dialRoom = 94;
/** In rows, under the tickets. */
const lowDialRoom = 27;

export function drawTickets(scene: Scene, zookeeper: ZooKeeperBox, line: StageTickets): void {
  for (const { id } of scene.stage.boxes.filter(({ kind }) => kind === 'card')) {
    const ticket = line.tickets.findLast(({ owner, from }) => owner === id && hasHappened(from, scene.now));
    const slot = slotOf(scene, zookeeper, id);
    const dial = dialBeside(scene, slot);
    const sessions = zookeeper.sessions.filter(({ owner }) => owner === id);
    const isTied = ticket?.isEphemeral && isAlive(ticket, scene.now) && sessions.length > 0;
    if (isTied) scene.pen.line('line medium done', dial.at, dial.knot);
    for (const session of sessions) drawSession(scene, zookeeper, session, dial);
    if (ticket) drawTicket(scene, ticket, slot, line);
    const watch = line.watches.findLast(({ owner, from }) => owner === id && hasHappened(from, scene.now));
    if (watch) drawWatch(scene, zookeeper, line, watch);
  }
  if (line.note) drawNote(scene, frameOf(scene, zookeeper.id), line.note);
}

function slotOf(scene: Scene, { id, sessions }: ZooKeeperBox, owner: string): Box {
  const { isAcross, sizes } = scene.plan;
  const cell = columnOf(scene, id, owner);
  if (isAcross) {
    const right = sessions.length > 0 ? dialRoom : 12;
    const row = inset(cell, 0, Math.max(Math.min(11, cell.height / 8), (cell.height - 76) / 2));
    return { ...row, x: row.x + arcRoom, width: row.width - right - arcRoom };
  }
  const bottom = cell.y + cell.height - (sessions.length > 0 ? lowDialRoom : 0) - 4;
  const free = bottom - cell.y - sizes.head;
  // A ticket grows past its usual height only once the arcs above it have their room.
  const height = Math.min(clamp(free - arcRoom, 76, 104), free - (cell.height > 70 ? 8 : 0));
  return { ...inset(cell, 4, 0), y: bottom - height, height };
}

/** `knot` is where the session's string meets the ticket. */
function dialBeside({ plan }: Scene, slot: Box): { at: Point; radius: number; knot: Point } {
  if (!plan.isAcross) {
    const knot: Point = [slot.x + 14, slot.y + slot.height];
    return { at: [knot[0], knot[1] + lowDialRoom - 9], radius: 9, knot };
  }
  const [, y] = centreOf(slot);
  const right = slot.x + slot.width;
  return { at: [right + dialRoom / 2 + 2, y], radius: Math.min(33, slot.height / 2), knot: [right, y] };
}

function drawTicket(scene: Scene, ticket: StageTicket, box: Box, { tickets }: StageTickets): void {
  const { pen, now } = scene;
  const { text, short, tone, isWaiting, isBlocking } = valueAt(ticket.status, now)!;
  const isGone = !isAlive(ticket, now);
  const blocker = tickets.map(({ status }) => valueAt(status, now)).find((status) => status?.isBlocking);
  const waitedMs = Math.floor((now.atMs - ticket.from.atMs) / 1000) * 1000;
  const texts = isWaiting && waitedMs > 0 ? [`${text} ${formatRoughDuration(waitedMs)}`, text] : [text, short];
  const look = isGone && tone === 'done' ? '' : `strong ${isWaiting && blocker ? blocker.tone : tone}`;
  const isTall = box.height >= 70;
  const size = isTall && box.width > 90 ? 26 : 17;
  const room = inset(box, box.width < 120 ? 5 : 10, 0);
  pen.rect(isGone ? `dashed ${tone}` : isWaiting ? 'paper' : `ground ${tone}`, box, 8);
  const title = { look: isGone ? 'strong struck' : 'strong ink', size, width: room.width };
  if (box.height < 38) {
    const y = centreOf(box)[1];
    const used = writeFitting(scene, [ticket.title], [room.x, baseline(y, size)], title);
    const lettering = { look, size: 13, width: room.width - used - 6 };
    writeFitting(
      scene,
      [...texts, isBlocking ? 'stuck' : ''],
      [room.x + room.width, baseline(y, 13), 'end'],
      lettering,
    );
    return;
  }
  const hasDetail = isTall && ticket.detail !== '' && textWidth(ticket.detail, 13) <= room.width * 1.1;
  const levelAt = (share: number) => box.y + box.height * share;
  const titleY = levelAt(hasDetail ? 0.27 : 0.32);
  const statusSize = box.height >= 52 && room.width > 140 ? 16 : 13;
  const radius = isTall ? 10 : 7.5;
  const isCrowded = isBlocking && radius * 2.7 + textWidth(ticket.title, size) + size > room.width;
  const markRoom = room.width > 60 && !isCrowded ? radius * 2.7 : 0;
  if (markRoom > 0)
    pen.mark(markOf(scene.stage, ticket.owner), [room.x + radius, titleY], radius, isGone ? 'done' : 'ink');
  writeFitting(scene, [ticket.title], [room.x + markRoom, baseline(titleY, size)], title);
  const statusY = baseline(levelAt(hasDetail ? 0.58 : 0.74), statusSize);
  const statusWidth = writeFitting(scene, [...texts, ''], [room.x, statusY], {
    look,
    size: statusSize,
    width: room.width,
  });
  const detail = { look: '', size: 13, width: room.width };
  if (hasDetail) writeFitting(scene, [ticket.detail], [room.x, baseline(levelAt(0.84), 13)], detail);
  else
    writeFitting(scene, [ticket.detail, ''], [room.x + room.width, statusY, 'end'], {
      ...detail,
      width: room.width - statusWidth - 8,
    });
  const corner: Point = [room.x + room.width - size / 2, titleY];
  if (isBlocking) drawPadlock(scene, corner, size / 2, tone, 'held');
  else if (!isGone && valueAt(scene.stage.lock?.holder ?? [], now) === ticket.owner) scene.lockSeat = corner;
}

/** An arrow to the watched ticket. One that has fired stays, dotted, until its owner sets another. */
function drawWatch(scene: Scene, zookeeper: ZooKeeperBox, line: StageTickets, watch: StageWatch): void {
  const { pen, now, plan } = scene;
  const target = line.tickets.findLast(({ path, from }) => path === watch.path && hasHappened(from, watch.from));
  const isSet = isAlive(watch, now);
  if (!target || target.owner === watch.owner || !(isSet || watch.end === 'fired')) return;
  const own = slotOf(scene, zookeeper, watch.owner);
  const other = slotOf(scene, zookeeper, target.owner);
  const arc = arcAbove(own, other);
  const points = plan.isAcross ? routeBeside(own, other, isSet) : arc;
  const from = points[0];
  const tone = isSet ? 'waits' : 'done';
  const stroke = `line round ${isSet ? 'medium' : 'dotted'} ${tone}`;
  if (plan.isAcross) pen.line(stroke, ...points);
  else curve(scene, stroke, ...arc);
  arrowhead(scene, `fill ${tone}`, points.at(-2)!, points.at(-1)!, 9);
  pen.dot(`fill ${tone}`, from, 3.5);
  const [look, word] = isSet ? ['strong waits', 'watches'] : ['', 'watch fired'];
  const hasTicket = line.tickets.some((ticket) => ticket.owner === watch.owner && hasHappened(ticket.from, now));
  const isLate = hasHappened(target.to, watch.from);
  const text = !isSet ? word : isLate ? 'watch set too late' : `${word} ${target.title}`;
  if (!hasTicket && plan.isAcross) pen.text(look, [from[0] + 9, from[1]], text, 15, 'start');
  else if (!hasTicket) pen.text(look, [middleOf(own), own.y + 14], own.width > 90 ? text : '');
  else if (plan.isAcross && own.height >= 60) pen.text(look, [own.x, own.y - 10], text, 13, 'start');
}

/** Watches run along one trunk beside the tickets, so that those on the same ticket merge. Fired ones have a trunk of their own. */
function routeBeside(own: Box, target: Box, isSet: boolean): [Point, Point, Point, Point] {
  const x = own.x - 1;
  const trunkX = x - arcRoom * (isSet ? 0.5 : 0.75);
  const offset = (Math.sign(target.y - own.y) * own.height) / 4;
  const fromY = centreOf(own)[1] + offset;
  const toY = centreOf(target)[1] - offset;
  return [
    [x, fromY],
    [trunkX, fromY],
    [trunkX, toY],
    [x, toY],
  ];
}

function arcAbove(own: Box, target: Box): WireRoute {
  const side = Math.sign(target.x - own.x);
  const from = middleOf(own) + side * own.width * 0.25;
  const to = middleOf(target) - side * own.width * 0.3;
  return [
    [from, own.y],
    [(from + to) / 2, own.y - Math.min(40, Math.abs(to - from) / 3.5)],
    [to, own.y - 1],
  ];
}

/** Between the tickets of two cards if there is room, and otherwise in the heading. */
function drawNote(scene: Scene, frame: Box, { path, from }: NonNullable<StageTickets['note']>): void {
  const { pen, plan, stage } = scene;
  const exists = hasHappened(from, scene.now);
  const words = exists ? 'note: “done”' : 'no note';
  const hasRoom = plan.isAcross && frame.height > 330 && stage.boxes.filter(({ kind }) => kind === 'card').length === 2;
  if (!hasRoom) {
    const spot: Point = [frame.x + frame.width - 8, frame.y + plan.sizes.head / 2];
    if (exists) drawTag(scene, words, 'ink', [...spot, 'end']);
    else pen.text('strong ink', spot, words, 13, 'end');
    return;
  }
  const y = frame.y + (frame.height + plan.sizes.head) / 2 - 32;
  const box = { x: frame.x + arcRoom, y, width: frame.width - 12 - arcRoom, height: 50 };
  pen.rect(exists ? 'outlined ink' : 'dashed ink', box, 2);
  pen.text('strong ink', [middleOf(box), y + 16], words, 18);
  writeFitting(scene, [path], [middleOf(box), baseline(y + 37, 13), 'middle'], {
    look: '',
    size: 13,
    width: box.width,
  });
}
