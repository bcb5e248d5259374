/** Refuses what a text about overload can't simulate, or would ignore. */
import { typedName } from '../parse/spellings.ts';
import { canInject } from '../../../simulator/scenario/faults.ts';
import { phraseOf, type Action } from '../parse/actions.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import { limits, runTooLong } from '../parse/limits.ts';
import type { ScheduledFault, Script } from '../parse/script.ts';
import { formatTime } from '../parse/tokens.ts';
import { overloadDefaults } from './overload-defaults.ts';
import {
  callChain,
  calleeOf,
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  isBreaker,
  lockPaths,
  permitsOf,
  type Participant,
  type Participants,
} from './participants.ts';

export function checkOverload(script: Script, participants: Participants): Diagnostic[] {
  const { clients, resources } = participants;
  // The general checks report other topics and cycles.
  if (!clients.every(calleeOf) || firstCallers(clients).length === 0) return [];
  const report = (code: Diagnostic['code'], line: number, message?: string) =>
    message === undefined ? [] : [diagnosticAt(line, code, message)];
  return [
    ...clients.flatMap((client) => {
      const problem = lockProblem(client, participants) ?? retryProblem(client) ?? callProblem(client, participants);
      return report('invalid-action', client.line, problem);
    }),
    ...resources.flatMap((resource) =>
      report('invalid-action', resource.line, resourceProblem(resource, participants)),
    ),
    ...script.faults.flatMap((fault) => report('invalid-fault', fault.line, faultProblem(fault, participants))),
  ];
}

const hasAny = (actions: readonly Action[], ...verbs: Action['does'][]) =>
  actions.some(({ does }) => verbs.includes(does));

function lockProblem(client: Participant, { clients, resources }: Participants): string | undefined {
  const { actions } = client;
  const take = findAction(actions, 'take');
  const example = '“ana takes /lock, calls the model”';
  const ofLock = actions.find(({ does }) => ['stopWhen', 'goOn', 'stay', 'renew'].includes(does));
  if (!take)
    return ofLock && `“${phraseOf(ofLock)}” is about a lock, and this caller takes none. Begin as in ${example}`;
  if (actions[0] !== take) return `The lock comes before the call, as in ${example}`;
  if (!firstCallers(clients).includes(client))
    return 'A service in a chain handles many calls at once, and a client holds one permit. To limit it, write “keeps to 5 calls at a time”';
  const [path, another] = lockPaths(clients);
  if (another !== undefined && lockPaths([client]).some((own) => own !== path))
    return `Callers that take different locks don’t limit each other. Let all of them take ${path}, and write “${path} has 2 permits”`;
  const holders = clients.filter((other) => hasAny(other.actions, 'take')).length;
  const permits = permitsOf(take.path, resources);
  return callGapMs(client, resources) !== undefined && permits > holders
    ? `A caller holds one permit at a time, so these callers can’t use all ${permits}. Name more callers, or write “keeps to ${permits} calls at a time” in place of the lock`
    : undefined;
}

function retryProblem({ actions }: Participant): string | undefined {
  if (hasAny(actions, 'wait', 'backOff', 'jitter', 'budget', 'retryAfter') && !hasAny(actions, 'try'))
    return 'That needs retries: add “tries 3 times”';
  if (findAction(actions, 'giveUp')?.ms === 0) return 'A timeout must be longer than 0 s';
  const waitMs = findAction(actions, 'wait')?.ms ?? findAction(actions, 'backOff')?.ms ?? Infinity;
  const spins = (findAction(actions, 'try')?.times ?? 1) > limits.tries && waitMs < limits.periodMs;
  return spins ? `Tries without end need at least ${formatTime(limits.periodMs)} between them` : undefined;
}

