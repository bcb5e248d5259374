import { capitalize } from '../../text/sentence.ts';
import { asksMore, companyOf, familyOf, inOrder, isErrand, isLayered, pathsIn } from './participants.ts';
import type { Family, StageOf } from './participants.ts';
import type { Action } from '../parse/actions.ts';
import { outOfBounds } from '../parse/limits.ts';
import { hostOfClient, serviceOf } from '../parse/services.ts';
import { actionOf, type Participant, type Setup } from './setup.ts';
import { strangers } from './unknown-names.ts';
import type { Diagnostic, Script } from '../parse/script.ts';
import { needs, unanswerable } from './unanswerable.ts';

type Does = Action['does'];

/** Actions that go together: an actor begins with the first, and the rest may follow. */
const families = {
  take: {
    message: 'a lock',
    may: ['work', 'write', 'giveUp', 'stopWhen', 'goOn', 'repeat', 'stay', 'renew'],
    things: ['permit', 'check'],
  },
  stand: { message: 'an election', may: ['write', 'stepDown', 'stopWhen', 'goOn'], things: ['check'] },
  register: { message: 'a registration', may: ['waitForOld'], things: [] },
  call: { message: 'calls', may: ['giveUp', 'try', 'wait'], things: ['last', 'fail', 'open', 'openAt'] },
  pay: { message: 'a payment', may: ['giveUp', 'try', 'wait', 'useKey'], things: ['last'] },
} as const satisfies Record<Family, { message: string; may: readonly Does[]; things: readonly Does[] }>;

/** @returns who takes part; or what is wrong with sentences that are right each by itself. */
export function settle(script: Script, stageOf: StageOf): { setup?: Setup; diagnostics: Diagnostic[] } {
  const company = companyOf(script);
  const { parts, things } = company;
  const all = [...parts, ...things];
  const [lead] = parts;
  if (!lead) {
    const message = `Who takes part, and what do they do? As in “${example}”`;
    return { diagnostics: [{ line: all[0]?.line ?? 1, message }] };
  }
  const family = familyOf(lead)!;
  const isSteps = family === 'take' && isErrand(parts);
  const service = serviceOf(script.settings);
  const diagnostics = firstOfEachLine([
    ...wrongPlace(script, family),
    ...(isSteps
      ? wrongSteps(parts, things)
      : family === 'call' && isLayered(parts)
        ? wrongLayers(parts, things, script.faults)
        : parts.flatMap((part, at) => wrongWith(part, parts.slice(0, at), family, service))),
    ...things.flatMap((thing) => wrongThing(thing, parts, family)),
    ...outOfBounds(script, all),
  ]);
  if (script.settings.ttlMs !== undefined && family !== 'take' && !service) {
    const suggestion = `session timeout ${script.settings.ttlMs / 1000} s`;
    diagnostics.push({
      line: script.lines.ttlMs!,
      message: 'A lock has a TTL; here it is the session that ends',
      suggestion,
    });
  }
  if (script.settings.client === 'kazoo' && asksMore(company))
    diagnostics.push({
      line: script.lines.client!,
      message: 'kazoo’s locks have no tokens and no permits, and tell no bad news',
    });
  if (diagnostics.length > 0) return { diagnostics };
  const rounds = parts.map(({ name, actions }) => [name, actionOf(actions, 'repeat')?.times ?? 1] as const);
  const setup = { ...stageOf(company), rounds: Object.fromEntries(rounds) };
  const unfit = setup.unfit?.(script) ?? [];
  return {
    setup,
    diagnostics: firstOfEachLine([...unfit, ...strangers(script, setup), ...unanswerable(script, setup, family)]),
  };
}

/** How a text begins. */
export const example = 'ana and bo take /lock, work 5 s, write the report';

function wrongPlace({ settings, lines }: Script, family: Family): Diagnostic[] {
  const { on, client } = settings;
  const [service, own] = [serviceOf(settings), hostOfClient(client)];
  if (on && own && own !== on)
    return [{ line: lines.client!, message: `${client} is a client of ${own}, not of ${on}`, isAbsent: true }];
  if (!service || family === 'take' || family === 'stand') return [];
  return [{ line: lines.on ?? lines.client!, message: `Only locks and elections run on ${service}`, isAbsent: true }];
}

/** Each has two lanes. */
const mostListed = 4;

