import { tokenize } from '../../parse/tokens.ts';
import type { Rewrite, ScriptContext } from './context.ts';
import { parseSubjects } from '../../parse/parse-sentence.ts';

/** Rewrites an expectation about a count. A rule that returns undefined passes it to the next. */
type Rule = readonly [
  words: RegExp,
  replacement: string | ((found: readonly string[], context: ScriptContext) => Rewrite | string | undefined),
];

const whole = (...template: Parameters<typeof String.raw>) => new RegExp(`^(?:${String.raw(...template)})$`, 'i');
const number = String.raw`(\d+|an?|one|two|three|four|five|six|eight|ten)`;
const often = String.raw`(?:(only|exactly|just|at most|at least|no more than|not more than|more than) )?(once|twice|(?:\d+|two|three|four|five) times)`;
const together = String.raw`(?:at once|at the same time|at a time|at any time|at any one time|simultaneously|concurrently|together|in parallel)`;
const several = String.raw`(?:two|2|both|multiple|several|many|more than (?:one|1))`;
const single = String.raw`(?:(?:only|exactly|just|at most|always|never more than|no more than|not more than) )*(?:one|1|a single)`;
const holderNoun = String.raw`(?:simultaneous |concurrent |active |lock )*(?:holders?|owners?|leaders?|masters?|controllers?|primar(?:y|ies)|schedulers?|workers?|clients?|nodes?)`;
const atOnce = String.raw`(?: (?:${together}|ever|holds? the lock|hold it|leads?|has the lock|have the lock|think(?:s)? (?:they|it) (?:lead|hold|ha)\w*(?: the lock| it)?))*`;
const isDenied = /\b(?:never|not|no|don't|doesn't|isn't|aren't|can't|cannot|won't)\b/i;

const rivalOf = ({ about }: ScriptContext) => (about === 'stand' ? 'false leader' : 'false holder');
const valueOf = (word: string) => tokenize(word)[0]!.value || 1;

const mentionsHolding = /\b(?:hold\w*|has|have|own\w*|locks?|permits?|split|brain|think\w*|believe\w*)\b/i;

/**
 * ZooKeeper grants a lock to one client, so a second holder is a false holder. Without a word for holding, workers are counted.
 *
 * @param most how many are allowed at the same time.
 */
function rivals(isExpected: boolean, words: string, context: ScriptContext, most = 1): Rewrite {
  // A semaphore can have several real holders.
  const meansFalseHolder = (context.hasPermits ? /\b(?:split|think|believe)/i : mentionsHolding).test(words);
  if (context.about === 'take' && !meansFalseHolder) {
    const text = isExpected
      ? `at least ${most + 1} workers at once`
      : `at most ${most} worker${most > 1 ? 's' : ''} at once`;
    return {
      text,
      reasons: [isExpected ? `Several at once means at least ${most + 1}` : `Never ${most + 1} is at most ${most}`],
    };
  }
  const reasons = [
    `${context.service ?? 'ZooKeeper'} allows 1 at a time: if there are 2, one is a ${rivalOf(context)}`,
  ];
  return { text: `${isExpected ? 'a' : 'no'} ${rivalOf(context)}`, reasons };
}

