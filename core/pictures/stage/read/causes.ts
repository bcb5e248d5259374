/** Which episode of a run led to which, in the words of its steps. */
import { type Harm, isAct } from '../../../analysis/check/harm.ts';
import { affectedBy } from '../../../analysis/facts/faults.ts';
import { sessionsOf } from '../../../analysis/facts/sessions.ts';
import type { CauseIndex, CauseNode, NarratedFault } from '../why.ts';
import { wordsFor } from '../../words/state-words.ts';
import type { StageStep } from '../stage.ts';
import { firedTimer } from '../../words/fired-timer.ts';
import { isServer } from '../../../simulator/scenario/faults.ts';
import { operationOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { RecordOf } from '../../../trace/record.ts';
import { observedCause } from './observed-cause.ts';
import type { RunNarration } from './steps.ts';
import type { StageCast } from './steps/cast.ts';
import type { Episode } from './steps/episodes.ts';
import { tellCue } from './steps/tell-faults.ts';
import { describeTransfer } from './steps/tell-network.ts';

export function causesOf({ run, cast, episodes, candidates }: RunNarration, steps: readonly StageStep[]): CauseIndex {
  const all = episodes.all.toSorted((a, b) => a.first.seq - b.first.seq);
  const indexes = new Map(all.map((episode, index) => [episode, index]));
  const nodeOf = Int32Array.from(episodes.bySeq, (episode) => indexes.get(episode)!);
  const tellings = new Map(candidates.map(({ episode, told }) => [episode, told]));
  // The opening and closing steps have no telling.
  const stepTexts = new Map(steps.map(({ seq, text }) => [episodes.bySeq[seq], text]));
  const causeOf = causeFinder(cast);
  const nodes = all.map((episode): CauseNode => {
    const { first, last } = episode;
    const told = tellings.get(episode);
    const timesOut = first.kind === 'session' && first.change === 'expired' && first.cause === null;
    const owner = timesOut ? sessionsOf(run.trace).owners.get(first.session) : undefined;
    return {
      seq: last.seq,
      atMs: last.atMs,
      caption: cast.run.capitalize(told?.text ?? stepTexts.get(episode) ?? routineText(cast, episode)),
      isRoutine: !told,
      who: [first.actor, told?.deeds[0]?.who ?? first.actor].map(participantOf),
      cause: nodeOf[causeOf(episode) ?? -1] ?? -1,
      waited: first.kind === 'session' || first.kind === 'step',
      ...(owner !== undefined && { causeCaption: `ZooKeeper renews ${cast.name(owner)}’s session for the last time.` }),
    };
  });
  for (const [index, { seq, text }] of steps.entries()) {
    const harm = run.harms.find((own) => !isAct(own) && own.seq > (steps[index - 1]?.seq ?? -1) && own.seq <= seq);
    const at = nodeOf[seq]!;
    if (harm) nodes[at]!.harm = { caption: text, cause: causeOfHarm(cast, nodes, at, harm) };
  }
  return { nodes, nodeOf, disturbances: disturbancesIn(cast, all).filter(({ node }) => !nodes[node]!.isRoutine) };
}

/** A harm such as a missed deadline may share its record with something unrelated, so it follows from what its victim did last. */
function causeOfHarm(
  { addressesOf }: StageCast,
  nodes: readonly CauseNode[],
  at: number,
  { kind, victim }: Harm,
): number {
  if (kind !== 'too-late' && nodes[at]!.who.includes(victim)) return nodes[at]!.cause;
  const last = nodes.slice(0, at).findLastIndex(({ isRoutine, who }) => !isRoutine && who.includes(victim));
  // In a stream of calls, that was about another call.
  return last < 0 || addressesOf('arrivals').length > 0 ? nodes[at]!.cause : last;
}

/** A reader can ask about any message, including those that no step tells. */
function routineText(cast: StageCast, { first, sent: [sent], received }: Episode): string {
  if (sent) return `${describeTransfer(cast, sent)} is sent.`;
  if (received) return `${describeTransfer(cast, received)} ${first.kind === 'lost' ? 'is lost' : 'arrives'}.`;
  return `${cast.name(first.actor)} carries on.`;
}

/**
 * @returns a function that gives the `seq` of each episode's cause, and must be called in order. It adds the causes that a
 * trace lacks: the step that set a timer, the last renewal of an expired session, and the request behind a recorded reply.
 * What an actor does on an outside event is traced to the step that brought it into its state.
 */
function causeFinder(cast: StageCast): (episode: Episode) => number | undefined {
  /** By session, by actor, or by actor and timer. */
  const waitStarts = new Map<string, number>();
  function causeOf(episode: Episode): number | undefined {
    const { first, received, sent } = episode;
    if (first.cause !== null) return first.cause;
    if (first.kind === 'session') return waitStarts.get(first.session) ?? observedCause(cast.run.trace, first);
    if (first.kind !== 'step') return received?.request?.sent.seq ?? observedCause(cast.run.trace, first);
    // Heartbeats and the calls of a steady stream don't cause each other.
    const isPeriodic =
      cast.machineAt(first.actor) === 'arrivals' || sent.some(({ body }) => operationOf(body) === 'ping');
    if (isPeriodic || tellCue(cast, episode)) return undefined;
    const timer = firedTimer(first.event.type);
    return waitStarts.get(timer === undefined ? first.actor : `${first.actor} ${timer}`);
  }
  return (episode) => {
    const cause = causeOf(episode);
    for (const { actor, seq, from, to, set = {} } of episode.steps) {
      if (from !== to) waitStarts.set(actor, seq);
      for (const timer of Object.keys(set)) waitStarts.set(`${actor} ${timer}`, seq);
    }
    for (const record of episode.changes) if (record.kind === 'session') waitStarts.set(record.session, record.seq);
    return cause;
  };
}

/** Faults, expiries, and a lock or the lead being taken while another process believes that it has it. */
function disturbancesIn(cast: StageCast, episodes: readonly Episode[]): NarratedFault[] {
  const { trace, words } = cast.run;
  const holders = new Set<string>();
  return episodes.flatMap((episode, node): NarratedFault[] => {
    const { first, steps, changes } = episode;
    const affected: string[] = [];
    for (const { actor, to, effects } of steps) {
      if (wordsFor(words, actor, to).mark !== 'holds') holders.delete(actor);
      for (const effect of effects) {
        if (effect.type === 'ended') affected.push(textOf(effect, 'holder') ?? '');
        if ((effect.type !== 'held' && effect.type !== 'lead') || cast.hasPermits(actor)) continue;
        affected.push(...[...holders].filter((other) => participantOf(other) !== participantOf(actor)));
        holders.add(actor);
      }
    }
    for (const record of changes) {
      if (record.kind === 'fault') affected.push(...victimsOf(record));
      if (record.kind === 'session' && record.change === 'expired')
        affected.push(sessionsOf(trace).owners.get(record.session) ?? '');
    }
    const isCue = tellCue(cast, episode) !== undefined;
    if (isCue) affected.push(first.actor);
    const lasts = isCue || (first.kind === 'fault' && first.change === 'begins');
    return affected.length > 0 ? [{ node, affected: affected.map(participantOf), lasts }] : [];
  });
}

/** A fault between a client and a server doesn't affect the server's other clients. */
function victimsOf(record: RecordOf<'fault'>): string[] {
  const parties = affectedBy(record);
  return parties.every(isServer) ? parties : parties.filter((who) => !isServer(who));
}
