/** What a run assumed where its text says nothing. The values are read from the actors and the scenario that ran. */
import { typedInstant } from './parse/clock.ts';
import { editGrammar, reworded } from './parse/quotes.ts';
import { typedName } from './parse/spellings.ts';
import { sessionsOf } from '../../analysis/facts/sessions.ts';
import type { BreakerRules } from '../../machines/breaker/rules.ts';
import type { Preset } from '../../machines/lock-service/presets.ts';
import { nextWait, type Backoff } from '../../machines/retry/backoff.ts';
import type { RetryPolicy } from '../../machines/retry/policy.ts';
import { clientPresets } from '../../machines/session/behaviour.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { writtenName } from '../../text/names.ts';
import { startingAt, withLines, withSentences } from './assumptions-text.ts';
import {
  allActions,
  callChain,
  calleeOf,
  findAction,
  findInAny,
  firstCallers,
  isBreaker,
  isCallChain,
  isOverload,
  participantsOf,
  type Participant,
  type Participants,
} from './build/participants.ts';
import { callPlanOf, type CallPlan } from './build/call-plan.ts';
import { presetOf } from './build/service-support.ts';
import type { Setup } from './build/setup.ts';
import { validate } from './build/validate.ts';
import { overloadDefaults } from './build/overload-defaults.ts';
import { sentenceAbout, tokenCheckFor } from './judge/remedies.ts';
import type { Action } from './parse/actions.ts';
import { parseText } from './parse/parse-text.ts';
import { hasFault, isAboutRecovery, type Script } from './parse/script.ts';
import type { Client } from './parse/services.ts';
import { formatTime, tokenize } from './parse/tokens.ts';
import type { TextRun } from './run.ts';

export interface Assumption {
  /** A few words, such as `on ZooKeeper`. */
  says: string;
  /** The whole text with this written out, if the language can say it without changing the run. */
  text?: string;
  /** For something that is absent: the words that add it, and the whole text with that. This changes the run. */
  alternative?: { says: string; text: string };
}

interface Context extends Participants {
  text: string;
  played: TextRun;
  setup: Setup;
  scenario: Scenario;
}

type Found = (Assumption | false | undefined)[];

/** @returns those most likely to decide a verdict first; none for a text that didn't run. */
export function assumptionsOf(text: string, played: TextRun): Assumption[] {
  const { script, setup, scenario } = played;
  if (!setup || !scenario) return [];
  const context = { ...participantsOf(script), text, played, setup, scenario };
  const topics = !setup.served
    ? [sessions, leases, holders, starts, faultTimes, servers, safeguards]
    : [
        restarts,
        starts,
        rate,
        spacing,
        faultTimes,
        calledService,
        tries,
        waits,
        retryExtras,
        keyExpiry,
        breaker,
        ...(setup.holds ? [sessions, leases, holders, servers] : []),
        modelRules,
      ];
  return [clientVersion, ...topics, calm, wholeRun]
    .flatMap((topic) => topic(context))
    .flatMap((found) => found || [])
    .map(({ says, text, alternative }) => {
      if (text && canReplace(context, text)) return { says, text };
      // Writing it out changes the run, but still lets the author set it.
      const other = alternative ?? (text && text !== context.text && { says, text });
      return { says, ...(other && validScript(context, other.text) && { alternative: other }) };
    });
}

function validScript({ setup }: Context, text: string): Script | undefined {
  const { script, diagnostics } = parseText(text);
  return diagnostics.length === 0 && validate(script, () => setup).diagnostics.length === 0 ? script : undefined;
}

/** A text may be too long for another line, and a line about the service can make callers go on for longer. */
function canReplace(context: Context, written: string): boolean {
  const script = written !== context.text && validScript(context, written);
  if (!script) return false;
  const [before, after] = [context, participantsOf(script)].map((participants) => callPlanOf(participants));
  const isCut = (plan?: CallPlan) => plan && plan.forMs < plan.neededMs;
  return before?.forMs === after?.forMs && isCut(before) === isCut(after);
}

/** What is read here of each machine's input. */
interface Inputs {
  session: { timeoutMs: number; behaviour?: unknown };
  lockClient: { rules: Preset };
  registrar: { strategy: string };
  errand: { stopsOn: string };
  lockHolder: { stopsOn: string };
  gate: { stopsOn: string };
  arrivals: { gapMs: number };
  retry: RetryPolicy;
  retryBudget: { budget: { windowMs?: number } };
  breaker: { rules: BreakerRules };
}

