import { harmAt } from '../../core/analysis/check/harm.ts';
import { isComplete, stepsOf, stepsInto } from '../../core/analysis/facts/steps.ts';
import { didNotHappen, type Check, type Finding } from '../../core/analysis/check/verdict.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { OrderInput } from '../../core/machines/stock/order.ts';
import type { StockInput } from '../../core/machines/stock/stock.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, times, topic, recordOf } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { doneIf, luck } from '../kit/outcome/work.ts';

/** How many copies of the book there are. */
export const delivered = 1;

/** The orders that were paid, and the stock's last change with the count after it. */
function booksIn(trace: Trace) {
  const sales = stepsInto(trace, 'order', 'paid');
  const change = stepsOf(trace, 'stock').findLast(({ effects }) => effects[0]?.type === 'has');
  return { sales, change, count: Number(change?.effects[0]!['count'] ?? delivered) };
}

/** In the end, the books that are sold and those in stock add up to what was delivered. Measures how many are sold. */
export const booksAddUp: Check = (trace) => {
  const { sales, change, count } = booksIn(trace);
  const found = { measured: sales.length, unit: 'books' };
  const broken = (why: string, seq: number): Finding => ({ verdict: 'broken', why, records: [seq], ...found });
  const extra = sales[delivered];
  if (extra) return broken('somebody pays for a book that isn’t there', extra.seq);
  if (!isComplete(trace)) return { verdict: 'unknown', ...found };
  if (sales.length + count === delivered) return { verdict: 'holds', ...found };
  const { seq } = change ?? sales[0]!;
  if (sales.length + count > delivered) return broken('the stock counts a book that isn’t there', seq);
  const [refusal] = stepsInto(trace, 'order', 'refused');
  return broken('the book is on the shelf, and can’t be sold', refusal?.seq ?? seq);
};

/** More books are paid for than there are. Measures how many. */
export const oversold: Check = (trace) => {
  const found = booksAddUp(trace);
  return found.measured! > delivered ? { ...found, verdict: 'holds' } : didNotHappen(trace, 'no book is sold twice');
};

/** A book is neither sold nor in stock. */
export const bookLost: Check = (trace) => {
  const { sales, count } = booksIn(trace);
  const isLost = isComplete(trace) && sales.length + count < delivered;
  return isLost ? { ...booksAddUp(trace), verdict: 'holds' } : didNotHappen(trace, 'no book is lost');
};

export const lastBook: OutcomeReader = (trace, { goal }) => {
  const note = topic('sold', 'The book is sold');
  const { verdict, measured: sold = 0, why = '' } = goal;
  const answer = sold === 0 ? 'to nobody' : times(sold);
  if (verdict === 'unknown') return [note('open', `${answer} so far`)];
  if (verdict === 'holds')
    return [note('well', answer, sold === 0 ? 'The book is in stock.' : 'The book is sold once.')];
  const harm = harmAt(recordOf(trace, goal)!, 'broken-rule', `${why}.`, { culprit: 'stock' });
  return [note.harm([harm], answer, sold > 1 ? ['Two people pay for one book', `${at(harm.atMs)}.`] : undefined)];
};

/** Bo and Cleo both want the book, so one of them should get it. */
export const bookIsSold: Check = doneIf((trace) => booksIn(trace).sales.length > 0, 'nobody gets to buy the book');

/** Whether an order stopped waiting for the stock's answer in this state. */
function timesOutIn(trace: Trace, state: 'taking' | 'undoing'): boolean {
  return stepsOf(trace, 'order').some(({ from, event }) => from === state && event.type.startsWith('xstate.after'));
}

/** The count is right, though the shop had to guess what became of a message. */
export function luckyGuess(actorsIn: (trace: Trace) => Actors): OutcomeReader {
  return luck((trace) => {
    const actors = actorsIn(trace);
    const { checks } = actors['stock']!.input as StockInput;
    const { retries } = actors['ana/order']!.input as OrderInput;
    const survivesLostTake = checks === 'order';
    const survivesLostUndo = retries && (checks === 'order' || checks === 'repeats');
    const isLucky =
      (timesOutIn(trace, 'taking') && !survivesLostTake) || (timesOutIn(trace, 'undoing') && !survivesLostUndo);
    return isLucky ? 'an order times out, but the count happens to come out right' : undefined;
  });
}