function callProblem(client: Participant, { clients, resources, spellings }: Participants): string | undefined {
  const { name, actions, atMs = 0 } = client;
  const callers = firstCallers(clients);
  const { withinMs } = findAction(actions, 'call')!;
  if (hasAny(actions, 'serve', 'queue', 'allow', 'last', 'fail', 'failNext'))
    return `Only the last service can have a limit, take time or fail, and ${typedName(name, { spellings })} calls another. To limit its calls, write “keeps to 5 calls at a time”, and to hold it up, pause it`;
  const callsLayer = clients.some((other) => other.name === calleeOf(client));
  if (callsLayer && hasAny(actions, 'giveUp') && findAction(actions, 'try')?.times === Infinity)
    return 'The next in the chain goes on with every try that times out, so they would pile up without end. Give a number, as in “tries 3 times”';
  if (!callers.includes(client))
    return withinMs === undefined && !hasAny(actions, 'repeat')
      ? undefined
      : `${typedName(name, { spellings })} calls whenever it is called`;
  if (clients.find((other) => other.name === name) !== client)
    return `${typedName(name, { spellings })} already has a line`;
  if (atMs + (withinMs ?? 0) > limits.runMs) return runTooLong;
  if (hasAny(actions, 'repeat') && findAction(actions, 'call')!.everyMs !== undefined)
    return 'A caller with a rate keeps calling anyway, so leave out either the rate or “repeat”';
  if (calleeOf(client) !== calleeOf(callers[0]!))
    return `A scenario follows the calls to one service, here ${typedName(calleeOf(callers[0]!)!, { spellings })}. Give these calls a scenario of their own`;
  const isShared = resources.some(isBreaker) || hasAny(actions, 'cap', 'pace');
  const shared: Action['does'][] = isShared ? ['budget', 'cap', 'pace', 'giveUp'] : ['budget', 'cap', 'pace'];
  const differing = shared.find(
    (does) => JSON.stringify(findAction(actions, does)) !== JSON.stringify(findAction(callers[0]!.actions, does)),
  );
  if (differing === undefined) return undefined;
  const phrase = phraseOf(findInAny([client, callers[0]!], differing)!);
  return differing === 'giveUp'
    ? `The callers share a breaker or a limit, which applies their timeout, so give all of them the same “${phrase}”`
    : `The callers share one such limit, so give all of them the same “${phrase}”`;
}

function resourceProblem(resource: Participant, { clients, resources, spellings }: Participants): string | undefined {
  const { name, actions } = resource;
  const target = calleeOf(callChain(clients).at(-1)!)!;
  if (hasAny(actions, 'serve', 'queue', 'allow', 'last', 'fail', 'failNext') && name !== target)
    return `That can be said only of the called service, here ${typedName(target, { spellings })}`;
  if (hasAny(actions, 'queue') && !findInAny(resources, 'serve'))
    return 'A queue needs a capacity: add “serves 5 calls at a time”';
  if (hasAny(actions, 'bucket') && !hasAny(actions, 'allow'))
    return 'A token bucket needs a rate limit: add “allows 5 calls a second”';
  if (isBreaker(resource) && resources.find(isBreaker) !== resource)
    return 'A scenario has one breaker, which all callers share. For a breaker in each, write a design';
  const withPermits = resources.filter((other) => hasAny(other.actions, 'permit'));
  return withPermits.indexOf(resource) > 0 ? 'The same thing is said twice' : undefined;
}

function faultProblem({ fault }: ScheduledFault, { clients, resources, spellings }: Participants): string | undefined {
  const { type, targets, forMs = Infinity } = fault;
  if (canInject('simulator', type, 'message')) return undefined;
  const target = calleeOf(callChain(clients).at(-1)!)!;
  if (targets.includes(target) && targets.length > 1)
    return `A fault of ${typedName(target, { spellings })} needs its own line`;
  if (targets.includes(target)) {
    const longestMs = type === 'kill' ? shortestKillMs(resources) : 0;
    return forMs < longestMs
      ? `A service with a capacity stays down for at least as long as a call takes, here ${formatTime(longestMs)}, because its workers can’t be interrupted. Kill it for that long, or pause it`
      : undefined;
  }
  return targets.includes('breaker')
    ? `The breaker is code that the callers run, and no process of its own. Aim the fault at a caller, or at ${typedName(target, { spellings })}`
    : undefined;
}

/** Limitation: a worker can't be stopped in the middle of a call, so it would still be busy after an earlier restart. */
export function shortestKillMs(resources: readonly Participant[]): number {
  if (!findInAny(resources, 'serve')) return 0;
  const times = resources.flatMap(({ actions, atMs = 0 }) =>
    actions.flatMap((action) => (action.does === 'last' ? [{ ...action, atMs }] : [])),
  );
  const replacesDefault = times.some(({ atMs, forMs }) => atMs === 0 && forMs === undefined);
  return Math.max(replacesDefault ? 0 : overloadDefaults.serviceMs, ...times.map(({ ms }) => ms));
}
