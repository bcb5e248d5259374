/** What only a text about calls needs checked. */
import { canInject, faultKinds } from '../../../simulator/scenario/faults.ts';
import { diagnosticAt, type Diagnostic } from '../parse/diagnostic.ts';
import { aftermathMs, limits } from '../parse/limits.ts';
import { eventsIn, type Expectation, type ScheduledFault, type Script } from '../parse/script.ts';
import { typedName } from '../parse/spellings.ts';
import { callPlanOf, costOfCall } from './call-plan.ts';
import {
  callChain,
  findAction,
  findInAny,
  firstCallers,
  isCallChain,
  isOverload,
  roundsOf,
  triesInRun,
  type Participant,
  type Participants,
} from './participants.ts';
import type { Setup } from './setup.ts';

export function checkCalls(script: Script, participants: Participants): Diagnostic[] {
  return [
    ...(isCallChain(participants.clients) ? checkChain(script, participants) : []),
    ...checkCallRate(participants),
  ];
}

function checkChain(script: Script, { clients }: Participants): Diagnostic[] {
  const chain = callChain(clients);
  const invalid = ({ line }: Participant, message: string) => diagnosticAt(line, 'invalid-action', message);
  if (chain.length === 0) return [invalid(clients[0]!, 'These calls form a cycle. Who begins?')];
  const middle = chain.slice(1);
  const outside = clients.filter((client) => !chain.includes(client) && !firstCallers(clients).includes(client));
  const periodic = middle.filter(({ actions, atMs }) => (findAction(actions, 'call')?.everyMs ?? atMs) !== undefined);
  const tooDeep = chain.length > limits.layers ? [chain.at(-1)!] : [];
  // Limitation: a layer has no way to tell its callers that it is down.
  const kills = script.faults.flatMap(({ line, fault }) => {
    const killed = fault.type === 'kill' && middle.find(({ name }) => fault.targets.includes(name));
    if (!killed) return [];
    const message = `The middle of a chain can’t refuse connections here, as a dead service does. To take it away, write “pause ${typedName(killed.name, script)} for 10 s”`;
    return diagnosticAt(line, 'invalid-fault', message);
  });
  return [
    ...outside.map((client) =>
      invalid(
        client,
        `The calls must form a single chain, and ${typedName(client.name, script)} isn’t in it. Give its calls a scenario of their own`,
      ),
    ),
    ...periodic.map((client) => invalid(client, `${typedName(client.name, script)} calls whenever it is called`)),
    ...tooDeep.map(({ line }) => diagnosticAt(line, 'limit', `A chain has at most ${limits.layers} callers`)),
    ...kills,
  ];
}

/** Checks the faults and expectations of a text about calls against its setup. */
export function checkCallReferences({ faults, expects }: Script, setup: Setup): Diagnostic[] {
  return [
    ...faults.flatMap((fault) => checkCallFault(fault, setup) ?? []),
    ...[...faults, ...expects].flatMap((statement) => checkCallEvents(statement, setup) ?? []),
  ];
}

/** A caller that takes a lock has the faults of a lock's client. */
function checkCallFault({ line, fault: { type, targets } }: ScheduledFault, setup: Setup): Diagnostic | undefined {
  const { names, actors, partitionable = '', holds, faultTypes } = setup;
  const [target] = targets.filter((name) => names.includes(name) && !(`${name}/lock` in actors));
  if (canInject('simulator', type, 'message') || (!holds && type !== 'partition' && faultTypes.includes(type)))
    return undefined;
  const isKnown = target === undefined ? holds : ['pause', 'kill'].includes(type);
  const service = typedName(partitionable, setup);
  if (type === 'partition' && !isKnown) {
    const other = targets.find((name) => name !== partitionable && names.includes(name));
    if (other === undefined) return undefined;
    const message = `Only ${service} can be partitioned here, which cuts off all its callers. For one caller, write “drop the next message from ${typedName(other, setup)} to ${service}”`;
    return diagnosticAt(line, 'invalid-fault', message);
  }
  if (isKnown) return undefined;
  const message = `“${faultKinds[type].name}” is a fault of a lock, and ${target === undefined ? 'nobody takes one' : `${typedName(target, setup)} takes none`}. The faults of calls are pause, kill, partition, drop and delay. A service can also be slow or fail, as in “${service} takes 3 s” or “${service} fails the next call”`;
  return diagnosticAt(line, 'invalid-fault', message);
}

