import { formatList } from '../../../text/sentence.ts';
import type { Rewrite, ScriptContext } from './context.ts';
import { formatTime, tokenize } from '../../parse/tokens.ts';
import { nearestWord } from '../../parse/nearest.ts';
import { hostNamed, hostOfClient, hostWords } from '../../parse/services.ts';

const amount = String.raw`\s*(?:[:=]|is|of|to|at|=>)?\s*(\d+(?:[.,]\d+)?)\s*([a-zµ]*)`;

/** Matches a whole sentence that is a name and an amount. */
const setting = (name: TemplateStringsArray) => new RegExp(`^${String.raw(name)}${amount}$`, 'i');

/** Properties and phrases that set the session timeout; `unit` is what a number without one means. */
const sessions: readonly [words: RegExp, unit: string][] = [
  [setting`(?:with )?(?:a )?[\w.-]*session[ ._-]?time[ ._-]?outs?[ ._-]?ms`, 'ms'],
  [setting`(?:with )?(?:a )?[\w.-]*session[ ._-]?(?:time[ ._-]?outs?|expiry|ttl|length|duration|lease)`, 's'],
  [setting`(?:the )?sessions? (?:lasts?|expires? after|times? out after|ends? after)`, 's'],
  [setting`(?:with )?(?:a )?lease[ ._-]?(?:duration|timeout|time|length)(?:seconds)?`, 's'],
  [setting`(?:with )?(?:a )?lease(?: ttl)?`, 's'],
  [setting`(?:the )?(?:heartbeat|liveness|failure[ -]detection)[ ._-]?timeout`, 's'],
];

/** `session.timeout.ms=45000`, `leaseDuration: 15s`, `sessions expire after 8 s`. */
export function rewriteSetting(sentence: string, { about, names, service }: ScriptContext): Rewrite | undefined {
  const [, deadline] = /^renew[ _-]?deadline(?:seconds)?\s*[:=]?\s*(\d+)/i.exec(sentence) ?? [];
  if (deadline !== undefined && about === 'stand')
    return {
      text: `${formatList(names)} ${names.length > 1 ? 'stop' : 'stops'} when disconnected`,
      reasons: [
        `A renew deadline can’t be set: a disconnected leader stops after two thirds of the session timeout, not after ${deadline} s`,
      ],
    };
  const [, period] = /^retry[ _-]?period(?:seconds)?\s*[:=]?\s*(\d+)/i.exec(sentence) ?? [];
  if (period !== undefined) return { text: '', reasons: [`A retry period can’t be set: this leaves out ${period} s`] };
  for (const [words, unit] of sessions) {
    const [, number, own = ''] = words.exec(sentence) ?? [];
    if (number === undefined) continue;
    // A plain number of a thousand or more is always in milliseconds.
    const plain = Number(number) >= 1000 ? 'ms' : unit;
    const [time] = tokenize(`${number} ${own === '' ? plain : own}`);
    return time?.kind === 'time'
      ? { text: `${service ? 'ttl' : 'session timeout'} ${formatTime(time.value)}`, reasons: [] }
      : undefined;
  }
  const [, delay] =
    /^(?:the )?(?:network )?(?:latency|delay|lag)\s*(?:[:=]|is|of)?\s*(\d\S* ?\w*)$/i.exec(sentence) ?? [];
  if (delay !== undefined) return { text: `network delay ${delay}`, reasons: [] };
  const [, runsOut] =
    /^(?:the )?(?:lock|key) (?:expires?|times? out|is released|is free(?: again)?|runs? out|lasts?)(?: after| in)? (\d\S* ?\w*)$/i.exec(
      sentence,
    ) ?? [];
  if (runsOut !== undefined) return { text: `ttl ${runsOut}`, reasons: [] };
  const [, number = '', unit = ''] = setting`(?:with )?(?:a )?ttl`.exec(sentence) ?? [];
  if (number !== '' && about !== 'take' && about !== undefined)
    return { text: `session timeout ${number} ${unit || 's'}`, reasons: [] };
  const [, servers] =
    /^(?:an? |with )*(?:ensemble of )?(\d|three|five|one)(?: |-)?(?:node )?(?:zookeepers?|zk)?(?: (?:ensemble|servers?|nodes?|cluster))$/i.exec(
      sentence,
    ) ?? [];
  const [, own] =
    /^(?:the )?(?:(?:zookeeper|zk)(?: ensemble| cluster)?|ensemble) (?:has|runs(?: on| with)?|is|with|consists of|of) (\d|three|five|one) (?:servers?|nodes?|machines?|members?|replicas?)$/i.exec(
      sentence,
    ) ?? [];
  const size = own ?? (/zookeeper|zk|ensemble/i.test(sentence) ? servers : undefined);
  if (size !== undefined) return { text: `${tokenize(size)[0]!.value} servers`, reasons: [] };
  const [, client] =
    /^(?:with |using |via |through |they use |both use |use |uses )+(?:the )?(?:apache )?(kazoo|curator)(?: client| recipes?| library)?$/i.exec(
      sentence,
    ) ?? [];
  return client === undefined ? undefined : { text: `client ${client.toLowerCase()}`, reasons: [] };
}

