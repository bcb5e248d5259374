import { formatTime, tokenize } from '../../parse/tokens.ts';
import { path, time, type ScriptContext } from './context.ts';
import { formatList } from '../../../text/sentence.ts';
import { isWork } from '../../parse/parse-text.ts';

export type RewriteRule = readonly [
  words: RegExp,
  ours: string | ((found: readonly string[], scene: ScriptContext) => string),
  /** What has to be said of it, where a number became another. */
  tells?: (found: readonly string[]) => string | undefined,
];

export const each = String.raw`(?: ?(?:per|a|an|each|every|/) ?)`;
export const requestsPattern = String.raw`(?:requests?|reqs?|calls?|queries|times|hits|messages)`;
export const countPattern = String.raw`(\d+|once|twice|one|two|three|four|five|six|ten|twenty)`;
export const i = (text: string) => new RegExp(text, 'giu');

export function pathTold([all]: readonly string[]): string | undefined {
  const [path] = /\/[^\s,]+/.exec(all!) ?? [];
  return path && `An election needs no path: this leaves out ${path}`;
}

const tries = (number: number) => `tryS ${number} time${number === 1 ? '' : 's'}`;
export const triesTold = ([, n]: readonly string[]) =>
  `One try and ${numberValue(n!)} more are ${numberValue(n!) + 1} tries`;
export const numberValue = (number: string) => tokenize(number)[0]!.value;
export const retriesAsTries = (number: string) => tries(numberValue(number) + 1);

export function rateOf(number: string, unit: string): string {
  const value = numberValue(number);
  return unit.startsWith('m') ? `every ${formatTime(Math.round(60_000 / value))}` : `${value} times a second`;
}

/** A lock is written as a path: a key of Redis may look otherwise. */
export function pathOf(key: string): string {
  return /^\/|:/.test(key) ? key : `/${key}`;
}

/** How a line goes on after those who take part. */
export const begins = String.raw`(?=(?:want|take|get|grab|hold|lock|share|use|compete|campaign|run|stand|register|call|acquire|need|pay)s?\b)`;

/**
 * What somebody does, as others say it. `S` stands for the ending of a verb after one name. Each rule keeps the meaning, and all that
 * is said; what no rule knows stays as it is.
 */
