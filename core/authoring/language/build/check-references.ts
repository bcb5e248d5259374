/** Checks the faults, expectations and settings of a script against the setup that was built from it. */
import { typedName, typedStore } from '../parse/spellings.ts';
import { canInject, faultKinds, injectableKinds, serverNames } from '../../../simulator/scenario/faults.ts';
import { formatList } from '../../../text/sentence.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import type { Counter, ScriptEvent } from '../parse/events.ts';
import { roles } from '../parse/faults.ts';
import { eventsIn, type ScheduledFault, type Script } from '../parse/script.ts';
import { hostNamed, serviceOf } from '../parse/services.ts';
import { topics, type Topic } from './participants.ts';
import { messageEnds, type Setup } from './setup.ts';

interface Scope {
  setup: Setup;
  /** ZooKeeper's, if the run uses it. */
  servers: readonly string[];
  service: string | undefined;
}

type SourceLine = Pick<ScheduledFault, 'line'>;

export function checkReferences(script: Script, setup: Setup, topic: Topic): Diagnostic[] {
  const { faults, expects, settings, lines } = script;
  const usesZooKeeper = Object.keys(setup.actors).some((address) => address.endsWith('/session'));
  const service = serviceOf(settings);
  const scope = { setup, service, servers: usesZooKeeper ? serverNames(settings.servers ?? 1) : [] };
  const statements = [...faults, ...expects];
  const zooKeeperSettings = [
    lines.sessionTimeoutMs,
    lines.tickMs,
    lines.minSessionMs,
    lines.maxSessionMs,
    lines.servers,
    service ? undefined : lines.client,
  ];
  const misplaced = usesZooKeeper ? [] : zooKeeperSettings.filter((line) => line !== undefined);
  return [
    ...faults.flatMap((fault) => checkFault(fault, scope) ?? []),
    ...expects.flatMap((expectation) =>
      eventsIn(expectation).flatMap((event) => checkEvent(expectation, event, scope) ?? []),
    ),
    ...statements.flatMap((statement) => {
      const counter = 'claim' in statement && 'counter' in statement.claim ? [statement.claim.counter.id] : [];
      const observed = [...counter, ...eventsIn(statement).map(({ does }) => does)];
      return observed.flatMap((what) => checkPossible(statement.line, what, setup, topic) ?? []);
    }),
    ...misplaced.map((line) => diagnosticAt(line, 'inapplicable', 'This run has no ZooKeeper sessions')),
  ];
}

function checkName({ line }: SourceLine, name: string, { setup, servers, service }: Scope): Diagnostic | undefined {
  if (setup.names.includes(name) || servers.includes(name)) return undefined;
  const names = setup.names.map((id) => typedName(id, setup));
  const all = [...new Set([...names, ...servers])];
  const known =
    names.length > 6
      ? `${names.slice(0, 3).join(', ')} … ${names.at(-1)}`
      : [...all, ...(service ? ['the server'] : [])].join(', ');
  return diagnosticAt(
    line,
    'unknown-name',
    `Unknown name “${setup.naming.spellingOf(name) ?? name}”; this scenario has ${known}`,
  );
}

function checkEvent(source: SourceLine, event: ScriptEvent, scope: Scope): Diagnostic | undefined {
  const { who, count, does, path, target } = event;
  const { names, holds, sources, paths = [], written } = scope.setup;
  const { line } = source;
  const isGroup = count !== undefined || who === 'somebody';
  // In a run of calls, the names mix callers and services. Only a run about overload has a group: its first callers.
  if (isGroup && holds === undefined && !sources && (count || does !== 'wait'))
    return diagnosticAt(
      line,
      'unknown-name',
      `Who? This scenario has ${names.map((id) => typedName(id, scope.setup)).join(', ')}`,
    );
  const unknown = isGroup || who === 'nobody' ? undefined : checkName(source, who, scope);
  if (unknown) return unknown;
  if (target !== undefined && written && ![written.name, `/${written.name}`].includes(target))
    return diagnosticAt(line, 'unknown-name', `Nobody writes ${target} here; write only “${who} writes”`);
  if (does !== 'hold' && path === undefined) return undefined;
  const locks = paths.join(', ');
  if (path === undefined)
    return paths.length > 1 ? diagnosticAt(line, 'unknown-name', `Which lock? This scenario has ${locks}`) : undefined;
  if (paths.includes(path)) return undefined;
  return diagnosticAt(line, 'unknown-name', `There is no ${path} here; this scenario has ${locks}`);
}