/** @returns the input of the first actor that runs this machine. */
function inputOf<Id extends keyof Inputs>({ setup }: Context, machine: Id, owner?: string): Inputs[Id] | undefined {
  for (const [address, actor] of Object.entries(setup.actors))
    if (actor.machine.id === machine && (!owner || address.startsWith(`${owner}/`))) return actor.input as Inputs[Id];
  return undefined;
}

const setting = ({ text }: Context, says: string): Assumption => ({ says, text: withLines(text, says) });

/** An assumption that another text would change. @param text by default, this one with `instead` as a line. */
function unless(context: Context, says: string, instead: string, text = withLines(context.text, instead)): Assumption {
  return { says, alternative: { says: instead, text } };
}

const without = (clients: readonly Participant[], ...verbs: Action['does'][]): Participant[] =>
  clients.filter(({ actions }) => !actions.some(({ does }) => verbs.includes(does)));

/** An assumption about some clients, which names them unless it is about all. @param clause writes it out. */
function about(context: Context, who: readonly Participant[], says: string, clause?: string): Assumption | undefined {
  if (who.length === 0) return undefined;
  const left = new Set(who.map(({ name }) => name));
  const whose = who.length > 3 ? `${who.length} of them` : [...left].map((id) => typedName(id, context)).join(', ');
  const lines = context.played.script.declarations.flatMap(({ names: all, isCrowd }) => {
    const names = all.filter((name) => left.delete(name));
    return clause && names.length > 0
      ? sentenceAbout({ names, isCrowd: isCrowd && names.length === all.length }, clause, context)
      : [];
  });
  return {
    says: who.length < context.clients.length ? `${says} (${whose})` : says,
    text: clause && withLines(context.text, ...lines),
  };
}

/** An assumption that some clients don't do something. @param clause makes them do it. */
function lacking(context: Context, who: readonly Participant[], says: string, clause: string): Assumption | undefined {
  const found = about(context, who, says, clause);
  return found && unless(context, found.says, clause, found.text);
}

/** The release that each client is modelled on. For a lock that is plain SQL, it is the server's. */
const clientVersions: Record<Client, string> = {
  kazoo: 'kazoo 2.8',
  curator: 'Curator 5.9',
  'curator-5-8': 'Curator 5.8',
  zookeeper: 'ZooKeeper 3.9.4’s Java client',
  'redis-py': 'redis-py 4.3.4',
  'redis-py-default': 'redis-py 4.3.4',
  redlock: 'redlock 4.2.0',
  'redlock-using': 'redlock 5.0.0-beta2',
  redisson: 'Redisson at commit 0223f1f',
  etcd: 'etcd 3.4.23',
  'client-go': 'client-go at commit 32ce75a',
  'client-go-release': 'client-go at commit 32ce75a',
  'pg-advisory': 'PostgreSQL 15.18',
  'pg-keepalive': 'PostgreSQL 15.18',
  'pg-idle-timeout': 'PostgreSQL 15.18',
  'pg-lease': 'PostgreSQL 15.18',
};

/** A text names a library, but its versions may behave differently. */
function clientVersion(context: Context): Found {
  const { client } = context.settings;
  return [client && { says: (isReal(context) ? 'clients behave like ' : '') + clientVersions[client] }];
}

function defaultClient(context: Context, client: Client): Assumption {
  return { ...setting(context, `client ${client}`), says: `client ${client} (${clientVersions[client]})` };
}

/** On a real ZooKeeper, nothing is assumed about the servers or the network. */
const isReal = ({ played }: Context): boolean => played.run?.trace.header.world === 'live' && !played.script.isOwnCode;

function sessions(context: Context): Found {
  const { on, client, sessionTimeoutMs } = context.settings;
  const session = inputOf(context, 'session');
  if (!session) return [];
  const [grantedMs = session.timeoutMs] = isReal(context) ? sessionsOf(context.played.run!.trace).leaseMs.values() : [];
  return [
    !on && !client && !isReal(context) && setting(context, 'on ZooKeeper'),
    !sessionTimeoutMs && setting(context, `session timeout ${formatTime(grantedMs)}`),
  ];
}

