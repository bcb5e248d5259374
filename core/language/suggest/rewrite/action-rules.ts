import { formatTime, tokenize } from '../../parse/tokens.ts';
import { path, time, type ScriptContext } from './context.ts';
import { formatList } from '../../../text/sentence.ts';
import { jobDuration } from '../../parse/parse-text.ts';

export type RewriteRule = readonly [
  words: RegExp,
  replacement: string | ((found: readonly string[], context: ScriptContext) => string),
  /** Needed if the rule changes or drops a number. */
  explain?: (found: readonly string[]) => string | undefined,
];

const per = String.raw`(?: ?(?:per|a|an|each|every|/) ?)`;
const requestsPattern = String.raw`(?:requests?|reqs?|calls?|queries|times|hits|messages)`;
const countPattern = String.raw`(\d+|once|twice|one|two|three|four|five|six|ten|twenty)`;
const regex = (...template: Parameters<typeof String.raw>) => new RegExp(String.raw(...template), 'giu');

function explainDroppedPath([all]: readonly string[]): string | undefined {
  const [path] = /\/[^\s,]+/.exec(all!) ?? [];
  return path && `An election needs no path: this leaves out ${path}`;
}

const numberValue = (number: string) => tokenize(number)[0]!.value;
const explainRetries = ([, n]: readonly string[]) =>
  `One try and ${numberValue(n!)} more are ${numberValue(n!) + 1} tries`;

function retriesAsTries([, n]: readonly string[]): string {
  const tries = numberValue(n!) + 1;
  return `, tryS ${tries} time${tries === 1 ? '' : 's'}`;
}

function rateOf(number: string, unit: string): string {
  const value = numberValue(number);
  return unit.startsWith('m') ? `every ${formatTime(Math.round(60_000 / value))}` : `${value} times a second`;
}

/** A lock is a path, or a Redis key with colons. */
function pathOf(key: string): string {
  return /^\/|:/.test(key) ? key : `/${key}`;
}

function payerUsesKey([all]: readonly string[], { names, services, about }: ScriptContext): string {
  return about === 'pay' ? `the ${names.find((name) => !services.includes(name))} uses a key` : all!;
}

/** Matches where the subject of a line ends. */
const verbAhead = String.raw`(?=(?:want|take|get|grab|hold|lock|share|use|compete|campaign|run|stand|register|call|acquire|need|pay)s?\b)`;

/**
 * Rules for the clauses after the subject, applied in order. `S` stands for a verb's third-person ending. Each rule keeps the
 * meaning, and text that no rule matches stays as it is.
 */
