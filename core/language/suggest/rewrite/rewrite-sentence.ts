import { capitalize } from '../../../text/sentence.ts';
import { claimInOurWords } from './expectations.ts';
import { rewriteUncounted } from './counts.ts';
import { actionsInOurWords } from './actions.ts';
import { faultInOurWords } from './faults.ts';
import type { Rewrite, ScriptContext } from './context.ts';
import { placeApart, serviceInOurWords, settingInOurWords } from './settings.ts';

/**
 * Says in the words of the language what others say in theirs. Every rule keeps the meaning; nothing is guessed.
 *
 * @returns undefined for a sentence that no rule knows. It may still need a correction.
 */
export function inOurWords(sentence: string, scene: ScriptContext): Rewrite | undefined {
  const apart = placeApart(sentence);
  if (apart) {
    const { text, tells } = inOurWords(apart.rest, scene) ?? { text: apart.rest, tells: [] };
    return { text: `${text}. ${apart.on}`, tells };
  }
  const plain = startInOurWords(numbered(sentence, scene));
  const { text, tells } = inNumbers(plain);
  const said =
    rewriteUncounted(text, scene) ??
    claimInOurWords(text, scene) ??
    settingInOurWords(text, scene) ??
    serviceInOurWords(text, scene) ??
    faultInOurWords(text, scene) ??
    actionsInOurWords(text, scene);
  if (said) return { ...said, tells: [...tells, ...said.tells] };
  return plain === sentence ? undefined : { text, tells };
}

/** `t=5s: kill bo`, `@5s kill bo` and `5: kill bo` are `5 s: kill bo`. */
function startInOurWords(sentence: string): string {
  const start =
    /^(?:(?:at )?(?:t ?[=+]|[@+]) ?(\d+(?:[.,]\d+)?) ?(ms|s|secs?|seconds?|min)?\b:?|(?:at )?(\d+):(?!\d)) ?/i;
  const [all, marked, unit = 's', plain] = start.exec(sentence) ?? [];
  return all === undefined ? sentence : `${marked ?? plain} ${unit}: ${sentence.slice(all.length)}`;
}

/** `client 3` → `client-3`, if somebody is called that. */
function numbered(sentence: string, { names }: ScriptContext): string {
  return sentence.replace(/\b([a-z][\w-]*?) #?(\d+)\b/gi, (all, stem: string, number: string) => {
    const name = `${stem.toLowerCase()}-${number}`;
    return names.includes(name) ? name : all;
  });
}

const lengths: Readonly<Record<string, string>> = {
  'half a second': '500 ms',
  'a second': '1 s',
  'half a minute': '30 s',
  'a minute': '1 min',
  'a minute and a half': '90 s',
  'half an hour': '30 min',
  'an hour': '1 h',
};

/** `for half a minute`: a length of time in words. */
export function inNumbers(sentence: string): Rewrite {
  const tells: string[] = [];
  const words = /\b(for|after|within|lasts?|takes?|of|in) ((?:half )?an? (?:second|minute|hour)(?: and a half)?)\b/gi;
  const text = sentence.replace(words, (all, before: string, length: string) => {
    const number = lengths[length.toLowerCase()];
    if (number === undefined) return all;
    tells.push(`${capitalize(length)} is ${number}`);
    return `${before} ${number}`;
  });
  // `half of the calls`
  const share = text.replace(
    /\b(?:half|every (?:second|other)) (?:of )?(?:the |all )?(calls?|requests?)\b/i,
    '50 % of calls',
  );
  return { text: share, tells: share === text ? tells : [...tells, 'Half of them are 50 %'] };
}
