import { formatList } from '../../../text/sentence.ts';
import { isWork } from '../../parse/parse-text.ts';
import { countPattern, i, numberValue, begins, type RewriteRule } from './rule.ts';
import { path, time } from './scene.ts';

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