export const actionRules: readonly RewriteRule[] = [
  [
    regex`\b(?:send|make|fire|issue)s? ${countPattern} ${requestsPattern}${per}(second|sec|s|minute|min)\b(?: (?:to|at) ([\w-]+))`,
    ([, n, unit, target]) => `callS ${target} ${rateOf(n!, unit!)}`,
  ],
  [
    regex`,? (?:at |with |at a rate of )?${countPattern}(?: ?x)? ?(?:rps|qps|${requestsPattern}?${per}(?:second|sec|s)\b)`,
    ([, n]) => ` ${rateOf(n!, 's')}`,
  ],
  [
    regex`,? (?:at |with )?${countPattern} ?(?:rpm|${requestsPattern}?${per}(?:minute|min)\b)`,
    ([, n]) => ` ${rateOf(n!, 'min')}`,
    ([, n]) => `${n} a minute is one ${rateOf(n!, 'min')}`,
  ],
  [regex`\b(?:once|one time) (?:a|per|every) second\b|\bevery second\b`, 'every 1 s'],
  [regex` (?:each|once (?:every|per|each)) (${time})`, ' every $1'],
  [regex`\b(?:call|talk|speak|connect|send requests|make requests)s? to (?:the )?(?=[a-z])`, 'callS '],
  // Payments
  [regex`^ ?(?:charge|bill|debit)s? (?!by |at )(?:the )?([a-z][\w-]*)`, ' payS the $1'],
  [regex`\b(?:order|buy|purchase)s? (?:[\w-]+ )?(?:from|at) (?:the )?([a-z][\w-]*)`, 'payS the $1'],
  [
    regex`\b(?:POST|send|submit)s? (?:a |the )*(?:request )?(?:to )?/?(?:charge|payment|pay)s?\b`,
    (_, { slow = 'bank' }) => `payS the ${slow}`,
  ],
  [
    regex`,? (?:and )?(?:(?:with|using|send(?:s|ing)?|pass(?:es|ing)?|include(?:s)?) )?(?:along )?(?:an? |the |same |its )*idempotency[- ]?(?:key|token)s?\b(?: header)?`,
    ', useS a key',
  ],
  [regex`,? (?:and )?(?:is |are )?idempotent(?:ly)?\b`, ', useS a key'],
  // Tries
  [
    regex`,? (?:and )?(?:with |at most |up to |max(?:imum|\.)? |has )*(?:retry|retries|re-?tries)(?: up to| at most)?(?: ?[:=] ?| )${countPattern}(?: ?x\b| times?\b)?(?: more)?`,
    retriesAsTries,
    explainRetries,
  ],
  [
    regex`,? (?:and )?(?:with |at most |up to |max(?:imum|\.)? |has |does )*${countPattern} (?:retry|retries|re-?tries)\b`,
    retriesAsTries,
    explainRetries,
  ],
  [
    regex`,? (?:and )?(?:with |makes? |at most |up to |max(?:imum|\.)? )+${countPattern} (?:attempts|tries)\b`,
    ', tryS $1 times',
  ],
  [
    regex`,? (?:and )?(?:never retr(?:y|ies)|(?:with )?no retr(?:y|ies)|without retr(?:y|ies|ying)|(?:does not|doesn't) retry)\b`,
    ', tryS 1 time',
    () => 'No retries means 1 try',
  ],
  // Timeouts
  [
    regex`(?<=\S \S+.*?)(?<!heartbeat|session),? (?!heartbeat|session)(?:and )?(?:with |has |a |an |its |request |call |client |read |acquire |lock |wait )*(?:time ?out|deadline|patience)(?: ?[:=] ?| of | after | is | )(${time})`,
    ', giveS up after $1',
  ],
  [regex`,? (?:and )?(?:with )(?:an? )(${time}) (?:time ?out|deadline)\b`, ', giveS up after $1'],
  [
    regex`,? (?:and )?(?:times? out|abandons?|aborts?|cancels?|hangs? up|quits?) (?:after|at|in) (${time})`,
    ', giveS up after $1',
  ],
  [
    regex`,? (?:and |but )?(?:only waits?|(?:waits?|waiting) (?:only|at most|up to|no more than|a maximum of|max)) (${time})(?: for (?:it|an answer|the lock|a reply|an? response))?`,
    ', giveS up after $1',
  ],
  [
    regex`,? (?:and )?(?:waits?|waiting|sleeps?|pauses?|with(?: an?)?) (${time})(?: (?:delay|pause|wait|backoff|apart|gap))?(?: (?:between|before|after) (?:the |each |every |its |another |two |a )*(?:tries|try|attempts?|retry|retries|retrying|trying again)\b)`,
    ', waitS $1 between tries',
  ],
  [regex`(?<=^ ?calls? [\w-]+) (?:only |just )?once\b`, '', () => 'Without a rate, there is 1 call'],
  // Locks with a TTL
  [
    regex`\b(?:(?:do|run|use|call|trie|try|issue)(?:es|s)? )?SET ([\w:/-]+)(?: (?!NX|EX|PX)\S+)? (?:NX (EX|PX) (\d+)|(EX|PX) (\d+) NX)\b`,
    ([, key, ex, length, px, other]) =>
      `takeS ${pathOf(key!)} with a TTL of ${length ?? other} ${/ex/i.test(ex ?? px!) ? 's' : 'ms'}`,
  ],
  [regex`\b(?:SETNX|SET NX) (${path}|[\w-]+)`, (found) => `takeS ${pathOf(found[1]!)}`],
  [
    regex`(?<!n't |not |never )\b(?:renew|extend|refresh|prolong)(?:s|es)? (?:it|(?:the|its|his|her|their) (?:key|lock|lease|ttl|expiry))\b`,
    'renewS it',
  ],
  [
    regex`,? (?:and )?(?:with (?:an? )?|has (?:an? )?)?(?:px|pexpire) (\d+)\b`,
    ([, ms]) => `, ttl ${formatTime(Number(ms))}`,
  ],
  [
    regex`(?<!\btakes? \S+(?: with(?: an?)?)?(?= (?:with )?(?:an? )?ttl of )),? (?:and )?(?:which )?(?:with |has |have )?(?:an? |its |the )?(?:lease |lock |key )?(?<!session[ -]?)(?:ttl|expiry|expiration|lease)(?: ?[:=] ?| of | is | )(${time})`,
    ', ttl $1',
  ],
  [regex`,? (?:and )?(?:with )?(?:an? )(${time}) (?:ttl|expiry|lease)\b`, ', ttl $1'],
  [
    regex`,? (?:and |but )?(?:with(?:out)? ?(?:any )?(?:no )?renew(?:al|ing)(?: it)?|no renewals?|never renews?(?: it)?|(?:is |are )?(?:not|never) renewed|(?:does not|doesn't|don't|do not) renew(?: it| (?:the|its|their) (?:lease|lock|key))?)\b`,
    '',
  ],
  [
    regex`,? (?:and )?(?:(?:with )(?:automatic |auto-?)?renewal|with a watchdog|keeps? renewing(?: it)?|refresh(?:es)? it|extends? it|auto-?renews?(?: it)?)\b`,
    ', renewS it',
  ],
  // Elections
  [
    regex`\b(?:want|need|take|get|acquire|request|hold|share|use|(?:compete|fight|ask) for)s? (?:the |a |one )(?:kubernetes |k8s |leader )*lease(?: (?!on\b|for\b|of\b|with\b)[a-z][\w-]*)?(?=$|,)`,
    'standS for leader',
    ([all]) => `The holder of${/ (?:the|a|one) .*$/i.exec(all!)![0]} leads`,
  ],
  [
    regex`\b(?:(?:run|campaign|compete|stand|vie|apply|applie|contend|race|candidate|go)(?:s|es)? (?:for|in) (?:the |an? )?(?:leader(?:ship)?(?: election)?|election|president|presidency|master|primary|office)|(?:do|run|hold|take part in|join|enter|have|use)(?:es|s)? (?:an? |the )?(?:leader )?election|(?:are|is) (?:an? )?candidates?(?: for leader(?:ship)?)?|elects? a leader(?: among themselves)?|(?:want|try|tries)s? to (?:be(?:come)?|lead)(?: the)?(?: leader)?)(?: (?:at|on|in|under) /[^\s,]+)?`,
    'standS for leader',
    explainDroppedPath,
  ],
  [
    regex`\b(?:compete|contend|vie|fight|run)s? for /[^\s,]+(?=$|, (?:with )?(?:session|lease|heartbeat))`,
    'standS for leader',
    explainDroppedPath,
  ],
  [regex`\bcampaigns?(?: (?:for|on|at|in|under) /[^\s,]+)?`, 'standS for leader', explainDroppedPath],
  // Locks
  [regex`\b(?:want|need|take|get|acquire|request|grab)s? (?:the |a )?lock (?:on |at |for )?(?=/)`, 'takeS '],
  [
    regex`^ ?locks? (?:the )?(?!(?:on|at|for|it|and)\b)([a-z][\w-]*)(?=$|,| with | for \d)`,
    ([, what]) => ` takeS /${what}`,
    ([, what]) => `A lock is written as a path: /${what}`,
  ],
  [
    regex`\b(?:take|grab|get|acquire|hold|want|need|request|claim)s? the (?!(?:exclusive|distributed|global|zookeeper|zk|redis|same|other|first|second) )([a-z][\w-]*)[ -]lock(?=$|,| for \d| and )`,
    ([, what]) => `takeS /${what}`,
    ([, what]) => `A lock is written as a path: /${what}`,
  ],
  [
    regex`,? (?:and )?(?:works? )?(?:for ?ever|indefinitely|until the end|(?<=/.*)never (?:releases?|lets? go|gives?|returns?|unlocks?|frees?|hands?)(?: of)?(?: it| the lock)?(?: back| up| over)?)$`,
    ', workS 10 min',
    () => 'A run lasts 10 min at most',
  ],
  [
    regex`\b(?:an? |the )(?:exclusive |distributed |global |zookeeper |zk |same )*(?:lock|mutex)(?: on| at| named| called| for| in)? (?=/)|\b(?:lock|mutex) (?:on|at|named|called) (?=/)`,
    '',
  ],
  [
    regex`\b(?:(?:want|try|tries|attempt|go)s? to (?:take|get|acquire|hold|have|grab|lock|enter)|(?:compete|contend|race|ask|wait|queue(?: up)?|line up|fight|vie)s? for|acquire|grab|get|obtain|hold|lock|claim|request|need|own|enter|want|secure|share|use|have|has)(?:s|es)? (?=/|[a-z][\w-]*:\w|the lock\b)`,
    'takeS ',
  ],
  [
    regex`(?<=\btakeS? (?:${path}|the lock)) (?:for|during) (${time}|\d+(?=$|,))`,
    ([, forTime]) => `, workS ${/\d$/.test(forTime!) ? `${forTime} s` : forTime}`,
  ],
  [
    regex`(?<=\b(?:take|takes|takeS) (?:${path}|the lock)),? (?:and )?(?:hold|keep)s? (?:it|the lock|on) (?:for )?(${time})`,
    ', workS $1',
  ],
  [
    regex`\b(?:run|process|sleep|compute|calculate|crunch|import|export|busy|spend|need|last|doe|do|keep it)(?:s|es)?(?: work(?:ing)?| busy)?(?: for)? (?=${time})`,
    'workS ',
  ],
  [regex`\b(?:is|are) (?:busy|working|running)(?: for)? (?=${time})`, 'workS '],
  // Any other verb with a duration is work.
  [
    regex`(?<=(?:,| and) (?:and |then )*)(?!work|wait|pause|give|step|repeat|expire|freeze|hang|crash|stop|renew)[a-z]+(?: [a-z'-]+){0,4} for (?=${time}(?:$|,| and))`,
    'workS ',
  ],
  [
    regex`(?<!\b(?:the|an?|its)),? (?:and |then )*(?:release|unlock|free|give)s?(?: back)?(?: it| the lock| lock)?$`,
    '',
  ],
  [
    regex`\b(?:(?:save|update|store|overwrite|modif(?:y|ie)|edit|append|publish|persist|send|mail|print|upload|push|record|create|generate|produce|post|delete|truncate|rebuild|rotate|migrate)(?:s|es)?(?: to)?|writes? (?:to|into)) (?=(?:the |an? |its )?[a-z])`,
    'writeS ',
  ],
  [
    regex`(?<=\bwrites? (?:the |an? |its )?[a-z][\w-]*),? (\+|-|−|plus|minus) ?(\d+|one)\b`,
    '',
    ([, sign, n]) => `Writes have no value here: this leaves out ${sign} ${numberValue(n!)}`,
  ],
  // Any other verb with an object is a write.
  [
    regex`(?<=, (?:and |then )*)(?!(?:take|let|renew|work|read|write|give|stop|repeat|stay|stand|step|register|wait|call|trie|try|use|pay|ha|check|open|fail|release|unlock|free|kill|lose|load|fetch|return|get|hold|keep|expire|charge|bill|debit|increment|decrement|increase)s?\b)[a-z]+ (?=(?:the |an? |its |their |our |all )+[a-z][\w-]*(?:$|,| and | every ))`,
    'writeS ',
  ],
  [
    regex`\b(?:(?:add|subtract)s? (?:\d+|one) (?:to|from)|(?:increment|decrement|increase)s?|counts? up) (?:the |an? )?([a-z][\w-]*)`,
    'readS the $1, writeS the $1',
    ([all]) => (/\b(?:1|one)\b/.test(all!) ? 'Adding 1 is a read and a write' : undefined),
  ],
  [regex`^ (?:both|all|each) (?=[a-z])`, ' '],
  [regex`(?<=/\S+) (?:too|also|as well|again)(?=$|,| and )`, ''],
  // Registrations
  [
    regex`\b(?:(?:register|announce|advertise|publish|list)(?:s|es)? (?:itself|themselves|himself|herself)|register(?:s)?|announces|joins|join)(?: (?:at|under|in|as|on|with))? (?=/)`,
    'registerS ',
  ],
];

