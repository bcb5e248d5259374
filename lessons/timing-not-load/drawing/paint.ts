import { drawCards } from '../../../core/pictures/stage/paint/draw-boxes.ts';
import { drawMessages } from '../../../core/pictures/stage/paint/wires/draw-messages.ts';
import { boxesOfKind, type StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { doorwayId, type StageDoorway } from './data.ts';
import { drawDoorway } from './draw-doorway.ts';
import { drawPassingFlights, drawWays } from './draw-passage.ts';
import { drawRefusal, drawService } from './draw-service.ts';
import { drawVisitors } from './draw-visitors.ts';
import { doorwayFrames } from './layout.ts';
import { doorwayFacts } from './words.ts';

export default function paintDoorway(stage: Stage, doorway: StageDoorway): StoryDrawing {
  const services = boxesOfKind(stage, 'panel').filter(({ id }) => id === doorway.service);
  return {
    columns: 'ifWide',
    frames: (room) => doorwayFrames(stage.boxes, doorway, room),
    draw(scene, drawBoxes) {
      drawBoxes(boxesOfKind(scene.stage, 'crowd'), (_, crowd) => drawVisitors(scene, doorway, crowd));
      drawBoxes([{ id: doorwayId }], () => drawDoorway(scene, doorway));
      scene.pen.layer();
      drawWays(scene, doorway);
      drawBoxes(services, (_, service) => drawService(scene, doorway, service));
      drawCards(scene, drawBoxes);
    },
    drawTraffic(scene) {
      drawPassingFlights(scene, doorway);
      drawMessages(scene);
      for (const service of services) drawRefusal(scene, service);
    },
    facts: ({ id }, now) => (id === doorway.service ? undefined : doorwayFacts(doorway, id, now)),
  };
}