/** These matter only once something goes wrong. */
function servers(context: Context): Found {
  const {
    settings,
    faults,
    scenario: { ensemble },
  } = context;
  if (!ensemble || faults.length === 0) return [];
  const isKazoo = inputOf(context, 'session')?.behaviour === clientPresets.kazoo28;
  if (isReal(context))
    return [
      !settings.client && {
        says: `clients behave like ${isKazoo ? clientVersions.kazoo : 'ZooKeeper 3.8’s Java client'}`,
      },
    ];
  return [
    !settings.servers && setting(context, `${ensemble.servers} server`),
    !settings.client &&
      (isKazoo ? defaultClient(context, 'kazoo') : unless(context, 'ZooKeeper 3.8’s Java client', 'client curator')),
    !settings.tickMs && setting(context, `tickTime ${formatTime(ensemble.tickTimeMs!)}`),
  ];
}

function leases(context: Context): Found {
  const { settings, clients, text } = context;
  const rulesOf = (who?: string) => inputOf(context, 'lockClient', who)?.rules;
  const [rules, preset] = [rulesOf(), presetOf(settings)];
  if (!rules) return [];
  const hasTtl = (settings.ttlMs ?? findInAny(clients, 'take')?.leaseMs) !== undefined;
  const ttl = rules.termMs !== undefined && !hasTtl && `ttl ${formatTime(rules.termMs)}`;
  const renewer = clients.find(({ name, actions }) => rulesOf(name)?.renewMs && !findAction(actions, 'renew')?.everyMs);
  const everyMs = renewer && rulesOf(renewer.name)!.renewMs!;
  const renewed = (ms: number) =>
    withSentences(text, (sentence) => reworded(sentence, /\brenews? it\b(?! every)/i, `$& every ${formatTime(ms)}`));
  return [
    preset
      ? !settings.client && defaultClient(context, preset)
      : unless(context, `a lock as on ${rules.service}`, 'on etcd'),
    // Redisson stops renewing a lock that is given a TTL.
    ttl !== false && (preset === 'redisson' ? unless(context, ttl, 'ttl 10 s') : setting(context, ttl)),
    everyMs !== undefined && {
      says: `renewed every ${formatDuration(everyMs)}`,
      text: preset ? undefined : renewed(Math.round(everyMs)),
    },
    rules.watches === 'clock' &&
      lacking(
        context,
        clients.filter(({ name }) => !rulesOf(name)?.renewMs),
        'never renewed',
        'renew it',
      ),
  ];
}

function holders(context: Context): Found {
  const { setup, clients, faults } = context;
  if (setup.holds === 'registrar') {
    const using = (strategy: string) =>
      clients.filter(({ name }) => inputOf(context, 'registrar', name)?.strategy === strategy);
    return [
      lacking(context, using('once'), 'registers only at startup', 'wait for the old entry'),
      lacking(context, using('everySession'), 'doesn’t wait for the old entry', 'wait for the old entry'),
    ];
  }
  const silent = without(clients, 'stopWhen', 'goOn').filter(
    ({ actions }) => !setup.served || findAction(actions, 'take'),
  );
  const inputIn = (machine: 'errand' | 'lockHolder' | 'gate') => inputOf(context, machine, silent[0]?.name);
  const program = inputIn('errand') ?? inputIn('lockHolder') ?? inputIn('gate');
  if (!program && faults.length > 0)
    return [lacking(context, silent, 'leads on when disconnected', 'stop when disconnected')];
  if (!program || setup.paths?.length === 0 || (faults.length === 0 && !setup.termMs)) return [];
  return [
    program.stopsOn === 'loss'
      ? about(context, silent, 'stops when the lease is lost', 'stop when expired')
      : about(context, silent, 'works on if the lock is lost', 'ignore the loss'),
  ];
}

function safeguards(context: Context): Found {
  const { clients, written, checks, faults, setup } = context;
  const waiters = without(clients, 'giveUp').filter(({ actions }) => findAction(actions, 'take'));
  const canLose = faults.length > 0 || setup.termMs !== undefined;
  return [
    canLose && written !== undefined && !checks && unless(context, 'no fencing', tokenCheckFor(written, context)),
    clients.length > 1 && lacking(context, waiters, 'no lock timeout', 'give up after 5 s'),
  ];
}

const seconds = (timesMs: readonly number[], separator = ', '): string =>
  `${timesMs.map((ms) => Math.round(ms) / 1000).join(separator)} s`;

