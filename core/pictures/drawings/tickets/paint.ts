import { drawFlights } from '../../stage/paint/wires/draw-flights.ts';
import { drawMessages } from '../../stage/paint/wires/draw-messages.ts';
import type { StoryDrawing } from '../../stage/paint/scene.ts';
import type { Stage } from '../../stage/stage.ts';
import { valueAt } from '../../stage/track.ts';
import { receiptsOn, type StageTickets } from './data.ts';
import { drawReceipts } from './draw-receipts.ts';
import { drawTickets } from './draw-tickets.ts';
import { ticketFrames } from './layout.ts';
import { ticketFacts } from './words.ts';

export default function paintTickets(stage: Stage, line: StageTickets): StoryDrawing {
  const hasReceipts = stage.clock !== undefined;
  return {
    columns: 'ifWide',
    frames: (room, head) => ticketFrames(stage, room, head, true),
    framesInRows: (room, head) => ticketFrames(stage, room, head, false),
    drawInZooKeeper: (scene, zookeeper) => drawTickets(scene, zookeeper, line),
    drawTraffic(scene) {
      drawFlights(scene);
      if (hasReceipts) drawReceipts(scene, line.receipts);
      drawMessages(scene);
    },
    // A wire has no room for both receipts and labels.
    hidesLabels: ({ plan, now }, { between }) => !plan.isAcross || receiptsOn(line.receipts, between, now).length > 0,
    hidesLock: (now) => line.tickets.some(({ status }) => valueAt(status, now)?.isBlocking),
    showsLosses: hasReceipts,
    facts: ({ kind }, now, usual) =>
      kind === 'zookeeper' ? [...usual(), ...ticketFacts(stage, line, now)] : undefined,
  };
}
