import { capitalize } from '../../text/sentence.ts';
import type { Action } from '../parse/actions.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import type { Script } from '../parse/script.ts';
import { hostOfClient, serviceOf } from '../parse/services.ts';
import { maxRunMs } from '../parse/settings.ts';
import { checkReferences, needsTopic } from './check-references.ts';
import {
  allActions,
  callChain,
  exceedsKazoo,
  findAction,
  findInAny,
  isCallChain,
  lockPaths,
  needsStepLists,
  participantsOf,
  topicOf,
  workOf,
  type Participant,
  type Participants,
  type Topic,
} from './participants.ts';
import type { Setup, SetupBuilder } from './setup.ts';

export const exampleDeclaration = 'ana and bo take /lock, work 5 s, write the report';

/**
 * The second stage of the pipeline: checks that the sentences fit together, builds the setup, and checks the faults and expectations
 * against it. A line gets only its first diagnostic. The setup can be run only if there are none.
 */
export function validate(script: Script, build: SetupBuilder): { setup?: Setup; diagnostics: Diagnostic[] } {
  const participants = participantsOf(script);
  const { clients, resources, names, written } = participants;
  if (!clients[0]) {
    const message = `Who takes part, and what do they do? For example: “${exampleDeclaration}”`;
    return { diagnostics: [diagnosticAt(resources[0]?.line ?? 1, 'no-participants', message)] };
  }
  const topic = topicOf(clients[0])!;
  const diagnostics = firstOfEachLine([
    ...checkHost(script, topic),
    ...checkClients(script, participants, topic),
    ...resources.flatMap((resource) => checkResource(resource, clients, topic) ?? []),
    ...checkLimits(script, participants),
    ...checkCallRate(participants),
    ...checkSettings(script, participants, topic),
  ]);
  if (diagnostics.length > 0) return { diagnostics };
  const setup: Setup = {
    names,
    permits: 1,
    bands: [],
    rounds: Object.fromEntries(clients.map(({ name, actions }) => [name, workOf(actions).rounds])),
    isRead: findInAny(clients, 'read') !== undefined,
    ...(written !== undefined && { written: { address: 'resource', name: written } }),
    ...build(participants),
  };
  const mismatches = [...(setup.check?.(script) ?? []), ...checkReferences(script, setup, topic)];
  return { setup, diagnostics: firstOfEachLine(mismatches) };
}

function firstOfEachLine(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return diagnostics.filter((diagnostic, at) => diagnostics.findIndex(({ line }) => line === diagnostic.line) === at);
}

type Verb = Action['does'];

/** For each topic, the actions that may follow it, and the properties that its resources may have. */
const rules: Record<Topic, { noun: string; actions: readonly Verb[]; properties: readonly Verb[] }> = {
  take: {
    noun: 'a lock',
    actions: ['work', 'write', 'giveUp', 'stopWhen', 'goOn', 'repeat', 'stay', 'renew'],
    properties: ['permit', 'check'],
  },
  stand: { noun: 'an election', actions: ['write', 'stepDown', 'stopWhen', 'goOn'], properties: ['check'] },
  register: { noun: 'a registration', actions: ['waitForOld'], properties: [] },
  call: { noun: 'calls', actions: ['giveUp', 'try', 'wait'], properties: ['last', 'fail', 'open', 'openAt'] },
  pay: { noun: 'a payment', actions: ['giveUp', 'try', 'wait', 'useKey'], properties: ['last'] },
};

/** More would make the figure unreadable, or take too long to run while the author types. */
const limits = { participants: 60, locks: 3, layers: 5, registrations: 4, calls: 5000, tries: 10_000 };

function checkHost({ settings, lines }: Script, topic: Topic): Diagnostic[] {
  const { on, client } = settings;
  const [service, clientHost] = [serviceOf(settings), hostOfClient(client)];
  if (on && clientHost && clientHost !== on)
    return [diagnosticAt(lines.client!, 'unsupported', `${client} is a client of ${clientHost}, not of ${on}`)];
  if (!service || topic === 'take' || topic === 'stand') return [];
  return [diagnosticAt(lines.on ?? lines.client!, 'unsupported', `Only locks and elections run on ${service}`)];
}

