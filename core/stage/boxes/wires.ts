import { faultOf, faultRecordsOf } from '../../facts/faults.ts';
import { stepsOf } from '../../facts/steps.ts';
import { wordsFor } from '../../frame/reading/words.ts';
import type { Lifetime, StageWire } from '../../frame/stage/stage.ts';
import { instantOf, type Track, valueAt } from '../../frame/stage/track.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';
import { processesOf } from '../../frame/stage/processes.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { conditionOf, deathsOf } from './condition.ts';
import { boxFinder, membersOf } from './members.ts';
import { derived, trackOf } from './tracks.ts';

type Ends = [caller: BoxRole, called: BoxRole];

export function wiresOf(run: Run, roles: readonly BoxRole[]): StageWire[] {
  const all = endsOf(run, roles);
  return all.map(([caller, called]): StageWire => {
    const services = all.filter(([from, to]) => from === caller && to.tier === 'above');
    const attempts =
      called.kind === 'panel' && called.tier === 'above' && services.length === 1 && attemptsOf(run, caller);
    return { between: [caller.id, called.id], state: stateOf(run, [caller, called]), ...(attempts && { attempts }) };
  });
}

/** @returns the pairs of boxes that exchange messages, or call each other without the network. */
function endsOf(run: Run, roles: readonly BoxRole[]): Ends[] {
  const { records } = run.trace;
  const boxOf = boxFinder(roles);
  const pairs: Ends[] = [];
  const join = (from: BoxRole | undefined, to: BoxRole | undefined) => {
    if (from && to && from !== to && !pairs.some((pair) => pair.includes(from) && pair.includes(to)))
      pairs.push([from, to]);
  };
  // A client that never gets through has a wire, too.
  for (const { address, machine } of membersOf(run)) if (machine === 'session') join(boxOf(address), boxOf('ensemble'));
  const seen = new Map<string, Set<string>>();
  for (const record of records) {
    const [from, to] = addressesOf(record, records);
    if (from === undefined || to === undefined || seen.get(from)?.has(to)) continue;
    seen.set(from, (seen.get(from) ?? new Set<string>()).add(to));
    const [sender, receiver] = [boxOf(from), boxOf(to)];
    // A store may send to a card on another card's behalf, before that card has asked for anything.
    if (record.kind === 'send' && sender?.kind === 'panel' && receiver?.tier === 'code') join(receiver, sender);
    else join(sender, receiver);
  }
  const output = roles.find(({ members }) => members.length === 0);
  for (const { address, machine } of membersOf(run))
    if (machine === 'follower' || machine === 'scheduledJob') join(boxOf(address), output);
  return pairs;
}

function addressesOf(record: TraceRecord, records: readonly TraceRecord[]): [from?: string, to?: string] {
  if (record.kind === 'send') return [record.actor, record.to];
  const cause = record.kind === 'step' && record.cause !== null ? records[record.cause] : undefined;
  return cause?.kind === 'step' ? [cause.actor, record.actor] : [];
}

function stateOf(run: Run, [caller, called]: Ends): StageWire['state'] {
  const isSession = called.kind === 'zookeeper' && caller.kind === 'card';
  const isCut = cutsOf(run.trace, [caller, called]);
  const isConnected = isSession ? connectionOf(run, caller) : [];
  const conditions = [caller, called].map((role) => conditionOf(run.trace, processesOf(role)));
  const state = derived([isCut, isConnected, ...conditions], (now) => {
    if (valueAt(isCut, now)) return 'cut';
    const isDead = conditions.some((condition) => valueAt(condition, now) === 'dead');
    return isDead || valueAt(isConnected, now) === false ? 'down' : 'up';
  });
  return state[0]?.[2] === 'up' ? state.slice(1) : state;
}

/** The first connect isn't shown, so a wire counts as connected from the start. */
function connectionOf({ trace, words }: Run, { id }: BoxRole): Track<boolean> {
  const steps = stepsOf(trace, `${id}/session`);
  let hasConnected = false;
  const isUp = trackOf(steps, ({ actor, to }) => {
    const { mark } = wordsFor(words, actor, to);
    hasConnected ||= mark === 'holds';
    return hasConnected ? mark === 'holds' || mark === 'calls' : undefined;
  });
  const isDead = deathsOf(trace, steps, id);
  return derived([isUp, isDead], (now) => !valueAt(isDead, now) && valueAt(isUp, now) !== false);
}

/** A wire is cut while none of the participants at one end can reach any at the other. */
function cutsOf(trace: Trace, [caller, called]: Ends): Track<boolean> {
  const sides = [caller, called].map(processesOf);
  const active: string[] = [];
  const isApart = (a: string, b: string) => [a, b, `${a} ${b}`, `${b} ${a}`].some((key) => active.includes(key));
  return trackOf(faultRecordsOf(trace), (record) => {
    const { type, process = '', between, toMs } = faultOf(record);
    const lasts = type === 'partition' || (type === 'disconnect' && toMs !== undefined && called.kind === 'zookeeper');
    if (!lasts || called.members.length === 0) return undefined;
    const key = Array.isArray(between) ? between.join(' ') : process;
    if (record.change === 'begins') active.push(key);
    else if (active.includes(key)) active.splice(active.indexOf(key), 1);
    return sides[0]!.every((a) => sides[1]!.every((b) => isApart(a, b)));
  });
}

/** @returns the attempts of a card that handles a single call, if there are two to four. */
function attemptsOf(run: Run, card: BoxRole): Lifetime[] | undefined {
  const [retry, another] = membersOf(run, card).filter(({ machine }) => machine === 'retry');
  if (!retry || another || retry.steps.filter(({ event }) => event.type === 'call').length !== 1) return undefined;
  const attempts: Lifetime[] = [];
  for (const step of retry.steps) {
    const last = attempts.at(-1);
    if (last && step.from !== step.to) last.to ??= instantOf(step);
    if (!step.effects.some(({ type }) => type === 'call')) continue;
    if (last) last.to ??= instantOf(step);
    attempts.push({ from: instantOf(step) });
  }
  return attempts.length >= 2 && attempts.length <= 4 ? attempts : undefined;
}