/** Rules for a whole sentence: its subject, the properties of a resource, or an arrow in place of a verb. */
export const sentenceRules: readonly RewriteRule[] = [
  // `slow payments by 2 s`
  [regex`^slow (?:down )?((?:the )?[\w-]+) (?:down )?(?:by|to) (${time})`, '$1 takes $2'],
  // `client 1 and client 2 take /a`
  [
    regex`^(?:[a-z][\w-]* \d+(?:, and |, | and ))*[a-z][\w-]* \d+ ${verbAhead}`,
    ([all]) => all!.replace(/([a-z]) (\d+)/gi, '$1-$2'),
  ],
  // `node-1 to node-3 stand for leader`
  [
    regex`^([a-z][\w-]*?)(-?)(\d+) ?(?:to|through|thru|\.\.+|…) ?\1\2(\d+) (?=[a-z])`,
    ([all, name, dash, first, last]) => {
      const count = Math.max(0, Math.min(60, Number(last) - Number(first) + 1));
      const names = Array.from({ length: count }, (_, at) => `${name}${dash}${Number(first) + at}`);
      return names.length > 1 ? `${formatList(names)} ` : all!;
    },
  ],
  // `two workers w1 and w2 take /a`
  [
    regex`^(?:the |our )?(?:(\d+|two|three|four|five) )?(?:[a-z]+ )?[a-z]+s (?=[a-z][\w-]*(?:, [a-z][\w-]*)*,? and [a-z][\w-]* ${verbAhead})`,
    '',
    ([, n]) => (n === undefined ? undefined : `These are ${numberValue(n)}`),
  ],
  // `3 replicas of billing take /a`
  [regex`^(\d+|two|three|four|five|six|ten) ([a-z]+s) of (?:the )?([a-z][\w-]*) ${verbAhead}`, '$1 $3-$2 '],
  // `4 backup jobs take /a`
  [regex`^(\d+|two|three|four|five|six|ten) ([a-z]+) ([a-z]+s) ${verbAhead}`, '$1 $2-$3 '],
  [
    regex`^([a-z][\w-]*)(.*?),? (?:and |where )?\1 (?:is|comes|goes|starts|gets there|asks) first$`,
    '$1$2',
    ([, who]) => `The first client named starts first: ${who}`,
  ],
  // `the job runs for 2 min`
  [
    jobDuration,
    ([all, forTime], { names, about }) => (about === 'take' ? `${formatList(names)} workS ${forTime}` : all!),
  ],
  // `whoever loses the connection to zookeeper stops writing`
  [
    regex`^(?:who(?:ever)?|any ?(?:one|body) who|every(?:one|body) who|(?:if|when) (?:some|any)(?:one|body)) (?:loses?|is cut off from|(?:can't|cannot) reach) (?:its |the |their |his |her )*(connection|contact|zookeeper|network|link|session|lock|lease|lead|leadership)(?: (?:to|with) [\w-]+)?,? (?:they |it |then )*(?:immediately |at once )?(?:stop|step|quit|pause|halt|shut|give)s?\b[^,]*$`,
    ([all, what], { names }) =>
      names.length === 0
        ? all!
        : `${formatList(names)} stopS when ${/^(?:session|lock|lease|lead)/i.test(what!) ? 'expired' : 'disconnected'}`,
  ],
  // `3 client want /a`
  [
    regex`^(\d+|two|three|four|five|six|ten) ([a-z][\w-]*[a-rt-z]) ${verbAhead}`,
    ([all, n, who]) => (numberValue(n!) > 1 ? `${n} ${who}s ` : all!),
  ],
  [
    regex`^(?:the )?([a-z][\w-]*) (?:registers?|joins?|announces?)(?: itself)? (?:(?:in|with|at|on|to) )?(?:the )?(?:consul|eureka|etcd|zookeeper|zk|(?:service )?(?:registry|discovery|catalog))(?=$|,)`,
    '$1 registerS /services/$1',
    ([all]) => (/consul|eureka|etcd/i.test(all!) ? 'The registry here is ZooKeeper' : undefined),
  ],
  [regex`^([\w-]+) ?(?:->|→|=>|-->) ?([\w-]+)`, '$1 callS $2'],
  // Resources and services
  [
    regex`^(${path}) (?:allow|admit|let|accept|take|hold|fit|ha)s? (?:in )?(?:at most |up to |max |only )?${countPattern}(?: (?:in|at once|at a time|holders?|workers?|permits?|slots?|seats?|concurrent\w*|users?|clients?|people|in parallel|simultaneous\w*))+$`,
    '$1 has $2 permits',
  ],
  [
    regex`^(?:the )?([\w-]+) (?:verif(?:y|ie)s?|checks?|requires?|validates?|uses?|has|needs|demands|compares) (?:the |an? )?(?:fencing )?tokens?$`,
    'the $1 checks tokens',
  ],
  // The payee recognizes a repeated payment by its key.
  [
    regex`^(?:the )?([\w-]+) (?:(?:check|compare|remember|recognise|recognize|know|honou?r|store|support|verifie|accept|use)s? (?:the |an? |its )?(?:idempotency[- ]?|payment )?keys?|(?:deduplicates?|dedupes?|is idempotent)(?: (?:payments|requests|charges))?(?: (?:by|with|using|on) (?:the |an? )?(?:idempotency[- ]?)?keys?)?)$`,
    ([all, who], context) => (context.services.includes(who!.toLowerCase()) ? payerUsesKey([all!], context) : all!),
  ],
  // `every try sends the same idempotency key`
  [
    regex`^(?:every|each|all|the|both) (?:tr(?:y|ies)|attempts?|requests?|retr(?:y|ies)|calls?|charges?|payments?) (?:sends?|re-?uses?|uses?|carr(?:y|ies)|has|have|shares?|comes? with|includes?|contains?) (?:the same |an? |its |one |the )*(?:idempotency[- ]?|payment )?keys?$`,
    payerUsesKey,
  ],
  [
    regex`^(?:the )?([\w-]+) (?:rejects?|refuses?|ignores?|fences off) (?:all |any |writes with )?(?:an? )?(?:old|stale|older|outdated|expired)(?: fencing)? (?:tokens?|writes?|holders?)$`,
    'the $1 checks tokens',
  ],
  [
    regex`^(?:the )?([\w-]+) (?:answers? (?:in|after)|responds? (?:in|after)|replies (?:in|after)|has a latency of|latency(?: is| of)?) (${time})$`,
    'the $1 takes $2',
  ],
  [
    regex`^(?:the )?([\w-]+) (?:needs?|is (?:slow|busy):?) (${time})$`,
    ([all, who, ms], { names, services }) =>
      names.includes(who!.toLowerCase()) && !services.includes(who!.toLowerCase()) ? all! : `the ${who} takes ${ms}`,
  ],
  [
    regex`^(?:the )?([\w-]+) (?:is|gets|goes|becomes) (?:very |too |really )?slow for (${time})$`,
    '$1 takes 3 s for $2',
  ],
  [
    regex`^(?:the )?([\w-]+) (?:(?:is|gets|goes|becomes) (?:very |too |really )?slow(?:er)?|slows down)(?:[,:]| to| and)(?: takes| answers in)? (${time})(?: (?:per|a|each) (?:call|request|answer))?(?=$| for )`,
    '$1 takes $2',
  ],
  [
    regex`(?<=\breads? [^,]+), (?:add|subtract)s? (\d+)(?=, )`,
    '',
    ([, n]) => `Writes have no value here: this leaves out the ${n}`,
  ],
  // `ana takes /lock, writes the report with a fencing token`
  [
    regex`\b(writes? (?:the )?([\w-]+)),? (?:with|using) (?:an? |the |its |their )?fencing(?: tokens?)?\b(.*)$`,
    '$1$3. the $2 checks tokens',
  ],
  // Names without anything between them
  [
    regex`^([a-z-]*\d+)((?: [a-z-]*\d+)+) (?=[a-z]+\b)`,
    ([, first, others]) => `${[first, ...others!.trim().split(' ')].join(', ')} `,
  ],
  [regex`^([\w-]+) [+&] (?=[\w-]+ [a-z])`, '$1 and '],
  // A breaker
  [
    regex`^(?:the )?breaker ?[:=,] ?(?:(?:opens )?after )?(\d+) (?:consecutive )?(?:failures?|errors?|timeouts?)( in a row)?,? ?(?:->|→|=>|-->|:)? ?(?:(?=[a-z ]*(?:for|open|wait|reset|sleep|recover|retry|cool))[a-z -]+[:=]? ?)?(${time})(?: open| wait| reset| timeout)?$`,
    ([all, n, row, forTime]) =>
      `the breaker opens after ${n} failures${row !== undefined || /consecutive/.test(all!) ? ' in a row' : ''} for ${forTime}`,
  ],
  [
    regex`^(?:the )?(breaker) (?:open|trip|break|is open)(?:s|ed)? (?:at|above|over|when|if|after|with|on) (?:more than |over )?(\d+(?:\.\d+)?) ?%(?: (?:of )?(?:failures?|errors?|failure rate|error rate|failed(?: calls)?|errors rate))?(?: (?:of|in|over|among|out of) (?:the )?(?:last )?(\d+)(?: (?:calls|requests|tries))?)?,?(?: (?:and )?(?:for|(?:with (?:a )?)?(?:reset|recovery|open|sleep) (?:timeout|window|time)(?: of)?|(?:stays|is|remains) open(?: for)?|(?:closes|resets|half-opens|recovers|tries again|retries) after))? (${time})`,
    ([, , share, calls, forTime]) => `the breaker opens at ${share} % of the last ${calls ?? 100} calls for ${forTime}`,
    ([, , , calls]) =>
      calls === undefined ? 'resilience4j counts the last 100 calls unless told otherwise' : undefined,
  ],
  [
    regex`^(?:the )?breaker (?:open|trip|break)s? (?:after|at|on|with) ${countPattern} (?:consecutive |straight )?(?:failures?|errors?|failed calls|timeouts)( in a row| consecutive\w*)?,?(?: (?:and )?(?:for|(?:with (?:a )?)?(?:reset|recovery|open|sleep) (?:timeout|window|time)(?: of)?|(?:stays|is|remains) open(?: for)?|(?:closes|resets|half-opens|recovers|tries again|retries) after))? (${time})`,
    ([all, n, row, forTime]) =>
      `the breaker opens after ${numberValue(n!)} failures${row !== undefined || /consecutive|straight/.test(all!) ? ' in a row' : ''} for ${forTime}`,
  ],
];
