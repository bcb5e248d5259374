import { replaceTokens } from './parse-line.ts';
import { Slip } from './script.ts';
import type { Token } from './tokens.ts';

/** `kill 2 servers for 20 s`, `breaker: failure rate 50 %, wait 10 s`. */
export function namedOtherwise(line: string, tokens: readonly Token[]): Slip | undefined {
  const servers = tokens.findIndex(({ kind }, at) => kind === 'number' && tokens.slice(at + 1, at + 3).some(isServers));
  if (servers > 0) {
    const last = tokens.findIndex((token, at) => at > servers && isServers(token));
    const names = Array.from({ length: Math.min(5, tokens[servers]!.value) }, (_, at) => `server-${at + 1}`);
    return new Slip(
      `Servers have names: ${tokens[servers]!.value} of them are ${names.join(' and ')}`,
      replaceTokens(line, tokens.slice(servers, last + 1), names.join(' and ')),
    );
  }
  const [share, time] = [tokens.find(({ kind }) => kind === 'share'), tokens.find(({ kind }) => kind === 'time')];
  if (!share || !/^(the )?breaker\s*:/i.test(line)) return undefined;
  const says = 'A breaker opens at a share of at least so many calls, for some time';
  return new Slip(says, `the breaker opens at ${share.text} of at least 20 calls in 60 s for ${time?.text ?? '30 s'}`);
}

const isServers = ({ text }: Token) => text === 'servers';
