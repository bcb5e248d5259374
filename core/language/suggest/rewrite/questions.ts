import type { ScriptContext } from './scene.ts';

/** What an expectation can ask of a run: whether something happens, when, and how often. */
const questions: readonly [words: RegExp, claim: string | ((scene: ScriptContext) => string | undefined)][] = [
  [/^when (?:is|are|will) there (?:be )?(.+)$/i, '$1'],
  [/^when (?:does|do|did|will|is|are|can|would) (.+)$/i, '$1'],
  [/^who (.+)$/i, 'somebody $1'],
  [/^how long (?:does|do|will) (.+) (?:stay|remain) (.+)$/i, '$1 is $2'],
  [/^how long (?:is|are|was) (.+)$/i, '$1'],
  [
    /^how (?:long|soon|fast|quickly) (?:does|do|must|will|would|has) (.+?) (?:(?:have )?to )?waits?(?: for .+)?$/i,
    '$1 gets the lock',
  ],
  [/^how (?:long|soon|fast|quickly)(?: does it take)? (?:until|till|before|does|do|can|will) (.+)$/i, '$1'],
  [/^how (?:many|much|often)\b.*\b(?:charged|charges|billed|payments?|pays?|paid)\b.*$/i, 'a charge'],
  [/^how (?:many|often)\b.*\b(?:fail|fails|failed|errors?|lost)\b.*$/i, 'a failed call'],
  [/^how (?:many|often)\b.*\b(?:calls?|requests?|called)\b.*$/i, 'a call'],
  [/^how (?:many|often)\b.*\b(?:writes?|written)\b.*$/i, 'a write'],
  [
    /^what (?:do|does|will|would|can) (?:our |the |my )?(?:customers?|users?|clients?|callers?|people|visitors?) (?:see|notice|get|experience|feel)\b.*$/i,
    ({ about, names }) => (about === 'call' ? 'no failed call' : about === 'pay' ? `${names[0]} succeeds` : undefined),
  ],
  [/^(?:does|do|did|will|is|are|can|could|would) (.+)$/i, '$1'],
];

/** @returns the claim whose verdict answers a question, and whether it is in our words. */
export function questionInOurWords(
  sentence: string,
  scene: ScriptContext,
): { claim: string; isOurs: boolean } | undefined {
  if (!sentence.endsWith('?')) return undefined;
  const asked = sentence.replace(/[\s?!]+$/, '').replace(/^(?:(?:so|and|but|ok|okay|now|then|hm+),? )+/i, '');
  const [words, answer] = questions.find(([one]) => one.test(asked)) ?? [];
  const claim = typeof answer === 'function' ? answer(scene) : answer;
  return claim === undefined ? undefined : { claim: asked.replace(words!, claim), isOurs: !claim.includes('$1') };
}
