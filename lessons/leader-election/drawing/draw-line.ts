/** ZooKeeper's box: a ticket for each candidate's znode, or two copies of the line if its servers are cut apart. */
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { stack } from '../../../core/pictures/stage/paint/divide.ts';
import { drawCrown } from '../../../core/pictures/stage/paint/draw-lock.ts';
import { drawBreak } from '../../../core/pictures/stage/paint/wires/draw-wires.ts';
import { markOf } from '../../../core/pictures/stage/paint/pen.ts';
import {
  arrowhead,
  baseline,
  drawMeter,
  frameOf,
  inset,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { ZooKeeperBox } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, indexAt, valueAt } from '../../../core/pictures/stage/track.ts';
import { type ElectionBoard, firstIn, isDuring, type Minority, type Place, placeOf } from './data.ts';
import { nameOf } from './words.ts';

/** `outdated`: first in a copy of the line that has fallen behind. */
type Standing = 'first' | 'outdated' | 'waiting' | 'gone';

const looks: Record<Standing, { plate: string; tone: string }> = {
  first: { plate: 'ground holds', tone: 'holds' },
  outdated: { plate: 'ground ghostly waits', tone: 'waits' },
  waiting: { plate: 'paper', tone: 'waits' },
  gone: { plate: 'dashed', tone: 'done' },
};

export function drawElector(scene: Scene, election: ElectionBoard, { id, name }: ZooKeeperBox): void {
  const { pen, plan, now } = scene;
  const frame = frameOf(scene, id);
  const head = plan.isTight ? 20 : 30;
  pen.rect('box', inset(frame, 0.75), 10);
  pen.text('strong ink', [middleOf(frame), frame.y + head / 2 + 1], name, plan.sizes.name);
  const room = inset({ ...frame, y: frame.y + head, height: frame.height - head - 2 }, plan.isTight ? 3 : 9, 0);
  if (election.minority) return drawSides(scene, election, election.minority, room);
  if (election.line.every(({ fromMs }) => fromMs > now.atMs))
    writeIn(scene, room, ['no election yet', 'no election'], '');
  for (const owner of election.candidates) {
    const place = placeOf(election.line, owner, now.atMs);
    if (place) drawTicket(scene, election, place, ticketOf(scene, room, owner));
  }
  for (const watch of election.watches.filter((own) => isDuring(own, now.atMs))) {
    const watched = election.line.find(({ number }) => number === watch.number)!;
    drawWatch(scene, ticketOf(scene, room, watch.owner), ticketOf(scene, room, watched.owner));
  }
}

/** A ticket is level with its owner's card, and leaves room for a watch above it. */
function ticketOf(scene: Scene, room: Box, owner: string): Box {
  const card = frameOf(scene, owner);
  const pitch = room.height / scene.stage.boxes.filter(({ kind }) => kind === 'card').length;
  const height = Math.min(scene.plan.isTight ? 56 : 84, pitch - (scene.plan.isTight ? 14 : 20));
  return { ...room, y: card.y + (card.height - height) / 2, height };
}

function standingOf(line: readonly Place[], place: Place, atMs: number): Standing {
  if (!isDuring(place, atMs)) return 'gone';
  return place === firstIn(line, atMs) ? 'first' : 'waiting';
}

/** Its name, what it means, and what is left of the session that keeps it. A low ticket, or one on a phone, drops the meaning. */
function drawTicket(scene: Scene, { line }: ElectionBoard, place: Place, box: Box): void {
  const { pen, plan, now } = scene;
  const standing = standingOf(line, place, now.atMs);
  const isTall = !plan.isTight && box.height >= 66;
  const inner = inset(box, plan.isTight ? 4 : 9, plan.isTight ? 2 : 5);
  const [title, ...rest] = stack(inner, isTall ? [1.15, 1, 1] : [1.15, 1], 0) as [Box, ...Box[]];
  pen.rect(looks[standing].plate, box, 7);
  pen.ripple(looks[standing].tone, [middleOf(box), box.y + box.height / 2], 24, now.atMs - place.fromMs);
  drawTitle(scene, place, standing, title, `znode ${place.number}`);
  if (standing === 'gone')
    return writeIn(scene, { ...rest[0]!, height: inner.height - title.height }, ...fateOf(scene, place));
  const meaning = standing === 'first' ? ['first in line: leads', 'first in line'] : ['waits'];
  if (isTall) writeIn(scene, rest[0]!, meaning, `strong ${looks[standing].tone}`);
  drawSession(scene, place, rest.at(-1)!);
}

function fateOf({ now }: Scene, place: Place): [texts: string[], look: string] {
  const { session } = place;
  const isExpired = session?.isExpired === true && session.to!.atMs <= Math.min(now.atMs, place.toMs + 1000);
  return isExpired ? [['session expired', 'expired'], 'strong ink'] : [['deleted'], 'ink'];
}

