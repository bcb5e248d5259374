/** On a phone, three dials and a queue don't fit in ZooKeeper's box. Only Ana's session is ever in danger, so only hers is drawn. */
import { drawLine } from '../../core/pictures/stage/paint/draw-lock.ts';
import { drawCards, drawPlainBoxes } from '../../core/pictures/stage/paint/draw-boxes.ts';
import { drawHeading, drawPlate } from '../../core/pictures/stage/paint/draw-card.ts';
import { drawPanel } from '../../core/pictures/stage/paint/draw-panel.ts';
import { drawWire } from '../../core/pictures/stage/paint/wires/draw-wires.ts';
import { drawSessionDial } from '../../core/pictures/stage/paint/draw-session.ts';
import { phoneWidth } from '../../core/pictures/stage/paint/phone.ts';
import { framesAcross } from '../../core/pictures/stage/paint/plan-across.ts';
import {
  boxesOfKind,
  frameOf,
  middleOf,
  type Scene,
  type StoryDrawing,
} from '../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import { hasHappened } from '../../core/pictures/stage/track.ts';

/** In a lower box, the dial and the queue don't fit one above the other. */
const leastHeight = 300;

export function holderDrawing(stage: Stage): StoryDrawing | undefined {
  const [zookeeper] = boxesOfKind(stage, 'zookeeper');
  if (!zookeeper) return undefined;
  const undialled = { ...stage, boxes: stage.boxes.map((box) => (box === zookeeper ? { ...box, sessions: [] } : box)) };
  return {
    frames: (room, head) => framesAcross(stage, room, head),
    draw(scene, drawBoxes) {
      const frame = frameOf(scene, zookeeper.id);
      const session = zookeeper.sessions.findLast(({ owner, from }) => owner === 'ana' && hasHappened(from, scene.now));
      if (!session || scene.plan.width >= phoneWidth || frame.height < leastHeight)
        return drawPlainBoxes(scene, drawBoxes);
      const ana = frameOf(scene, 'ana');
      const y = ana.y + ana.height;
      // The queue, and the padlock that comes from it, take the part of the box under her dial.
      const frames = new Map(scene.plan.frames).set(zookeeper.id, { ...frame, y, height: frame.y + frame.height - y });
      const lower: Scene = { ...scene, stage: undialled, plan: { ...scene.plan, frames } };
      for (const wire of stage.wires) drawWire(scene, wire);
      drawPlate(scene, zookeeper, frame, false);
      drawHeading(scene, zookeeper);
      drawBoxes(boxesOfKind(stage, 'panel'), drawPanel);
      const radius = Math.min(frame.width / 2 - 10, ana.height / 2 - 16);
      scene.pen.text('', [middleOf(frame), y - 4], 'Ana’s session');
      drawSessionDial(scene, session, { at: [middleOf(frame), y - 18 - radius], radius }, '');
      drawLine(lower, boxesOfKind(undialled, 'zookeeper')[0]!);
      drawCards(lower, drawBoxes);
    },
  };
}