export const actionRules: readonly RewriteRule[] = [
  [
    i(
      String.raw`\b(?:send|make|fire|issue)s? ${countPattern} ${requestsPattern}${each}(second|sec|s|minute|min)\b(?: (?:to|at) ([\w-]+))`,
    ),
    ([, n, unit, target]) => `callS ${target} ${rateOf(n!, unit!)}`,
  ],
  [
    i(
      String.raw`,? (?:at |with |at a rate of )?${countPattern}(?: ?x)? ?(?:rps|qps|${requestsPattern}?${each}(?:second|sec|s)\b)`,
    ),
    ([, n]) => ` ${rateOf(n!, 's')}`,
  ],
  [
    i(String.raw`,? (?:at |with )?${countPattern} ?(?:rpm|${requestsPattern}?${each}(?:minute|min)\b)`),
    ([, n]) => ` ${rateOf(n!, 'min')}`,
    ([, n]) => `${n} a minute is one ${rateOf(n!, 'min')}`,
  ],
  [i(String.raw`\b(?:once|one time) (?:a|per|every) second\b|\bevery second\b`), 'every 1 s'],
  [i(String.raw` (?:each|once (?:every|per|each)) (${time})`), ' every $1'],
  [i(String.raw`\b(?:call|talk|speak|connect|send requests|make requests)s? to (?:the )?(?=[a-z])`), 'callS '],
  // Payments
  [i(String.raw`^ ?(?:charge|bill|debit)s? (?!by |at )(?:the )?([a-z][\w-]*)`), ' payS the $1'],
  [i(String.raw`\b(?:order|buy|purchase)s? (?:[\w-]+ )?(?:from|at) (?:the )?([a-z][\w-]*)`), 'payS the $1'],
  [
    i(String.raw`\b(?:POST|send|submit)s? (?:a |the )*(?:request )?(?:to )?/?(?:charge|payment|pay)s?\b`),
    (_, { slow = 'bank' }) => `payS the ${slow}`,
  ],
  [
    i(
      String.raw`,? (?:and )?(?:(?:with|using|send(?:s|ing)?|pass(?:es|ing)?|include(?:s)?) )?(?:along )?(?:an? |the |same |its )*idempotency[- ]?(?:key|token)s?\b(?: header)?`,
    ),
    ', useS a key',
  ],
  [i(String.raw`,? (?:and )?(?:is |are )?idempotent(?:ly)?\b`), ', useS a key'],
  // Tries
  [
    i(
      String.raw`,? (?:and )?(?:with |at most |up to |max(?:imum|\.)? |has )*(?:retry|retries|re-?tries)(?: up to| at most)?(?: ?[:=] ?| )${countPattern}(?: ?x\b| times?\b)?(?: more)?`,
    ),
    ([, n]) => `, ${retriesAsTries(n!)}`,
    triesTold,
  ],
  [
    i(
      String.raw`,? (?:and )?(?:with |at most |up to |max(?:imum|\.)? |has |does )*${countPattern} (?:retry|retries|re-?tries)\b`,
    ),
    ([, n]) => `, ${retriesAsTries(n!)}`,
    triesTold,
  ],
  [
    i(String.raw`,? (?:and )?(?:with |makes? |at most |up to |max(?:imum|\.)? )+${countPattern} (?:attempts|tries)\b`),
    ([, n]) => `, tryS ${n} times`,
  ],
  [
    i(
      String.raw`,? (?:and )?(?:never retr(?:y|ies)|(?:with )?no retr(?:y|ies)|without retr(?:y|ies|ying)|(?:does not|doesn't) retry)\b`,
    ),
    ', tryS 1 time',
    () => 'Who never tries again tries 1 time',
  ],
  // Patience
  [
    i(
      String.raw`(?<=\S \S+.*?)(?<!heartbeat|session),? (?!heartbeat|session)(?:and )?(?:with |has |a |an |its |request |call |client |read |acquire |lock |wait )*(?:time ?out|deadline|patience)(?: ?[:=] ?| of | after | is | )(${time})`,
    ),
    ', giveS up after $1',
  ],
  [i(String.raw`,? (?:and )?(?:with )(?:an? )(${time}) (?:time ?out|deadline)\b`), ', giveS up after $1'],
  [
    i(String.raw`,? (?:and )?(?:times? out|abandons?|aborts?|cancels?|hangs? up|quits?) (?:after|at|in) (${time})`),
    ', giveS up after $1',
  ],
  [
    i(
      String.raw`,? (?:and |but )?(?:only waits?|(?:waits?|waiting) (?:only|at most|up to|no more than|a maximum of|max)) (${time})(?: for (?:it|an answer|the lock|a reply|an? response))?`,
    ),
    ', giveS up after $1',
  ],
  [
    i(
      String.raw`,? (?:and )?(?:waits?|waiting|sleeps?|pauses?|with(?: an?)?) (${time})(?: (?:delay|pause|wait|backoff|apart|gap))?(?: (?:between|before|after) (?:the |each |every |its |another |two |a )*(?:tries|try|attempts?|retry|retries|retrying|trying again)\b)`,
    ),
    ', waitS $1 between tries',
  ],
  [i(String.raw`(?<=^ ?calls? [\w-]+) (?:only |just )?once\b`), '', () => 'Without a rate, there is 1 call'],
  // Locks that run out
  [
    i(
      String.raw`\b(?:(?:do|run|use|call|trie|try|issue)(?:es|s)? )?SET ([\w:/-]+)(?: (?!NX|EX|PX)\S+)? (?:NX (EX|PX) (\d+)|(EX|PX) (\d+) NX)\b`,
    ),
    ([, key, ex, length, px, other]) =>
      `takeS ${pathOf(key!)} with a TTL of ${length ?? other} ${/ex/i.test(ex ?? px!) ? 's' : 'ms'}`,
  ],
  [i(String.raw`\b(?:SETNX|SET NX) (${path}|[\w-]+)`), (found) => `takeS ${pathOf(found[1]!)}`],
  [
    i(
      String.raw`(?<!n't |not |never )\b(?:renew|extend|refresh|prolong)(?:s|es)? (?:it|(?:the|its|his|her|their) (?:key|lock|lease|ttl|expiry))\b`,
    ),
    'renewS it',
  ],
  [
    i(String.raw`,? (?:and )?(?:with (?:an? )?|has (?:an? )?)?(?:px|pexpire) (\d+)\b`),
    ([, ms]) => `, ttl ${formatTime(Number(ms))}`,
  ],
  [
    i(
      String.raw`(?<!\btakes? \S+(?: with(?: an?)?)?(?= (?:with )?(?:an? )?ttl of )),? (?:and )?(?:which )?(?:with |has |have )?(?:an? |its |the )?(?:lease |lock |key )?(?<!session[ -]?)(?:ttl|expiry|expiration|lease)(?: ?[:=] ?| of | is | )(${time})`,
    ),
    ', ttl $1',
  ],
  [i(String.raw`,? (?:and )?(?:with )?(?:an? )(${time}) (?:ttl|expiry|lease)\b`), ', ttl $1'],
  [
    i(
      String.raw`,? (?:and |but )?(?:with(?:out)? ?(?:any )?(?:no )?renew(?:al|ing)(?: it)?|no renewals?|never renews?(?: it)?|(?:is |are )?(?:not|never) renewed|(?:does not|doesn't|don't|do not) renew(?: it| (?:the|its|their) (?:lease|lock|key))?)\b`,
    ),
    '',
  ],
  [
    i(
      String.raw`,? (?:and )?(?:(?:with )(?:automatic |auto-?)?renewal|with a watchdog|keeps? renewing(?: it)?|refresh(?:es)? it|extends? it|auto-?renews?(?: it)?)\b`,
    ),
    ', renewS it',
  ],
  // Elections
  [
    i(
      String.raw`\b(?:want|need|take|get|acquire|request|hold|share|use|(?:compete|fight|ask) for)s? (?:the |a |one )(?:kubernetes |k8s |leader )*lease(?: (?!on\b|for\b|of\b|with\b)[a-z][\w-]*)?(?=$|,)`,
    ),
    'standS for leader',
    ([all]) => `Who has${/ (?:the|a|one) .*$/i.exec(all!)![0]} leads`,
  ],
  [
    i(
      String.raw`\b(?:(?:run|campaign|compete|stand|vie|apply|applie|contend|race|candidate|go)(?:s|es)? (?:for|in) (?:the |an? )?(?:leader(?:ship)?(?: election)?|election|president|presidency|master|primary|office)|(?:do|run|hold|take part in|join|enter|have|use)(?:es|s)? (?:an? |the )?(?:leader )?election|(?:are|is) (?:an? )?candidates?(?: for leader(?:ship)?)?|elects? a leader(?: among themselves)?|(?:want|try|tries)s? to (?:be(?:come)?|lead)(?: the)?(?: leader)?)(?: (?:at|on|in|under) /[^\s,]+)?`,
    ),
    'standS for leader',
    pathTold,
  ],
  [
    i(String.raw`\b(?:compete|contend|vie|fight|run)s? for /[^\s,]+(?=$|, (?:with )?(?:session|lease|heartbeat))`),
    'standS for leader',
    pathTold,
  ],
  [i(String.raw`\bcampaigns?(?: (?:for|on|at|in|under) /[^\s,]+)?`), 'standS for leader', pathTold],
  // Locks
  [i(String.raw`\b(?:want|need|take|get|acquire|request|grab)s? (?:the |a )?lock (?:on |at |for )?(?=/)`), 'takeS '],
  [
    i(String.raw`^ ?locks? (?:the )?(?!(?:on|at|for|it|and)\b)([a-z][\w-]*)(?=$|,| with | for \d)`),
    ([, what]) => ` takeS /${what}`,
    ([, what]) => `A lock is written as a path: /${what}`,
  ],
  [
    i(
      String.raw`\b(?:take|grab|get|acquire|hold|want|need|request|claim)s? the (?!(?:exclusive|distributed|global|zookeeper|zk|redis|same|other|first|second) )([a-z][\w-]*)[ -]lock(?=$|,| for \d| and )`,
    ),
    ([, what]) => `takeS /${what}`,
    ([, what]) => `A lock is written as a path: /${what}`,
  ],
  [
    i(
      String.raw`,? (?:and )?(?:works? )?(?:for ?ever|indefinitely|until the end|(?<=/.*)never (?:releases?|lets? go|gives?|returns?|unlocks?|frees?|hands?)(?: of)?(?: it| the lock)?(?: back| up| over)?)$`,
    ),
    ', workS 10 min',
    () => 'A run lasts 10 min at most',
  ],
  [
    i(
      String.raw`\b(?:an? |the )(?:exclusive |distributed |global |zookeeper |zk |same )*(?:lock|mutex)(?: on| at| named| called| for| in)? (?=/)|\b(?:lock|mutex) (?:on|at|named|called) (?=/)`,
    ),
    '',
  ],
  [
    i(
      String.raw`\b(?:(?:want|try|tries|attempt|go)s? to (?:take|get|acquire|hold|have|grab|lock|enter)|(?:compete|contend|race|ask|wait|queue(?: up)?|line up|fight|vie)s? for|acquire|grab|get|obtain|hold|lock|claim|request|need|own|enter|want|secure|share|use|have|has)(?:s|es)? (?=/|[a-z][\w-]*:\w|the lock\b)`,
    ),
    'takeS ',
  ],
  [
    i(String.raw`(?<=\btakeS? (?:${path}|the lock)) (?:for|during) (${time}|\d+(?=$|,))`),
    ([, forTime]) => `, workS ${/\d$/.test(forTime!) ? `${forTime} s` : forTime}`,
  ],
  [
    i(
      String.raw`(?<=\b(?:take|takes|takeS) (?:${path}|the lock)),? (?:and )?(?:hold|keep)s? (?:it|the lock|on) (?:for )?(${time})`,
    ),
    ', workS $1',
  ],
  [
    i(
      String.raw`\b(?:run|process|sleep|compute|calculate|crunch|import|export|busy|spend|need|last|doe|do|keep it)(?:s|es)?(?: work(?:ing)?| busy)?(?: for)? (?=${time})`,
    ),
    'workS ',
  ],
  [i(String.raw`\b(?:is|are) (?:busy|working|running)(?: for)? (?=${time})`), 'workS '],
  // Whatever else somebody does for some time under a lock is work.
  [
    i(
      String.raw`(?<=(?:,| and) (?:and |then )*)(?!work|wait|pause|give|step|repeat|expire|freeze|hang|crash|stop|renew)[a-z]+(?: [a-z'-]+){0,4} for (?=${time}(?:$|,| and))`,
    ),
    'workS ',
  ],
  [
    i(
      String.raw`(?<!\b(?:the|an?|its)),? (?:and |then )*(?:release|unlock|free|give)s?(?: back)?(?: it| the lock| lock)?$`,
    ),
    '',
  ],
  [
    i(
      String.raw`\b(?:(?:save|update|store|overwrite|modif(?:y|ie)|edit|append|publish|persist|send|mail|print|upload|push|record|create|generate|produce|post|delete|truncate|rebuild|rotate|migrate)(?:s|es)?(?: to)?|writes? (?:to|into)) (?=(?:the |an? |its )?[a-z])`,
    ),
    'writeS ',
  ],
  [
    i(String.raw`(?<=\bwrites? (?:the |an? |its )?[a-z][\w-]*),? (\+|-|−|plus|minus) ?(\d+|one)\b`),
    '',
    ([, sign, n]) => `What is written has no value here: this leaves out ${sign} ${numberValue(n!)}`,
  ],
  // Whatever else somebody does with a thing under a lock changes it.
  [
    i(
      String.raw`(?<=, (?:and |then )*)(?!(?:take|let|renew|work|read|write|give|stop|repeat|stay|stand|step|register|wait|call|trie|try|use|pay|ha|check|open|fail|release|unlock|free|kill|lose|load|fetch|return|get|hold|keep|expire|charge|bill|debit|increment|decrement|increase)s?\b)[a-z]+ (?=(?:the |an? |its |their |our |all )+[a-z][\w-]*(?:$|,| and | every ))`,
    ),
    'writeS ',
  ],
  [
    i(
      String.raw`\b(?:(?:add|subtract)s? (?:\d+|one) (?:to|from)|(?:increment|decrement|increase)s?|counts? up) (?:the |an? )?([a-z][\w-]*)`,
    ),
    'readS the $1, writeS the $1',
    ([all]) => (/\b(?:1|one)\b/.test(all!) ? 'To add 1 is to read and to write' : undefined),
  ],
  [i(String.raw`^ (?:both|all|each) (?=[a-z])`), ' '],
  [i(String.raw`(?<=/\S+) (?:too|also|as well|again)(?=$|,| and )`), ''],
  // Registrations
  [
    i(
      String.raw`\b(?:(?:register|announce|advertise|publish|list)(?:s|es)? (?:itself|themselves|himself|herself)|register(?:s)?|announces|joins|join)(?: (?:at|under|in|as|on|with))? (?=/)`,
    ),
    'registerS ',
  ],
];

