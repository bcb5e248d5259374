import type { Box } from '../../../shapes/shape.ts';
import { type Point, rect } from '../../../shapes/canvas.ts';
import { drawThing, thingBox } from '../parts/thing.ts';
import { drawBreak } from '../wires/draw-wires.ts';
import { seconds } from '../pen.ts';
import { pointOn, routeOf, serverCells } from '../routes.ts';
import { arrowhead, baseline, centreOf, drawStatus, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { StageServer, ZooKeeperBox } from '../../stage.ts';
import { valueAt } from '../../track.ts';

const nameHeight = 18;
/** Between a server and the arrows that leave or reach it. */
const arrowGap = 3;

const diskRoom = (cell: Box): Box => ({ ...cell, height: cell.height - nameHeight });

export function drawServers(scene: Scene, zookeeper: ZooKeeperBox): void {
  const cells = serverCells(scene, zookeeper);
  const leader = zookeeper.servers.findIndex(({ link }) => !link);
  for (const [index, server] of zookeeper.servers.entries()) {
    (server.copy ? drawCopy : drawServer)(scene, server, cells[index]!);
    if (server.link) drawLink(scene, server, cells[leader]!, cells[index]!);
  }
  if (zookeeper.servers[0]?.copy) labelSideChannel(scene, zookeeper);
}

function drawServer(scene: Scene, { name, status }: StageServer, cell: Box): void {
  const [[x, y], width, now] = [centreOf(cell), cell.width - 6, valueAt(status, scene.now)];
  const offset = (cell.height - 6) / 4;
  rect(scene, 'paper', cell, 7);
  writeFitting(scene, [name], [x, baseline(y - offset, 13), 'middle'], { look: 'ink', size: 13, width });
  if (now) drawStatus(scene, now, [x, y + offset, 'middle'], width, 13);
}

/** Copies stand in the order of their clients, so a story names them after those. */
function copyName({ stage }: Scene, { name, clients }: StageServer): string {
  if (!stage.isStory) return name;
  const client = stage.boxes.find(({ id }) => id === clients[0]);
  return client ? `${client.name}’s server` : 'Another server';
}

/** Names the arc on which one client tells another of a change, bypassing the servers. */
function labelSideChannel(scene: Scene, { id }: ZooKeeperBox): void {
  const { stage, plan, pen } = scene;
  const wire = stage.wires.find(({ between }) => !between.includes(id));
  if (!wire || !stage.isStory || plan.isTight || plan.isAcross) return;
  const [x, y] = pointOn(routeOf(scene, ...wire.between), 0.5);
  pen.text('', [x, y + 15], 'chat');
}

function drawCopy(scene: Scene, server: StageServer, cell: Box): void {
  const { status, copy = [] } = server;
  const name = copyName(scene, server);
  const [now, held] = [valueAt(status, scene.now), valueAt(copy, scene.now)];
  const tone = now?.tone === 'waits' ? 'waits' : held?.version ? 'holds' : 'done';
  // What a reader has added after a comma goes beside the version: `Oak Ave, shipped`.
  const [text = '', mark] = held?.data.split(', ') ?? [];
  const note = held && (mark === undefined ? `version ${held.version}` : `v${held.version}, ${mark}`);
  const value = { text, short: text.split(' ')[0], note };
  drawThing(scene, 'disk', { ...value, tone }, diskRoom(cell));
  const lettering = { look: 'ink', size: scene.plan.sizes.text, width: cell.width + 6 };
  writeFitting(
    scene,
    [`${name} ${now?.text ?? ''}`, name],
    [middleOf(cell), cell.y + cell.height - 2, 'middle'],
    lettering,
  );
}

/** An arrow from the leader to a follower. It passes over a server that stands between them, and then has room for words. */
function drawLink(scene: Scene, { link = [], mendedMs = [] }: StageServer, leader: Box, follower: Box): void {
  const { pen, plan, now } = scene;
  const status = valueAt(link, now);
  const { y, width, height } = thingBox('disk', diskRoom(leader));
  const [from, to] = [middleOf(leader), middleOf(follower)];
  const isFar = Math.abs(to - from) > 2 * leader.width;
  const level = isFar ? y - (plan.isTight ? 11 : 18) : y + height / 2;
  const side = isFar ? 0 : Math.sign(to - from) * (width / 2 + arrowGap);
  const across = [from + side, to - side].map((x): Point => [x, level]);
  const points: Point[] = isFar ? [[from, y - arrowGap], ...across, [to, y - arrowGap]] : across;
  const isCut = status?.tone === 'doubtful';
  pen.line(isCut ? 'dashed doubtful' : status ? `line round ${status.tone}` : 'wire round', ...points);
  if (isCut) drawBreak(scene, [(from + to) / 2, level]);
  else arrowhead(scene, status ? `fill ${status.tone}` : 'tip', points.at(-2)!, points.at(-1)!, 8);
  const untilMs = valueAt(mendedMs, now);
  const past = untilMs === undefined ? undefined : { text: `was cut until ${seconds(untilMs)}`, tone: 'doubtful' };
  const label = status && status.tone !== 'calls' ? status : past;
  if (!isFar || !label) return;
  const look = `strong ${label.tone}`;
  // In a tight row, the words share the heading's line, and keep clear of the break.
  if (plan.isTight) pen.text(look, [plan.width - plan.sizes.padding, level - 12], label.text, 13, 'end');
  else pen.text(look, [(from + to) / 2, level - 20], label.text, 17);
}
