import { formatList } from '../../../text/sentence.ts';
import { tokenize } from '../../parse/tokens.ts';
import { type ScriptContext } from './scene.ts';

/** `zookeeper node 2` is server-2, and `2 zookeeper nodes` are server-1 and server-2. */
export function withServers(
  text: string,
  { names: known, about, servers, serversStruck: struck = 0 }: ScriptContext,
  told: string[],
): string {
  const [others, more = ''] =
    /\b(?:(\d|one|two) (?:more|other|further)|another) (?:zookeeper |zk )?(?:servers?|nodes?)\b/.exec(text) ?? [];
  if (others !== undefined && struck > 0) {
    const count = more === '' ? 1 : tokenize(more)[0]!.value;
    if (struck + count > servers) return text;
    const names = Array.from({ length: count }, (_, at) => `server-${struck + at + 1}`);
    told.push(`Servers have names: ${count} more ${count === 1 ? 'is' : 'are'} ${formatList(names)}`);
    return text.replace(others, formatList(names));
  }
  // Those who stand for leader may be nodes, too.
  const own = about === 'stand' || known.some((name) => name.startsWith('node')) ? 'servers?' : 'servers?|nodes?';
  const some = new RegExp(
    `\\b(\\d|one|two|three|four|five)(?: of the)?(?: \\d)? (?:(?:zookeeper|zk) (?:nodes?|servers?)|${own})\\b`,
  );
  const [several, number] = /\b(?:all|whole)\b/.test(text) ? [] : (some.exec(text) ?? []);
  if (several !== undefined) {
    const count = tokenize(number!)[0]!.value;
    const names = Array.from({ length: Math.min(5, count) }, (_, at) => `server-${at + 1}`);
    told.push(`Servers have names: ${count} of them are ${formatList(names)}`);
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

export function serversOf({ servers }: ScriptContext): string[] {
  return Array.from({ length: servers }, (_, at) => `server-${at + 1}`);
}
