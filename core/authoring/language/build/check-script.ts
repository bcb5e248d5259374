import { typedName, typedStore } from '../parse/spellings.ts';
import { capitalize } from '../../../text/sentence.ts';
import { objectOf, phraseOf, type Action } from '../parse/actions.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import type { Script } from '../parse/script.ts';
import { hostOfClient, serviceOf } from '../parse/services.ts';
import { checkSessionBounds } from '../parse/settings.ts';
import { limits, runTooLong, tooManyParticipants } from '../parse/limits.ts';
import { checkReferences, needsTopic, topicExamples } from './check-references.ts';
import {
  allActions,
  exceedsKazoo,
  findAction,
  findInAny,
  firstCallers,
  isBreaker,
  isOverload,
  lockOptions,
  lockPaths,
  effortOf,
  participantsOf,
  pathOf,
  topicOf,
  topics,
  rolesByPlace,
  roundsOf,
  triesInRun,
  type Participant,
  type Participants,
  type Topic,
} from './participants.ts';
import type { Setup, SetupBuilder } from './setup.ts';

export const exampleDeclaration = 'ana and bo take /lock, work 5 s, write the report';

/** Passed in, so that a page loads each only for a text that needs it. */
interface CallChecks {
  checkOverload?: (script: Script, participants: Participants) => Diagnostic[];
  checkCalls?: (script: Script, participants: Participants) => Diagnostic[];
}

/**
 * Checks that the sentences fit together, builds the setup, and checks the faults and expectations
 * against it. A line gets only its first diagnostic.
 */
export function checkScript(
  script: Script,
  build: SetupBuilder,
  { checkOverload, checkCalls }: CallChecks,
): { setup?: Setup; diagnostics: Diagnostic[] } {
  const participants = participantsOf(script);
  const { clients, resources, names, written } = participants;
  if (!clients[0]) {
    const message = `Who takes part, and what do they do? For example: “${exampleDeclaration}”`;
    return { diagnostics: [diagnosticAt(resources[0]?.line ?? 1, 'no-participants', message)] };
  }
  const topic = topicOf(clients[0])!;
  const isLocked = topic === 'take' || (topic === 'call' && lockPaths(clients).length > 0);
  const diagnostics = firstOfEachLine([
    ...(isOverload(participants) ? checkOverload!(script, participants) : []),
    ...checkHost(script, isLocked || topic === 'stand'),
    ...clients.flatMap((client, at) => checkClient(client, clients.slice(0, at), topic, script) ?? []),
    ...(isLocked ? checkLocks(script, participants) : []),
    ...resources.flatMap((resource) => checkResource(resource, participants, topic, script) ?? []),
    ...checkLimits(script, participants),
    ...(findInAny(clients, 'call') ? checkCalls!(script, participants) : []),
    ...checkSettings(script, participants, isLocked),
  ]);
  if (diagnostics.length > 0) return { diagnostics };
  const built = build(participants);
  const setup: Setup = {
    names,
    naming: participants.naming,
    spellings: script.spellings,
    roles: rolesByPlace(built.names ?? names, topic),
    permits: 1,
    tickMs: script.settings.tickMs,
    clockMs: script.settings.clockMs,
    offsetMs: script.settings.offsetMs,
    bands: [],
    rounds: Object.fromEntries(clients.map(({ name, actions }) => [name, roundsOf(actions)])),
    isRead: findInAny(clients, 'read') !== undefined,
    ...(written !== undefined && { written: { address: 'resource', name: written } }),
    ...built,
  };
  const mismatches = [...(setup.check?.(script, setup) ?? []), ...checkReferences(script, setup, topic)];
  return { setup, diagnostics: firstOfEachLine(mismatches) };
}

function firstOfEachLine(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return diagnostics.filter((diagnostic, at) => diagnostics.findIndex(({ line }) => line === diagnostic.line) === at);
}

type Verb = Action['does'];

/** What the client of a lock can do any number of times, in any order. */
const lockSteps: readonly Verb[] = ['take', 'letGo', 'read', 'work', 'write'];

