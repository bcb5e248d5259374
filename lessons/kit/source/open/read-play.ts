import { type Decision, longestPlayMs, parseDecision } from '../../../../core/simulator/scenario/decision.ts';
import { type BeatControl, canMake } from './controls.ts';

/** @throws {RangeError} with a sentence for the reader, if the controls couldn't have made this play. */
export function readPlay(atMs: number, actions: readonly string[], controls: readonly BeatControl[]): Decision[] {
  if (atMs > longestPlayMs) throw new RangeError(`A play lasts at most ${longestPlayMs / 60_000} minutes.`);
  return actions.map((text) => {
    const decision = tryToParse(text);
    if (decision && controls.some((control) => canMake(control, decision))) return decision;
    throw new RangeError(`“${text.slice(0, 30)}” isn’t an action of this figure.`);
  });
}

function tryToParse(text: string): Decision | undefined {
  try {
    return parseDecision(text);
  } catch {
    return undefined;
  }
}