const time = String.raw`\d+(?:\.\d+)? ?[a-z]+`;
const server = String.raw`(?:the )?(?:server|primary|redis|etcd|postgres(?:ql)?|kubernetes|k8s)(?: server| primary)?`;

/** Common ways to say a server fault, and its sentence. */
const outages: readonly [words: string, sentence: string][] = [
  [`${server} (?:restarts|is restarted|reboots)|(?:restart|reboot) ${server}`, 'restart the server'],
  [`${server} (?:crashes|dies|is down|goes down)|crash ${server}`, 'crash the server'],
  [`(?:${server} )?(?:fails? over|failover)|(?:fail over|failover(?: of)?) ${server}`, 'fail over'],
];

/** `using redis`, `with redlock`, `redis restarts at 5 s`, `sigterm ana`. */
export function rewriteService(sentence: string, context: ScriptContext): Rewrite | undefined {
  const text = rewriteHost(sentence) ?? rewriteServiceFault(sentence, context);
  return text === undefined ? undefined : { text, reasons: [] };
}

/** `take a redis lock`, `lead on k8s`, `on Redis with redlock`. @returns the sentence without its service, and the service as a setting. */
export function splitOffHost(sentence: string): { rest: string; on: string } | undefined {
  const service = '(redis|etcd|kubernetes|k8s|postgres(?:ql)?)';
  const [all, first, second] =
    new RegExp(
      `(?:^on|(?<=\\b(?:lock|leads?|leader)|/[\\w/-]+) (?:on|in|with|using|via)) ${service}\\b(?!-)| ${service}(?= lock\\b)`,
      'i',
    ).exec(sentence) ?? [];
  const rest =
    all &&
    sentence
      .replace(all, '')
      .replace(/^\W+/, '')
      .replace(/^(?!expect)([^:]*) lead(s?)(?=,|$)/i, '$1 stand$2 for leader');
  return rest ? { rest, on: `on ${hostNamed(first ?? second)}` } : undefined;
}

function rewriteHost(sentence: string): string | undefined {
  const [, how = '', written = ''] =
    /^((?:(?:on|in|with|using|via|uses?|they|we|runs?|service|backend|client):? )*)([\w-]+)(?: locks?)?$/i.exec(
      sentence,
    ) ?? [];
  const word = written.toLowerCase();
  const host = hostNamed(/^on $/i.test(how) ? nearestWord(word, hostWords) : word);
  if (/client/i.test(how) && hostOfClient(word)) return undefined;
  if (host) return `on ${host}`;
  return (hostOfClient(word) ?? 'ZooKeeper') === 'ZooKeeper' ? undefined : `client ${word}`;
}

function rewriteServiceFault(sentence: string, { service, names }: ScriptContext): string | undefined {
  const parts = new RegExp(`^(?:(?:at )?(${time})[:,]? |([^:]+): )?(.+?)(?: for (${time}))?(?: at (${time}))?$`, 'i');
  const [, first, event, what = '', lasts = '2 s', last] = parts.exec(sentence) ?? [];
  const when = first ?? event ?? last ?? '2 s';
  const [, target, other] = /^(?:sigterm ([\w-]+)|([\w-]+) (?:gets|receives) (?:a )?sigterm)$/i.exec(what) ?? [];
  const who = (target ?? other)?.toLowerCase();
  if (who !== undefined && names.includes(who)) return `${when}: terminate ${who}`;
  const [, outage] = outages.find(([words]) => new RegExp(`^(?:${words})$`, 'i').test(what)) ?? [];
  return service && outage && `${when}: ${outage} for ${lasts}`;
}