function checkSettings({ settings, lines }: Script, participants: Participants, topic: Topic): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  if (settings.ttlMs !== undefined && topic !== 'take' && !serviceOf(settings)) {
    const message = 'Only a lock has a TTL; here it is the session that expires';
    const suggestion = `session timeout ${settings.ttlMs / 1000} s`;
    diagnostics.push(diagnosticAt(lines.ttlMs!, 'invalid-setting', message, suggestion));
  }
  if (settings.client === 'kazoo' && exceedsKazoo(participants)) {
    const message = 'kazoo’s locks have no tokens and no permits, and don’t report a lost connection';
    diagnostics.push(diagnosticAt(lines.client!, 'invalid-setting', message));
  }
  return diagnostics;
}

function checkClients(script: Script, participants: Participants, topic: Topic): Diagnostic[] {
  const { clients } = participants;
  if (topic === 'take' && needsStepLists(clients)) return checkStepLists(participants);
  if (topic === 'call' && isCallChain(clients)) return checkCallChain(script, participants);
  const service = serviceOf(script.settings);
  return clients.flatMap((client, at) => checkClient(client, clients.slice(0, at), topic, service) ?? []);
}

function checkClient(
  client: Participant,
  earlier: readonly Participant[],
  topic: Topic,
  service?: string,
): Diagnostic | undefined {
  const { name, line, actions } = client;
  const { noun, actions: allowed } = rules[topic];
  const invalid = (message: string) => diagnosticAt(line, 'invalid-action', message);
  const stray = actions.find(({ does }) => does !== topic && !allowed.includes(does));
  if (earlier.some((other) => other.name === name))
    return diagnosticAt(line, 'duplicate', `${name} already has a line`);
  if (topic === 'take' && stray?.does === 'pay' && stray !== actions[0])
    return invalid(
      'A client can’t pay under a lock, but it can write: use “write the payment”, and “expect a write without the lock” to catch a client that has lost it',
    );
  if (stray && stray.does in rules) {
    const code = stray === actions[0] ? 'mixed-topics' : 'invalid-action';
    return diagnosticAt(line, code, `This text is about ${noun}, and a text has a single topic`);
  }
  if (stray) return stray.does === 'useKey' ? needsTopic(line, 'pay') : invalid(`That doesn’t go with ${noun}`);
  if (actions[0]!.does !== topic) return invalid(`${capitalize(noun)} must come first`);
  if (hasDuplicates(actions)) return diagnosticAt(line, 'duplicate', 'The same thing is said twice');
  if (earlier.length === limits.registrations && topic === 'register')
    return diagnosticAt(line, 'limit', `At most ${limits.registrations} clients can register`);
  const conflict = findConflict(client, earlier, topic, service);
  return conflict === undefined ? undefined : invalid(conflict);
}

const hasDuplicates = (actions: readonly Action[]) => new Set(actions.map(({ does }) => does)).size < actions.length;

const sameTtl = 'All clients must take the lock with the same TTL';

/** @returns why actions that the topic allows don't go with each other, or with those of earlier clients. */
function findConflict(
  { actions, atMs }: Participant,
  earlier: readonly Participant[],
  topic: Topic,
  service?: string,
): string | undefined {
  const [first] = earlier;
  const write = findAction(actions, 'write');
  const written = findInAny(earlier, 'write')?.what;
  const leaseMs = findAction(actions, 'take')?.leaseMs;
  if (first && leaseMs !== findAction(first.actions, 'take')?.leaseMs) return sameTtl;
  if (!service && leaseMs === undefined && findAction(actions, 'renew'))
    return 'A ZooKeeper lock lasts as long as its holder’s session; only a lock with a TTL is renewed';
  if (!service && leaseMs !== undefined && (findAction(actions, 'giveUp') ?? findAction(actions, 'stay')))
    return 'That doesn’t go with a lock that has a TTL';
  if (write && written !== undefined && write.what !== written)
    return `All clients must write the same thing, here the ${written}`;
  if (topic === 'take' && write?.everyMs)
    return `Under a lock, give the number of writes: write the ${write.what} 3 times`;
  if (topic === 'stand' && write && !write.everyMs) return `How often? For example: write the ${write.what} every 2 s`;
  if (first && topic === 'call' && JSON.stringify(first.actions) !== JSON.stringify(actions))
    return 'All callers must call in the same way';
  if (first && topic === 'pay') return 'Only one client can pay';
  return topic === 'register' && atMs !== undefined ? 'A registration starts when the run does' : undefined;
}

