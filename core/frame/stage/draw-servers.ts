import type { Box } from '../figure/shape.ts';
import { type Point, rect } from '../figure/sheet.ts';
import { drawThing } from './draw-thing.ts';
import { drawBreak } from './draw-wires.ts';
import { serverCells } from './routes.ts';
import { arrowhead, baseline, centreOf, drawStatus, middleOf, type Scene, writeFitting } from './scene.ts';
import type { StageServer, Status, ZooKeeperBox } from './stage.ts';
import { valueAt } from './track.ts';

const nameHeight = 18;

export function drawServers(scene: Scene, zookeeper: ZooKeeperBox): void {
  const cells = serverCells(scene, zookeeper);
  const leader = zookeeper.servers.findIndex(({ link }) => !link);
  for (const [index, server] of zookeeper.servers.entries()) {
    (server.copy ? drawCopy : drawServer)(scene, server, cells[index]!);
    if (server.link) drawLink(scene, valueAt(server.link, scene.now), cells[leader]!, cells[index]!);
  }
}

function drawServer(scene: Scene, { name, status }: StageServer, cell: Box): void {
  const [[x, y], width, now] = [centreOf(cell), cell.width - 6, valueAt(status, scene.now)];
  const offset = (cell.height - 6) / 4;
  rect(scene, 'paper', cell, 7);
  writeFitting(scene, [name], [x, baseline(y - offset, 13), 'middle'], { look: 'ink', size: 13, width });
  if (now) drawStatus(scene, now, [x, y + offset, 'middle'], width, 13);
}

function drawCopy(scene: Scene, { name, status, copy = [] }: StageServer, cell: Box): void {
  const [now, held] = [valueAt(status, scene.now), valueAt(copy, scene.now)];
  const tone = now?.tone === 'waits' ? 'waits' : held?.version ? 'holds' : 'done';
  const value = {
    text: held?.data ?? '',
    short: held?.data.split(', ').at(-1)!.split(' ')[0],
    note: held && `version ${held.version}`,
  };
  drawThing(scene, 'disk', { ...value, tone }, { ...cell, height: cell.height - nameHeight });
  const lettering = { look: 'ink', size: scene.plan.sizes.text, width: cell.width + 6 };
  writeFitting(
    scene,
    [`${name} ${now?.text ?? ''}`, name],
    [middleOf(cell), cell.y + cell.height - 2, 'middle'],
    lettering,
  );
}

/** An arrow from the leader to a follower. It passes over a server that stands between them, and then has room for words. */
function drawLink(scene: Scene, status: Status | null | undefined, leader: Box, follower: Box): void {
  const [from, to, { y, width, height }] = [middleOf(leader), middleOf(follower), leader];
  const isFar = Math.abs(to - from) > 2 * width;
  const level = isFar ? y - (scene.plan.isTight ? 11 : 18) : y + (height - nameHeight) / 2;
  const side = isFar ? 0 : (Math.sign(to - from) * width) / 2;
  const across = [from + side, to - side].map((x): Point => [x, level]);
  const points: Point[] = isFar ? [[from, y], ...across, [to, y]] : across;
  const isCut = status?.tone === 'doubtful';
  scene.pen.line(isCut ? 'dashed doubtful' : status ? `line round ${status.tone}` : 'wire round', ...points);
  if (isCut) drawBreak(scene, [(from + to) / 2, level]);
  else arrowhead(scene, status ? `fill ${status.tone}` : 'tip', points.at(-2)!, points.at(-1)!, 8);
  if (isFar && status && status.tone !== 'calls')
    scene.pen.text(
      `strong ${status.tone}`,
      [(from + to) / 2 + 18, level - 11],
      status.text,
      scene.plan.sizes.text,
      'start',
    );
}
