import type { Timeline } from '../timeline/timeline.ts';
import { excerptOf } from '../sequence/excerpt.ts';
import { sequenceDrawings } from '../sequence/sequence-drawing.ts';
import { rowsShowing, type Sequence } from '../sequence/sequence.ts';
import type { StagePosition } from '../stage/paint/playback.ts';
import type { Stage } from '../stage/stage.ts';
import { askedPosition, keyStep, steppedView } from './stops.ts';
import type { AskedTime, ViewSteps } from './view.ts';

interface MessagesInput {
  figure: Timeline;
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
  const draw = sequenceDrawings(excerpt);
  return steppedView(input, asked, {
    steps,
    usual,
    endMs: all.at(-2)?.atMs,
    draw: ({ step }, size) => draw(size, step === usual ? undefined : marks[step]),
  });
}

export function excerptAround({ stage, sequence }: MessagesInput, asked: StagePosition | undefined): Sequence {
  return excerptOf(sequence, stage.steps[asked?.step ?? keyStep(stage) ?? 0]!.seq);
}
