import { subjectsOf } from '../../parse/parse-line.ts';
import { tokenize } from '../../parse/tokens.ts';
import type { Rewrite, ScriptContext } from './scene.ts';

/** `the stock is 10`, and `till-1 and till-2 read the stock, write the stock minus 1`: @returns 8. */
export function countedIn(sentences: readonly string[]): number | undefined {
  const start = sentences.flatMap(
    (sentence) => /^(?:the )?[\w-]+ (?:is|=|starts? (?:at|with)) (\d+)$/i.exec(sentence)?.[1] ?? [],
  );
  const changes = sentences.flatMap((sentence) => {
    const [, sign = '', by] = /\bwrites? (?:the )?[\w-]+,? (\+|-|−|plus|minus) ?(\d+|one)$/i.exec(sentence) ?? [];
    if (by === undefined) return [];
    const { subjects } = subjectsOf(tokenize(sentence));
    return [(/\+|plus/i.test(sign) ? 1 : -1) * tokenize(by)[0]!.value * subjects.length];
  });
  return start.length === 1 && changes.length > 0 ? changes.reduce((sum, by) => sum + by, Number(start[0])) : undefined;
}

/** `expect the stock is 8 at the end`: nobody counts here, but that is so if no update is lost. */
export function rewriteUncounted(sentence: string, { counted }: ScriptContext): Rewrite | undefined {
  const [, number] =
    /^expect (?:that )?(?:the )?[\w-]+ (?:is|to be|=|ends (?:at|with)) (\d+)(?: (?:at|in) the end)?$/i.exec(sentence) ??
    [];
  return number !== undefined && Number(number) === counted
    ? { text: 'expect no lost update', tells: [`It is ${number} if no update is lost`] }
    : undefined;
}