function starts(context: Context): Found {
  const { setup, clients, text } = context;
  const startOf = (name: string) => setup.starts[name] ?? setup.starts['customer'];
  const untimed = clients.filter(({ name, atMs }) => atMs === undefined && startOf(name) !== undefined);
  if (untimed.length === 0) return [];
  const timesMs = [...new Set(untimed.map(({ name }) => startOf(name)!))];
  const isMany = timesMs.length > 3;
  const when = isMany ? seconds([Math.min(...timesMs), Math.max(...timesMs)], ' to ') : seconds(timesMs);
  const left = new Map(untimed.map(({ name }) => [writtenName(name), startOf(name)!]));
  const written = withSentences(text, (sentence, declaration) => {
    if (!declaration?.names.every((name) => left.has(name))) return undefined;
    const own = declaration.names.map((name) => left.get(name)!);
    for (const name of declaration.names) left.delete(name);
    // Under overload, the callers of a line are spread from its time on.
    return startingAt(sentence, setup.sources ? own.slice(0, 1) : own, context);
  });
  const one = `one ${findInAny(clients, 'pay') ? 'payment' : 'call'}${untimed.length > 1 ? ' each' : ''},`;
  const who = untimed.length > 1 ? 'they start' : `${typedName(untimed[0]!.name, context)} starts`;
  // A start of their own moves the end of the calls.
  if (setup.calling) return [unless(context, `${who} at ${when}`, 'a start that you set', written)];
  return [
    {
      says: `${setup.served && !findInAny(clients, 'repeat') ? one : who} at ${when}`,
      text: isMany && !setup.sources ? undefined : written,
    },
  ];
}

/** Before a breaker, callers have a rate even if the text gives none. */
function rate(context: Context): Found {
  const isOpen = (actions: readonly Action[] = []) =>
    actions.some((action) => action.does === 'call' && (action.everyMs ?? action.withinMs) === undefined);
  const caller = context.clients.find(({ actions }) => isOpen(actions));
  const arrivals = caller && inputOf(context, 'arrivals', caller.name);
  if (!arrivals) return [];
  const every = `every ${formatTime(arrivals.gapMs)}`;
  const text = withSentences(context.text, (sentence, declaration) =>
    isOpen(declaration?.actions) ? reworded(sentence, / calls? (?:the |an? )?[^\s,]+/i, `$& ${every}`) : undefined,
  );
  return [{ says: `a call ${every}`, text }];
}

function spacing(context: Context): Found {
  const call = allActions(context.clients).find(
    (action) => action.does === 'call' && action.everyMs && !action.isRandom,
  );
  const random = editGrammar(context.text, (text) =>
    text.replace(
      /\b(?:a|per) (?:second|minute)(?<=(?:times?|once|twice) \w+ \w+)|\bevery [\d.,]+ ?[a-z]+/gi,
      (rate) => `${rate.replace(/^per/, 'a')} at random`,
    ),
  );
  return [call && context.setup.sources && unless(context, 'evenly spaced calls', 'at random', random)];
}

function faultTimes({ played: { injected = [] }, text, settings }: Context): Found {
  return injected
    .filter(({ scheduled }) => !tokenize(scheduled.text).some((token) => token.text === ':'))
    .map(({ scheduled, fromMs }) => ({
      says: `“${scheduled.text}” at ${seconds([fromMs])}`,
      text: withSentences(text, (sentence) =>
        sentence === scheduled.text ? `${typedInstant(fromMs, settings)}: ${sentence}` : undefined,
      ),
    }));
}

function restarts({ clients, faults, names }: Context): Found {
  const isRestarted = faults.some(
    ({ fault }) => fault.type === 'kill' && fault.forMs && fault.targets.some((who) => names.includes(who)),
  );
  return [isRestarted && findInAny(clients, 'pay') && { says: 'a restart doesn’t repeat the payment' }];
}