function checkFault(scheduled: ScheduledFault, scope: Scope): Diagnostic | undefined {
  const { setup, servers, service } = scope;
  const { names, faultTypes } = setup;
  const { type, targets } = scheduled.fault;
  if (canInject('simulator', type, 'message')) return checkMessageFault(scheduled, scope);
  const isServiceFault = canInject('simulator', type, 'service');
  const isService = (name: string) =>
    !names.includes(name) && (name === 'server' || hostNamed(name) === (service ?? 'ZooKeeper'));
  const serviceTarget = service || isServiceFault ? targets.find(isService) : undefined;
  const unknown = [
    ...targets.map((name) => (name === serviceTarget ? undefined : checkTarget(scheduled, name, scope))),
    ...eventsIn(scheduled).map((event) => checkEvent(scheduled, event, scope)),
  ].find(Boolean);
  if (unknown) return unknown;
  const invalid = (message: string) => diagnosticAt(scheduled.line, 'invalid-fault', message);
  const list = (types: Setup['faultTypes']) => formatList(types.map((kind) => faultKinds[kind].name));
  if (type === 'hang' && setup.holds === 'lock' && !faultTypes.includes(type))
    return invalid('Only “work” under a single lock can hang. You can pause a client, or a service that it calls');
  if (!faultTypes.includes(type))
    return invalid(`The faults for this run are ${list([...faultTypes, 'drop', 'delay'])}`);
  if (isServiceFault && !serviceTarget) return invalid(`${typedName(targets[0]!, setup)} isn’t a server`);
  const { needsServers } = faultKinds[type];
  if (needsServers === 'several' && servers.length === 1) return invalid('That needs “3 servers”');
  const hitsServer = serviceTarget !== undefined || targets.some((name) => servers.includes(name));
  if (hitsServer && !isServiceFault && !canInject('simulator', type, 'server'))
    return invalid(`The faults for a server are ${list(injectableKinds('simulator', 'server'))}`);
  if (needsServers === 'one' && servers.length > 1)
    return invalid('With several servers, say which one, as in “drop the next message from server-1 to ana”');
  return undefined;
}

function checkTarget(scheduled: ScheduledFault, name: string, scope: Scope): Diagnostic | undefined {
  const { line, when, text } = scheduled;
  const { names, holds } = scope.setup;
  const unknown = checkName(scheduled, name, scope);
  const isRole = name === roles.actor || name === roles.next;
  if (!unknown || !holds || !(isRole || name === 'leader' || name === 'holder')) return unknown;
  if (name === roles.next && scope.servers.length === 0)
    return diagnosticAt(line, 'invalid-fault', `Only ZooKeeper has a line; name a client, such as ${names.at(-1)}`);
  if (isRole && 'after' in when && !when.after.count && when.after.who !== 'nobody') return undefined;
  const event = { election: 'leads', registrar: 'is listed' }[holds as string] ?? 'holds the lock';
  const fault = text.replace(/^.*: /, '').replace(/(?:the )?(?:leader|holder)\b/i, roles.actor);
  const message = `An event has to say who that is, as in “1 s after somebody ${event}: ${fault}”`;
  return diagnosticAt(line, 'unknown-name', message);
}