/** About a thing, or with a mark in the place of the verb. */
export const wholeRules: readonly RewriteRule[] = [
  // `slow payments by 2 s`
  [i(String.raw`^slow (?:down )?((?:the )?[\w-]+) (?:down )?(?:by|to) (${time})`), '$1 takes $2'],
  // `client 1 and client 2 take /a`
  [
    i(String.raw`^(?:[a-z][\w-]* \d+(?:, and |, | and ))*[a-z][\w-]* \d+ ${begins}`),
    ([all]) => all!.replace(/([a-z]) (\d+)/gi, '$1-$2'),
  ],
  // `node-1 to node-3 stand for leader`
  [
    i(String.raw`^([a-z][\w-]*?)(-?)(\d+) ?(?:to|through|thru|\.\.+|…) ?\1\2(\d+) (?=[a-z])`),
    ([all, name, dash, first, last]) => {
      const count = Number(last) - Number(first) + 1;
      const names = Array.from(
        { length: Math.max(0, Math.min(60, count)) },
        (_, at) => `${name}${dash}${Number(first) + at}`,
      );
      return names.length > 1 ? `${formatList(names)} ` : all!;
    },
  ],
  // `two workers w1 and w2 take /a`
  [
    i(
      String.raw`^(?:the |our )?(?:(\d+|two|three|four|five) )?(?:[a-z]+ )?[a-z]+s (?=[a-z][\w-]*(?:, [a-z][\w-]*)*,? and [a-z][\w-]* ${begins})`,
    ),
    '',
    ([, n]) => (n === undefined ? undefined : `These are ${numberValue(n)}`),
  ],
  // `3 replicas of billing take /a`
  [i(String.raw`^(\d+|two|three|four|five|six|ten) ([a-z]+s) of (?:the )?([a-z][\w-]*) ${begins}`), '$1 $3-$2 '],
  // `4 backup jobs take /a`
  [i(String.raw`^(\d+|two|three|four|five|six|ten) ([a-z]+) ([a-z]+s) ${begins}`), '$1 $2-$3 '],
  [
    i(String.raw`^([a-z][\w-]*)(.*?),? (?:and |where )?\1 (?:is|comes|goes|starts|gets there|asks) first$`),
    '$1$2',
    ([, who]) => `Whoever is named first comes first: ${who}`,
  ],
  // `the job runs for 2 min`
  [isWork, ([all, forTime], { names, about }) => (about === 'take' ? `${formatList(names)} workS ${forTime}` : all!)],
  // `whoever loses the connection to zookeeper stops writing`
  [
    i(
      String.raw`^(?:who(?:ever)?|any ?(?:one|body) who|every(?:one|body) who|(?:if|when) (?:some|any)(?:one|body)) (?:loses?|is cut off from|(?:can't|cannot) reach) (?:its |the |their |his |her )*(connection|contact|zookeeper|network|link|session|lock|lease|lead|leadership)(?: (?:to|with) [\w-]+)?,? (?:they |it |then )*(?:immediately |at once )?(?:stop|step|quit|pause|halt|shut|give)s?\b[^,]*$`,
    ),
    ([all, what], { names }) =>
      names.length === 0
        ? all!
        : `${formatList(names)} stopS when ${/^(?:session|lock|lease|lead)/i.test(what!) ? 'expired' : 'disconnected'}`,
  ],
  // `3 client want /a`
  [
    i(String.raw`^(\d+|two|three|four|five|six|ten) ([a-z][\w-]*[a-rt-z]) ${begins}`),
    ([all, n, who]) => (numberValue(n!) > 1 ? `${n} ${who}s ` : all!),
  ],
  [
    i(
      String.raw`^(?:the )?([a-z][\w-]*) (?:registers?|joins?|announces?)(?: itself)? (?:(?:in|with|at|on|to) )?(?:the )?(?:consul|eureka|etcd|zookeeper|zk|(?:service )?(?:registry|discovery|catalog))(?=$|,)`,
    ),
    '$1 registerS /services/$1',
    ([all]) => (/consul|eureka|etcd/i.test(all!) ? 'This is how it goes with ZooKeeper' : undefined),
  ],
  [i(String.raw`^([\w-]+) ?(?:->|→|=>|-->) ?([\w-]+)`), '$1 callS $2'],
  // Things
  [
    i(
      String.raw`^(${path}) (?:allow|admit|let|accept|take|hold|fit|ha)s? (?:in )?(?:at most |up to |max |only )?${countPattern}(?: (?:in|at once|at a time|holders?|workers?|permits?|slots?|seats?|concurrent\w*|users?|clients?|people|in parallel|simultaneous\w*))+$`,
    ),
    '$1 has $2 permits',
  ],
  [
    i(
      String.raw`^(?:the )?([\w-]+) (?:verif(?:y|ie)s?|checks?|requires?|validates?|uses?|has|needs|demands|compares) (?:the |an? )?(?:fencing )?tokens?$`,
    ),
    'the $1 checks tokens',
  ],
  // The payee recognizes a repeated payment by its key.
  [
    i(
      String.raw`^(?:the )?([\w-]+) (?:(?:check|compare|remember|recognise|recognize|know|honou?r|store|support|verifie|accept|use)s? (?:the |an? |its )?(?:idempotency[- ]?|payment )?keys?|(?:deduplicates?|dedupes?|is idempotent)(?: (?:payments|requests|charges))?(?: (?:by|with|using|on) (?:the |an? )?(?:idempotency[- ]?)?keys?)?)$`,
    ),
    ([all, who], { names, services, about }) => {
      const isPaid = about === 'pay' && services.includes(who!.toLowerCase());
      return isPaid ? `the ${names.find((name) => !services.includes(name))} uses a key` : all!;
    },
  ],
  // `every try sends the same idempotency key`
  [
    i(
      String.raw`^(?:every|each|all|the|both) (?:tr(?:y|ies)|attempts?|requests?|retr(?:y|ies)|calls?|charges?|payments?) (?:sends?|re-?uses?|uses?|carr(?:y|ies)|has|have|shares?|comes? with|includes?|contains?) (?:the same |an? |its |one |the )*(?:idempotency[- ]?|payment )?keys?$`,
    ),
    ([all], { names, services, about }) =>
      about === 'pay' ? `the ${names.find((name) => !services.includes(name))} uses a key` : all!,
  ],
  [
    i(
      String.raw`^(?:the )?([\w-]+) (?:rejects?|refuses?|ignores?|fences off) (?:all |any |writes with )?(?:an? )?(?:old|stale|older|outdated|expired)(?: fencing)? (?:tokens?|writes?|holders?)$`,
    ),
    'the $1 checks tokens',
  ],
  [
    i(
      String.raw`^(?:the )?([\w-]+) (?:answers? (?:in|after)|responds? (?:in|after)|replies (?:in|after)|has a latency of|latency(?: is| of)?) (${time})$`,
    ),
    'the $1 takes $2',
  ],
  [
    i(String.raw`^(?:the )?([\w-]+) (?:needs?|is (?:slow|busy):?) (${time})$`),
    ([all, who, ms], { names, services }) =>
      names.includes(who!.toLowerCase()) && !services.includes(who!.toLowerCase()) ? all! : `the ${who} takes ${ms}`,
  ],
  [
    i(String.raw`^(?:the )?([\w-]+) (?:is|gets|goes|becomes) (?:very |too |really )?slow for (${time})$`),
    '$1 takes 3 s for $2',
  ],
  [
    i(
      String.raw`^(?:the )?([\w-]+) (?:(?:is|gets|goes|becomes) (?:very |too |really )?slow(?:er)?|slows down)(?:[,:]| to| and)(?: takes| answers in)? (${time})(?: (?:per|a|each) (?:call|request|answer))?(?=$| for )`,
    ),
    '$1 takes $2',
  ],
  [
    i(String.raw`(?<=\breads? [^,]+), (?:add|subtract)s? (\d+)(?=, )`),
    '',
    ([, n]) => `What is written has no value here: this leaves out the ${n}`,
  ],
  // `ana takes /lock, writes the report with a fencing token`
  [
    i(String.raw`\b(writes? (?:the )?([\w-]+)),? (?:with|using) (?:an? |the |its |their )?fencing(?: tokens?)?\b(.*)$`),
    '$1$3. the $2 checks tokens',
  ],
  // Names without anything between them
  [
    i(String.raw`^([a-z-]*\d+)((?: [a-z-]*\d+)+) (?=[a-z]+\b)`),
    ([, first, others]) => `${[first, ...others!.trim().split(' ')].join(', ')} `,
  ],
  [i(String.raw`^([\w-]+) [+&] (?=[\w-]+ [a-z])`), '$1 and '],
  // A breaker
  [
    i(
      String.raw`^(?:the )?breaker ?[:=,] ?(?:(?:opens )?after )?(\d+) (?:consecutive )?(?:failures?|errors?|timeouts?)( in a row)?,? ?(?:->|→|=>|-->|:)? ?(?:(?=[a-z ]*(?:for|open|wait|reset|sleep|recover|retry|cool))[a-z -]+[:=]? ?)?(${time})(?: open| wait| reset| timeout)?$`,
    ),
    ([all, n, row, forTime]) =>
      `the breaker opens after ${n} failures${row !== undefined || /consecutive/.test(all!) ? ' in a row' : ''} for ${forTime}`,
  ],
  [
    i(
      String.raw`^(?:the )?(breaker) (?:open|trip|break|is open)(?:s|ed)? (?:at|above|over|when|if|after|with|on) (?:more than |over )?(\d+(?:\.\d+)?) ?%(?: (?:of )?(?:failures?|errors?|failure rate|error rate|failed(?: calls)?|errors rate))?(?: (?:of|in|over|among|out of) (?:the )?(?:last )?(\d+)(?: (?:calls|requests|tries))?)?,?(?: (?:and )?(?:for|(?:with (?:a )?)?(?:reset|recovery|open|sleep) (?:timeout|window|time)(?: of)?|(?:stays|is|remains) open(?: for)?|(?:closes|resets|half-opens|recovers|tries again|retries) after))? (${time})`,
    ),
    ([, , share, calls, forTime]) => `the breaker opens at ${share} % of the last ${calls ?? 100} calls for ${forTime}`,
    ([, , , calls]) =>
      calls === undefined ? 'resilience4j counts the last 100 calls unless told otherwise' : undefined,
  ],
  [
    i(
      String.raw`^(?:the )?breaker (?:open|trip|break)s? (?:after|at|on|with) ${countPattern} (?:consecutive |straight )?(?:failures?|errors?|failed calls|timeouts)( in a row| consecutive\w*)?,?(?: (?:and )?(?:for|(?:with (?:a )?)?(?:reset|recovery|open|sleep) (?:timeout|window|time)(?: of)?|(?:stays|is|remains) open(?: for)?|(?:closes|resets|half-opens|recovers|tries again|retries) after))? (${time})`,
    ),
    ([all, n, row, forTime]) =>
      `the breaker opens after ${numberValue(n!)} failures${row !== undefined || /consecutive|straight/.test(all!) ? ' in a row' : ''} for ${forTime}`,
  ],
];