/** Of those who call each other. */
function wrongLayers(
  parts: readonly Participant[],
  things: readonly Participant[],
  faults: Script['faults'],
): Diagnostic[] {
  const row = inOrder(parts);
  // Their callers would have to be told that nobody is there.
  const killed = faults.filter(
    ({ fault: strike }) => strike.type === 'kill' && row.some(({ name }) => strike.targets.includes(name)),
  );
  const others = parts.filter((part) => !row.includes(part));
  const breaker = things.find(({ actions }) => actionOf(actions, 'open') ?? actionOf(actions, 'openAt'));
  if (row.length === 0) return [{ line: parts[0]!.line, message: 'Here everybody is called by another. Who begins?' }];
  return [
    ...parts.flatMap((part) => wrongWith(part, [], 'call')),
    ...others.map(({ name, line }) => ({ line, message: `Here one calls the next, and ${name} isn’t among them` })),
    ...row.slice(1).flatMap(({ name, line, actions }) => {
      const isOften = actionOf(actions, 'call')?.everyMs !== undefined;
      return isOften ? [{ line, message: `${name} calls whenever it is called` }] : [];
    }),
    ...(row.length > mostLayers ? [{ line: row.at(-1)!.line, message: `At most ${mostLayers} call each other` }] : []),
    ...killed.map(({ line }) => ({ line, message: 'Of those who call each other, only the last can be killed' })),
    ...(breaker ? [{ line: breaker.line, message: 'A breaker stands before one service, and not among several' }] : []),
  ];
}

/** Each has a lane, and multiplies the calls. */
const mostLayers = 5;

/** Of those who go through steps of their own. */
function wrongSteps(parts: readonly Participant[], things: readonly Participant[]): Diagnostic[] {
  const terms = new Set(
    parts.flatMap(({ actions }) => actions.flatMap((action) => (action.does === 'take' ? [action.leaseMs] : []))),
  );
  const ofLock: readonly Does[] = terms.has(undefined) ? ['giveUp'] : terms.size > 0 ? ['renew'] : [];
  const may: readonly Does[] = ['take', 'letGo', 'work', 'read', 'write', 'repeat', ...ofLock];
  const written = [
    ...new Set(
      parts.flatMap(({ actions }) =>
        actions.flatMap((action) => (action.does === 'read' || action.does === 'write' ? [action.what] : [])),
      ),
    ),
  ];
  return [
    ...things
      .filter(({ actions }) => !actionOf(actions, 'check') || pathsIn(parts).length !== 1)
      .map(({ line }) => ({ line, message: 'That doesn’t go with several locks, or with steps in another order' })),
    ...parts.flatMap(({ name, line, actions }, at): Diagnostic[] => {
      const wrong = (message: string) => [{ line, message }];
      const other = actions.find(
        (action) => !may.includes(action.does) || (action.does === 'write' && action.everyMs !== undefined),
      );
      if (parts.findIndex((part) => part.name === name) < at) return wrong(`${name} has a line already`);
      if (other) return wrong('That doesn’t go with steps in an order of their own, or with several locks');
      if (terms.size > 1) return wrong('All take the lock for the same time');
      if (!terms.has(undefined) && pathsIn(parts).length > 1)
        return wrong('Of locks with a TTL there is one in a text');
      if (letsGoTooMuch(actions)) return wrong(`${name} lets go of what ${name} doesn’t have`);
      return pathsIn(parts).length > mostLocks ? wrong(`At most ${mostLocks} locks in a text`) : [];
    }),
    ...(written.length > 1
      ? [{ line: parts.at(-1)!.line, message: `All read and write the same thing, and here that is the ${written[0]}` }]
      : []),
  ];
}

function letsGoTooMuch(actions: readonly Action[]): boolean {
  const held: string[] = [];
  return actions.some((action) => {
    if (action.does === 'take') held.push(action.path);
    if (action.does !== 'letGo') return false;
    const at = action.path === undefined ? held.length - 1 : held.indexOf(action.path);
    return at === -1 || held.splice(at, 1).length === 0;
  });
}

/** Each has a lane. */
const mostLocks = 3;

