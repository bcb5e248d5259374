/** Explains the marks of a stage that have no words of their own, for a reader who has seen no lesson. */
import type { Box, Shape } from '../../shapes/shape.ts';
import { type Canvas, line, type Mention, rect } from '../../shapes/canvas.ts';
import type { Stage } from '../stage.ts';

interface Key {
  text: string;
  /** The look of its sample, which is also how it is recognised in a picture. */
  look: string;
  draw: (canvas: Canvas, look: string, box: Box) => void;
  isPossibleIn: (stage: Stage) => boolean;
  /** Whether it is listed even at steps that have no shape of its look. */
  isLasting?: boolean;
}

function drawDot(canvas: Canvas, look: string, { x, y, width, height }: Box): void {
  rect(canvas, look, { x: x + width - height - 1, y, width: height, height }, height / 2);
}

function drawWire(canvas: Canvas, look: string, { x, y, width, height }: Box): void {
  line(canvas, look, [x, y + height / 2], [x + width, y + height / 2]);
}

const hasCrowd = ({ boxes }: Stage): boolean => boxes.some(({ kind }) => kind === 'crowd');

const keys: readonly Key[] = [
  {
    text: 'time until ZooKeeper expires a session',
    look: 'line holds medium',
    draw: drawDot,
    isPossibleIn: ({ boxes }) =>
      boxes.some((box) => box.kind === 'zookeeper' && box.sessions.some(({ from, to }) => from.seq !== to?.seq)),
    isLasting: true,
  },
  {
    text: 'not connected',
    look: 'wire dotted',
    draw: drawWire,
    isPossibleIn: ({ wires }) =>
      wires.every(({ attempts }) => !attempts) && wires.some(({ state }) => state.some(([, , own]) => own === 'down')),
  },
  {
    text: 'a try that is over',
    look: 'wire dotted',
    draw: drawWire,
    isPossibleIn: ({ wires }) => wires.some(({ attempts }) => attempts),
  },
  {
    text: 'the network is cut',
    look: 'line thick round doubtful',
    draw: (canvas, look, { x, y, width, height }) => {
      for (const left of [x + width - 14, x + width - 7]) line(canvas, look, [left + 5, y + 1], [left, y + height - 1]);
    },
    isPossibleIn: ({ wires }) => wires.some(({ state }) => state.some(([, , own]) => own === 'cut')),
  },
  { text: 'one that is calling', look: 'ground calls', draw: drawDot, isPossibleIn: hasCrowd },
  { text: 'one that waits', look: 'fill waits', draw: drawDot, isPossibleIn: hasCrowd },
];

/** @param shapes a picture of the stage. Without it, all that any of its pictures could need. */
export function stageMentions(stage: Stage, shapes?: readonly Shape[]): Mention[] {
  return keys
    .filter(({ isPossibleIn }) => isPossibleIn(stage))
    .filter(({ look, isLasting }) => !shapes || isLasting || shapes.some((shape) => shape.look === look))
    .map(({ text, look, draw }) => ({
      look: text,
      text,
      atMs: 0,
      isLabelled: false,
      draw: (canvas, box) => draw(canvas, look, box),
    }));
}
