import type { Rewrite, ScriptContext } from './scene.ts';

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth'];

/** `the first one` and `the last backup job` are somebody who has a name. */
export function placedIn(sentence: string, { names, services }: ScriptContext): Rewrite {
  const tells: string[] = [];
  const members = names.filter((name) => !services.includes(name) && name !== 'breaker');
  const text = sentence.replace(
    /\b(?:the )?(first|second|third|fourth|fifth|last) (?:(one|of them)\b|([a-z]+(?: [a-z]+)?))/gi,
    (all: string, place: string, article: string | undefined, noun: string | undefined) => {
      const nouns = [noun ?? '', (noun ?? '').replace(/ .*/, '')].map((some) => some.toLowerCase());
      for (const some of article === undefined ? nouns : ['']) {
        const called = new RegExp(`(?:^|-)${some.replace(' ', '-')}-\\d+$`);
        const theirs = article === undefined ? members.filter((name) => called.test(name)) : members;
        const who = place.toLowerCase() === 'last' ? theirs.at(-1) : theirs[ordinals.indexOf(place.toLowerCase())];
        if (who === undefined) continue;
        tells.push(`The ${place.toLowerCase()} one is ${who}`);
        return `${who}${(noun ?? '').slice(some.length)}`;
      }
      return all;
    },
  );
  return { text, tells };
}
