import { tokenize } from '../../parse/tokens.ts';
import { eventFor } from './events.ts';
import type { Rewrite, ScriptContext } from './scene.ts';

/** `the last one gets it`, `someone else leads`: who that is shows from the order in which they are named. */
function pointed(event: string, { names, struck }: ScriptContext): Rewrite {
  const last = /^the last (?:one|worker|client|of them)?\b ?/i;
  if (last.test(event) && names.length > 0)
    return { text: event.replace(last, `${names.at(-1)} `), tells: [`The last one is ${names.at(-1)}`] };
  const successor = names[names.indexOf(struck ?? '') + 1];
  const isClear = struck !== undefined && successor !== undefined && (struck === names[0] || names.length === 2);
  if (!isClear) return { text: event, tells: [] };
  const text = event
    .replace(
      /^(?:some(?:one|body) else|(?:another|the other|the next)(?: (?:one|node|worker|client|pod|server))?)(?= )/i,
      successor,
    )
    // `a new leader within 20 s`
    .replace(
      /^(?:there is )?(?:a |the )?(?:new|next|another) (?:leader|master|primary)(?: is (?:elected|chosen|found|there)| takes over)?$/i,
      `${successor} leads`,
    );
  return { text, tells: text === event ? [] : [`After ${struck} comes the next one, ${successor}`] };
}

/** `the lock is held by bo` → `bo holds the lock`. */
function swapped(event: string): string {
  if (/^(?:the )?lock is (?:free|released|available|not held|unlocked)(?: again)?$/i.test(event))
    return 'nobody holds the lock';
  const [, who] =
    /^(?:the |a )?(?:lock|mutex|lease|permit) (?:is (?:held|taken|owned|acquired) by|goes to|belongs to|passes to|is) ([\w-]+)$/i.exec(
      event,
    ) ?? [];
  if (who !== undefined) return `${who} holds the lock`;
  const [, writer] =
    /^(?:the )?[\w-]+ (?:is|gets) (?:written|saved|updated|sent|uploaded) by (?:the )?([\w-]+)$/i.exec(event) ?? [];
  if (writer !== undefined) return `${writer} writes`;
  const [, no] =
    /^(?:there (?:is|are) )?(no|an?|the|some|(?:exactly |only |just )?one) (?:leader|master|primary)$/i.exec(event) ??
    [];
  if (no !== undefined) return `${/^no$/i.test(no) ? 'nobody' : 'somebody'} leads`;
  const [, leader] = /^(?:the )?(?:new |next )?(?:leader|master|primary) is ([\w-]+)$/i.exec(event) ?? [];
  return leader === undefined ? event : `${leader} leads`;
}

interface Subject {
  who: string;
  does: string;
  tells: readonly string[];
}

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth'];

/** @returns who it is about, and what they do: by name, by their place, or all of them. */
export function subjectIn(event: string, scene: ScriptContext): Subject | undefined {
  const asker = scene.services.length > 0 ? scene.names.find((name) => !scene.services.includes(name)) : undefined;
  const asked = /^(?:(?:the |a )?payment|the (?:call|request))(?= )/i;
  const { text, tells } = pointed(asker ? event.replace(asked, asker) : event, scene);
  const [who, verb] = partedAt(swapped(text).replace(/^no[- ]?one(?= )/i, 'nobody'), scene);
  const does = who === undefined ? undefined : eventFor(verb.toLowerCase(), who, scene);
  if (who !== undefined && does !== undefined) return { who, does, tells };
  const members = scene.names.filter((name) => !scene.services.includes(name) && !/^\/|^breaker$/.test(name));
  const [, place = '', ofOne = ''] = /^(?:the )?(first|second|third|fourth|fifth|last) (.+)$/i.exec(event) ?? [];
  const one = place.toLowerCase() === 'last' ? members.at(-1) : members[ordinals.indexOf(place.toLowerCase())];
  if (one !== undefined) {
    const done = verbIn(ofOne, one, scene);
    // Finishing last means last of all the actors.
    const isLast = done === 'is done' && place.toLowerCase() === 'last';
    return done === undefined
      ? undefined
      : { who: isLast ? 'everybody' : one, does: done, tells: [`The ${place} one is ${one}`] };
  }
  const [, count = '', ofAll = ''] =
    /^((?:(?:at least|at most|both|all|every(?:one|body)?|each)(?: (?:the )?(?:\d+|two|three|four|five)\b)?|(?:only |exactly |just )?(?:\d+|one|two|three|four|five)))(?: of (?:them|the [\w-]+))? (.+)$/i.exec(
      event,
    ) ?? [];
  const all = count === '' ? undefined : verbIn(ofAll, 'everybody', scene);
  if (all === undefined) return undefined;
  const number = tokenize(count).find(({ kind }) => kind === 'number')?.value;
  const isExact = /^(?:only|exactly|just|\d|one|two|three|four|five)/i.test(count) && number !== members.length;
  const isPart = isExact || /^at /i.test(count);
  // `both`, of three
  const isOther = !isPart && (/^both/i.test(count) ? 2 : (number ?? members.length)) !== members.length;
  if (isOther || (isPart && number === undefined)) return undefined;
  return {
    who: isPart ? `${/^at \w+ /i.exec(count)?.[0].toLowerCase() ?? ''}${number}` : 'everybody',
    does: all,
    tells: number === undefined || isPart ? [] : [`All ${number} are everybody`],
  };
}

/** What somebody does, after a noun or without one: `scraper is done`. */
function verbIn(words: string, who: string, scene: ScriptContext): string | undefined {
  const rest = words.toLowerCase().split(' ');
  return [0, 1, 2]
    .filter((at) => at < rest.length)
    .map((at) => eventFor(rest.slice(at).join(' '), who, scene))
    .find((other) => other !== undefined);
}

/** @returns who is named, and the rest. */
function partedAt(event: string, { names, services }: ScriptContext): [who: string | undefined, verb: string] {
  const [, the = '', who = '', of = '', verb = ''] =
    /^(the |a )?(?:(?:old|former|previous|first) (?=[\w-]+'s ))?([\p{L}\d][\p{L}\d_-]*)('s)? (.+)$/iu.exec(event) ?? [];
  const isKnown = [...names, ...services, 'breaker', 'nobody', 'everybody', 'somebody'].includes(who.toLowerCase());
  if (!isKnown) return [undefined, ''];
  return [
    `${the === '' && who.toLowerCase() === 'breaker' ? 'the ' : the}${who}`,
    of === '' ? verb : verb.replace(/^session (?:is |gets )?/i, 'session '),
  ];
}
