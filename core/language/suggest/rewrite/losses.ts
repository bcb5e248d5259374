import type { Rewrite, ScriptContext } from './scene.ts';

/** `the first reply is lost` */
export function lossInOurWords(sentence: string, { names }: ScriptContext): Rewrite | undefined {
  const [, moment = '', what, target = names[0]] =
    /^(\S+ ?\S*: )?(?:the |a |one )*(?:[\w-]+'s )?(?:first |single )?(reply|answer|response|ack\w*|request|message|call)(?: (?:to|of|from) ([\w-]+))? (?:(?:is|gets|goes|was) (?:lost|dropped|missing)|(?:never|doesn't|does not) (?:arrives?|comes?|gets? (?:through|there|back|home)))(?: back)?$/i.exec(
      sentence,
    ) ?? [];
  if (what === undefined || target === undefined || !names.includes(target)) return undefined;
  const isAnswer = !/^(request|message|call)$/i.test(what);
  return {
    text: `${moment}lose a ${isAnswer ? 'reply to' : 'request of'} ${target}`,
    tells: [
      ...(target === names[0] ? [`It is ${target} who asks`] : []),
      ...(/\bone\b/i.test(sentence) ? ['This is 1 message'] : []),
    ],
  };
}
