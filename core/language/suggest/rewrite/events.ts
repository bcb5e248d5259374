import { path, type ScriptContext } from './scene.ts';

const isAsking = (about: ScriptContext['about']) => about === 'call' || about === 'pay';

/** How an event is told by others, and what we call it. Before it stands a name, after it nothing. */
const events: readonly [RegExp, (about: ScriptContext['about']) => string | undefined][] = [
  [
    /^(?:is |gets? |becomes? |be |becoming )?(?:the |a |an )?(?:new |next |current |only |elected |acting )*(?:leader|leading|elected|promoted|master|primary|in charge)$/,
    () => 'leads',
  ],
  [
    /^(?:leads?|wins? (?:the )?(?:election|leadership|vote)|(?:gets?|has|have|takes?|acquires?|holds?) (?:the )?(?:leadership|lead)(?: back)?)$/,
    () => 'leads',
  ],
  [
    /^(?:takes? over|is active|becomes? active|gets? in|is next|gets? (?:its|his|her|a) turn)(?: (?:the )?(?:lock|job|work|leadership))?$/,
    (about) => (about === 'stand' ? 'leads' : about === 'take' ? 'holds the lock' : undefined),
  ],
  [
    /^(?:(?:gets to )?runs?|(?:starts?|begins?)(?: (?:to )?(?:work|run|\w+ing))?(?: (?:the |its |his |her |on )*[\w-]+)?)$|^turn comes$/,
    (about) => (about === 'take' ? 'holds the lock' : undefined),
  ],
  [
    /^(?:is |are |be |gets? |has |have |been )*(?:done|finished|through|ready|complete|completed|completes?|finish|finishes)(?: (?:with )?(?:the |its |his |her |their )?(?:work|job|task|turn|it|everything))?$/,
    (about) => (about === 'take' ? 'is done' : isAsking(about) ? 'succeeds' : undefined),
  ],
  [
    /^(?:(?:gets?|receives?|has|have|hears?) (?:an? |its |his |her |the )?(?:good )?(?:answer|reply|response|result|confirmation)|(?:is|gets) (?:answered|served)|(?:gets?|goes|comes) through|succeeds?|works)$/,
    (about) => (isAsking(about) ? 'succeeds' : undefined),
  ],
  [
    /^(?:(?:late |old |stale )?[\w-]+ )?(?:is|gets|be) (?:refused|rejected|denied|fenced(?: off)?|ignored|turned away)$/,
    (about) => (about === 'take' || about === 'stand' ? 'is refused' : undefined),
  ],
  [/^(?:lose|loses|lost|drops?) (?:the |its |his |her )?(?:lock|lease)$/, () => 'loses the lock'],
  [
    /^(?:releases?|unlocks?|frees?|lets? go of|gives? back|returns?) (?:the |its |his |her )?(?:lock|it)$/,
    () => 'lets go',
  ],
  [
    /^(?:session (?:expires?|ends?|times out)|(?:loses?|lost) (?:its |his |her |the )?session|expires?)$/,
    () => 'expires',
  ],
  [
    /^(?:is |are |be |comes? )?(?:back )?(?:on the list|listed|registered|found|visible|discoverable|findable|in the registry|available|back)$/,
    () => 'is listed',
  ],
  [
    /^(?:is |are |be )?(?:missing|gone|unlisted|unregistered|deregistered|off the list|removed(?: from (?:the )?(?:list|registry))?|unavailable|not listed|not registered|not on the list|not found)$/,
    () => 'is missing',
  ],
  [
    /^(?:disappears?|vanish(?:es)?|drops? off the list|disappears? from the list|leaves? the list)$/,
    () => 'is missing',
  ],
  [
    /^(?:gives? up|(?:thinks?|believes?|is told|hears?)(?: that)? (?:it|she|he|they|the payment|the call)(?: has| have)? failed|times? out|fails?(?: to (?:get|take|acquire) (?:the lock|it))?|doesn't get the lock in time)$/,
    () => 'gives up',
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

/** `writing` → `writes` */
const stems: Readonly<Record<string, string>> = {
  writ: 'write',
  sav: 'save',
  updat: 'update',
  stor: 'store',
  tak: 'take',
  acquir: 'acquire',
  gett: 'get',
  los: 'lose',
  releas: 'release',
};

export function eventFor(verb: string, who: string, scene: ScriptContext): string | undefined {
  const { about, paths, written } = scene;
  if (/breaker$/i.test(who)) return breaker.find(([words]) => words.test(verb))?.[1];
  const isDoing = /^(writ|sav|updat|stor|tak|acquir|hold|gett|gain|lead|los|releas)ing\b/.exec(verb);
  if (isDoing) return eventFor(verb.replace(isDoing[0], `${stems[isDoing[1]!] ?? isDoing[1]}s`), who, scene);
  const known = events.find(([words]) => words.test(verb));
  if (known) return known[1](about);
  const writing = /^(?:writes?|saves?|updates?|stores?|overwrites?)(?: (?:to )?(?:the |a |its )?([\w-]+))?$/.exec(verb);
  if (writing) return [undefined, written, 'it'].includes(writing[1]) ? 'writes' : undefined;
  const [, what] = holds.exec(verb) ?? [];
  if (what === undefined) return undefined;
  if (/^(?:permits?|slots?|seats?)$/.test(what)) return 'holds a permit';
  if (/^(?:lock|mutex|lease|it)$/.test(what)) return about === 'stand' ? 'leads' : 'holds the lock';
  if (paths.includes(what)) return `holds ${what}`;
  // `the partition`, of /partition-0
  const meant = paths.filter((path) =>
    path
      .toLowerCase()
      .split(/[/:_-]/)
      .includes(what.replace(/^\//, '')),
  );
  return meant.length === 1 ? `holds ${meant[0]}` : undefined;
}
