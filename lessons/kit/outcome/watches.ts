/** Whether a program that follows a setting has its latest value. */

import { formatDuration } from '../../../core/text/duration.ts';
import { at, timeOf, topic, type OutcomeReader } from './note.ts';

export const latestPrice: OutcomeReader = (trace, { goal, inTime }) => {
  const note = topic('price', 'Ana learns the new price');
  if (goal.verdict === 'broken') {
    const atMs = timeOf(trace, goal) ?? 0;
    return [note('harm', 'never', `The price changes ${at(atMs)}, and Ana never hears of it.`, atMs)];
  }
  const atMs = timeOf(trace, inTime);
  if (atMs === undefined) return [note('open', 'the run doesn’t show it', 'The run doesn’t show Ana a new price.')];
  if (inTime.verdict === 'holds') return [note('well', `yes, ${at(atMs)}`, 'Ana has the new price.', atMs)];
  const late = `${formatDuration(inTime.measured ?? 0)} late`;
  return [note('open', `yes, ${late}`, `Ana learns the new price ${late}.`, atMs)];
};