function calledService(context: Context): Found {
  const { clients, resources, setup, text } = context;
  const name = typedName(findInAny(clients, 'pay')?.target ?? calleeOf(callChain(clients).at(-1)!)!, context);
  const { serviceMs = 0, waitingRoom } = setup.actors[setup.workers ?? setup.served!]!.input as {
    serviceMs?: number;
    waitingRoom?: number;
  };
  const hasTime = resources.some(
    ({ atMs, actions }) => !atMs && actions.some((action) => action.does === 'last' && !action.forMs),
  );
  const takes = `${name} takes ${formatTime(serviceMs)}`;
  const path = findInAny(clients, 'take')?.path;
  return [
    // With a time, it can't clash with a line such as `payments takes 3 s for 10 s`.
    !hasTime && { says: takes, text: withLines(text, findInAny(resources, 'last') ? `0 s: ${takes}` : takes) },
    findInAny(resources, 'serve') &&
      !findInAny(resources, 'queue') &&
      setting(context, `${name} queues ${waitingRoom} calls`),
    findInAny(resources, 'allow') &&
      !findInAny(resources, 'bucket') &&
      unless(context, 'the rate limit counts in fixed windows', `${name} uses a token bucket`),
    path !== undefined && !findInAny(resources, 'permit') && setting(context, `${path} has ${setup.permits} permit`),
  ];
}

function tries(context: Context): Found {
  const { clients } = context;
  const patient = without(clients, 'giveUp');
  const timeoutMs = inputOf(context, 'retry', patient[0]?.name)?.tryTimeoutMs;
  const after = timeoutMs && `after ${formatTime(timeoutMs)}`;
  // `try` would turn a text with a breaker into one about overload, whose callers go on for longer.
  const isSayable = isOverload(context) || !inputOf(context, 'breaker');
  return [
    after
      ? about(context, patient, `gives up ${after}`, `give up ${after}`)
      : lacking(context, patient, 'no timeout', 'give up after 2 s'),
    (isSayable ? about : lacking)(
      context,
      without(clients, 'try'),
      'one try',
      isSayable ? 'try 1 time' : 'try 3 times',
    ),
  ];
}

const listedWaits = 4;

function waits(context: Context): Found {
  const policyOf = ({ name }: Participant) => inputOf(context, 'retry', name)!;
  const timesOf = ({ actions }: Participant) => findAction(actions, 'try')?.times ?? 1;
  const retriers = without(context.clients, 'wait', 'backOff').filter((client) => timesOf(client) > 1);
  const [keenest] = retriers.toSorted((a, b) => timesOf(b) - timesOf(a));
  if (!keenest) return [];
  const { backoff, totalCalls } = policyOf(keenest);
  if (backoff.kind !== 'exponential') return [];
  const waitsMs = Array.from({ length: Math.min(listedWaits, totalCalls - 1) }, (_, retry) =>
    longestWaitMs(backoff, retry),
  );
  const more = totalCalls - 1 > listedWaits ? ' and so on' : '';
  const says = `waits ${backoff.jitter ? 'up to ' : ''}${seconds(waitsMs)}${more}`;
  const { baseMs, windowCapMs } = backoff;
  if (totalCalls === 2) return [about(context, retriers, says, `wait ${formatTime(baseMs)} between tries`)];
  const clause = `back off from ${formatTime(baseMs)}${windowCapMs ? ` to ${formatTime(windowCapMs)}` : ''}`;
  // `back off` makes it a text about overload, which calls for longer and draws other random failures.
  const isSayable = isOverload(context) || !(context.setup.calling ?? findInAny(context.resources, 'fail'));
  return [(isSayable ? about : lacking)(context, retriers, says, clause)];
}

/** @param retry how many waits came before. */
const longestWaitMs = (backoff: Backoff, retry: number): number =>
  nextWait(backoff, { retry, delayMs: 0, carried: 0 }, 1).delayMs;

function retryExtras(context: Context): Found {
  const { clients, text } = context;
  const retriers = clients.filter(({ actions }) => (findAction(actions, 'try')?.times ?? 1) > 1);
  const uncapped = retriers.find(({ actions }) => actions.some((action) => action.does === 'backOff' && !action.capMs));
  const backoff = uncapped && inputOf(context, 'retry', uncapped.name)?.backoff;
  const cap = backoff?.kind === 'exponential' && formatTime(backoff.windowCapMs!);
  const windowMs = inputOf(context, 'retryBudget')?.budget.windowMs;
  return [
    cap !== false && {
      says: `waits double up to ${cap}`,
      text: reworded(text, /\bbacks? off from [\d.,]+ ?[a-z]+\b(?! to)/gi, `$& to ${cap}`),
    },
    findInAny(clients, 'call') && lacking(context, without(retriers, 'jitter'), 'no jitter', 'use jitter'),
    findInAny(context.resources, 'allow') &&
      lacking(context, without(retriers, 'retryAfter'), 'Retry-After is ignored', 'use Retry-After'),
    windowMs !== undefined &&
      !findInAny(clients, 'budget')!.windowMs && {
        says: `the budget counts the last ${formatTime(windowMs)}`,
        text: reworded(text, /\bbudget of [\d.,]+ ?%/gi, `$& in ${formatTime(windowMs)}`),
      },
    findInAny(clients, 'pay') && lacking(context, without(retriers, 'useKey'), 'no idempotency key', 'use a key'),
  ];
}