/** For texts about a lock or an election. */
const rivalRules: readonly Rule[] = [
  [
    whole`(?:they |both |all )?(?:.* )?(?:block|wait for) each other(?: forever| for ever)?|(?:they|both|all)(?: of them| [\w-]+s)? (?:are |get )?(?:stuck|deadlocked|blocked)(?: for ?ever)?`,
    'a deadlock',
  ],
  [
    whole`(?:the )?[\w-]+ (?:still |wrongly |falsely )*(?:thinks?|believes?|assumes?|is sure)(?: that)? (?:she|he|it|they)(?:'s| is| are)? (?:still )?(?:has|have|holds?|owns?|leads?|leading|(?:the )?leader|in charge)\b.*`,
    (_, context) => `a ${rivalOf(context)}`,
  ],
  // `never more than 3 scrapers at once`
  [
    whole`(?:there (?:is|are) )?(?:never more than|at most|no more than|not more than|up to|max(?:imum|\.)?|only|just|always) ${number}\b.* ${together}`,
    ([all, most], context) => {
      const limit = valueOf(most!);
      // For a semaphore, count the holders that ZooKeeper knows.
      return limit > 1 && mentionsHolding.test(all!) ? `at most ${limit} holders` : rivals(false, all!, context, limit);
    },
  ],
  [
    whole`(?:no|never|not) ${several} ${holderNoun}${atOnce}|(?:no|never) split[- ]brain`,
    ([all], at) => rivals(false, all!, at),
  ],
  // `exactly one leader at 30 s`
  [whole`${single} ${holderNoun}${atOnce}`, ([all], at) => rivals(false, all!, at)],
  // `they never work at the same time`, `ana and bo both hold the lock together`
  [
    whole`(?:they|both|the two|all|the lock|${several} [\w-]+s|nobody|no two [\w-]+|.+ and [\w-]+)\b.* ${together}`,
    ([all], context) => rivals(!isDenied.test(all!), all!, context),
  ],
  [
    whole`(?:they|both|the two|.+ and [\w-]+|(?:the |their )?[\w-]+)\b.* overlaps?(?: each other)?`,
    ([all], context) => rivals(!isDenied.test(all!), all!, context),
  ],
  [
    whole`(?:there are )?${several} (?:${holderNoun}|of them|(?:think|believe)s? )${atOnce}|(?:a )?split[- ]brain|both${atOnce}`,
    ([all], at) => rivals(true, all!, at),
  ],
];

const plural = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** `only once`, `at most twice`, `never twice`. */
function times(counter: string, isNot: boolean, how = '', word = ''): Rewrite {
  const count = valueOf(word);
  const rewrite = (text: string, reasons: readonly string[] = []) => ({ text, reasons });
  if (isNot) {
    const most = /^more than/i.test(how) ? count : count - 1;
    const text = most === 0 ? `no ${counter}` : `at most ${plural(most, counter)}`;
    return rewrite(text, most === count ? [] : [`Never ${count} is ${text}`]);
  }
  if (/^more than/i.test(how))
    return rewrite(`at least ${plural(count + 1, counter)}`, [`More than ${count} is at least ${count + 1}`]);
  if (/^at least/i.test(how)) return rewrite(`at least ${plural(count, counter)}`);
  return rewrite(`${/most|no more|not more/i.test(how) ? 'at most ' : ''}${plural(count, counter)}`);
}

/** A waiter also writes once the lock is free, with or without a fault. */
function writes({ text, reasons: given }: Rewrite, { about, names, faults }: ScriptContext): Rewrite {
  const { value = 0 } = tokenize(text).find(({ kind }) => kind === 'number') ?? {};
  const isAlways = about === 'take' && faults > 0 && value > 1 && value === names.length && !/^at/.test(text);
  const reason = `Each writes in turn, so there are ${value} even if nothing goes wrong`;
  return { text, reasons: isAlways ? [...given, reason] : given };
}

const paid = String.raw`(?:charged|billed|debited|pays|pay|charges|paid)`;