function checkCallChain({ faults }: Script, { clients, resources }: Participants): Diagnostic[] {
  const chain = callChain(clients);
  const invalid = ({ line }: Participant, message: string) => diagnosticAt(line, 'invalid-action', message);
  if (chain.length === 0) return [invalid(clients[0]!, 'These calls form a cycle. Who begins?')];
  // Limitation: a layer has no way to tell its callers that it is down.
  const kills = faults.filter(
    ({ fault }) => fault.type === 'kill' && chain.some(({ name }) => fault.targets.includes(name)),
  );
  const outside = clients.filter((client) => !chain.includes(client));
  const periodic = chain.slice(1).filter(({ actions }) => findAction(actions, 'call')?.everyMs !== undefined);
  const breaker = resources.find(isBreaker);
  const tooDeep = chain.length > limits.layers ? [chain.at(-1)!] : [];
  return [
    ...clients.flatMap((client) => checkClient(client, [], 'call') ?? []),
    ...outside.map((client) => invalid(client, `The calls must form a single chain, and ${client.name} isn’t in it`)),
    ...periodic.map((client) => invalid(client, `${client.name} calls whenever it is called`)),
    ...tooDeep.map(({ line }) => diagnosticAt(line, 'limit', `A chain has at most ${limits.layers} callers`)),
    ...kills.map(({ line }) =>
      diagnosticAt(line, 'invalid-fault', 'In a chain of calls, only the last service can be killed'),
    ),
    ...(breaker ? [invalid(breaker, 'A breaker guards a single service, not a chain')] : []),
  ];
}

const isBreaker = ({ actions }: Participant) => actions.some(({ does }) => does === 'open' || does === 'openAt');

function checkStepLists({ clients, resources }: Participants): Diagnostic[] {
  const all = allActions(clients);
  const locks = lockPaths(clients).length;
  const ttls = new Set(all.flatMap((action) => (action.does === 'take' ? [action.leaseMs] : [])));
  const written = new Set(all.flatMap((action) => ('what' in action ? [action.what] : [])));
  const lockOptions: readonly Verb[] = ttls.has(undefined) ? ['giveUp'] : ttls.size > 0 ? ['renew'] : [];
  const allowed: readonly Verb[] = ['take', 'letGo', 'work', 'read', 'write', 'repeat', ...lockOptions];
  const isAllowed = (action: Action) =>
    allowed.includes(action.does) && (action.does !== 'write' || action.everyMs === undefined);
  const invalid = (line: number, message: string) => [diagnosticAt(line, 'invalid-action', message)];
  const unfit = 'That doesn’t go with several locks, or with steps in a custom order';
  return [
    ...resources.flatMap(({ line, actions }) =>
      findAction(actions, 'check') && locks === 1 ? [] : invalid(line, unfit),
    ),
    ...clients.flatMap(({ name, line, actions }, at) => {
      if (clients.findIndex((client) => client.name === name) < at)
        return diagnosticAt(line, 'duplicate', `${name} already has a line`);
      if (!actions.every(isAllowed)) return invalid(line, unfit);
      if (ttls.size > 1) return invalid(line, sameTtl);
      if (!ttls.has(undefined) && locks > 1) return invalid(line, 'A text can have only one lock with a TTL');
      if (releasesUnheld(actions)) return invalid(line, `${name} lets go of a lock without holding it`);
      return locks > limits.locks ? diagnosticAt(line, 'limit', `A text has at most ${limits.locks} locks`) : [];
    }),
    ...(written.size > 1
      ? invalid(clients.at(-1)!.line, `All clients must read and write the same thing, here the ${[...written][0]}`)
      : []),
  ];
}

function releasesUnheld(actions: readonly Action[]): boolean {
  const held: string[] = [];
  return actions.some((action) => {
    if (action.does === 'take') held.push(action.path);
    if (action.does !== 'letGo') return false;
    const at = action.path === undefined ? held.length - 1 : held.indexOf(action.path);
    return at === -1 || held.splice(at, 1).length === 0;
  });
}

