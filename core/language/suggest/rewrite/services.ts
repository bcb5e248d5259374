import { meant } from '../../parse/nearest.ts';
import { hostNamed, hostOfClient, hostWords } from '../../parse/services.ts';
import type { Rewrite, ScriptContext } from './scene.ts';

const time = String.raw`\d+(?:\.\d+)? ?[a-z]+`;
const server = String.raw`(?:the )?(?:server|primary|redis|etcd|postgres(?:ql)?|kubernetes|k8s)(?: server| primary)?`;

/** What happens to a server, in others' words and in ours. */
const outages: readonly [words: string, ours: string][] = [
  [`${server} (?:restarts|is restarted|reboots)|(?:restart|reboot) ${server}`, 'restart the server'],
  [`${server} (?:crashes|dies|is down|goes down)|crash ${server}`, 'crash the server'],
  [`(?:${server} )?(?:fails? over|failover)|(?:fail over|failover(?: of)?) ${server}`, 'fail over'],
];

/** `using redis`, `with redlock`, `redis restarts at 5 s`, `sigterm ana`. */
export function serviceInOurWords(sentence: string, scene: ScriptContext): Rewrite | undefined {
  const text = placeIn(sentence) ?? faultIn(sentence, scene);
  return text === undefined ? undefined : { text, tells: [] };
}

/** `take a redis lock`, `lead on k8s`, `on Redis with redlock`. @returns the sentence without its service, and that in our words. */
export function placeApart(sentence: string): { rest: string; on: string } | undefined {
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

function placeIn(sentence: string): string | undefined {
  const [, how = '', written = ''] =
    /^((?:(?:on|in|with|using|via|uses?|they|we|runs?|service|backend|client):? )*)([\w-]+)(?: locks?)?$/i.exec(
      sentence,
    ) ?? [];
  const word = written.toLowerCase();
  const place = hostNamed(/^on $/i.test(how) ? meant(word, hostWords) : word);
  if (/client/i.test(how) && hostOfClient(word)) return undefined;
  if (place) return `on ${place}`;
  return (hostOfClient(word) ?? 'ZooKeeper') === 'ZooKeeper' ? undefined : `client ${word}`;
}

function faultIn(sentence: string, { service, names }: ScriptContext): string | undefined {
  const parts = new RegExp(`^(?:(?:at )?(${time})[:,]? |([^:]+): )?(.+?)(?: for (${time}))?(?: at (${time}))?$`, 'i');
  const [, first, event, what = '', lasts = '2 s', last] = parts.exec(sentence) ?? [];
  const when = first ?? event ?? last ?? '2 s';
  const [, one, other] = /^(?:sigterm ([\w-]+)|([\w-]+) (?:gets|receives) (?:a )?sigterm)$/i.exec(what) ?? [];
  const who = (one ?? other)?.toLowerCase();
  if (who !== undefined && names.includes(who)) return `${when}: terminate ${who}`;
  const [, ours] = outages.find(([words]) => new RegExp(`^(?:${words})$`, 'i').test(what)) ?? [];
  return service && ours && `${when}: ${ours} for ${lasts}`;
}