/** For each topic, the actions that may follow it, and the properties that its resources may have. */
const rules: Record<Topic, { noun: string; actions: readonly Verb[]; properties: readonly Verb[] }> = {
  take: {
    noun: 'a lock',
    actions: [...lockSteps, 'giveUp', ...lockOptions],
    properties: ['permit', 'check'],
  },
  stand: { noun: 'an election', actions: ['write', 'stepDown', 'stopWhen', 'goOn'], properties: ['check'] },
  register: { noun: 'a registration', actions: ['waitForOld'], properties: [] },
  call: {
    noun: 'calls',
    actions: [
      'take',
      ...lockOptions,
      'giveUp',
      'try',
      'wait',
      'backOff',
      'jitter',
      'budget',
      'retryAfter',
      'cap',
      'pace',
    ],
    properties: [
      'last',
      'fail',
      'failNext',
      'open',
      'openAt',
      'probe',
      'slowCall',
      'bucket',
      'serve',
      'queue',
      'allow',
      'permit',
    ],
  },
  pay: {
    noun: 'a payment',
    actions: ['giveUp', 'try', 'wait', 'backOff', 'jitter', 'useKey'],
    properties: ['last', 'keepKeys'],
  },
};

function checkHost({ settings, lines }: Script, canMove: boolean): Diagnostic[] {
  const { on, client } = settings;
  const [service, clientHost] = [serviceOf(settings), hostOfClient(client)];
  if (on && clientHost && clientHost !== on)
    return [diagnosticAt(lines.client!, 'unsupported', `${client} is a client of ${clientHost}, not of ${on}`)];
  if (!service || canMove) return [];
  return [
    diagnosticAt(
      lines.on ?? lines.client!,
      'unsupported',
      `Only locks and elections run on ${service}, so leave that out`,
    ),
  ];
}

function checkSettings({ settings, lines }: Script, participants: Participants, isLocked: boolean): Diagnostic[] {
  const diagnostics = serviceOf(settings) ? [] : checkSessionBounds(settings, lines);
  if (settings.ttlMs !== undefined && !isLocked && !serviceOf(settings)) {
    const message = 'Only a lock has a TTL. An election or a registration has a session, as in “session timeout 10 s”';
    diagnostics.push(diagnosticAt(lines.ttlMs!, 'invalid-setting', message));
  }
  if (settings.client === 'kazoo' && exceedsKazoo(participants)) {
    const message =
      'kazoo’s locks have no tokens and no permits, and don’t report a lost connection. Write “client curator”, or name no client';
    diagnostics.push(diagnosticAt(lines.client!, 'invalid-setting', message));
  }
  return diagnostics;
}

function checkClient(
  client: Participant,
  earlier: readonly Participant[],
  topic: Topic,
  script: Script,
): Diagnostic | undefined {
  const { name, line, actions } = client;
  const { noun, actions: allowed } = rules[topic];
  const invalid = (message: string) => diagnosticAt(line, 'invalid-action', message);
  const isLockedCall = topic === 'call' && topicOf(client) === 'call' && actions[0]!.does === 'take';
  const isAllowed = (does: Verb) => allowed.includes(does) && (does !== 'take' || isLockedCall);
  const stray = actions.find(({ does }) => does !== topic && !isAllowed(does));
  if (earlier.some((other) => other.name === name))
    return diagnosticAt(line, 'duplicate', `${typedName(name, script)} already has a line`);
  if (topic === 'take' && stray?.does === 'pay' && stray !== actions[0])
    return invalid(
      'A client can’t pay under a lock, but it can write: use “write the payment”, and “expect a write without the lock” to catch a client that has lost it',
    );
  if (stray && stray.does in rules) {
    const code = stray === actions[0] ? 'mixed-topics' : 'invalid-action';
    return diagnosticAt(
      line,
      code,
      `This scenario is about ${noun}, and two topics can’t be simulated together. Write a scenario for each`,
    );
  }
  if (stray) return stray.does === 'useKey' ? needsTopic(line, 'pay') : invalid(whyStray(stray, topic));
  if (topic !== 'take' && !isLockedCall && actions[0]!.does !== topic)
    return invalid(`${capitalize(noun)} must come first`);
  const options = topic === 'take' ? actions.filter(({ does }) => !lockSteps.includes(does)) : actions;
  if (hasDuplicates(options)) return diagnosticAt(line, 'duplicate', 'The same thing is said twice');
  if (earlier.length === limits.registrations && topic === 'register')
    return diagnosticAt(line, 'limit', `At most ${limits.registrations} clients can register`);
  const conflict = findConflict(client, earlier, topic, script);
  return conflict === undefined ? undefined : invalid(conflict);
}

