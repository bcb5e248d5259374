import { run, type TextRun } from '../../../core/language/index.ts';
import type { Counter } from '../../../core/language/parse/events.ts';
import { isHarm, remediesFor, withSentence } from '../../../core/language/judge/remedies.ts';
import type { Script } from '../../../core/language/parse/script.ts';
import { formatTime, tokenize } from '../../../core/language/parse/tokens.ts';

/** Another text, in which what was wrong is right. */
export interface Cure {
  label: string;
  text: string;
}

/**
 * Looks for a text that differs in one sentence, and tries each. Rests after every run.
 *
 * @returns nothing if all is well, or no such text is true.
 */
export function* cureFor(text: string, played: TextRun): Generator<void, Cure | undefined> {
  const isTrue = (cured: string) => run(cured).judged?.every(({ holds }) => holds);
  for (const cure of [...preventions(text, played), ...rivals(text, played), ...otherNumbers(text, played)]) {
    if (isTrue(cure.text)) return cure;
    yield;
  }
  return undefined;
}

/** With a sentence that prevents the harm. */
function preventions(text: string, { script, judged = [] }: TextRun): Cure[] {
  const harms = script.expects.filter(({ claim }, at) => isHarm(claim, judged[at]?.holds ?? false));
  if (harms.length === 0) return [];
  const lines = text.split('\n');
  // What was expected to go wrong is now expected not to.
  for (const { line, text: said, claim } of harms) {
    const { id, singular: one } = (claim as { counter: Counter }).counter;
    lines[line - 1] = lines[line - 1]!.replace(said, id === 'charge' ? 'expect 1 charge' : `expect no ${one}`);
  }
  const expected = lines.join('\n');
  const all = [
    inOrder(lines, script),
    ...remediesFor(script).map((sentence) => withSentence(expected, script, sentence)),
  ];
  return all.map((cured) => ({ label: 'What would prevent it?', text: cured }));
}

/** All take their locks in the same order, and before they read. */
function inOrder(lines: readonly string[], { declarations }: Script): string {
  const cured = [...lines];
  for (const { line } of declarations) {
    const text = cured[line - 1]!.replace(/(\breads? [^,]+), ((?:then )?takes? [^,]+)/i, '$2, $1');
    const paths = [...text.matchAll(/(?<=\btakes? )\/[^\s,]+/gi)].map(([path]) => path).sort();
    cured[line - 1] = text.replace(/(?<=\btakes? )\/[^\s,]+/gi, () => paths.shift()!);
  }
  return cured.join('\n');
}

/** Who expects two holders may think of one who only believes it. */
function rivals(text: string, { script, judged = [] }: TextRun): Cure[] {
  return script.expects.flatMap(({ line, text: said, claim }, at) => {
    const rival = 'counter' in claim && judged[at]?.isClose ? claim.counter.singular : '';
    if (rival !== 'holder' && rival !== 'leader') return [];
    const lines = text.split('\n');
    lines[line - 1] = lines[line - 1]!.replace(said, `expect a false ${rival}`);
    return [{ label: `Expect a false ${rival}`, text: lines.join('\n') }];
  });
}

/** For a breaker: with how it is set changed a little, and then more. */
function otherNumbers(text: string, { script, judged = [] }: TextRun): Cure[] {
  const breaker = script.declarations.find(({ actions }) =>
    actions.some(({ does }) => does === 'open' || does === 'openAt'),
  );
  const action = breaker?.actions.find((action) => action.does === 'open' || action.does === 'openAt');
  if (!breaker || !action || judged.every(({ holds }) => holds)) return [];
  const lines = text.split('\n');
  const before = lines[breaker.line - 1]!;
  const tokens = tokenize(before);
  const withOther = (kind: string, value: number, other: number, put: string, says: string): Cure[] => {
    const token = tokens.findLast((token) => token.kind === kind && token.value === value);
    if (!token || other < 1) return [];
    const line = before.slice(0, token.from) + put + before.slice(token.to);
    return [{ label: `It’s true if the breaker opens ${says}`, text: lines.with(breaker.line - 1, line).join('\n') }];
  };
  const seconds = (factor: number) => 1000 * Math.max(1, Math.round((action.forMs * factor) / 1000));
  const times = [1 / 2, 2, 1 / 3, 3, 1 / 6, 6].map(seconds).filter((ms) => ms !== action.forMs);
  const counts = action.does === 'open' ? [2, 4, 10, 40].map((factor) => factor * action.failures) : [];
  return [
    ...[...new Set(times)].flatMap((ms) =>
      withOther('time', action.forMs, ms, formatTime(ms), `for ${formatTime(ms)}`),
    ),
    ...counts.flatMap((n) =>
      withOther('number', 'failures' in action ? action.failures : 0, n, String(n), `after ${n} failures`),
    ),
  ];
}