function checkResource(resource: Participant, clients: readonly Participant[], topic: Topic): Diagnostic | undefined {
  const { name, line, actions, atMs } = resource;
  const { noun, properties } = rules[topic];
  if (actions.some(({ does }) => !properties.includes(does))) {
    const isClient = actions.some(({ does }) => ['work', 'write', 'giveUp', 'try'].includes(does));
    const message = isClient ? `${name} needs ${noun} first` : `That doesn’t go with ${noun}`;
    return diagnosticAt(line, 'invalid-action', message);
  }
  // Only properties with a value can contradict each other.
  if (hasDuplicates(actions.filter((action) => Object.keys(action).length > 1)))
    return diagnosticAt(line, 'duplicate', 'The same thing is said twice');
  if (atMs !== undefined && !actions.every(({ does }) => does === 'last' || does === 'fail'))
    return diagnosticAt(line, 'invalid-action', 'That applies to the whole run, and needs no time');
  const retrier = clients.find((client) => findAction(client.actions, 'try'));
  if (isBreaker(resource) && retrier)
    return diagnosticAt(retrier.line, 'invalid-action', 'Retries don’t go with a breaker here');
  const known = allActions(clients).flatMap((action) =>
    'path' in action ? [action.path] : 'what' in action ? [action.what] : 'target' in action ? [action.target] : [],
  );
  if (name === 'breaker' || known.includes(name) || (name === 'lock' && known.includes('/lock'))) return undefined;
  const message = `There is no ${name} here; this text has ${[...new Set(known)].join(', ')}`;
  return diagnosticAt(line, 'unknown-name', message);
}

function checkLimits({ declarations, faults }: Script, { clients, resources, forMs }: Participants): Diagnostic[] {
  const all = [...clients, ...resources];
  const tooLong = [
    ...faults.filter(({ when, fault }) => ('atMs' in when ? when.atMs : when.byMs) + (fault.forMs ?? 0) > maxRunMs),
    ...declarations.filter(({ actions }) => actions.some((action) => 'ms' in action && action.ms > maxRunMs)),
  ];
  const diagnostics = tooLong.map(({ line }) => diagnosticAt(line, 'limit', 'A run lasts 10 min at most'));
  if (all.length > limits.participants)
    diagnostics.unshift(diagnosticAt(declarations[0]!.line, 'limit', `At most ${limits.participants} can take part`));
  const writeGapMs = Math.min(...all.map(({ actions }) => findAction(actions, 'write')?.everyMs ?? Infinity));
  if (forMs / writeGapMs > limits.calls)
    diagnostics.push(diagnosticAt(all[0]!.line, 'limit', `At most ${limits.calls} writes in ${forMs / 1000} s`));
  return diagnostics;
}

/** Suggests the highest rate that stays within the limits. */
function checkCallRate({ clients, forMs }: Participants): Diagnostic[] {
  const callers = clients.filter(({ actions }) => findAction(actions, 'call'));
  const gapOf = ({ actions }: Participant) => findAction(actions, 'call')?.everyMs ?? Infinity;
  const tries = callers.map(({ actions }) => findAction(actions, 'try')?.times ?? 1);
  const started = callers.reduce((sum, caller) => sum + forMs / gapOf(caller), 0);
  const isChain = isCallChain(clients);
  const calls = isChain ? started * callers.length : started;
  const withRetries = Math.max(1, started) * (isChain ? tries.reduce((a, b) => a * b, 1) : Math.max(1, ...tries));
  const excess = Math.max(calls / limits.calls, withRetries / limits.tries);
  if (!(excess > 1)) return [];
  const total =
    calls > limits.calls
      ? `${Math.round(calls)} calls in ${forMs / 1000} s; the limit is ${limits.calls}`
      : `up to ${Math.round(withRetries)} calls in ${forMs / 1000} s with retries; the limit is ${limits.tries}`;
  const caller = callers.find((client) => gapOf(client) < Infinity) ?? clients[0]!;
  const { line, text = '' } = caller;
  const [rate] = /\b(?:\d+(?:\.\d+)? times (?:a|per) second|every \d\S* ?m?s)\b/i.exec(text) ?? [];
  const perSecond = Math.floor(1000 / gapOf(caller) / excess);
  if (rate === undefined || perSecond < 1) return [diagnosticAt(line, 'limit', `That’s ${total}`)];
  const slower = `${perSecond} times a second`;
  const message = `Calling ${rate} makes ${total}. It runs with ${slower}`;
  return [diagnosticAt(line, 'limit', message, text.replace(rate, slower))];
}