const countRules: readonly Rule[] = [
  [
    whole`(?:every|each|all) (?:the )?writes? (?:is|are|happens?|comes?)(?: \w+)? (?:under|with|inside|within|during) (?:the |a )?(?:lock|lease)`,
    'no write without the lock',
  ],
  // `orders is called 3 times`
  [
    whole`(?:the )?([\w-]+) (?:is (?:called|asked|hit|queried)|gets (?:called|asked|hit)|receives calls|does the work) ${often}`,
    ([, target, how, word], { services, about }) =>
      services.includes(target!.toLowerCase())
        ? times(about === 'pay' ? 'charge' : 'call', false, how, word)
        : undefined,
  ],
  // `at most 3 calls to payments`, `db gets 27 calls`
  [
    whole`(?:the )?([\w-]+) (?:gets|receives|sees) (.+) (?:calls?|requests?)|(.+) (?:calls?|requests?) (?:(?:to|at|on|reach(?:es)?|hits?) )?(?:the )?([\w-]+)`,
    ([, called, got, many = got, target = called], context) => {
      const text = `${many} call${/\b(?:1|one|an?|no)$/i.test(many!) ? '' : 's'}`;
      return context.services.includes(target!.toLowerCase()) ? (rewriteCount(text, context) ?? text) : undefined;
    },
  ],
  // `the invoices are written only once`
  [
    whole`(?:the )?([\w-]+) (?:is|are|gets?|was|were|isn't|aren't|goes|go) (never |not )?(?:only |just )?(?:\w+ed|sent|written|overwritten|out|made|built) ${often}`,
    ([all, what, , how, word], context) =>
      what!.toLowerCase() === context.written
        ? writes(times('write', isDenied.test(all!.replace(/no(?:t)? more/i, '')), how, word), context)
        : undefined,
  ],
  [
    whole`(?:the )?([\w-]+) (?:is|are|gets?|isn't|aren't) (?:(?:never|not) )?(?:\w+ed|sent|written|made|built)`,
    ([all, what], { written }) =>
      what!.toLowerCase() !== written ? undefined : isDenied.test(all!) ? 'no write' : 'a write',
  ],
  // `two invoices`, where each writes the invoice
  [
    whole`(\d+|two|three|four|five) ([\w-]+)s`,
    ([, copies, what], context) =>
      what!.toLowerCase() === context.written ? writes(times('write', false, '', copies), context) : undefined,
  ],
  [
    whole`(?:a |any )?(?:double|duplicate) (?:charge|payment)s?`,
    () => ({ text: 'at least 2 charges', reasons: ['A double charge is at least 2 charges'] }),
  ],
  [
    whole`(?:no|never an?y?) (?:double|duplicate) (?:charge|payment)s?`,
    () => ({ text: 'at most 1 charge', reasons: ['No double charge means at most 1 charge'] }),
  ],
  [
    whole`.*\b(?:${paid}|taken|deducted) ${often}`,
    ([all, how, word], { about }) =>
      about === 'take' ? undefined : times('charge', isDenied.test(all!.replace(/\bnot? more/i, '')), how, word),
  ],
  // `the donor isn't charged`
  [
    whole`(?:the )?[a-z][\w-]* (?:(?:is|gets?|was|does|did|has|never|not|isn't|doesn't|didn't|wasn't|been|be|still) )*(?:charged|billed|debited|pays?|paid)(?: (?:anything|nothing|at all))?`,
    ([all], { about }) =>
      about !== 'pay' ? undefined : isDenied.test(all!) || /nothing$/i.test(all!) ? 'no charge' : 'a charge',
  ],
  [
    whole`(?:a |the )?(?:(?:old|former) [\w-]+ )?(?:late |stale |old )?write (?:is|gets|was|to be) (?:rejected|refused|denied|fenced(?: off)?|ignored)`,
    'a refused write',
  ],
  [whole`(?:nobody|no one) (?:ever )?(?:overwrites?|clobbers?) \S.*`, 'no late write'],
  [whole`(?:somebody|someone) (?:ever )?(?:overwrites?|clobbers?) \S.*`, 'a late write'],
  [whole`never (?:a|an|any) (.+)`, ([, what]) => `no ${what}`],
  // `every call is answered`
  [
    whole`(?:every|each|all)(?: of)?(?: the)? (?:calls?|requests?) (?:is|are|gets?|get) (?:answered|served|through|an answer)|(?:every|each|all)?(?: of)?(?: the)? ?(?:calls?|requests?) (?:succeeds?|works?|goes? through)(?: again)?|no (?:call|request)s? (?:fails?|is lost|are lost|times? out)`,
    'no failed call',
  ],
  [whole`(?:some |a )?(?:calls?|requests?) (?:fails?|times? out)`, 'a failed call'],
  [
    whole`${number} or (more|fewer|less) (.+)`,
    ([, count, or, what]) => `at ${or === 'more' ? 'least' : 'most'} ${valueOf(count!)} ${what}`,
  ],
  [whole`a single (.+)`, '1 $1'],
  [
    whole`(exactly|only|just|precisely|(?:no |not )?more than|(?:no |not )?(?:less|fewer) than|over|under|up to|max(?:imum)?|min(?:imum)?) (\d+|one|two|three|four|five|ten) (.+)`,
    ([, how, count, what]) =>
      / (?:is|are|has|have|holds?) /.test(` ${what}`) ? undefined : bounded(how!, valueOf(count!), what!),
  ],
];

