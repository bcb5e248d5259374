/** Refuses what a text about overload can't simulate, or would ignore. */
import { typedName } from '../parse/spellings.ts';
import { canInject } from '../../../simulator/scenario/faults.ts';
import type { Action } from '../parse/actions.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import { limits, runTooLong } from '../parse/limits.ts';
import type { ScheduledFault, Script } from '../parse/script.ts';
import { serviceOf } from '../parse/services.ts';
import { formatTime } from '../parse/tokens.ts';
import { overloadDefaults } from './overload-defaults.ts';
import {
  allActions,
  callChain,
  calleeOf,
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  isBreaker,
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

function lockProblem(client: Participant, { clients, resources, settings }: Participants): string | undefined {
  const { actions } = client;
  const take = findAction(actions, 'take');
  if (!take) return undefined;
  if (actions[0] !== take || actions[1]?.does !== 'call')
    return 'A call under a lock begins as in “ana takes /lock, calls the model”';
  if (take.leaseMs !== undefined || serviceOf(settings) || settings.client)
    return 'A lock around a call runs only on ZooKeeper, without a TTL or a named client';
  if (callGapMs(client, resources) === undefined && firstCallers(clients).includes(client)) return undefined;
  return 'A lock goes around a single call. For many calls, write “keeps to 5 calls at a time”';
}

function retryProblem({ actions }: Participant): string | undefined {
  if (hasAny(actions, 'wait', 'backOff', 'jitter', 'budget', 'retryAfter') && !hasAny(actions, 'try'))
    return 'That needs retries: add “tries 3 times”';
  if (hasAny(actions, 'wait') && hasAny(actions, 'backOff')) return 'Give either a fixed wait or a backoff, not both';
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
    return `Only the last service can have a limit, take time or fail, and ${typedName(name, { spellings })} calls another`;
  const callsLayer = clients.some((other) => other.name === calleeOf(client));
  if (callsLayer && hasAny(actions, 'giveUp') && findAction(actions, 'try')?.times === Infinity)
    return 'In a chain, only the last caller can both give up and try until answered';
  if (!callers.includes(client))
    return withinMs === undefined ? undefined : `${typedName(name, { spellings })} calls whenever it is called`;
  if (clients.find((other) => other.name === name) !== client)
    return `${typedName(name, { spellings })} already has a line`;
  if (atMs + (withinMs ?? 0) > limits.runMs) return runTooLong;
  const policyOf = (caller: Participant) =>
    caller.actions
      .map((action) => JSON.stringify(action.does === 'call' ? action.target : action))
      .sort()
      .join();
  if (policyOf(client) !== policyOf(callers[0]!)) return 'Callers can differ only in when they call';
  const [firstGapMs] = callers.flatMap((caller) => callGapMs(caller, resources) ?? []);
  const isSameRate = (callGapMs(client, resources) ?? firstGapMs) === firstGapMs;
  return isSameRate ? undefined : 'All callers with a rate must have the same one';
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
  if (isBreaker(resource) && resources.find(isBreaker) !== resource) return 'A scenario has one breaker';
  const withPermits = resources.filter((other) => hasAny(other.actions, 'permit'));
  return withPermits.indexOf(resource) > 0 ? 'The same thing is said twice' : undefined;
}

function faultProblem(
  { fault }: ScheduledFault,
  { clients, resources, names, spellings }: Participants,
): string | undefined {
  const { type, targets, forMs = Infinity } = fault;
  if (canInject('simulator', type, 'message')) return undefined;
  const chain = callChain(clients);
  const target = calleeOf(chain.at(-1)!)!;
  if (targets.includes(target) && targets.length > 1)
    return `A fault of ${typedName(target, { spellings })} needs its own line`;
  if (targets.includes(target)) {
    const longestMs = type === 'kill' ? shortestKillMs(resources) : 0;
    return forMs < longestMs
      ? `A service with a capacity stays down for at least as long as a call takes, here ${formatTime(longestMs)}`
      : undefined;
  }
  if (!targets.some((name) => names.includes(name) || name === 'breaker')) return undefined;
  if (chain.length > 1 || resources.some(isBreaker) || hasAny(allActions(clients), 'budget', 'pace', 'cap'))
    return `With a chain, a breaker, a retry budget or “keep to”, a fault can only strike ${typedName(target, { spellings })}`;
  return type === 'kill' && forMs < Infinity ? 'A killed caller can’t come back here: leave out “for …”' : undefined;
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