/** @param before those who were named earlier. */
function wrongWith(
  { name, line, actions, atMs }: Participant,
  before: readonly Participant[],
  family: Family,
  service?: string,
): Diagnostic[] {
  const { message, may } = families[family];
  const wrong = (why: string, suggestion?: string): Diagnostic[] => [
    { line, message: why, ...(suggestion && { suggestion }) },
  ];
  const [lead] = before;
  const all: readonly Does[] = [family, ...may];
  const other = actions.find(({ does }) => !all.includes(does));
  if (before.some((participant) => participant.name === name)) return wrong(`${name} has a line already`);
  if (family === 'take' && other?.does === 'pay' && other !== actions[0])
    return wrong(
      'Nobody pays under a lock here, but can write: “write the payment”, and “expect a write without the lock” for one by somebody who has lost it',
    );
  if (other && other.does in families)
    return wrong(`This text is about ${message}, and a text is about one thing`).map((diagnostic) => ({
      ...diagnostic,
      ...(other === actions[0] && { isApart: true }),
    }));
  if (other) return wrong(other.does === 'useKey' ? needs('pay') : `That doesn’t go with ${message}`);
  if (actions[0]!.does !== family) return wrong(`${capitalize(message)} comes first, and then the rest`);
  if (new Set(actions.map(({ does }) => does)).size < actions.length) return wrong('The same thing is said twice');
  const write = actionOf(actions, 'write');
  const leaseMs = actionOf(actions, 'take')?.leaseMs;
  if (lead && leaseMs !== actionOf(lead.actions, 'take')?.leaseMs) return wrong('All take the lock for the same time');
  if (!service && leaseMs === undefined && actionOf(actions, 'renew'))
    return wrong('A lock of ZooKeeper lasts as long as its holder’s session; one with a TTL is renewed');
  if (!service && leaseMs !== undefined && (actionOf(actions, 'giveUp') ?? actionOf(actions, 'stay')))
    return wrong('That doesn’t go with a lock that has a TTL');
  const what = before.map((participant) => actionOf(participant.actions, 'write')?.what).find(Boolean);
  if (write && what !== undefined && write.what !== what)
    return wrong(`All write the same thing, and here that is the ${what}`);
  if (family === 'take' && write?.everyMs)
    return wrong(`Under a lock, one writes so many times: write the ${write.what} 3 times`);
  if (family === 'stand' && write && !write.everyMs) return wrong(`How often? write the ${write.what} every 2 s`);
  if (lead && family === 'call' && JSON.stringify(lead.actions) !== JSON.stringify(actions))
    return wrong('All who call do it alike');
  if (before.length === mostListed && family === 'register') return wrong(`At most ${mostListed} register in a text`);
  if (lead && family === 'pay') return wrong('One pays in a text');
  if (family === 'register' && atMs !== undefined) return wrong('A registration begins with the run');
  return [];
}

function wrongThing(
  { name, line, actions, atMs }: Participant,
  parts: readonly Participant[],
  family: Family,
): Diagnostic[] {
  const { message, things } = families[family];
  if (actions.some(({ does }) => !(things as readonly Does[]).includes(does))) {
    const isPart = actions.some(({ does }) => ['work', 'write', 'giveUp', 'try'].includes(does));
    return [{ line, message: isPart ? `${name} needs ${message} first` : `That doesn’t go with ${message}` }];
  }
  // Only what has a number can contradict itself.
  const numbered = actions.filter((action) => Object.keys(action).length > 1);
  if (new Set(numbered.map(({ does }) => does)).size < numbered.length)
    return [{ line, message: 'The same thing is said twice' }];
  if (atMs !== undefined && !actions.every(({ does }) => does === 'last' || does === 'fail'))
    return [{ line, message: 'That is so from the beginning, and needs no time' }];
  const tries = parts.find((part) => actionOf(part.actions, 'try'));
  if ((actionOf(actions, 'open') ?? actionOf(actions, 'openAt')) && tries)
    return [{ line: tries.line, message: 'Behind a breaker, nobody tries again here' }];
  const known = parts.flatMap(({ actions: all }) =>
    all.flatMap((action) =>
      'path' in action ? [action.path] : 'what' in action ? [action.what] : 'target' in action ? [action.target] : [],
    ),
  );
  const isIt = name === 'breaker' || known.includes(name) || (name === 'lock' && known.includes('/lock'));
  return isIt ? [] : [{ line, message: `There is no ${name} here; there is ${[...new Set(known)].join(', ')}` }];
}

function firstOfEachLine(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return diagnostics.filter((diagnostic, at) => diagnostics.findIndex(({ line }) => line === diagnostic.line) === at);
}
