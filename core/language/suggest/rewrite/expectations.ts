import { time, type Rewrite, type ScriptContext } from './context.ts';
import { rewriteCount } from './counts.ts';
import { rewritePredicate, subjectIn } from './events.ts';
import { inPlural, isPlural } from '../../parse/form.ts';
import { formatTime, tokenize } from '../../parse/tokens.ts';

const expectPrefix =
  /^(?:and |then |so )*(?:i |we |you )?(?:expect(?:s|ed|ing)?|assert|assume|ensure|verify|claim|check|test|prove|make sure)\b:?(?: that| to see| there(?:'s| is| are| will be| should be))?\s+/i;
/** `both get the lock before 3 s` is a claim, even without `expect`. */
const bareExpectation = /^(?=[\w-]+ (?:gets?|holds?|has|have) (?:the lock|a permit) (?:before|by|within) \d[^,]*$)/i;

/** `at 15 s bo has the lock` */
const firstTime = new RegExp(`^(at|after|before|by|within) (${time}),? (.+)$`, 'i');

/** `assert worker-2 acquires /jobs within 15s`, `bo should be the leader by 20 s`, `so when does bo take over??` */
export function rewriteExpectation(sentence: string, context: ScriptContext): Rewrite | undefined {
  const rewrite = rewriteAnyExpectation(sentence, context);
  // Calls are counted where they end, so their number says nothing about a layer in between.
  const mentionsLayer = tokenize(sentence).some(({ text }) => context.layers?.includes(text));
  return mentionsLayer && /\bcalls?\b/.test(rewrite?.text ?? '') ? undefined : rewrite;
}

function rewriteAnyExpectation(sentence: string, context: ScriptContext): Rewrite | undefined {
  const [lead] = expectPrefix.exec(sentence) ?? bareExpectation.exec(sentence) ?? [];
  const should = /^(.+?) (?:should|must|has to|will|ought to) (.+)$/i.exec(sentence);
  const asked = lead === undefined ? rewriteQuestion(sentence, context) : undefined;
  if (asked?.isFinal) return { text: `expect ${asked.claim}`, reasons: [] };
  if (lead === undefined && !should && asked === undefined) return undefined;
  const rest = (asked?.claim ?? (lead === undefined ? `${should![1]} ${should![2]}` : sentence.slice(lead.length)))
    .replace(/ (?:should|must|will|to) (?=\w)/i, ' ')
    .replace(/\?+$/, '')
    .replace(firstTime, '$3 $1 $2')
    .replace(/^never (?:more than|over) /i, 'at most ')
    .replace(/^never (?:fewer|less) than /i, 'at least ')
    .replace(/(?<=\b(?:\d+|one|two|three|five|ten) )(calls?|requests?) (?:fails?|times? out)\b/i, 'failed $1')
    // Any of them may do it.
    .replace(/^the (?:job|task) is (?:done|finished|over)\b/i, 'somebody is done')
    .replace(/^(?:everything|it all|the (?:whole )?(?:work|thing)) is (?:done|finished|over)\b/i, 'all are done')
    .trim();
  const rewrite =
    rewriteCount(rest, context) ??
    rewriteWait(rest, context) ??
    rewriteOrder(rest, context) ??
    rewriteEvent(rest, context);
  // A question that nothing answers isn't a claim.
  if (!rewrite && asked !== undefined) return undefined;
  return { text: `expect ${rewrite?.text ?? rest}`, reasons: rewrite?.reasons ?? [] };
}

/** `ana overwrites bo's report`, `bo waits until ana's session expires`, `ana loses the lock before she writes`. */
function rewriteOrder(claim: string, context: ScriptContext): Rewrite | undefined {
  const name = String.raw`(?:the )?([\w-]+)(?:'s(?: (?!session)[\w-]+)?)?`;
  const known = (...names: (string | undefined)[]) =>
    names.every((name) => name && context.names.includes(name.toLowerCase()));
  const [, last, first] =
    new RegExp(`^${name} (?:overwrites|writes over|clobbers|replaces) ${name}$`, 'i').exec(claim) ?? [];
  if (known(last, first)) return { text: `${last} writes after ${first} writes`, reasons: [] };
  const rivalOf = (who: string) =>
    context.names.length === 2 ? context.names.find((name) => name !== who.toLowerCase()) : undefined;
  const [, winner = '', wins = ''] = /^(?:the )?([\w-]+) (.+) first$/i.exec(claim) ?? [];
  const won = known(winner, rivalOf(winner)) ? rewritePredicate(wins.toLowerCase(), winner, context) : undefined;
  if (won) return { text: `${winner} ${won} before ${rivalOf(winner)} ${won}`, reasons: [] };
  const [, waiting = '', whose] =
    /^(?:the )?([\w-]+) (?:has (?:to )?wait|must wait|waits?|is blocked)(?: (?:for|by) (?:the )?([\w-]+))?$/i.exec(
      claim,
    ) ?? [];
  const rival = whose ?? rivalOf(waiting);
  if (context.about === 'take' && known(waiting, rival))
    return { text: `${waiting} holds the lock after ${rival} lets go`, reasons: [] };
  const [, who = '', verb = '', is = '', other = '', does = ''] =
    /^(?:the )?([\w-]+) (.+?) (before|after|until|only after|only when|only once) (?:the )?([\w-]+)(?:'s)? (.+)$/i.exec(
      claim,
    ) ?? [];
  const target = /^(?:it|he|she|they)$/i.test(other) ? who : other;
  if (!known(who, target)) return undefined;
  const waits = is.toLowerCase() === 'until' && /^(?:waits?|has to wait|must wait|is blocked|blocks)$/i.test(verb);
  if (is.toLowerCase() === 'until' && !waits) return undefined;
  const event = rewritePredicate(waits ? 'gets the lock' : verb.toLowerCase(), who, context);
  const next = rewritePredicate(does.toLowerCase(), target, context);
  if (!event || !next) return undefined;
  if (/^only/i.test(is)) return { text: `${sentenceOf(who, event, 'never')} before ${target} ${next}`, reasons: [] };
  return { text: `${who} ${event} ${waits ? 'after' : is.toLowerCase()} ${target} ${next}`, reasons: [] };
}

const limits = new RegExp(
  `^(.+?),? (no later than|not later than|at the latest by|earlier than|later than|not before|not until|before|by|within|in under|in less than|in|until|till|after|at|from)(?: t ?= ?| about | around | roughly )? ?(${time}|\\d+|(?:the )?(?:very )?end(?: of (?:the run|it|all))?)(?: (?:of|after|from) (?:the |its |his |her |that |\\w+'s |a )*(?:crash|kill|death|pause|freeze|partition|cut|failure|fault|outage|that|start|beginning)| later| on)?$`,
  'i',
);

/** These may occur anywhere in a sentence. */
const qualifiers = {
  still: /\b(?:still|keeps?|stays?|remains?)\b/i,
  again: /\bagain\b|\ba second time\b|\b(?:is|are|comes?|gets?|has) (?:\w+ ){0,2}back\b/i,
  not: /\b(?:not|never|doesn't|don't|won't|isn't|aren't|cannot|can't|no longer)\b/i,
  always: /\b(?:always|at (?:any|all|every) (?:times?|moments?)|all the time|the whole time|throughout)\b/i,
};

function rewriteEvent(claim: string, context: ScriptContext): Rewrite | undefined {
  const soon = rewriteRightAfter(claim, context);
  const rewrite = rewriteTimedEvent(soon.text, context);
  return rewrite && { ...rewrite, reasons: [...soon.reasons, ...rewrite.reasons] };
}

function rewriteTimedEvent(claim: string, context: ScriptContext): Rewrite | undefined {
  const rest = claim
    .replace(/ only (?:after|from) (?=\d)/i, ' not before ')
    .replace(/ (?:is |are )?still (?:works?|working|busy|running|at work) at (?=\d)/i, " isn't done before ")
    // `ana keeps the lock until she is done`
    .replace(
      / (?:until|till|as long as) (?:s?he|it|they) (?:is|are|has|have|works?)(?: (?:done|finished|ready))?$/i,
      '',
    )
    .replace(
      / (?:is |are )?(?:still )?(?:waits?|waiting|blocked)(?: for (?:the lock|it))? (?:at|until|till) (?=\d)/i,
      " doesn't get the lock before ",
    )
    // `failover takes at most 15 s`
    .replace(
      /^(?:a |the )?(?:fail-?over|take-?over|switch-?over)(?: (?:takes|happens|is done|completes|finishes))?(?= )/i,
      'someone else takes over',
    )
    .replace(/ (?:at most|less than|no more than|up to) (?=\d+(?:[.,]\d+)? ?[a-z]+$)/i, ' within ')
    .replace(
      / (?:anymore|any more|eventually|finally|then|already|successfully|in the end|at last|at some point)\b/gi,
      '',
    );
  const [, before = rest, word = '', limit = ''] = limits.exec(rest) ?? [];
  const has = (qualifier: keyof typeof qualifiers) => qualifiers[qualifier].test(before);
  const found = subjectIn(withoutQualifiers(before), context);
  if (!found) return undefined;
  const { who, does, reasons } = found;
  const isEnd = /end/i.test(limit);
  const at = isEnd ? 'the end' : /^\d+$/.test(limit) ? `${limit} s` : limit;
  const is = word.toLowerCase();
  // A breaker is closed before it ever opens: the first time that it closes, it is closed again.
  const again = has('again') && does !== 'closes' ? ' again' : '';
  // `all are listed again` includes those that were never missing.
  if (has('again') && who === 'everybody')
    return { text: sentenceOf(who, `${does} at ${is === '' || isEnd ? 'the end' : at}`), reasons };
  const rewrite = (text: string, always = ''): Rewrite => ({ text: sentenceOf(who, text, always), reasons });
  const until = /^(?:before|until|till|not before|not until|by)$/.test(is);
  if (has('always') && !has('not')) {
    if (is === '' || isEnd) return rewrite(does, 'always');
    if (/^(?:after|from)$/.test(is)) return rewrite(`${does} after ${at}`, 'always');
    return until ? rewrite(`${does} before ${at}`, 'always') : undefined;
  }
  if (has('still') && !has('not')) {
    const isKept = /^(?:leads|is listed)$/.test(does) && !/\bstill\b/i.test(before);
    if (isKept && (is === '' || (isEnd && is !== 'at'))) return rewrite(does, 'always');
    // A client that is done releases the lock; it hasn't lost it.
    if (is === '' && does.startsWith('holds')) return rewrite('never loses the lock');
    if (is === '' && /^is (?:open|closed)$/.test(does)) return rewrite(does.replace('is', 'stays'));
    if (is === '' || isEnd) return rewrite(`${does} at the end`);
    return /^(?:at|after|until|till)$/.test(is) ? rewrite(`${does} at ${at}`) : undefined;
  }
  if (has('not') || is.startsWith('not ')) {
    if (is === '' || (isEnd && is !== 'at')) return rewrite(`${does}${again}`, 'never');
    const when = until ? 'before' : /^(?:after|from|later than)$/.test(is) ? 'after' : is === 'at' ? 'at' : undefined;
    return when && rewrite(`${does}${again} ${when} ${at}`, 'never');
  }
  if (is === '') return rewrite(`${does}${again}`);
  if (/^(?:within|in|in under|in less than)$/.test(is) && !isEnd) {
    const within = rewriteWithin(who, `${does}${again}`, at, context);
    return within && { ...within, reasons: [...reasons, ...within.reasons] };
  }
  const isLasting = /^(?:leads|is (?:listed|missing|open|closed))$/.test(does);
  if (isLasting && is === 'from' && / on$/i.test(rest)) return rewrite(`${does} after ${at}`, 'always');
  const isHeld = isLasting || /\b(?:has|have|holds?)\b/i.test(before);
  if (isHeld && /^(?:until|till)$/.test(is)) return rewrite(`${does} at ${at}`);
  if (/^(?:after|later than|from)$/.test(is)) return rewrite(`${does}${again} after ${at}`);
  // `breaker open at 15 s`
  const state = /breaker$/i.test(who) ? does.replace('opens', 'is open').replace('closes', 'is closed') : does;
  if (is === 'at') return rewrite(`${state}${again} at ${at}`);
  return isEnd ? rewrite(`${does}${again}`) : rewrite(`${does}${again} before ${at}`);
}

function withoutQualifiers(event: string): string {
  return event
    .replace(/\bkeeps? (?:on )?/gi, 'holds ')
    .replace(/\b(?:stays|remains|remain|stay|isn't)\b/gi, 'is')
    .replace(/\baren't\b/gi, 'are')
    .replace(/(?<=\b(?:lock|lead|leadership|permit|it)) back\b/i, '')
    .replace(qualifiers.always, '')
    .replace(
      /\b(?:still|again|a second time|does|do|did|not|never|doesn't|don't|won't|cannot|can't|no longer|ever|really)(?![\w-]) ?/gi,
      '',
    )
    .replace(/ +/g, ' ')
    .trim();
}

/** `ana never holds the lock`, `ana is never listed`, `at least 2 are always listed`. */
function sentenceOf(who: string, text: string, how = ''): string {
  // `the lock is never free`
  if (who === 'nobody' && how === 'never') return sentenceOf('somebody', text, 'always');
  const does = isPlural(who) ? inPlural(text) : text;
  if (how === '') return `${who} ${does}`;
  return `${who} ${/^(?:is|are) /.test(does) ? does.replace(' ', ` ${how} `) : `${how} ${does}`}`;
}

/** `as soon as search is back`, `right after the kill`: within a second of it. */
function rewriteRightAfter(claim: string, { faultMs, overMs }: ScriptContext): Rewrite {
  const reasons: string[] = [];
  const woken = /,? (?:when|once|after) (?:s?he|it|they) (?:wakes?(?: up)?|is back|comes? back|recovers?|returns?)$/i;
  if (overMs !== undefined && woken.test(claim))
    return { text: claim.replace(woken, ` at ${formatTime(overMs)}`), reasons: [`That is at ${formatTime(overMs)}`] };
  const text = claim.replace(
    /,? (?:as soon as|right after|directly after|immediately after|straight after|just after) (.+)$/i,
    (all, what: string) => {
      const isOver = /\b(?:back|recovers?|returns?|again|up|over|restarts?|restarted|ends?|healthy|well)\b/i.test(what);
      const isFault = /\b(?:kill|crash|death|fault|failure|pause|freeze|partition|outage|dies|killed|crashes)\b/i.test(
        what,
      );
      const atMs = isOver ? overMs : isFault ? faultMs : undefined;
      if (atMs === undefined) return all;
      reasons.push(`That is at ${formatTime(atMs)}, and ${formatTime(atMs + 1000)} is a second later`);
      return ` before ${formatTime(atMs + 1000)}`;
    },
  );
  return { text, reasons };
}

/** `within 15 s` counts from the fault, and `before 17 s` from the beginning of the run. */
function rewriteWithin(who: string, does: string, limit: string, context: ScriptContext): Rewrite | undefined {
  const { faultMs, faults, victim, names, about } = context;
  if (!faultMs) return { text: `${sentenceOf(who, does)} before ${limit}`, reasons: [] };
  // `before` is about the first time, which mustn't be one before the fault.
  const wasTrueBefore =
    does === 'succeeds'
      ? about === 'call'
      : who.toLowerCase() === victim &&
        (does === 'is listed' || (victim === names[0] && /^(?:leads|holds(?!.* again).*)$/.test(does)));
  if (wasTrueBefore || (faults > 1 && /^somebody$|breaker$/i.test(who))) return undefined;
  const next = who === 'somebody' && victim === names[0] && /^(?:leads|holds)/.test(does) ? names[1] : undefined;
  const endMs = faultMs + tokenize(limit)[0]!.value;
  const reasons = [
    `Times count from the beginning of the run: ${limit} after the fault at ${formatTime(faultMs)} is ${formatTime(endMs)}`,
  ];
  return { text: `${sentenceOf(next ?? who, does)} before ${formatTime(endMs)}`, reasons };
}

/** What an expectation can ask of a run: whether something happens, when, and how often. */
const questions: readonly [words: RegExp, claim: string | ((context: ScriptContext) => string | undefined)][] = [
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

/** @returns the expectation whose verdict answers a question. `isFinal` if it needs no more rewriting. */
function rewriteQuestion(sentence: string, context: ScriptContext): { claim: string; isFinal: boolean } | undefined {
  if (!sentence.endsWith('?')) return undefined;
  const asked = sentence.replace(/[\s?!]+$/, '').replace(/^(?:(?:so|and|but|ok|okay|now|then|hm+),? )+/i, '');
  const [words, answer] = questions.find(([pattern]) => pattern.test(asked)) ?? [];
  const claim = typeof answer === 'function' ? answer(context) : answer;
  return claim === undefined ? undefined : { claim: asked.replace(words!, claim), isFinal: !claim.includes('$1') };
}

/** Enough time to connect and take a free lock, at the usual network delay. */
const acquireMs = 300;

/** `bo does not wait`, `bo waits forever` */
function rewriteWait(claim: string, { about, names, paths, requests = {} }: ScriptContext): Rewrite | undefined {
  const [, who = '', how = ''] = /^(?:the )?([\w-]+) (.+?)(?: for (?:the lock|it))?$/.exec(claim.toLowerCase()) ?? [];
  if (about !== 'take' || !names.includes(who)) return undefined;
  if (paths.length === 1 && /^(?:waits|blocks|hangs|is (?:stuck|blocked)) for ?ever$/.test(how))
    return { text: `${who} never holds the lock`, reasons: [] };
  const asks = requests[who];
  if (!asks || !/^(?:does not|doesn't|never|won't|not) (?:(?:have|has|needs?) (?:to )?)?(?:wait|block)s?$/.test(how))
    return undefined;
  const limit = formatTime(asks.atMs + acquireMs);
  return {
    text: `${who} holds ${paths.length > 1 ? asks.path : 'the lock'} before ${limit}`,
    reasons: [`Without waiting, ${who} starts at ${formatTime(asks.atMs)} and has the lock before ${limit}`],
  };
}