/** Says what an action is about, if this topic doesn't have it. */
function whyStray(action: Action, topic: Topic): string {
  const { does } = action;
  const refusal = `“${phraseOf(action)}” doesn’t go with ${rules[topic].noun}`;
  if (topic === 'call' && lockSteps.includes(does))
    return `${refusal}, because the call is a caller’s whole job. For a job with steps, write “work 5 s” in place of the call`;
  const its = [topic, ...topics].find((other) => [...rules[other].actions, ...rules[other].properties].includes(does))!;
  if (its === topic) return `“${phraseOf(action)}” can’t be said of this participant`;
  return `${refusal}. It is about ${rules[its].noun}, in a scenario that begins like “${topicExamples[its]}”`;
}

const hasDuplicates = (actions: readonly Action[]) => new Set(actions.map(({ does }) => does)).size < actions.length;

/** @returns why actions that the topic allows don't go with each other, or with those of earlier clients. */
function findConflict(
  { actions, atMs }: Participant,
  earlier: readonly Participant[],
  topic: Topic,
  script: Script,
): string | undefined {
  const [first] = earlier;
  const service = serviceOf(script.settings);
  const write = findAction(actions, 'write');
  const things = [...allActions(earlier), ...actions].flatMap((action) => ('what' in action ? [action.what] : []));
  const takes = [...allActions(earlier), ...actions].filter((action) => action.does === 'take');
  const leaseMs = findAction(actions, 'take')?.leaseMs;
  if (takes.some((take) => take.leaseMs !== takes[0]!.leaseMs))
    return 'All clients must take the lock with the same TTL, which the line “ttl 10 s” gives them';
  if (!service && leaseMs === undefined && findAction(actions, 'renew'))
    return 'A ZooKeeper lock lasts as long as its holder’s session; only a lock with a TTL is renewed';
  if (!service && leaseMs !== undefined && findAction(actions, 'stay'))
    return 'A lock with a TTL has no session to keep, so leave out “stay connected”';
  if (things.some((what) => what !== things[0])) {
    const verbs = findInAny([...earlier, { actions }], 'read') ? 'read and write' : 'write';
    return `All clients must ${verbs} the same thing, here ${typedStore(things[0]!, script)}. Give another store a scenario of its own`;
  }
  if (topic === 'take' && actions.some((action) => action.does === 'write' && action.everyMs))
    return `Under a lock, give the number of writes: write ${typedStore(things[0]!, script)} 3 times`;
  if (topic === 'stand' && write && !write.everyMs)
    return `How often? For example: write ${typedStore(write.what, script)} every 2 s`;
  if (findAction(actions, 'wait') && findAction(actions, 'backOff'))
    return 'Give either a fixed wait or a backoff, not both';
  if (topic === 'pay' && findAction(actions, 'try')?.times === Infinity)
    return 'A payment needs a number of tries, as in “tries 3 times”';
  if (first && topic === 'pay' && !script.isOwnCode)
    return 'Only one client can pay, so that a second charge means the same order paid twice. Several clients can “call” a service';
  return topic === 'register' && atMs !== undefined
    ? 'A registration starts when the run does. For a late start, kill the service at 0 s for that long'
    : undefined;
}

