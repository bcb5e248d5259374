import { stepTime } from '../../text/duration.ts';
import type { StageStep } from './stage.ts';

/** @returns a line for each step: its number from 1, its time, and its sentence. */
export function transcriptOf(steps: readonly StageStep[]): string[] {
  const times = steps.map((step) => stepTime(step, steps.at(-1)!.atMs));
  const [numberWidth, timeWidth] = [String(steps.length).length, Math.max(...times.map(({ length }) => length))];
  return steps.map(({ text, isHarm }, index) => {
    const place = `${String(index + 1).padStart(numberWidth)}  ${times[index]!.padStart(timeWidth)}`;
    return `${place}  ${isHarm ? 'Harm: ' : ''}${text}`;
  });
}

/** The fields that `--json` prints. */
export function stepsAsJson(steps: readonly StageStep[]): Pick<StageStep, 'seq' | 'atMs' | 'text'>[] {
  return steps.map(({ seq, atMs, text }) => ({ seq, atMs, text }));
}
