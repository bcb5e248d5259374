import { path, type ScriptContext, type Rewrite } from './context.ts';
import { tokenize } from '../../parse/tokens.ts';
import type { Topic } from '../../build/participants.ts';

/** Common ways to say an event, and its form, which may depend on the topic. Each must match all that follows the name. */
const events: readonly [RegExp, string | Partial<Record<Topic, string>>][] = [
  [
    /^(?:is |gets? |becomes? |be |becoming )?(?:the |a |an )?(?:new |next |current |only |elected |acting )*(?:leader|leading|elected|promoted|master|primary|in charge)$/,
    'leads',
  ],
  [
    /^(?:leads?|wins? (?:the )?(?:election|leadership|vote)|(?:gets?|has|have|takes?|acquires?|holds?) (?:the )?(?:leadership|lead)(?: back)?)$/,
    'leads',
  ],
  [
    /^(?:takes? over|is active|becomes? active|gets? in|is next|gets? (?:its|his|her|a) turn)(?: (?:the )?(?:lock|job|work|leadership))?$/,
    { stand: 'leads', take: 'holds the lock' },
  ],
  [
    /^(?:(?:gets to )?runs?|(?:starts?|begins?)(?: (?:to )?(?:work|run|\w+ing))?(?: (?:the |its |his |her |on )*[\w-]+)?)$|^turn comes$/,
    { take: 'holds the lock' },
  ],
  [
    /^(?:is |are |be |gets? |has |have |been )*(?:done|finished|through|ready|complete|completed|completes?|finish|finishes)(?: (?:with )?(?:the |its |his |her |their )?(?:work|job|task|turn|it|everything))?$/,
    { take: 'is done', call: 'succeeds', pay: 'succeeds' },
  ],
  [
    /^(?:(?:gets?|receives?|has|have|hears?) (?:an? |its |his |her |the )?(?:good )?(?:answer|reply|response|result|confirmation)|(?:is|gets) (?:answered|served)|(?:gets?|goes|comes) through|succeeds?|works)$/,
    { call: 'succeeds', pay: 'succeeds' },
  ],
  [
    /^(?:(?:late |old |stale )?[\w-]+ )?(?:is|gets|be) (?:refused|rejected|denied|fenced(?: off)?|ignored|turned away)$/,
    { take: 'is refused', stand: 'is refused' },
  ],
  [/^(?:lose|loses|lost|drops?) (?:the |its |his |her )?(?:lock|lease)$/, 'loses the lock'],
  [/^(?:releases?|unlocks?|frees?|lets? go of|gives? back|returns?) (?:the |its |his |her )?(?:lock|it)$/, 'lets go'],
  [/^(?:session (?:expires?|ends?|times out)|(?:loses?|lost) (?:its |his |her |the )?session|expires?)$/, 'expires'],
  [
    /^(?:is |are |be |comes? )?(?:back )?(?:on the list|listed|registered|found|visible|discoverable|findable|in the registry|available|back)$/,
    'is listed',
  ],
  [
    /^(?:is |are |be )?(?:missing|gone|unlisted|unregistered|deregistered|off the list|removed(?: from (?:the )?(?:list|registry))?|unavailable|not listed|not registered|not on the list|not found)$/,
    'is missing',
  ],
  [/^(?:disappears?|vanish(?:es)?|drops? off the list|disappears? from the list|leaves? the list)$/, 'is missing'],
  [
    /^(?:gives? up|(?:thinks?|believes?|is told|hears?)(?: that)? (?:it|she|he|they|the payment|the call)(?: has| have)? failed|times? out|fails?(?: to (?:get|take|acquire) (?:the lock|it))?|doesn't get the lock in time)$/,
    'gives up',
  ],
];

const breaker: readonly [RegExp, string][] = [
  [/^(?:is|be|stays?|remains?) (?:still )?open$/, 'is open'],
  [/^(?:is|be|stays?|remains?) (?:still )?closed$/, 'is closed'],
  [/^(?:is |gets? |has |be |been )*(?:opens?|opened|trips?|tripped|open)$/, 'opens'],
  [/^(?:is |gets? |has |be |been )*(?:closes?|closed|recovers?|recovered|resets?|shuts?)$/, 'closes'],
];

const holds = new RegExp(
  `^(?:is |be |has |have )?(?:holds?|holding|has|have|gets?|got|getting|acquires?|acquired|takes?|taken|owns?|obtains?|wins?|receives?|grabs?|gains?|locks?)(?: (?:a |an |the |its |his |her |one |of )*(?:new )?(${path}|[\\w-]+))$`,
  'i',
);

export function rewritePredicate(verb: string, who: string, context: ScriptContext): string | undefined {
  const { about, paths, written } = context;
  if (/breaker$/i.test(who)) return breaker.find(([words]) => words.test(verb))?.[1];
  // `writing` → `writes`
  const present = verb
    .replace(/^(writ|sav|updat|stor|tak|acquir|los|releas)ing\b/, '$1es')
    .replace(/^(hold|gain|lead)ing\b/, '$1s')
    .replace(/^getting\b/, 'gets');
  if (present !== verb) return rewritePredicate(present, who, context);
  const [, known] = events.find(([words]) => words.test(verb)) ?? [];
  if (known) return typeof known === 'string' ? known : about && known[about];
  const writing = /^(?:writes?|saves?|updates?|stores?|overwrites?)(?: (?:to )?(?:the |a |its )?([\w-]+))?$/.exec(verb);
  if (writing) return [undefined, written, 'it'].includes(writing[1]) ? 'writes' : undefined;
  const [, what] = holds.exec(verb) ?? [];
  if (what === undefined) return undefined;
  if (/^(?:permits?|slots?|seats?)$/.test(what)) return 'holds a permit';
  if (/^(?:lock|mutex|lease|it)$/.test(what)) return about === 'stand' ? 'leads' : 'holds the lock';
  if (paths.includes(what)) return `holds ${what}`;
  // `the partition`, of /partition-0
  const partsOf = (path: string) => path.toLowerCase().split(/[/:_-]/);
  const candidates = paths.filter((path) => partsOf(path).includes(what.replace(/^\//, '')));
  return candidates.length === 1 ? `holds ${candidates[0]}` : undefined;
}

/** `the last one gets it`, `someone else leads`: the order of the names tells who is meant. */
function resolveReference(event: string, { names, victim }: ScriptContext): Rewrite {
  const last = /^the last (?:one|worker|client|of them)?\b ?/i;
  if (last.test(event) && names.length > 0)
    return { text: event.replace(last, `${names.at(-1)} `), reasons: [`The last one is ${names.at(-1)}`] };
  const successor = names[names.indexOf(victim ?? '') + 1];
  const isClear = victim !== undefined && successor !== undefined && (victim === names[0] || names.length === 2);
  if (!isClear) return { text: event, reasons: [] };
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
  return { text, reasons: text === event ? [] : [`The next one after ${victim} is ${successor}`] };
}

/** `the lock is held by bo` → `bo holds the lock`. */
function toActiveVoice(event: string): string {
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
  reasons: readonly string[];
}

export const ordinals = ['first', 'second', 'third', 'fourth', 'fifth'];

/** @returns who it is about, and what they do: by name, by position, or as a group. */
export function subjectIn(event: string, context: ScriptContext): Subject | undefined {
  const caller =
    context.services.length > 0 ? context.names.find((name) => !context.services.includes(name)) : undefined;
  const asked = /^(?:(?:the |a )?payment|the (?:call|request))(?= )/i;
  const { text, reasons } = resolveReference(caller ? event.replace(asked, caller) : event, context);
  const [who, verb] = splitOffName(toActiveVoice(text).replace(/^no[- ]?one(?= )/i, 'nobody'), context);
  const does = who === undefined ? undefined : rewritePredicate(verb.toLowerCase(), who, context);
  if (who !== undefined && does !== undefined) return { who, does, reasons };
  const members = context.names.filter((name) => !context.services.includes(name) && !/^\/|^breaker$/.test(name));
  const [, place = '', predicate = ''] = /^(?:the )?(first|second|third|fourth|fifth|last) (.+)$/i.exec(event) ?? [];
  const member = place.toLowerCase() === 'last' ? members.at(-1) : members[ordinals.indexOf(place.toLowerCase())];
  if (member !== undefined) {
    const done = verbIn(predicate, member, context);
    // Finishing last means last of all the actors.
    const isLast = done === 'is done' && place.toLowerCase() === 'last';
    if (done === undefined) return undefined;
    return { who: isLast ? 'everybody' : member, does: done, reasons: [`The ${place} one is ${member}`] };
  }
  const [, count = '', ofAll = ''] =
    /^((?:(?:at least|at most|both|all|every(?:one|body)?|each)(?: (?:the )?(?:\d+|two|three|four|five)\b)?|(?:only |exactly |just )?(?:\d+|one|two|three|four|five)))(?: of (?:them|the [\w-]+))? (.+)$/i.exec(
      event,
    ) ?? [];
  const all = count === '' ? undefined : verbIn(ofAll, 'everybody', context);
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
    reasons: number === undefined || isPart ? [] : [`All ${number} means everybody`],
  };
}

/** Skips up to two words of a noun: `scraper is done`. */
function verbIn(words: string, who: string, context: ScriptContext): string | undefined {
  const rest = words.toLowerCase().split(' ');
  return [0, 1, 2]
    .filter((at) => at < rest.length)
    .map((at) => rewritePredicate(rest.slice(at).join(' '), who, context))
    .find((other) => other !== undefined);
}

/** @returns who is named, and the rest. */
function splitOffName(event: string, { names, services }: ScriptContext): [who: string | undefined, verb: string] {
  const [, the = '', who = '', of = '', verb = ''] =
    /^(the |a )?(?:(?:old|former|previous|first) (?=[\w-]+'s ))?([\p{L}\d][\p{L}\d_-]*)('s)? (.+)$/iu.exec(event) ?? [];
  const isKnown = [...names, ...services, 'breaker', 'nobody', 'everybody', 'somebody'].includes(who.toLowerCase());
  if (!isKnown) return [undefined, ''];
  return [
    `${the === '' && who.toLowerCase() === 'breaker' ? 'the ' : the}${who}`,
    of === '' ? verb : verb.replace(/^session (?:is |gets )?/i, 'session '),
  ];
}