/** What depends on the number and the kind of a text's locks. */
function checkLocks(script: Script, { clients, resources }: Participants): Diagnostic[] {
  const locks = lockPaths(clients).length;
  const hasTtl = findInAny(clients, 'take')?.leaseMs !== undefined;
  const invalid = (line: number, message: string) => [diagnosticAt(line, 'invalid-action', message)];
  return [
    ...resources.flatMap(({ line, actions }) => {
      if (locks !== 1 && findAction(actions, 'check'))
        return invalid(line, 'A token orders the holders of one lock, so let all clients take one and the same lock');
      return hasTtl && findAction(actions, 'permit')
        ? invalid(line, 'A lock with a TTL is a single key, with one holder. For permits, leave out the TTL')
        : [];
    }),
    ...clients.flatMap(({ name, line, actions }) => {
      if (findAction(actions, 'stopWhen') && lockPaths([{ actions }]).length > 1)
        return invalid(line, 'A client can stop for one lock only. For nested locks, write a design');
      if (
        (findAction(actions, 'giveUp') ?? findAction(actions, 'stopWhen')) &&
        !findAction(actions, 'take') &&
        !findAction(actions, 'call')
      )
        return invalid(line, `${typedName(name, script)} takes no lock`);
      if (hasTtl && locks > 1)
        return invalid(line, 'A scenario can have only one lock with a TTL. For several locks, leave out the TTL');
      if (releasesUnheld(actions))
        return invalid(line, `${typedName(name, script)} lets go of a lock without holding it`);
      return locks > limits.locks ? diagnosticAt(line, 'limit', `A scenario has at most ${limits.locks} locks`) : [];
    }),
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

function checkResource(
  resource: Participant,
  participants: Participants,
  topic: Topic,
  script: Script,
): Diagnostic | undefined {
  const { clients } = participants;
  const typed = (id: string) => typedName(id, participants);
  const { name, line, actions, atMs } = resource;
  const { noun, properties } = rules[topic];
  const invalid = (message: string) => diagnosticAt(line, 'invalid-action', message);
  const allowed = script.isOwnCode ? [...properties, 'fail', 'failNext', 'allow'] : properties;
  const stray = actions.find(({ does }) => !allowed.includes(does));
  if (stray) {
    const isClient = actions.some(({ does }) => ['work', 'write', 'giveUp', 'try'].includes(does));
    const message = isClient ? `${typed(name)} needs ${noun} first` : whyStray(stray, topic);
    return invalid(message);
  }
  // Only properties with a value can contradict each other. Counted failures follow one another.
  if (hasDuplicates(actions.filter((action) => Object.keys(action).length > 1 && action.does !== 'failNext')))
    return diagnosticAt(line, 'duplicate', 'The same thing is said twice');
  if (findAction(actions, 'open') && findAction(actions, 'openAt'))
    return diagnosticAt(line, 'duplicate', 'A breaker has one rule for opening: a count of failures, or a share');
  if (
    (findAction(actions, 'probe') && !isBreaker(resource)) ||
    (findAction(actions, 'slowCall') && !findAction(actions, 'openAt'))
  )
    return invalid('That needs a breaker that “opens at 50 % of the last 100 calls for 30 s”');
  if (atMs !== undefined && !actions.every(({ does }) => ['last', 'fail', 'failNext'].includes(does)))
    return invalid('That applies to the whole run, and needs no time. Only “takes 3 s” and “fails …” can begin later');
  if (findAction(actions, 'permit') && !lockPaths(clients).includes(pathOf(resource)))
    return invalid(
      `Only a lock that somebody takes has permits${topic === 'call' ? '; a service “serves 5 calls at a time”' : ''}`,
    );
  const known = allActions(clients).flatMap((action) => objectOf(action) ?? []);
  if (name === 'breaker' || known.includes(name) || (name === 'lock' && known.includes('/lock'))) return undefined;
  const message = `There is no ${typed(name)} here; this scenario has ${[...new Set(known)].map(typed).join(', ')}`;
  return diagnosticAt(line, 'unknown-name', message);
}

function checkLimits({ declarations, faults }: Script, { clients, resources }: Participants): Diagnostic[] {
  const isLate = ({ atMs = 0 }: { atMs?: number }): boolean => atMs > limits.runMs;
  // A late start leaves a run cut short, but a run of single calls would seem complete without it.
  const callsOnce = allActions(clients).some((action) => 'target' in action && !('everyMs' in action));
  const tooLong = [
    ...faults.filter(({ when, fault }) => ('atMs' in when ? when.atMs : when.byMs) + (fault.forMs ?? 0) > limits.runMs),
    ...(callsOnce || clients.every(isLate) ? declarations.filter(isLate) : []),
  ];
  const diagnostics = tooLong.map(({ line }) => diagnosticAt(line, 'limit', runTooLong));
  const isCrowded = isOverload({ clients, resources })
    ? firstCallers(clients).length > limits.callers
    : clients.length + resources.length > limits.participants;
  if (isCrowded) diagnostics.unshift(diagnosticAt(declarations[0]!.line, 'limit', tooManyParticipants));
  const payer = clients.find(({ actions }) => findAction(actions, 'pay') && triesInRun(actions) > limits.tries);
  if (payer) diagnostics.push(diagnosticAt(payer.line, 'limit', `There are ${limits.tries} tries at most`));
  const efforts = clients.map(stepsInRun);
  const steps = efforts.reduce((sum, own) => sum + own, 0);
  if (steps > limits.steps) {
    const { line } = clients[efforts.indexOf(Math.max(...efforts))]!;
    const message = `That’s ${steps} steps, with all clients, writes, renewals and repeats; the limit is ${limits.steps}`;
    diagnostics.push(diagnosticAt(line, 'limit', message));
  }
  return diagnostics;
}

/** Work takes time, so the run may end long before the last repeat. Only very frequent renewals count as steps. */
function stepsInRun(client: Participant): number {
  const { steps, workMs } = effortOf(client);
  const renewMs = findAction(client.actions, 'renew')?.everyMs ?? Infinity;
  const renewals = renewMs < limits.periodMs ? workMs / renewMs : 0;
  return Math.round((steps + renewals) * Math.min(1, limits.runMs / workMs));
}
