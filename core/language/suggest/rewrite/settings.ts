import { formatList } from '../../../text/sentence.ts';
import { type Rewrite, type ScriptContext } from './scene.ts';
import { formatTime, tokenize } from '../../parse/tokens.ts';

const amount = String.raw`\s*(?:[:=]|is|of|to|at|=>)?\s*(\d+(?:[.,]\d+)?)\s*([a-zµ]*)`;

/** Properties and phrases that set how long ZooKeeper waits for somebody; `unit` is what a number without one means. */
const sessions: readonly [words: RegExp, unit: string][] = [
  [new RegExp(String.raw`^(?:with )?(?:a )?[\w.-]*session[ ._-]?time[ ._-]?outs?[ ._-]?ms${amount}$`, 'i'), 'ms'],
  [
    new RegExp(
      String.raw`^(?:with )?(?:a )?[\w.-]*session[ ._-]?(?:time[ ._-]?outs?|expiry|ttl|length|duration|lease)${amount}$`,
      'i',
    ),
    's',
  ],
  [
    new RegExp(String.raw`^(?:the )?sessions? (?:lasts?|expires? after|times? out after|ends? after)${amount}$`, 'i'),
    's',
  ],
  [
    new RegExp(String.raw`^(?:with )?(?:a )?lease[ ._-]?(?:duration|timeout|time|length)(?:seconds)?${amount}$`, 'i'),
    's',
  ],
  [new RegExp(String.raw`^(?:with )?(?:a )?lease(?: ttl)?${amount}$`, 'i'), 's'],
  [new RegExp(String.raw`^(?:the )?(?:heartbeat|liveness|failure[ -]detection)[ ._-]?timeout${amount}$`, 'i'), 's'],
];

/** `session.timeout.ms=45000`, `leaseDuration: 15s`, `sessions expire after 8 s`. */
export function settingInOurWords(sentence: string, { about, names, service }: ScriptContext): Rewrite | undefined {
  const [, deadline] = /^renew[ _-]?deadline(?:seconds)?\s*[:=]?\s*(\d+)/i.exec(sentence) ?? [];
  if (deadline !== undefined && about === 'stand')
    return {
      text: `${formatList(names)} ${names.length > 1 ? 'stop' : 'stops'} when disconnected`,
      tells: [
        `A renew deadline can’t be set: whoever is disconnected stops after two thirds of the session timeout, and not after ${deadline} s`,
      ],
    };
  const [, period] = /^retry[ _-]?period(?:seconds)?\s*[:=]?\s*(\d+)/i.exec(sentence) ?? [];
  if (period !== undefined)
    return {
      text: '',
      tells: [`How often somebody asks whether they can lead can’t be set: this leaves out ${period} s`],
    };
  for (const [words, unit] of sessions) {
    const [, number, own = ''] = words.exec(sentence) ?? [];
    if (number === undefined) continue;
    // A plain number of a thousand or more is in milliseconds wherever it stands.
    const plain = Number(number) >= 1000 ? 'ms' : unit;
    const [time] = tokenize(`${number} ${own === '' ? plain : own}`);
    return time?.kind === 'time'
      ? { text: `${service ? 'ttl' : 'session timeout'} ${formatTime(time.value)}`, tells: [] }
      : undefined;
  }
  const [, delay] =
    /^(?:the )?(?:network )?(?:latency|delay|lag)\s*(?:[:=]|is|of)?\s*(\d\S* ?\w*)$/i.exec(sentence) ?? [];
  if (delay !== undefined) return { text: `network delay ${delay}`, tells: [] };
  const [, runsOut] =
    /^(?:the )?(?:lock|key) (?:expires?|times? out|is released|is free(?: again)?|runs? out|lasts?)(?: after| in)? (\d\S* ?\w*)$/i.exec(
      sentence,
    ) ?? [];
  if (runsOut !== undefined) return { text: `ttl ${runsOut}`, tells: [] };
  const [, number = '', unit = ''] = new RegExp(`^(?:with )?(?:a )?ttl${amount}$`, 'i').exec(sentence) ?? [];
  if (number !== '' && about !== 'take' && about !== undefined)
    return { text: `session timeout ${number} ${unit || 's'}`, tells: [] };
  const [, servers] =
    /^(?:an? |with )*(?:ensemble of )?(\d|three|five|one)(?: |-)?(?:node )?(?:zookeepers?|zk)?(?: (?:ensemble|servers?|nodes?|cluster))$/i.exec(
      sentence,
    ) ?? [];
  const [, own] =
    /^(?:the )?(?:(?:zookeeper|zk)(?: ensemble| cluster)?|ensemble) (?:has|runs(?: on| with)?|is|with|consists of|of) (\d|three|five|one) (?:servers?|nodes?|machines?|members?|replicas?)$/i.exec(
      sentence,
    ) ?? [];
  const size = own ?? (/zookeeper|zk|ensemble/i.test(sentence) ? servers : undefined);
  if (size !== undefined) return { text: `${tokenize(size)[0]!.value} servers`, tells: [] };
  const [, client] =
    /^(?:with |using |via |through |they use |both use |use |uses )+(?:the )?(?:apache )?(kazoo|curator)(?: client| recipes?| library)?$/i.exec(
      sentence,
    ) ?? [];
  return client === undefined ? undefined : { text: `client ${client.toLowerCase()}`, tells: [] };
}
