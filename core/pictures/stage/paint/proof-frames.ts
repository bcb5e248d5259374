/** Finished runs at rest, one above the other, each under its title and result. */
import type { DrawingSize, PageDrawing } from '../../shapes/in-page.ts';
import { type Box, fillLines, pinned, textWidth, wrapLines } from '../../shapes/shape.ts';
import { type Canvas, line, placeText } from '../../shapes/canvas.ts';
import { areaOf } from './areas.ts';
import { describeStage } from './describe.ts';
import { pictureOf } from './picture.ts';
import { planStage } from './plan.ts';
import { momentOf, type StagePosition } from './playback.ts';
import { clamp, type StagePlan } from './scene.ts';
import { fittedLabel, lessonRooms, type LessonStage, minWideColumn } from './lesson-stage.ts';
import { rules } from './rules.ts';

export interface ProofFrame extends LessonStage {
  position: StagePosition;
  title: string;
  result: string;
  /** The colour of the result. */
  mark: string;
  /** At most one under each box. */
  captions: { box: string; mark: string; text: string }[];
}

const fontSizes = {
  wide: { title: 18, result: 16, caption: 14 },
  narrow: { title: 16, result: 14, caption: 12 },
};
const gap = 14;

export function proofFramesDrawing(frames: readonly ProofFrame[], size: DrawingSize): PageDrawing {
  const panels: NonNullable<PageDrawing['panels']> = [];
  const canvas: Canvas = { shapes: [] };
  let bottom = 0;
  for (const frame of frames) {
    const { stage, painter, position } = frame;
    const y = drawHeading(canvas, frame, bottom && bottom + gap, size) + gap;
    const plan = planStage(stage, lessonRooms[size], { code: false, painter });
    const picture = pictureOf(stage, plan, position);
    bottom = y + Math.max(plan.height, drawCaptions(picture, frame, plan, fontSizes[size].caption));
    panels.push({ y, shapes: pinned(picture.shapes, fittedLabel) });
  }
  return {
    view: { x: 0, y: 0, width: lessonRooms[size].width, height: bottom },
    shapes: pinned(canvas.shapes),
    panels,
    rules,
    description: frames.flatMap(describe).join(' '),
    minWideColumn,
  };
}

function describe({ title, result, stage, position, painter }: ProofFrame): string[] {
  return [`${title}: ${result.replace(/\.?$/, '.')}`, ...describeStage(stage, momentOf(stage, position).now, painter)];
}

/** The result stands beside the title if it fits, and otherwise under it. @returns the heading's lower edge. */
function drawHeading(canvas: Canvas, { title, result, mark }: ProofFrame, top: number, size: DrawingSize): number {
  const { width } = lessonRooms[size];
  const font = fontSizes[size];
  const left = textWidth(title, font.title, true) + gap;
  const isBeside = left + textWidth(result, font.result, true) <= width;
  let y = top + font.title;
  placeText(canvas, 'ink strong', title, font.title, [0, y, 'start']);
  for (const text of fillLines(result, width, font.result, true)) {
    if (!isBeside) y += font.result * 1.35;
    placeText(canvas, `strong ${mark}`, text, font.result, [isBeside ? left : 0, y, 'start']);
  }
  line(canvas, `line ${mark}`, [0, y + 9], [width, y + 9]);
  return y + 9;
}

/** Captions stand in one row under the lowest box, and each may reach halfway to the next. @returns their lower edge. */
function drawCaptions(canvas: Canvas, { stage, captions }: ProofFrame, plan: StagePlan, fontSize: number): number {
  const floor = Math.max(
    ...stage.boxes.flatMap(({ id }) => plan.frames.get(id) ?? []).map(({ y, height }) => y + height),
  );
  const middleOf = ({ x, width }: Box): number => x + width / 2;
  const placed = captions
    .flatMap((caption) => {
      const area = areaOf({ at: caption.box }, stage, plan);
      return area ? { ...caption, x: middleOf(area) } : [];
    })
    .sort((a, b) => a.x - b.x);
  let bottom = floor;
  for (const [index, { text, mark, x }] of placed.entries()) {
    const left = Math.max(0, ((placed[index - 1]?.x ?? -Infinity) + x + gap) / 2);
    const right = Math.min(plan.width, ((placed[index + 1]?.x ?? Infinity) + x - gap) / 2);
    const lines = wrapLines(text, right - left, fontSize);
    const half = Math.max(...lines.map((words) => textWidth(words, fontSize, true))) / 2;
    for (const [row, words] of lines.entries()) {
      const y = floor + 3 + (row + 1) * (fontSize + 1);
      placeText(canvas, `strong ${mark}`, words, fontSize, [clamp(x, left + half, right - half), y, 'middle']);
      bottom = Math.max(bottom, y + 4);
    }
  }
  return bottom;
}
