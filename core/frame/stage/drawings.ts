/** The drawings that a story can have in place of the plain arrangement of boxes. */
import type { Box } from '../figure/shape.ts';
import { layerFacts } from './cascade-words.ts';
import { cascadeFrames } from './cascade.ts';
import { closeUpFrames, closeUpOf } from './close-up.ts';
import { doorwayFacts } from './doorway-words.ts';
import { doorwayFrames } from './doorway.ts';
import { drawAroundDoorway, drawLedger } from './draw-boxes.ts';
import { drawCascade } from './draw-cascade.ts';
import { drawFlights } from './draw-flights.ts';
import { drawLockBoard } from './draw-lock-board.ts';
import { drawMessages } from './draw-messages.ts';
import { drawPassingFlights } from './draw-passage.ts';
import { drawReceipts } from './draw-receipts.ts';
import { ledgerFacts } from './ledger-words.ts';
import { ledgerFrames } from './ledger.ts';
import { lockBoardFrames } from './lock-board.ts';
import { pathFrames, pathOf } from './plan-path.ts';
import { ticketFrames } from './plan-tickets.ts';
import type { DrawBoxes, Scene } from './scene.ts';
import type { Stage, StageBox } from './stage.ts';
import type { Instant } from './track.ts';

/** @param head the height of a box's heading. */
type Frames = (room: Box, head: number) => Map<string, Box>;

/** What a drawing leaves out is done as on a plain stage. */
interface StoryDrawing {
  /** When it is laid out in columns: at any width, or wherever plain columns would be wide enough. By default its wires must suit columns too. */
  columns?: 'always' | 'ifWide';
  frames: Frames;
  /** Without this, a stage in rows is drawn as plain boxes. */
  framesInRows?: Frames;
  draw?: (scene: Scene, drawBoxes: DrawBoxes) => void;
  /** Draws the messages, on top of everything. It is null if `draw` has drawn them. */
  drawTraffic?: ((scene: Scene) => void) | null;
  /** What a screen reader hears about a box, or undefined for its usual words. */
  facts?: (box: StageBox, now: Instant) => (string | undefined)[] | undefined;
}

/** A row returns undefined for a stage that doesn't have its drawing. The first drawing counts. */
const drawings: readonly ((stage: Stage) => StoryDrawing | undefined)[] = [
  (stage) =>
    stage.line && {
      columns: 'ifWide',
      frames: (room, head) => ticketFrames(stage, room, head, true),
      framesInRows: (room, head) => ticketFrames(stage, room, head, false),
      drawTraffic(scene) {
        drawFlights(scene);
        if (stage.clock) drawReceipts(scene, stage.line!.receipts);
        drawMessages(scene);
      },
    },
  ({ doorway, boxes }) =>
    doorway && {
      columns: 'ifWide',
      frames: (room) => doorwayFrames(boxes, doorway, room),
      draw: (scene, drawBoxes) => drawAroundDoorway(scene, doorway, drawBoxes),
      drawTraffic(scene) {
        drawPassingFlights(scene, doorway);
        drawMessages(scene);
      },
      facts: ({ id }, now) => (id === doorway.service ? undefined : doorwayFacts(doorway, id, now)),
    },
  ({ ledger }) =>
    ledger && {
      columns: 'always',
      frames: (room, head) => ledgerFrames(ledger, room, head),
      draw: (scene, drawBoxes) => drawLedger(scene, ledger, drawBoxes),
      drawTraffic: null,
      facts: ({ id }, now) => ledgerFacts(ledger, id, now),
    },
  ({ cascade }) =>
    cascade && {
      columns: 'always',
      frames: (room) => cascadeFrames(cascade, room),
      draw: (scene, drawBoxes) => drawCascade(scene, cascade, drawBoxes),
      facts: ({ id, kind }, now) => (kind === 'card' ? layerFacts(cascade, id, now) : undefined),
    },
  ({ lockBoard }) =>
    lockBoard && {
      frames: (room) => lockBoardFrames(lockBoard, room),
      draw: (scene) => drawLockBoard(scene, lockBoard),
      drawTraffic: null,
    },
  (stage) => closeUpOf(stage) && { frames: (room) => closeUpFrames(stage, room) },
  (stage) => {
    const path = pathOf(stage);
    return path && { columns: 'always', frames: (room) => pathFrames(path, room) };
  },
];

export function drawingOf(stage: Stage): StoryDrawing | undefined {
  return drawings.map((row) => row(stage)).find(Boolean);
}