function keyExpiry(context: Context): Found {
  const { clients, resources } = context;
  if (!findInAny(clients, 'useKey') || findInAny(resources, 'keepKeys')) return [];
  const says = `${typedName(findInAny(clients, 'pay')!.target, context)} keeps keys for 60 s`;
  return [unless(context, 'keys never expire', says)];
}

function breaker(context: Context): Found {
  const rules = inputOf(context, 'breaker')?.rules;
  if (!rules) return [];
  const { resources, text } = context;
  const {
    halfOpen: { permits, closes },
    slowMs,
  } = rules;
  const uses = (says: string) => ({
    says,
    text: withLines(text, `the ${writtenName(resources.find(isBreaker)!.name)} uses ${says}`),
  });
  return [
    rules.window.kind === 'cumulative' &&
      unless(
        context,
        'the failures needn’t be in a row',
        'in a row',
        reworded(text, /\bfailures?(?= for)/gi, '$& in a row'),
      ),
    !findInAny(resources, 'probe') && uses(counted('successes' in closes ? closes.successes : permits!, 'trial calls')),
    slowMs !== undefined && !findInAny(resources, 'slowCall') && uses(`a slow call limit of ${formatTime(slowMs)}`),
  ];
}

/** These are part of what the text's words mean, so no sentence changes them. */
function modelRules({ clients, resources, played, faults, setup }: Context): Found {
  const isKilled = faults.some(({ fault }) => fault.type === 'kill' && fault.targets.includes(setup.partitionable!));
  const fails = findInAny(resources, 'fail') ?? findInAny(resources, 'failNext');
  const { lateMs, calmMs } = overloadDefaults;
  const isShared = firstCallers(clients).length > 1;
  return [
    isKilled && { says: 'a killed service fails every call at once' },
    fails &&
      (findInAny(resources, 'last') ?? findInAny(resources, 'serve')) && { says: 'a failing call takes no time' },
    findInAny(resources, 'failNext')?.status !== undefined && { says: 'callers treat every status alike' },
    isCallChain(clients) && resources.some(isBreaker) && { says: 'the breaker guards the last service' },
    setup.holds && setup.calling && { says: 'each caller makes one call at a time' },
    Object.values(setup.actors).some(({ wakesLast }) => wakesLast) &&
      faults.some(({ fault }) => fault.type === 'pause') && {
        says: 'a caller notices a freeze before its next try, as with Zootrope’s own client',
      },
    findInAny(clients, 'stopWhen') && { says: 'the service finishes a call whose caller has stopped' },
    isShared && resources.some(isBreaker) && { says: 'one breaker for all callers' },
    isShared && without(clients, 'cap', 'pace', 'budget').length === 0 && { says: 'the callers share their limits' },
    findInAny(resources, 'queue') && findInAny(clients, 'giveUp') && { says: 'abandoned calls stay in the queue' },
    played.script.expects.some(({ claim }) => isAboutRecovery(claim)) && {
      says: `a recovery is ${formatTime(calmMs)} with no call failed or ${formatTime(lateMs)} late`,
    },
  ];
}

/** Most harm needs a fault, so a verdict without one says little. */
function calm({ played }: Context): Found {
  return [!hasFault(played.script) && { says: 'no fault' }];
}

/** No sentence sets the end of a run: `show` sets only that of its figure. */
function wholeRun(context: Context): Found {
  const {
    played: { run, figure },
    scenario,
    settings,
    text,
  } = context;
  const [leastMs, mostMs] = scenario.network.latencyMs;
  return [
    settings.latencyMs === undefined &&
      !isReal(context) &&
      setting(context, `network delay ${formatTime((leastMs + mostMs) / 2)}`),
    (!figure || context.setup.calling !== undefined || run!.endMs >= scenario.endMs) && {
      says: `ends at ${run!.instant(run!.endMs)}`,
    },
    figure &&
      settings.showMs === undefined && {
        says: `shown up to ${formatTime(figure.endMs)}`,
        text: withLines(text, `show ${formatTime(figure.endMs)}`),
      },
  ];
}
