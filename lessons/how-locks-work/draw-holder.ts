/** Three dials and a queue would crowd ZooKeeper's box. Of three workers, only Ana can be stopped, so only her dial is drawn. */
import { drawLine } from '../../core/pictures/stage/paint/draw-lock.ts';
import { drawCards, drawPlainBoxes } from '../../core/pictures/stage/paint/draw-boxes.ts';
import { drawHeading, drawPlate } from '../../core/pictures/stage/paint/draw-card.ts';
import { drawPanel } from '../../core/pictures/stage/paint/draw-panel.ts';
import { drawWire } from '../../core/pictures/stage/paint/wires/draw-wires.ts';
import { drawSessionDial } from '../../core/pictures/stage/paint/draw-session.ts';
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
const leastHeight = 230;

export function holderDrawing(stage: Stage): StoryDrawing {
  const frames: StoryDrawing['frames'] = (room, head) => framesAcross(stage, room, head);
  const [zookeeper] = boxesOfKind(stage, 'zookeeper');
  if (!zookeeper || boxesOfKind(stage, 'card').length < 3) return { frames };
  const undialled = { ...stage, boxes: stage.boxes.map((box) => (box === zookeeper ? { ...box, sessions: [] } : box)) };
  return {
    frames,
    draw(scene, drawBoxes) {
      const [frame, ana] = [frameOf(scene, zookeeper.id), frameOf(scene, 'ana')];
      const session = zookeeper.sessions.findLast(({ owner, from }) => owner === 'ana' && hasHappened(from, scene.now));
      if (!session || frame.height < leastHeight) return drawPlainBoxes(scene, drawBoxes);
      for (const wire of stage.wires) drawWire(scene, wire);
      drawPlate(scene, zookeeper, frame, false);
      drawHeading(scene, zookeeper);
      drawBoxes(boxesOfKind(stage, 'panel'), drawPanel);
      const y = ana.y + ana.height;
      const radius = Math.min(frame.width / 2 - 10, ana.height / 2 - 12);
      const reading = drawSessionDial(scene, session, { at: [middleOf(frame), y - 10 - radius], radius }, '');
      // A small dial has only a cross for that.
      scene.pen.text('', [middleOf(frame), y + 3], reading === 'expired' && radius < 24 ? reading : 'Ana’s session');
      // The queue, and the padlock that comes from it, take the part of the box under her dial.
      const below = new Map(scene.plan.frames).set(zookeeper.id, { ...frame, y, height: frame.y + frame.height - y });
      const lower: Scene = { ...scene, stage: undialled, plan: { ...scene.plan, frames: below } };
      drawLine(lower, boxesOfKind(undialled, 'zookeeper')[0]!);
      drawCards(lower, drawBoxes);
    },
  };
}
