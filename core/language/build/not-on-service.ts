import { presets, type Preset, type PresetId } from '../../machines/lock-service/presets.ts';
import type { Action } from '../parse/actions.ts';
import { companyOf, pathsIn } from './participants.ts';
import type { Diagnostic, Script } from '../parse/script.ts';

/** What a text says that its service, or its client, doesn't have. */
export function unfitFor(script: Script, id: PresetId): Diagnostic[] {
  const { service } = presets[id];
  const { declarations, settings, lines, faults: strikes, expects } = script;
  const { parts } = companyOf(script);
  const at = (line: number | undefined, message: string | undefined, suggestion?: string): Diagnostic[] =>
    line === undefined || message === undefined
      ? []
      : [{ line, message, ...(suggestion === undefined ? { isAbsent: true } : { suggestion }) }];
  const noSession = `Only ZooKeeper’s sessions expire. On ${service}, somebody “loses the lock”`;
  const locks = pathsIn(parts).length + Number(parts.some(({ actions }) => actions[0]!.does === 'stand'));
  return [
    ...at(locks === 1 ? undefined : parts.at(-1)!.line, `On ${service}, a text has one lock`),
    ...at(
      lines.sessionTimeoutMs,
      `A session timeout is ZooKeeper’s. On ${service}, a lock ${isTimeless(id) ? 'lasts as long as its connection' : 'has a TTL'}`,
      isTimeless(id) ? '' : `ttl ${(settings.sessionTimeoutMs ?? 0) / 1000} s`,
    ),
    ...at(lines.servers, `The servers of ${service} count as one here, which can “fail over for 2 s”`, ''),
    ...at(lines.ttlMs, whyNoTerm(id, settings.ttlMs)),
    ...declarations.flatMap(({ line, text = '', actions }) =>
      actions.flatMap((action) =>
        action.does === 'stopWhen' && action.news === 'disconnected'
          ? at(
              line,
              `On ${service}, a client gives no warning before it gives the lock up`,
              text.replace(/disconnected/i, 'expired'),
            )
          : at(line, whyNot(action, id)),
      ),
    ),
    ...strikes.flatMap(({ line, when, fault: { type } }) => [
      ...at(line, type === 'expire' || ('after' in when && when.after.does === 'expire') ? noSession : undefined),
      ...at(line, isRedlock(id) && /failover/i.test(type) ? 'Redlock’s servers have no replicas' : undefined),
    ]),
    ...expects.flatMap(({ line, claim }) => {
      const than = claim.bound && 'after' in claim.bound.than ? claim.bound.than.after : undefined;
      const events = ['event' in claim ? claim.event : undefined, than];
      return at(line, events.some((event) => event?.does === 'expire') ? noSession : undefined);
    }),
  ];
}

const isRedlock = (id: PresetId) => id.startsWith('redlock');

function isTimeless(id: PresetId): boolean {
  const { watches, termMs }: Preset = presets[id];
  return watches === 'connection' && termMs === undefined;
}

function whyNoTerm(id: PresetId, termMs: number | undefined): string | undefined {
  if (termMs === undefined) return undefined;
  if (isTimeless(id))
    return 'An advisory lock has no TTL. With “client pg-lease” or “client pg-idle-timeout” there is one';
  return termMs < 1000 ? `On ${presets[id].service}, a TTL is at least 1 s here` : undefined;
}

function whyNot(action: Action, id: PresetId): string | undefined {
  const { service, watches, number }: Preset = presets[id];
  switch (action.does) {
    case 'take':
      return whyNoTerm(id, action.leaseMs);
    case 'permit':
      return `On ${service}, a lock is for one at a time`;
    case 'stay':
      return `On ${service}, nobody has a session to keep`;
    case 'renew':
      if (watches === 'thread') return 'This client renews its lock by itself';
      return `This client doesn’t renew its lock${service === 'Redis' ? '. “client redisson” and “client redlock-using” do' : ''}`;
    case 'check':
      if (isRedlock(id)) return 'Redlock has no number that could be a token. One server can count: “client redis-py”';
      return number === undefined && service !== 'Redis'
        ? 'An advisory lock has no number that could be a token. A lease in a table has: “client pg-lease”'
        : undefined;
    default:
      return undefined;
  }
}
