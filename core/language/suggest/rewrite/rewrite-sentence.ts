import { capitalize } from '../../../text/sentence.ts';
import { rewriteExpectation } from './expectations.ts';
import { rewriteFinalCount } from './counts.ts';
import { rewriteActions } from './actions.ts';
import { rewriteFault } from './faults.ts';
import type { Rewrite, ScriptContext } from './context.ts';
import { splitOffHost, rewriteService, rewriteSetting } from './settings.ts';

/**
 * Translates a common way of saying something into the language. Every rule keeps the meaning; guessing is left to typos.ts.
 *
 * @returns undefined if no rule applies. The result may still have errors.
 */
export function rewriteSentence(sentence: string, context: ScriptContext): Rewrite | undefined {
  const split = splitOffHost(sentence);
  if (split) {
    const { text, reasons } = rewriteSentence(split.rest, context) ?? { text: split.rest, reasons: [] };
    return { text: `${text}. ${split.on}`, reasons };
  }
  const plain = rewriteStartTime(joinNumberedNames(sentence, context));
  const { text, reasons } = wordsToNumbers(plain);
  const rewrite =
    rewriteFinalCount(text, context) ??
    rewriteExpectation(text, context) ??
    rewriteSetting(text, context) ??
    rewriteService(text, context) ??
    rewriteFault(text, context) ??
    rewriteActions(text, context);
  if (rewrite) return { ...rewrite, reasons: [...reasons, ...rewrite.reasons] };
  return plain === sentence ? undefined : { text, reasons };
}

/** `t=5s: kill bo`, `@5s kill bo` and `5: kill bo` are `5 s: kill bo`. */
function rewriteStartTime(sentence: string): string {
  const start =
    /^(?:(?:at )?(?:t ?[=+]|[@+]) ?(\d+(?:[.,]\d+)?) ?(ms|s|secs?|seconds?|min)?\b:?|(?:at )?(\d+):(?!\d)) ?/i;
  const [all, marked, unit = 's', plain] = start.exec(sentence) ?? [];
  return all === undefined ? sentence : `${marked ?? plain} ${unit}: ${sentence.slice(all.length)}`;
}

/** `client 3` → `client-3`, if a participant has that name. */
function joinNumberedNames(sentence: string, { names }: ScriptContext): string {
  return sentence.replace(/\b([a-z][\w-]*?) #?(\d+)\b/gi, (all, stem: string, number: string) => {
    const name = `${stem.toLowerCase()}-${number}`;
    return names.includes(name) ? name : all;
  });
}

const durations: Readonly<Record<string, string>> = {
  'half a second': '500 ms',
  'a second': '1 s',
  'half a minute': '30 s',
  'a minute': '1 min',
  'a minute and a half': '90 s',
  'half an hour': '30 min',
  'an hour': '1 h',
};

/** `for half a minute` → `for 30 s` */
export function wordsToNumbers(sentence: string): Rewrite {
  const reasons: string[] = [];
  const words = /\b(for|after|within|lasts?|takes?|of|in) ((?:half )?an? (?:second|minute|hour)(?: and a half)?)\b/gi;
  const text = sentence.replace(words, (all, before: string, length: string) => {
    const number = durations[length.toLowerCase()];
    if (number === undefined) return all;
    reasons.push(`${capitalize(length)} is ${number}`);
    return `${before} ${number}`;
  });
  // `half of the calls`
  const share = text.replace(
    /\b(?:half|every (?:second|other)) (?:of )?(?:the |all )?(calls?|requests?)\b/i,
    '50 % of calls',
  );
  return { text: share, reasons: share === text ? reasons : [...reasons, 'Half is 50 %'] };
}
