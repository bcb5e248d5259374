import type { Figure } from '../../../core/frame/figure/figure.ts';
import { play, vainFaults, type Played, type Simulate } from '../../../core/language/index.ts';
import type { Diagnostic } from '../../../core/language/parse/script.ts';
import type { Verdict } from '../../../core/language/judge/verdict.ts';
import { cureFor, type Cure } from './cure.ts';
import { answerOf } from './first-answer.ts';

/** Everything the page shows for a text. Plain data, since a worker computes it. */
export interface TextAnswer {
  text: string;
  title?: string;
  mistakes: readonly Diagnostic[];
  /** The text with all corrections, if it runs that way. */
  meant?: string;
  /** Also there if all that isn’t understood is something expected. */
  figure?: Figure;
  verdict?: Verdict;
  /** One for each `expect` line. */
  judged: readonly { line: number; holds: boolean; says: string }[];
  /** Lines of faults that change nothing. */
  vain: readonly number[];
  /** What would prevent the harm that the text tells of, or make it true. */
  cure?: Cure;
}

/** @returns the answer, and what takes more runs to find out and is sent later: it rests after every few of them. */
export function answerText(
  text: string,
  simulate: Simulate,
): { answer: TextAnswer; more: Generator<Partial<TextAnswer>> } {
  const read = play(text, simulate);
  const { mistakes } = read;
  const played = mistakes.length > 0 ? withoutClaims(text, mistakes, simulate) : read;
  const meant = mistakes.length > 0 ? meantBy(text, mistakes, simulate) : undefined;
  const answer = { ...answerOf(text, played), mistakes, ...(meant !== undefined && { meant }) };
  return { answer, more: moreOf(text, played, simulate, mistakes.length > 0) };
}

function* moreOf(
  text: string,
  played: Played,
  simulate: Simulate,
  isMistaken: boolean,
): Generator<Partial<TextAnswer>> {
  if (isMistaken) return;
  const vain = played.told.strikes.length > 0 ? vainFaults(text, simulate, played) : [];
  yield vain.length > 0 ? { vain } : {};
  const looking = cureFor(text, played, simulate);
  let next = looking.next();
  for (; !next.done; next = looking.next()) yield {};
  if (next.value) yield { cure: next.value };
}

/** Runs what is left of a text without what it expects in words that aren’t understood, if that is all that’s wrong. */
function withoutClaims(text: string, mistakes: readonly Diagnostic[], simulate: Simulate): Played {
  const lines = text.split('\n');
  const isClaim = ({ line, isAll }: Diagnostic) => !isAll && /^\W*expect/i.test(lines[line - 1] ?? '');
  for (const { line } of mistakes.filter(isClaim)) lines[line - 1] = '';
  return play(lines.join('\n'), simulate);
}

/** Conflicts between sentences show only once each sentence is right by itself: hence a second look. */
function meantBy(text: string, mistakes: readonly Diagnostic[], simulate: Simulate, looks = 2): string | undefined {
  if (looks === 0 || mistakes.some(({ instead }) => instead === undefined)) return undefined;
  const whole = mistakes.find(({ isAll }) => isAll)?.instead;
  const lines = text.split('\n');
  for (const { line, instead } of mistakes) lines[line - 1] = instead!;
  const mended = whole ?? lines.join('\n');
  const again = play(mended, simulate);
  return again.figure ? mended : meantBy(mended, again.mistakes, simulate, looks - 1);
}