/** Every kind of run has these. */
function checkMessageFault(scheduled: ScheduledFault, scope: Scope): Diagnostic | undefined {
  const { line, fault } = scheduled;
  if (fault.nth === 0) return diagnosticAt(line, 'invalid-fault', 'Messages are counted from 1');
  const names = [...messageEnds(scope.setup, scope.servers).keys()];
  const ends = { setup: { ...scope.setup, names }, servers: [], service: undefined };
  return [
    ...fault.targets.map((name) => checkName(scheduled, name, ends)),
    ...eventsIn(scheduled).map((event) => checkEvent(scheduled, event, scope)),
  ].find(Boolean);
}

type Observable = ScriptEvent['does'] | Counter['id'];

/** The events and counters of each topic. A message about a missing one shows the first topic that has it. */
const observables: Readonly<Record<Topic, readonly Observable[]>> = {
  take: [
    'hold',
    'letGo',
    'lose',
    'done',
    'giveUp',
    'expire',
    'write',
    'refuse',
    'deadlock',
    'holder',
    'falseHolder',
    'job',
    'worker',
    'strayWrite',
    'lateWrite',
    'lostUpdate',
    'refusedWrite',
  ],
  stand: ['lead', 'lose', 'expire', 'write', 'refuse', 'leader', 'falseLeader', 'lateWrite', 'refusedWrite'],
  register: ['findable', 'missing', 'expire'],
  call: [
    'open',
    'close',
    'succeed',
    'giveUp',
    'call',
    'failedCall',
    'refusedCall',
    'throttledCall',
    'strayCall',
    'throttle',
    'wait',
    'recover',
  ],
  pay: ['charge', 'succeed', 'giveUp', 'call'],
};

export const topicExamples: Readonly<Record<Topic, string>> = {
  take: 'ana takes /lock',
  stand: 'ana and bo stand for leader',
  register: 'ana registers /services/ana',
  call: 'web calls payments',
  pay: 'shop pays the bank',
};

export function needsTopic(line: number, topic: Topic): Diagnostic {
  const message = `That needs a scenario that begins like “${topicExamples[topic]}”`;
  return diagnosticAt(line, topic === 'pay' ? 'needs-payment' : 'inapplicable', message);
}

/** Rejects an event or a counter that can't occur in this run: an expectation that can't fail would check nothing. */
function checkPossible(line: number, what: Observable, setup: Setup, topic: Topic): Diagnostic | undefined {
  const inapplicable = (message: string) => diagnosticAt(line, 'inapplicable', message);
  // Somebody's own code makes a payment as it makes any call.
  const isInTopic =
    observables[topic].includes(what) ||
    (setup.sources && ['failedCall', 'throttledCall', 'wait'].includes(what)) ||
    (setup.holds === 'lock' && observables.take.includes(what));
  if (/write|refuse$|update/i.test(what) && isInTopic && setup.served)
    return inapplicable('Callers write nothing, but you can “expect no call without the lock”');
  if (/write|refuse$/i.test(what) && isInTopic && !setup.written)
    return inapplicable('Nothing is written here: add “write the report” to what the clients do');
  if ((what === 'lateWrite' || what === 'strayWrite') && setup.isGuarded === false)
    return inapplicable('No write can be late or without the lock here: there is no lock that all writers take');
  if (what === 'lostUpdate' && !setup.isRead)
    return inapplicable(
      `A lost update needs a read first: add “read ${typedStore(setup.written?.name ?? 'report', setup)}” to what the clients do, or expect a late write`,
    );
  if (setup.paths?.length === 0 && ['hold', 'letGo', 'lose', 'falseHolder', 'deadlock'].includes(what))
    return inapplicable('There is no lock here');
  if (topic === 'stand' && ['worker', 'holder', 'falseHolder'].includes(what))
    return inapplicable('This scenario is about an election: write “expect no false leader”');
  const itsTopic = topics.find((other) => observables[other].includes(what))!;
  return isInTopic ? undefined : needsTopic(line, itsTopic);
}
