import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { columnIn, stack } from '../../../core/pictures/stage/paint/divide.ts';
import { phoneWidth } from '../../../core/pictures/stage/paint/phone.ts';
import { boxesOfKind, inset, type StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import type { ElectionBoard } from './data.ts';
import { drawCandidate, drawSessionWire } from './draw-candidates.ts';
import { drawElector } from './draw-line.ts';
import { drawOrders } from './draw-orders.ts';
import { drawReceiver } from './draw-receivers.ts';
import { factsOf } from './words.ts';

export default function paintElection(stage: Stage, election: ElectionBoard): StoryDrawing {
  return {
    columns: 'always',
    frames: (room) => framesOf(election, room),
    draw(scene, drawBoxes) {
      drawBoxes(boxesOfKind(stage, 'zookeeper'), (_, box) => drawElector(scene, election, box));
      drawBoxes(boxesOfKind(stage, 'panel'), (_, box) => drawReceiver(scene, election, box));
      drawOrders(scene, election);
      drawBoxes(boxesOfKind(stage, 'card'), (_, card) => drawCandidate(scene, election, card));
      for (const candidate of election.candidates) drawSessionWire(scene, election, candidate);
    },
    drawTraffic: null,
    facts: ({ id }, now) => factsOf(stage, election, id, now),
  };
}

/** Where each column begins and ends, as shares of the width. The wires to the receivers are long, since their labels stay. */
const columns = {
  wide: { elector: [0, 0.235], candidate: [0.315, 0.505], receiver: [0.775, 1] },
  narrow: { elector: [0, 0.245], candidate: [0.33, 0.555], receiver: [0.775, 1] },
} as const;

function framesOf({ elector, candidates, receivers }: ElectionBoard, room: Box): Map<string, Box> {
  const isNarrow = room.width < phoneWidth;
  const shares = columns[isNarrow ? 'narrow' : 'wide'];
  const head = isNarrow ? 20 : 30;
  const tallest = isNarrow ? 52 : 68;
  const rowsOf = (ids: readonly string[], column: Box) =>
    stack(
      column,
      ids.map(() => 1),
      isNarrow ? 4 : 8,
    ).map((row, index): [string, Box] => [ids[index]!, row]);
  const cards = { ...columnIn(room, shares.candidate), y: room.y + head, height: room.height - head - 2 };
  return new Map([
    [elector, columnIn(room, shares.elector)],
    ...rowsOf(candidates, cards).map(([id, row]): [string, Box] => [
      id,
      inset(row, 0, Math.max(0, row.height - tallest) / 2),
    ]),
    ...rowsOf(receivers, columnIn(room, shares.receiver)),
  ]);
}
