/** What the steps of a picture say about a scheduled job. In the lessons, the job bills one customer for each item. */
import type { EffectOf } from '../catalogue.ts';

type Did = Extract<EffectOf<'scheduledJob'>, { type: 'did' }>;

/** @returns a sentence about an item that the job has done, and the same deed in a few words. */
export function describeItem(who: string, { item, key }: Partial<Did>): { text: string; deed: string } {
  const withKey = key === undefined ? '' : `, with the key ${key}`;
  return { text: `${who} bills customer ${item}${withKey}.`, deed: 'bills a customer' };
}
