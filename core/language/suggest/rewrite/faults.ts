import { serverNames, type FaultKind } from '../../../scenario/faults.ts';
import { formatList } from '../../../text/sentence.ts';
import { formatTime, tokenize, type Token } from '../../parse/tokens.ts';
import { rewritePredicate, ordinals } from './events.ts';
import type { Rewrite, ScriptContext } from './context.ts';

/** Reduces phrases to a single word of `kinds` or `isEnd`. */
const phrases: readonly [RegExp, string][] = [
  [/\b(?:cuts?|breaks?|drops?) (?:the )?network (?:of|for|to)\b/g, 'partition'],
  [/\bcuts? (?!off\b)(\S+) (?:off\b|(?=from\b))/g, 'partition $1 '],
  [
    /\b(?:an? |the )?(?:new|fresh|replacement|other) (?:one|pod|instance|process|node|copy) (?:is |comes? |gets? )?(?:up|there|ready|running|started|starts)\b/g,
    'back',
  ],
  // `kubectl delete pod ana --force`
  [/ --?[a-z][\w-]*(?:=\S+)?/g, ''],
  [
    /\b(?:and |but )?(?:(?:is |does |has )?(?:never|not)|(?:is|does|has|wo)n't) (?:restarted|restarts?|back|comes? (?:back|up)(?: again)?|returns?|recovers?|starts? again)\b/g,
    '',
  ],
  [/\bdisconnect(?:s|ed)?\b(?=.*\b(?:from (?:the )?(?:network|zookeeper|zk)|for )\b)/g, 'partition'],
  [
    /\b(?:returns?|answers? with|responds? with|throws?|gives?) (?:only )?(?:http )?(?:5\d\ds?|errors?|exceptions?)(?: errors?)?\b/g,
    'kill',
  ],
  [/\b(?:from|to|with) (?:the )?(?:zookeeper|zk|ensemble|cluster|network|others|rest|servers?)\b(?! *for \d+ *$)/g, ''],
  [
    /\b(?:session|lease)s? (?:is |gets? |has )?(?:expires?|expired|ends?|ended|times? out|timed out|lost|killed)\b/g,
    'expire',
  ],
  [/\b(?:loses?|lost|expire|end|ends|kill) (?:its |his |her |the |their )?session\b(?: of)?/g, 'expire'],
  [
    /\b(?:is |gets? |was |are )?cut off\b|\bcan(?:'t|not) (?:reach|see|talk)\b(?: to)?(?: (?:the )?(?:zookeeper|zk|ensemble|cluster|network|others|servers?))?|\bnet-?split\b/g,
    'partition',
  ],
  [
    /\b(?:loses?|lost|(?:has )?no|without|drops?) (?:its |his |her |the |all |their )*(?:network|connectivity|contact|connection|link|wi-?fi)\b/g,
    'partition',
  ],
  [
    /\bnetwork (?:of|at|for|on) (\S+) (?:is |goes |was |gets )?(?:down|gone|out|cut|dead|lost|unavailable)\b/g,
    '$1 partition',
  ],
  [
    /\b(?:network|connection|wi-?fi|internet) (?:is |goes |gets |was )?(?:fails?|failed|breaks?|broken|dies|down|gone|out|lost|dead|drops?|unavailable)\b/g,
    'partition',
  ],
  [/\bnetwork (?:partition|split|outage|failure|problem|issue|cut|drop)s?\b/g, 'partition'],
  [/\bout of memory\b|\bloses? power\b|\bpower (?:cut|failure|outage)\b|\bshuts? down\b|\bkill -9\b/g, 'kill'],
  [
    /\bstop(?:s|ped)?[- ]the[- ]world\b|\bstops? responding\b|\bdoes(?:n't| not) (?:respond|answer)\b|\bgarbage[- ]collect\w+\b/g,
    'pause',
  ],
  // `restart api (takes 2 s)`
  [/[()]/g, ' '],
  [/\b(?:takes?|taking|needs?) (?=\d)/g, 'for '],
  [
    /\bcomes? back\b|\bis back\b|\bback up\b|\bback online\b|\b(?:re)?start(?:s|ed)? (?:it |him |her |them )?again\b|\bis up again\b/g,
    'back',
  ],
];

const kinds: readonly [FaultKind, RegExp][] = [
  ['expire', /^expires?d?$/],
  ['partition', /^(partition(s|ed)?|isolated?|isolates|unreachable|offline|unplug(s|ged)?|disconnected)$/],
  [
    'pause',
    /^(paus(e|es|ed|ing)|fr[eo]+ez?(e|es|ing)|frozen?|asleep|hangs?|hung|hanging|stall(s|ed)?|stuck|gc|suspend(s|ed)?|sleeps?|sleeping|unresponsive|sigstop)$/,
  ],
  [
    'kill',
    /^(kill(s|ed)?|deleted?|crash(es|ed)?|dies?|died|dead|down|terminate[sd]?|sigkill|oom|oomkilled|oom-killed|evict(s|ed)?|exits?|shutdown|reboot(s|ed)?|outage|fails|unavailable|lost|gone)$/,
  ],
];

const isFault = ({ text }: Token) => kinds.some(([, words]) => words.test(text));

/** A time after one of these is the end of the fault. */
const isEnd = /^(back|returns?|recovers?|restart(s|ed)?|resumes?|heals?|wakes?|continues?|reconnects?)$/;

/** Words that say nothing about a fault. */
const isFiller =
  /^(the|an?|its?|his|her|their|is|are|was|falls?|gets?|has|have|goes|go|suffers?|hits?|experiences?|enters?|does|been|being|then|and|but|of|on|in|for|with|from|to|at|after|until|till|between|lasting|lasts?|during|because|due|by|it|he|she|got|runs?|cable|which|that|any|more|anymore|kubernetes|k8s|systemd|docker|supervisor|with|process|node|host|machine|vm|pod|container|jvm|service|laptop|computer|server|box|instance|app|program|job|kubectl|pod|network|long|full|big|short|major|sudden|suddenly|unexpectedly|completely|abruptly|just|also|again|up|later|whole|complete|once|simulate|inject|we|i|lets?|please|hard|starting|beginning|only|temporarily|briefly)$/;

/** `at 10 s ana crashes`, `payments is down from 10 s to 20 s`, `ana has a 10 s GC pause`. */
export function rewriteFault(sentence: string, context: ScriptContext): Rewrite | undefined {
  const loss = rewriteLoss(sentence, context);
  if (loss) return loss;
  const resolved = resolveOrdinals(
    sentence.replace(/^(?:(?:and|but|so|now|then|what if|what happens if|suppose|imagine),? )+(.*?)\?*$/i, '$1'),
    context,
  );
  const { trigger, rest } = splitOffTrigger(resolved.text, context);
  const known = [...context.names, ...context.services];
  const whole = rewriteSplit(rest, context);
  const reasons = [...resolved.reasons, ...whole.reasons];
  let text = nameServers(addUnits(whole.text.toLowerCase()), context, reasons);
  for (const [phrase, word] of phrases) text = text.replace(phrase, word);
  const tokens = tokenize(text).filter((token) => token.text !== ':' && token.text !== ',');
  const found = new Set<FaultKind>();
  const targets: string[] = [];
  for (const { kind, text: word } of tokens) {
    if (kind === 'time' || word === '-' || word === '–') continue;
    if (known.includes(word) || /^server-\d$/.test(word)) targets.push(word);
    else if (/^(zookeeper|zk|ensemble|zookeepers)$/.test(word)) targets.push(...serverNames(context.servers));
    else if (/^(both|everyone|everybody|all)$/.test(word)) targets.push(...context.names);
    else if (/^(leader|master|primary)$/.test(word) && context.about === 'stand' && context.names[0] !== undefined) {
      const leader = leaderAt(trigger === '' ? timesIn(tokens)?.atMs : undefined, context);
      if (leader === undefined) return undefined;
      targets.push(leader);
      reasons.push(
        `${leader === context.names[0] ? 'The first candidate named leads first' : 'By then the next in line leads'}: ${leader}`,
      );
    } else {
      const [type] = kinds.find(([, words]) => words.test(word)) ?? [];
      if (type) found.add(type);
      else if (!isEnd.test(word) && !isFiller.test(word)) return undefined;
    }
  }
  const type = found.size === 1 ? [...found][0]! : resolveAmbiguous(found, tokens);
  if (!type || targets.length === 0) return undefined;
  const when = timesIn(tokens);
  if (!when) return undefined;
  const { atMs, forMs } = when;
  if (when.untilMs !== undefined)
    reasons.push(`From ${formatTime(atMs!)} to ${formatTime(when.untilMs)} is ${formatTime(forMs!)}`);
  const lasts = forMs !== undefined && type !== 'expire' ? ` for ${formatTime(forMs)}` : '';
  const fault = `${type} ${formatList([...new Set(targets)])}`;
  const returns = tokens.some((token) => isEnd.test(token.text));
  const defaultLength =
    type === 'pause' || type === 'partition' ? ' for 20 s' : type === 'kill' && returns ? ' for 3 s' : '';
  const [code] = /\b5\d\d\b/.exec(rest) ?? [];
  if (code !== undefined) reasons.push(`${code} means that it fails`);
  const start = trigger !== '' ? `${trigger}: ` : `${formatTime(atMs ?? (isState.test(rest) ? 0 : 2000))}: `;
  if (atMs === undefined && isState.test(rest)) reasons.push('From the beginning means from 0 s');
  return { text: `${start}${fault}${lasts || defaultLength}`, reasons };
}

const event =
  /^(when|once|as soon as|\S+ ?\S* after) (?:the )?([\p{L}\d_-]+) (.+?)(?:: ?|, ?(?:then )?| (?=(?:she|he|it|they) ))(.+)$/iu;

/** `ana crashes after writing the report`, `kill ana while she holds the lock` */
const after =
  /^((?!when|once|as soon).+?) (?:right |just |immediately |shortly )?(after|when|while|once|as soon as) (?:(?:she|he|it|they|(\p{L}[\p{L}\d_-]*)) (?=\p{L}+s\b))?(\p{L}+(?:s|ing)\b[^,:]*)$/iu;

/** `5 s after ana gets the lock, she crashes` is about ana. */
function splitOffTrigger(sentence: string, context: ScriptContext): { trigger: string; rest: string } {
  const [, head, , whose, doing] = after.exec(sentence) ?? [];
  if (head !== undefined) {
    const subject = whose ?? head.split(' ').find((word) => context.names.includes(word.toLowerCase()));
    return splitOffTrigger(`when ${subject} ${doing}, ${head}`, context);
  }
  const [, when = '', who = '', verb = '', rest = ''] = event.exec(sentence) ?? [];
  const does = context.names.includes(who.toLowerCase()) && rewritePredicate(verb.toLowerCase(), who, context);
  if (!does) return { trigger: '', rest: sentence };
  const start = / after$/i.test(when) ? when : 'when';
  return { trigger: `${start} ${who} ${does}`, rest: rest.replace(/^(?:she|he|it|they)\b/i, who) };
}

/** `the bank is down`, and not `the bank goes down`. */
const isState = /\b(?:is|are) (?:down|dead|offline|unreachable|gone|unavailable|broken|frozen|stuck)\b/i;

/** For a sentence with no word for a fault, or with two: `restart` is a kill, and a network that is `down` a partition. */
function resolveAmbiguous(found: ReadonlySet<FaultKind>, tokens: readonly Token[]): FaultKind | undefined {
  if (found.size === 0) return tokens.some(({ text }) => /^(restart|bounce|reboot)/.test(text)) ? 'kill' : undefined;
  const isKillOrPartition = found.size === 2 && found.has('kill') && found.has('partition');
  return isKillOrPartition && tokens.some(({ text }) => text === 'network') ? 'partition' : undefined;
}

/** `kill bo at 2`: a number without a unit is in seconds. */
function addUnits(text: string): string {
  const plain = /\b(at|for|after|from|to|until|till|in) (\d+(?:\.\d+)?)(?=$|,| (?:and|for|at|to|until|till)\b)/g;
  return text.replace(plain, '$1 $2 s');
}

/** @returns when it begins and how long it lasts, from the words before each time; undefined if that is ambiguous. */
function timesIn(tokens: readonly Token[]): { atMs?: number; forMs?: number; untilMs?: number } | undefined {
  let [atMs, forMs, untilMs] = [undefined, undefined, undefined] as (number | undefined)[];
  let isOver = false;
  for (const [at, { kind, text, value }] of tokens.entries()) {
    // `restarted at 10 s` is when it begins, and after a crash when it is over.
    if (isEnd.test(text) && tokens.slice(0, at).some(isFault)) isOver = true;
    if (kind !== 'time') continue;
    const before = tokens[at - 1]?.text ?? '';
    const after = tokens[at + 1]?.text ?? '';
    const isUntil =
      /^(to|until|till|-|–)$/.test(before) || (before === 'and' && tokens.some((token) => token.text === 'between'));
    const isStart =
      at === 0 ||
      /^(at|from|between)$/.test(before) ||
      (at === 1 && /^(after|in)$/.test(before)) ||
      /^(to|until|till|-|–)$/.test(after);
    if (isUntil || (isOver && before === 'at')) untilMs = value;
    else if (isOver && (before === 'after' || before === 'in' || after === 'later')) forMs = value;
    else if ((isStart || before === 'after') && atMs === undefined) atMs = value;
    else if (forMs === undefined) forMs = value;
    else return undefined;
  }
  if (untilMs !== undefined) {
    // `payments is down until 6 s`
    atMs ??= 0;
    if (untilMs <= atMs || forMs !== undefined) return undefined;
    return { atMs, forMs: untilMs - atMs, untilMs };
  }
  return { atMs, forMs };
}

/** `partition n1 and n2 from n3, n4 and n5`: clients talk to ZooKeeper alone, which is with the larger group. */
function rewriteSplit(written: string, context: ScriptContext): Rewrite {
  const sentence = written.replace(
    /\b(?:network|connection|link|connectivity)s? between (.+?) and (.+?)(?: (?:is|goes|gets|was) (?:down|cut|lost|broken|gone|interrupted|dead|partitioned)| (?:breaks?|fails?|drops?|dies))(?= for \d|$)/i,
    'partition $1 from $2',
  );
  const [all, first = '', second = ''] =
    /\bpartitions? (?:between )?(.+?) (?:from|and|vs\.?|\|) (.+?)(?= for \d|$)/i.exec(sentence) ?? [];
  const named = (text: string) =>
    tokenize(text).flatMap((token) => (context.names.includes(token.text) ? [token.text] : []));
  const isSplit = /\bfrom\b|\|/.test(all ?? '');
  const [left, right] = isSplit ? [named(first), named(second)] : [[], []];
  if (!all || left.length === 0 || right.length === 0) return { text: sentence, reasons: [] };
  const smaller = left.length <= right.length ? left : right;
  const reasons = [
    `Clients talk only to ${context.service ?? 'ZooKeeper'}, not to each other: this cuts off ${formatList(smaller)}, and ${formatList(smaller === left ? right : left)} can reach it`,
  ];
  return { text: sentence.replace(all, `partition ${formatList(smaller)}`), reasons };
}

/** `the first reply is lost` */
function rewriteLoss(sentence: string, { names }: ScriptContext): Rewrite | undefined {
  const [, trigger = '', what, target = names[0]] =
    /^(\S+ ?\S*: )?(?:the |a |one )*(?:[\w-]+'s )?(?:first |single )?(reply|answer|response|ack\w*|request|message|call)(?: (?:to|of|from) ([\w-]+))? (?:(?:is|gets|goes|was) (?:lost|dropped|missing)|(?:never|doesn't|does not) (?:arrives?|comes?|gets? (?:through|there|back|home)))(?: back)?$/i.exec(
      sentence,
    ) ?? [];
  if (what === undefined || target === undefined || !names.includes(target)) return undefined;
  const isAnswer = !/^(request|message|call)$/i.test(what);
  return {
    text: `${trigger}lose a ${isAnswer ? 'reply to' : 'request of'} ${target}`,
    reasons: [
      ...(target === names[0] ? [`The caller is ${target}`] : []),
      ...(/\bone\b/i.test(sentence) ? ['This is 1 message'] : []),
    ],
  };
}

/** Replaces `the first one` and `the last backup job` with a name. */
function resolveOrdinals(sentence: string, { names, services }: ScriptContext): Rewrite {
  const reasons: string[] = [];
  const members = names.filter((name) => !services.includes(name) && name !== 'breaker');
  const text = sentence.replace(
    /\b(?:the )?(first|second|third|fourth|fifth|last) (?:(one|of them)\b|([a-z]+(?: [a-z]+)?))/gi,
    (all: string, place: string, pronoun: string | undefined, noun: string = '') => {
      const position = place.toLowerCase();
      // The noun may have two words or one.
      for (const words of [noun, noun.replace(/ .*/, '')]) {
        const numbered = new RegExp(`(?:^|-)${words.toLowerCase().replace(' ', '-')}-\\d+$`);
        const candidates = pronoun ? members : members.filter((name) => numbered.test(name));
        const who = position === 'last' ? candidates.at(-1) : candidates[ordinals.indexOf(position)];
        if (who === undefined) continue;
        reasons.push(`The ${position} one is ${who}`);
        return `${who}${noun.slice(words.length)}`;
      }
      return all;
    },
  );
  return { text, reasons };
}

/** `zookeeper node 2` is server-2, and `2 zookeeper nodes` are server-1 and server-2. */
function nameServers(text: string, context: ScriptContext, reasons: string[]): string {
  const { names: known, about, servers, faultyServers = 0 } = context;
  const [others, more = ''] =
    /\b(?:(\d|one|two) (?:more|other|further)|another) (?:zookeeper |zk )?(?:servers?|nodes?)\b/.exec(text) ?? [];
  if (others !== undefined && faultyServers > 0) {
    const count = more === '' ? 1 : tokenize(more)[0]!.value;
    if (faultyServers + count > servers) return text;
    const names = serverNames(faultyServers + count).slice(faultyServers);
    reasons.push(`Servers have names: ${count} more ${count === 1 ? 'is' : 'are'} ${formatList(names)}`);
    return text.replace(others, formatList(names));
  }
  // Candidates in an election may be called nodes, too.
  const own = about === 'stand' || known.some((name) => name.startsWith('node')) ? 'servers?' : 'servers?|nodes?';
  const some = new RegExp(
    `\\b(\\d|one|two|three|four|five)(?: of the)?(?: \\d)? (?:(?:zookeeper|zk) (?:nodes?|servers?)|${own})\\b`,
  );
  const [several, number] = /\b(?:all|whole)\b/.test(text) ? [] : (some.exec(text) ?? []);
  if (several !== undefined) {
    const count = tokenize(number!)[0]!.value;
    const names = serverNames(Math.min(5, count));
    reasons.push(`Servers have names: ${count} of them are ${formatList(names)}`);
    return text.replace(several, formatList(names));
  }
  const node =
    servers > 1
      ? /\b(?:zookeeper|zk|server|node|the|ensemble)(?: server| node)?[ #-]*(\d)\b(?! ?m?s\b)/g
      : /\b(?:zookeeper|zk)(?: server| node)?[ #-]*(\d)\b(?! ?m?s\b)/g;
  return text
    .replace(node, 'server-$1')
    .replace(
      /\b(?:all |the |every )*(?:\d |three |five )?(?:zookeeper|zk) (?:nodes?|servers?|cluster|ensemble|quorum)\b/g,
      'zookeeper',
    );
}

/** ZooKeeper expires sessions once per tick. */
const tickMs = 2000;

/**
 * Resolves “the leader” to the first candidate that no earlier fault has deposed.
 *
 * @returns undefined if only the run can tell, as during a takeover or after a fault that a session may survive.
 */
function leaderAt(atMs: number | undefined, context: ScriptContext): string | undefined {
  const { faults, scheduled = [], sessionMs = 10_000, stepDownMs = Infinity } = context;
  const names = context.startOrder ?? context.names;
  if (atMs === undefined) return faults > 1 ? undefined : names[0];
  if (atMs >= stepDownMs) return undefined;
  const deposed: string[] = [];
  for (const { when, fault } of scheduled) {
    if (!('atMs' in when)) return undefined;
    if (when.atMs >= atMs) continue;
    const { type, targets, forMs = Infinity } = fault;
    const isSilent = (type === 'pause' || type === 'partition') && forMs > sessionMs + tickMs;
    const isOver = type === 'expire' || ((type === 'kill' || isSilent) && when.atMs + sessionMs + tickMs < atMs);
    if (!isOver || !targets.every((target) => names.includes(target))) return undefined;
    deposed.push(...targets);
  }
  return names.find((name) => !deposed.includes(name));
}
