/** ZooKeeper as two sides of a cut, each beside its client, with the leader that its own copy names. */
import type { Box } from '../../frame/figure/shape.ts';
import { stack } from '../../frame/stage/divide.ts';
import { drawHeading, drawPlate } from '../../frame/stage/draw-card.ts';
import { drawBreak } from '../../frame/stage/draw-wires.ts';
import { baseline, frameOf, inset, middleOf, type Scene, writeFitting } from '../../frame/stage/scene.ts';
import type { ZooKeeperBox } from '../../frame/stage/stage.ts';
import { valueAt } from '../../frame/stage/track.ts';
import type { EnsembleSides } from './data.ts';

export function drawSides(scene: Scene, zookeeper: ZooKeeperBox, sides: EnsembleSides): void {
  const { pen, plan, now } = scene;
  const frame = frameOf(scene, zookeeper.id);
  const { head } = plan.sizes;
  const room = inset({ ...frame, y: frame.y + head, height: frame.height - head }, plan.isTight ? 3 : 10, 6);
  const [top, gap, bottom] = stack(room, [2, 1, 2], 0) as [Box, Box, Box];
  const isCut = valueAt(sides.isCut, now) === true;
  const remembered = valueAt(sides.minority, now);
  const elected = valueAt(sides.majority, now);
  const x = middleOf(gap);
  drawPlate(scene, zookeeper, frame, false);
  drawHeading(scene, zookeeper);
  pen.line(isCut ? 'dashed doubtful' : 'wire', [x, gap.y], [x, gap.y + gap.height]);
  if (isCut) drawBreak(scene, [x, gap.y + gap.height / 2]);
  drawSide(scene, top, [isCut ? '1 server, cut off' : '1 server', '1 server'], remembered, remembered !== elected);
  drawSide(scene, bottom, ['2 servers: a majority', '2 servers'], elected, false);
}

function drawSide(scene: Scene, box: Box, names: string[], leader: string | undefined, isBehind: boolean): void {
  const tone = isBehind ? 'waits' : 'holds';
  const write = (texts: string[], share: number, look: string, size: number) => {
    const y = baseline(box.y + box.height * share, size);
    writeFitting(scene, texts, [middleOf(box), y, 'middle'], { look, size, width: box.width - 6 });
  };
  scene.pen.rect('paper', box, 8);
  write(names, 0.22, 'ink', 13);
  if (leader) write([`“${leader} leads”`, leader], 0.52, `strong ${tone}`, scene.plan.isTight ? 14 : 20);
  if (isBehind) write(['out of date'], 0.8, tone, 13);
}
