/** What became of the same job under the locks of several services. */

import { isComplete } from '../../../core/check/steps.ts';
import { isStuck, isWrittenLate } from '../../which-lock/checks.ts';
import { boGotMs, historiesOf, type History } from '../../which-lock/history.ts';
import { at, inWords, topic, who, type OutcomeReader } from './note.ts';

/** One fact for each lock. */
export const eachLock: OutcomeReader = (trace) => {
  const histories = historiesOf(trace);
  const namesOf = (isSo: (history: History) => boolean) =>
    inWords(histories.filter(isSo).map(({ service }) => service));
  const isRefused = ({ writes }: History) => writes.some(({ fate }) => fate === 'refused');
  return histories.map((history) => {
    const note = topic(history.id, history.service);
    const { who: writer = '', atMs = 0 } = history.writes.find(({ fate }) => fate !== 'taken') ?? {};
    if (isWrittenLate(history))
      return note(
        'harm',
        `a late write, ${at(atMs)}`,
        `${who(writer)} writes late, with ${namesOf(isWrittenLate)}.`,
        atMs,
      );
    if (!isComplete(trace)) return note('open', 'no late write so far');
    if (isStuck(history)) return note('open', 'Bo waits for good', `Bo never gets the lock, with ${namesOf(isStuck)}.`);
    if (isRefused(history))
      return note(
        'well',
        `a write is refused, ${at(atMs)}`,
        `${who(writer)} is refused with ${namesOf(isRefused)}.`,
        atMs,
      );
    const gotMs = boGotMs(history);
    return gotMs === Infinity ? note('well', 'Bo isn’t let in') : note('well', `Bo’s ${at(gotMs)}`, undefined, gotMs);
  });
};
