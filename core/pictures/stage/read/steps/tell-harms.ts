import type { Harm } from '../../../../analysis/check/harm.ts';
import { counted } from '../../../../text/count.ts';
import type { StageCast } from './cast.ts';

/** @returns a sentence for the first harm of each kind, with how often the same happens. */
export function tellHarms({ run }: StageCast, harms: readonly Harm[]): string[] {
  return [...new Set(harms.map(({ kind }) => kind))].map((kind) => {
    const { text } = harms.find((harm) => harm.kind === kind)!;
    const { length } = harms.filter((harm) => harm.text === text);
    return run.capitalize(
      length > 1 ? `${text} That happens ${length === 2 ? 'twice' : counted(length, 'times')}.` : text,
    );
  });
}