function drawTitle(scene: Scene, place: Place, standing: Standing, row: Box, text: string): void {
  const { pen, plan, stage } = scene;
  const radius = plan.isTight || row.height < 22 ? 7.5 : 10;
  const y = row.y + row.height / 2;
  const isCrowned = standing === 'first' || standing === 'outdated';
  // A narrow row has room for only one of the mark and the crown.
  const hasMark = !isCrowned || (!plan.isTight && row.width >= 4 * radius + 62);
  const crownX = hasMark ? row.x + row.width - radius : row.x + radius;
  if (hasMark) pen.mark(markOf(stage, place.owner), [row.x + radius, y], radius, standing === 'gone' ? 'done' : 'ink');
  if (isCrowned) drawCrown(scene, [crownX, y], radius, looks[standing].tone, standing === 'first' ? 'held' : 'ghost');
  const x = row.x + 2 * radius + (plan.isTight ? 4 : 7);
  pen.text(standing === 'gone' ? 'struck' : 'strong ink', [x, y], text, plan.isTight ? 13 : 15, 'start');
}

/** A bar that every heartbeat refills. A recording doesn't have the heartbeats. */
function drawSession(scene: Scene, place: Place, row: Box): void {
  const { pen, plan, now } = scene;
  const { session } = place;
  const [heardMs, , expiresMs] = session?.expiresMs[indexAt(session.expiresMs, now)] ?? [];
  if (!session || expiresMs === undefined || hasHappened(session.to, now)) return;
  const leftMs = Math.max(0, expiresMs - now.atMs);
  const tone = valueAt(session.isLow, now) ? 'waits' : 'done';
  const y = row.y + row.height / 2;
  const labelWidth = plan.isTight ? 0 : 78;
  const left = `session ${Math.ceil(leftMs / 1000)} s`;
  if (!plan.isTight) pen.text(tone === 'waits' ? 'strong waits' : '', [row.x, y], left, 13, 'start');
  const bar = { x: row.x + labelWidth, y: y - 3.5, width: row.width - labelWidth, height: 7 };
  drawMeter(scene, tone, bar, leftMs / (expiresMs - heardMs!));
}

function drawWatch(scene: Scene, own: Box, watched: Box): void {
  const x = own.x + (scene.plan.isTight ? 12 : 19);
  const isAbove = watched.y < own.y;
  const from: Point = [x, isAbove ? own.y : own.y + own.height];
  const to: Point = [x, isAbove ? watched.y + watched.height + 1 : watched.y - 1];
  scene.pen.line('pointer', from, to);
  arrowhead(scene, 'solid done', from, to, 7);
  if (!scene.plan.isTight) scene.pen.text('', [x + 9, (from[1] + to[1]) / 2], 'watches', 13, 'start');
}

/** Each side's copy of the line is beside the candidate who is connected to it. */
function drawSides(scene: Scene, election: ElectionBoard, minority: Minority, room: Box): void {
  const { pen, plan, now } = scene;
  const gap = plan.isTight ? 16 : 30;
  const [top, bottom] = stack(inset(room, 0, plan.isTight ? 1 : 4), [1, 1], gap) as [Box, Box];
  const isCut = valueAt(minority.isCut, now) === true;
  const between: Point = [room.x + (plan.isTight ? 16 : 24), bottom.y - gap / 2];
  pen.line('pointer', [between[0], bottom.y - gap], [between[0], bottom.y]);
  if (isCut) drawBreak(scene, between);
  pen.text(isCut ? 'strong doubtful' : '', [between[0] + 14, between[1]], isCut ? 'cut' : 'linked', 13, 'start');
  drawSide(scene, election, minority.line, top, [`${nameOf(scene.stage, election.candidates[0]!)}’s server`]);
  drawSide(scene, election, election.line, bottom, ['The other two: a majority', 'The other two', 'Other two']);
}

function drawSide(scene: Scene, election: ElectionBoard, line: readonly Place[], box: Box, names: string[]): void {
  const { pen, plan, now } = scene;
  const inner = inset(box, plan.isTight ? 2 : 6, plan.isTight ? 1 : 4);
  const [head, ...rows] = stack(inner, [0.8, ...election.candidates.map(() => 1)], plan.isTight ? 1 : 4);
  const leader = firstIn(election.line, now.atMs)?.owner;
  pen.rect('paper', box, 8);
  const isBehind = firstIn(line, now.atMs)?.owner !== leader;
  writeIn(
    scene,
    head!,
    isBehind ? [`${names[0]}: out of date`, 'Out of date'] : names,
    isBehind ? 'strong waits' : 'ink',
  );
  for (const [index, owner] of election.candidates.entries()) {
    const place = placeOf(line, owner, now.atMs);
    if (!place) continue;
    const seen = standingOf(line, place, now.atMs);
    const standing = seen === 'first' && owner !== leader ? 'outdated' : seen;
    const row = inset(rows[index]!, 0, Math.max(0, rows[index]!.height - 34) / 2);
    pen.rect(looks[standing].plate, row, 5);
    drawTitle(scene, place, standing, inset(row, plan.isTight ? 3 : 6, 0), `znode ${place.number}`);
  }
}

function writeIn(scene: Scene, row: Box, texts: string[], look: string): void {
  const size = scene.plan.sizes.text;
  const y = baseline(row.y + row.height / 2, size);
  writeFitting(scene, texts, [middleOf(row), y, 'middle'], { look, size, width: row.width });
}
