import { newNamesIn, withNewNames } from '../../lessons/kit/element/new-names.ts';
import type { EmbeddedFigure } from './figure.ts';

/**
 * Renames participants throughout a figure and its text. The export of `embed/names.js`.
 *
 * @param names `ana=scheduler-a, bo=scheduler-b`
 * @throws {RangeError} for an unknown participant.
 */
export function renamed(names: string, shown: EmbeddedFigure): EmbeddedFigure {
  const newNames = newNamesIn(names, shown.figure);
  const rename = <T>(value: T): T => withNewNames(newNames, value);
  const { figure, stops, title, turn } = shown;
  return {
    ...shown,
    ...rename({ figure: { ...figure, keepsNames: true }, stops, title }),
    ...(turn && { turn: { ...rename(turn), attempt: async (value) => rename(await turn.attempt(value)) } }),
  };
}