/** `fewer than 3 charges` is at most 2. */
function bounded(how: string, value: number, what: string): Rewrite {
  const of = (least: string, by: number): Rewrite => {
    const now = value + by;
    const noun = now === 1 ? what.replace(/s$/, '') : what.replace(/([^s])$/, '$1s');
    return { text: `${least} ${now} ${noun}`.trim(), reasons: by === 0 ? [] : [`${how} ${value} is ${least} ${now}`] };
  };
  const is = how.toLowerCase();
  if (/^(?:no|not) (?:more|over)|^up to|^max/.test(is)) return of('at most', 0);
  if (/^(?:no|not) (?:less|fewer)|^min/.test(is)) return of('at least', 0);
  if (/^(?:more|over)/.test(is)) return of('at least', 1);
  if (!/^(?:less|fewer|under)/.test(is)) return of('', 0);
  return value === 1 ? { text: `no ${what.replace(/s$/, '')}`, reasons: ['Fewer than 1 is none'] } : of('at most', -1);
}

/** `exactly one charge`, `never two holders`, `only one pod migrates at a time` */
export function rewriteCount(rest: string, context: ScriptContext): Rewrite | undefined {
  const [, what = rest, when = ''] = /^(.+?)( (?:before|after|at) \d[\d.,]* ?[a-z]+)$/i.exec(rest) ?? [];
  const hasRivals = context.about === 'stand' || context.about === 'take';
  for (const [words, replacement] of [...(hasRivals ? rivalRules : []), ...countRules]) {
    const found = words.exec(what);
    if (!found) continue;
    const rewrite = typeof replacement === 'string' ? what.replace(words, replacement) : replacement(found, context);
    if (typeof rewrite === 'string') return { text: rewrite + when, reasons: [] };
    if (rewrite) return { ...rewrite, text: rewrite.text + when };
  }
  return undefined;
}

/** `the stock is 10`, and `till-1 and till-2 read the stock, write the stock minus 1`: @returns 8. */
export function finalCount(sentences: readonly string[]): number | undefined {
  const start = sentences.flatMap(
    (sentence) => /^(?:the )?[\w-]+ (?:is|=|starts? (?:at|with)) (\d+)$/i.exec(sentence)?.[1] ?? [],
  );
  const changes = sentences.flatMap((sentence) => {
    const [, sign = '', by] = /\bwrites? (?:the )?[\w-]+,? (\+|-|−|plus|minus) ?(\d+|one)$/i.exec(sentence) ?? [];
    if (by === undefined) return [];
    const { subjects } = parseSubjects(tokenize(sentence));
    return [(/\+|plus/i.test(sign) ? 1 : -1) * tokenize(by)[0]!.value * subjects.length];
  });
  return start.length === 1 && changes.length > 0 ? changes.reduce((sum, by) => sum + by, Number(start[0])) : undefined;
}

/** `expect the stock is 8 at the end`: writes have no value here, but it is true if no update is lost. */
export function rewriteFinalCount(sentence: string, { finalCount }: ScriptContext): Rewrite | undefined {
  const [, number] =
    /^expect (?:that )?(?:the )?[\w-]+ (?:is|to be|=|ends (?:at|with)) (\d+)(?: (?:at|in) the end)?$/i.exec(sentence) ??
    [];
  if (Number(number) !== finalCount) return undefined;
  return { text: 'expect no lost update', reasons: [`It is ${number} if no update is lost`] };
}