function checkCallEvents(statement: ScheduledFault | Expectation, setup: Setup): Diagnostic | undefined {
  const { names, starts, partitionable = '', calling } = setup;
  const inapplicable = (message: string) => diagnosticAt(statement.line, 'inapplicable', message);
  const isAlways = 'claim' in statement && 'how' in statement.claim && statement.claim.how === 'always';
  const counter = 'claim' in statement && 'counter' in statement.claim ? statement.claim.counter.id : undefined;
  if (counter === 'strayCall' && !setup.holds)
    return inapplicable('There is no lock here. A call under a lock begins as in “web takes /lock, calls payments”');
  for (const { who, does, count, isState } of eventsIn(statement)) {
    const isCaller = Object.hasOwn(starts, who);
    if ((does === 'wait' || does === 'throttle') && !isCaller && (names.includes(who) || who === 'nobody'))
      return inapplicable(
        `That can be said only of a first caller, such as ${typedName(Object.keys(starts)[0]!, setup)}`,
      );
    if (does !== 'hold' && (count ? isState && count.least < Infinity : who === 'somebody' && isAlways))
      return inapplicable('With “always” or “never”, name one caller, “everybody” or “nobody”');
    if (does !== 'recover') continue;
    if ('when' in statement)
      return inapplicable('A fault can’t wait for a recovery, which shows only at the end of the run');
    if (!names.includes(who) || isCaller || who === 'breaker')
      return inapplicable(
        `Only a service recovers, as in “expect ${typedName(partitionable, setup)} recovers before 40 s”`,
      );
    if (!calling) return inapplicable('A recovery needs calls that go on, as in “web calls payments 2 times a second”');
  }
  return undefined;
}

/** Refuses calls that would use up their limit before the text's last change. Suggests the highest rate that lasts for a whole run. */
function checkCallRate(participants: Participants): Diagnostic[] {
  const callers = participants.clients.filter(({ actions }) => findAction(actions, 'call'));
  if (callers.length === 0) return [];
  const cost = costOfCall({ ...participants, clients: callers });
  const firsts = firstCallers(callers).length;
  const gapOf = (caller: Participant): number => findAction(caller.actions, 'call')!.everyMs ?? Infinity;
  const {
    line,
    text = '',
    actions,
  } = callers.reduce((fastest, caller) => (gapOf(caller) < gapOf(fastest) ? caller : fastest));
  // Several callers of a plain service need no actors for their tries, so only those that happen cost anything.
  const isPlain = firsts > 1 && !isOverload(participants) && cost.tries <= limits.tries;
  const rounds = Math.max(...callers.map((caller) => roundsOf(caller.actions)));
  const tries =
    firsts * rounds * (isPlain ? Math.max(...callers.map(({ actions }) => triesInRun(actions))) : cost.tries);
  if (tries > limits.tries)
    return [diagnosticAt(line, 'limit', `That’s up to ${tries} calls with retries; the limit is ${limits.tries}`)];
  const plan = callPlanOf({ ...participants, clients: callers });
  if (!plan || plan.longestMs >= Math.min(plan.lastMs + aftermathMs, limits.runMs - aftermathMs)) return [];
  const forMs = Math.min(plan.wantedMs, limits.runMs);
  const started = forMs / plan.jointGapMs;
  const [calls, withRetries] = [started * cost.calls, started * cost.tries];
  const total =
    calls > limits.calls
      ? `${Math.round(calls)} calls in ${forMs / 1000} s; the limit is ${limits.calls}`
      : `up to ${Math.round(withRetries)} calls in ${forMs / 1000} s with retries; the limit is ${limits.tries}`;
  const [rate] = /\b(?:\d+(?:\.\d+)? times (?:a|per) (?:second|minute)|every \d\S* ?m?s)\b/i.exec(text) ?? [];
  const { everyMs = plan.gapMs } = findAction(actions, 'call')!;
  const perSecond = Math.floor(1000 / everyMs / Math.max(calls / limits.calls, withRetries / limits.tries));
  if (rate === undefined || perSecond < 1) return [diagnosticAt(line, 'limit', `That’s ${total}`)];
  const slower = `${perSecond} times a second`;
  const isLimited = findInAny(participants.resources, 'serve') ?? findInAny(participants.resources, 'allow');
  const message = `Calling ${rate} makes ${total}. It runs with ${slower}${isLimited ? '; divide the service’s limit by the same factor' : ''}`;
  return [diagnosticAt(line, 'limit', message)];
}
