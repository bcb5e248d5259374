import type { StoryDrawing } from '../../stage/paint/scene.ts';
import type { Stage } from '../../stage/stage.ts';
import type { StageLedger } from './data.ts';
import { drawIdleWires, drawLedgerBox, drawLedgerLine, drawShipping, drawTaps } from './draw-ledger.ts';
import { ledgerFrames } from './layout.ts';
import { ledgerFacts } from './words.ts';

export default function paintLedger(_stage: Stage, ledger: StageLedger): StoryDrawing {
  return {
    columns: 'always',
    frames: (room, head) => ledgerFrames(ledger, room, head),
    draw(scene, drawBoxes) {
      drawBoxes(scene.stage.boxes, (_, box) => drawLedgerBox(scene, ledger, box));
      if (ledger.layout === 'keys') drawTaps(scene, ledger);
      if (ledger.layout !== 'stock') drawIdleWires(scene, ledger);
      for (const line of ledger.lines) drawLedgerLine(scene, ledger, line);
      drawShipping(scene, ledger);
    },
    drawTraffic: null,
    facts: ({ id }, now) => ledgerFacts(ledger, id, now),
  };
}
