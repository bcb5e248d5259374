import type { Figure } from '../frame/figure/figure.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../frame/figure/in-page.ts';
import { pinned } from '../frame/figure/shape.ts';
import { drawSequence, sequenceRules } from '../frame/sequence/draw-sequence.ts';
import { excerptOf } from '../frame/sequence/excerpt.ts';
import { describeSequence, rowsShowing, type Sequence } from '../frame/sequence/sequence.ts';
import type { StagePosition } from '../frame/stage/playback.ts';
import type { Stage } from '../frame/stage/stage.ts';
import { withFootnote } from '../frame/views/footnote.ts';
import { rules } from '../frame/views/rules.ts';
import { askedPosition, keyStep, steppedView } from '../frame/views/stops.ts';
import type { AskedTime, ViewSteps } from '../frame/views/view.ts';

interface MessagesInput {
  figure: Figure;
  stage: Stage;
  sequence: Sequence;
}

/** Every stop has the whole diagram. All but the last mark their rows, and a step without any is passed over. */
export function showMessages(input: MessagesInput, at?: AskedTime): ViewSteps {
  const asked = askedPosition(input, at);
  const excerpt = excerptAround(input, asked);
  const all = input.stage.steps;
  const usual = all.length - 1;
  const marks = all.map(({ seq }, step) => rowsShowing(excerpt, (all[step - 1]?.seq ?? -1) + 1, seq));
  // The first step comes before any message, and leads the reader to the top.
  if (excerpt.rows.length > 0) marks[0] ??= [0, 0];
  const steps = [...all.keys()].filter((step) => marks[step] || [0, asked?.step, usual].includes(step));
  return steppedView(input, asked, {
    steps,
    usual,
    endMs: all.at(-2)?.atMs,
    draw: ({ step }, size) => sequenceDrawing(excerpt, size, step === usual ? undefined : marks[step]),
  });
}

export function excerptAround({ stage, sequence }: MessagesInput, asked: StagePosition | undefined): Sequence {
  return excerptOf(sequence, stage.steps[asked?.step ?? keyStep(stage) ?? 0]!.seq);
}

/** @param marked the first and the last row to highlight. */
export function sequenceDrawing(
  sequence: Sequence,
  size: DrawingSize,
  marked?: readonly [number, number],
): PageDrawing {
  const { width } = pageRooms[size];
  const { height, highlight, shapes } = drawSequence(sequence, width, marked);
  const drawing: PageDrawing = {
    view: { x: 0, y: 0, width, height },
    shapes: pinned(shapes),
    highlight,
    rules: [...rules, ...sequenceRules],
    description: describeSequence(sequence),
  };
  return sequence.omitted === undefined ? drawing : withFootnote(drawing, sequence.omitted);
}
