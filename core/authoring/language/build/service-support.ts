import { presets, type Preset, type PresetId, usualPreset } from '../../../machines/lock-service/presets.ts';
import type { Action } from '../parse/actions.ts';
import { faultKinds } from '../../../simulator/scenario/faults.ts';
import { diagnosticAt, type Diagnostic, type DiagnosticCode } from '../parse/diagnostic.ts';
import { eventsIn, type Script } from '../parse/script.ts';
import { serviceOf } from '../parse/services.ts';
import type { Settings } from '../parse/settings.ts';
import { lockPaths, participantsOf } from './participants.ts';

/** @returns the client that a text names, or its service's usual one; undefined on ZooKeeper. */
export function presetOf(settings: Settings): PresetId | undefined {
  const { client = '' } = settings;
  const service = serviceOf(settings);
  return service && (client in presets ? (client as PresetId) : usualPreset[service]);
}

/** Finds what a script asks for that its lock service, or its client library, doesn't have. */
export function checkServiceSupport(script: Script, id: PresetId): Diagnostic[] {
  const { service } = presets[id];
  const { declarations, settings, lines, faults, expects } = script;
  const { clients } = participantsOf(script);
  const diagnostics: Diagnostic[] = [];
  const reject = (line: number | undefined, message: string | undefined, code: DiagnosticCode = 'unsupported') => {
    if (line === undefined || message === undefined) return;
    diagnostics.push(diagnosticAt(line, code, message));
  };
  const locks = lockPaths(clients).length + Number(clients.some(({ actions }) => actions[0]!.does === 'stand'));
  if (locks !== 1) reject(clients.at(-1)!.line, `On ${service}, a scenario has one lock. For several, use ZooKeeper`);
  const lifetime = hasNoTtl(id) ? 'lasts as long as its connection' : 'has a TTL, as in “ttl 10 s”';
  reject(
    lines.sessionTimeoutMs,
    `Only ZooKeeper has a session timeout. On ${service}, a lock ${lifetime}`,
    'wrong-service',
  );
  for (const line of [lines.tickMs, lines.minSessionMs, lines.maxSessionMs])
    reject(line, `Only ZooKeeper has that setting. On ${service}, a lock ${lifetime}`, 'wrong-service');
  reject(lines.servers, `The servers of ${service} count as one here, which can “fail over for 2 s”`, 'wrong-service');
  reject(lines.ttlMs, whyNoTtl(id, settings.ttlMs));
  const noWarning = `On ${service}, a client gets no warning before it loses the lock, but it can “stop when expired”`;
  for (const { line, actions } of declarations)
    for (const action of actions) {
      if (action.does !== 'stopWhen' || action.news !== 'disconnected') reject(line, whyUnsupported(action, id));
      else reject(line, noWarning, 'wrong-service');
    }
  for (const statement of [...faults, ...expects]) {
    const type = 'fault' in statement ? statement.fault.type : undefined;
    if (type === 'expire' || eventsIn(statement).some(({ does }) => does === 'expire'))
      reject(statement.line, `Only ZooKeeper’s sessions expire. On ${service}, a client “loses the lock”`);
    if (type && isRedlock(id) && faultKinds[type].needsServers === 'several')
      reject(statement.line, 'Redlock’s servers have no replicas. You can “restart the server for 2 s”');
  }
  return diagnostics;
}

const isRedlock = (id: PresetId) => id.startsWith('redlock');

function hasNoTtl(id: PresetId): boolean {
  const { watches, termMs }: Preset = presets[id];
  return watches === 'connection' && termMs === undefined;
}

function whyNoTtl(id: PresetId, termMs: number | undefined): string | undefined {
  if (termMs === undefined) return undefined;
  if (hasNoTtl(id))
    return 'An advisory lock has no TTL. With “client pg-lease” or “client pg-idle-timeout” there is one';
  return termMs < 1000 ? `On ${presets[id].service}, a TTL is at least 1 s here` : undefined;
}

function whyUnsupported(action: Action, id: PresetId): string | undefined {
  const { service, watches, number }: Preset = presets[id];
  switch (action.does) {
    case 'take':
      return whyNoTtl(id, action.leaseMs);
    case 'permit':
      return `On ${service}, a lock has one holder at a time. For permits, use ZooKeeper`;
    case 'stay':
      return `On ${service}, a client has no session to keep, so leave out “stay connected”`;
    case 'renew':
      if (watches === 'thread') return 'This client renews its lock by itself';
      return `This client doesn’t renew its lock${service === 'Redis' ? '. “client redisson” and “client redlock-using” do' : ''}`;
    case 'check':
      if (isRedlock(id)) return 'Redlock has no number that could be a token. One server can count: “client redis-py”';
      return number === undefined && service !== 'Redis'
        ? 'An advisory lock has no number that could be a token. A lease in a table has one: “client pg-lease”'
        : undefined;
    default:
      return undefined;
  }
}
