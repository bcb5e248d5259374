import { stepsOf } from '../../core/analysis/facts/steps.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { blank, ground, inTurn, type LookChange } from '../../core/pictures/timeline/spans.ts';
import { currency, failedIsUnseen, reader, readingIn } from './checks.ts';

/** Bo's read, and the balance that it returns. */
export const reading: LaneOf = ({ trace }) => {
  const seen = readingIn(trace);
  const asked = stepsOf(trace, reader).find(({ to }) => to === 'asking');
  const changes: LookChange[] = [{ atMs: 0, ...blank }];
  if (asked) changes.push({ atMs: asked.atMs, look: 'thin', tone: 'calls', says: 'reads' });
  if (seen) {
    const tone = failedIsUnseen(trace).verdict === 'broken' ? 'harm' : 'holds';
    const balance = `${currency}${seen.balance}`;
    changes.push({ atMs: seen.step.atMs, ...ground(tone, `sees ${balance}`, balance) });
  }
  return { id: 'bo', name: 'Bo', spans: inTurn(changes) };
};
