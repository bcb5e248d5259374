/** Where the cursor goes when the stage is replaced by that of a changed run. */
import { positionAt, type StagePosition } from '../../core/pictures/stage/paint/playback.ts';
import type { Stage, StageStep } from '../../core/pictures/stage/stage.ts';

/** After a fault, the cursor stays at its time: on the same step, or on the one that loses the message that it showed. */
export function placeAfterFault(before: Stage, position: StagePosition, after: Stage): StagePosition {
  const old = before.steps[position.step]!;
  const atMs = position.atMs ?? old.atMs;
  if (position.atMs !== undefined) return positionAt(after, atMs);
  if (position.step === 0) return { step: 0 };
  const names = new Set(old.messages.flatMap(({ name, isLost }) => (isLost ? [] : (name ?? []))));
  const tests: ((step: StageStep) => boolean)[] = [
    (step) => step.atMs <= atMs && step.messages.some(({ name = '', isLost }) => isLost && names.has(name)),
    (step) => step.atMs === atMs && step.text === old.text,
    (step) => step.atMs === atMs && step.seq === old.seq,
  ];
  const step = tests.map((test) => after.steps.findIndex(test)).find((index) => index >= 0);
  return step === undefined ? positionAt(after, atMs) : { step };
}

/** After an edit, it follows its event, which may have moved: the nearest step with the same sentence, whatever its durations. */
export function placeAfterEdit(before: Stage, position: StagePosition, after: Stage): StagePosition {
  if (position.atMs !== undefined || position.step === 0) return placeAfterFault(before, position, after);
  if (position.step === before.steps.length - 1) return { step: after.steps.length - 1 };
  const old = before.steps[position.step]!;
  // Taking back a drop brings its message back.
  const lost = old.messages.find(({ isLost }) => isLost)?.name;
  const restored = after.steps.findIndex(({ messages }) =>
    messages.some(({ name }) => lost !== undefined && name === lost),
  );
  if (restored >= 0) return { step: restored };
  const wording = ({ text }: StageStep) => text.replaceAll(/[\d.]+\s(?:ms|s|min)\b/g, '');
  const distance = ({ atMs }: StageStep) => Math.abs(atMs - old.atMs);
  const [nearest] = after.steps
    .filter((step) => wording(step) === wording(old))
    .sort((a, b) => distance(a) - distance(b));
  return nearest ? { step: after.steps.indexOf(nearest) } : placeAfterFault(before, position, after);
}
