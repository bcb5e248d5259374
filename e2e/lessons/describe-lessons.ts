import { editions } from '../../lessons/kit/fixtures/editions.ts';
import { primers } from '../../lessons/primers.ts';
import { describeEdition } from './describe-edition.ts';
import { describePrimer } from './describe-primer.ts';

/** Vitest gives each file to one worker, so two files divide the lessons, sets and primers by their ids. */
export function describeLessons(isWanted: (id: string) => boolean): void {
  editions.filter(({ model }) => isWanted(model.id)).forEach(describeEdition);
  primers.filter(({ id }) => isWanted(id)).forEach(describePrimer);
}
