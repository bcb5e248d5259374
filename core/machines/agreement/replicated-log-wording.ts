/** What the steps of a picture say about a replica of the log. Each function returns a sentence, and the same deed in a few words. */
import type { EffectOf } from '../catalogue.ts';

type Committed = Extract<EffectOf<'log'>, { type: 'committed' }>;

export function describeElection(who: string): { text: string; deed: string } {
  return { text: `${who} has a majority of the votes, and leads.`, deed: 'is elected' };
}

export function describeCommit(who: string, { index }: Partial<Committed>): { text: string; deed: string } {
  return { text: `${who} learns that entry ${index} of the log is committed.`, deed: 'commits an entry' };
}
