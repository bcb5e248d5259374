/** Faults, what a scenario does to a service, and elections in an ensemble. */
import { cutOffServersOf } from '../../../../analysis/facts/cut-off-servers.ts';
import { strandedClients } from '../../../words/stranded-clients.ts';
import { affectedBy, faultSpansOf, faultSpansOn, isEmptyFault, isInEffect } from '../../../../analysis/facts/faults.ts';
import { faultWords } from '../../../timeline/world-events.ts';
import { isServer } from '../../../../simulator/scenario/faults.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { formatList } from '../../../../text/sentence.ts';
import { numberOf } from '../../../../trace/fields.ts';
import { inputOf } from '../actors.ts';
import type { RecordOf } from '../../../../trace/record.ts';
import type { StageCast } from './cast.ts';
import type { Episode } from './episodes.ts';
import { type Teller, type Telling, telling, withReaction } from './telling.ts';

type FaultRecord = RecordOf<'fault'>;

export function faultTeller(cast: StageCast): Teller {
  return (episode) => {
    const { first } = episode;
    if (first.kind !== 'fault' || isEmptyFault(first)) return undefined;
    const records = episode.changes.filter((record) => record.kind === 'fault');
    const [who = '', other = ''] = affectedBy(first);
    const text = maskedText(cast, records) ?? faultText(cast, records);
    const does = first.change === 'begins' ? 'is hit by a fault' : 'sees a fault end';
    const told = telling(who, text, does, {
      rank: 'always',
      focus: cast.boxOf(who) ? who : other,
      lineAt: episode.last,
    });
    return withReaction(cast, episode, told, who);
  };
}

/** A server goes by its number only if there are several. */
export function processName({ boxOf, name, run }: StageCast, who: string): string {
  const box = boxOf(who);
  return box?.kind === 'zookeeper' && box.members.length > 1 && isServer(who) ? run.whoIs(who) : name(who);
}

/** @returns what to say of a fault whose caption would be false because of another. */
function maskedText(cast: StageCast, records: readonly FaultRecord[]): string | undefined {
  const record = records[0]!;
  const { type } = record.fault;
  const partiesOf = (each: FaultRecord) => affectedBy(each).toSorted().join();
  const spans = faultSpansOf(cast.run.trace).filter(({ begins }) => partiesOf(begins) === partiesOf(record));
  const others = spans.filter((span) => span.begins !== record && isInEffect(span, records.at(-1)!.seq));
  const hasType = (wanted: string) => others.some(({ begins }) => begins.fault.type === wanted);
  const name = processName(cast, affectedBy(record)[0] ?? '');
  if (record.change === 'begins') {
    if (hasType('kill') && (type === 'kill' || type === 'pause')) return `a fault hits ${name}, who is already dead`;
    return type === 'pause' && hasType(type) ? `a fault hits ${name}, who is already frozen` : undefined;
  }
  if (hasType('kill')) return `a fault ends, but ${name} is still dead`;
  if (!spans.some(({ ends }) => ends === record)) return `a fault ends that no longer affects ${name}`;
  return hasType(type) ? `a fault ends, but another like it still affects ${name}` : undefined;
}

/** @param records one fault, or the partitions that cut a process off from several others. */
function faultText(cast: StageCast, records: readonly FaultRecord[]): string {
  const record = records[0]!;
  const { fault, change, atMs } = record;
  const [who = '', other = ''] = affectedBy(record);
  const [name, otherName] = [processName(cast, who), processName(cast, other)];
  if (fault.type === 'expire') return `ZooKeeper is told to end ${name}’s session`;
  if (fault.type === 'cut')
    return change === 'begins'
      ? `the network is about to lose a message from ${otherName} to ${name}`
      : `the network is reliable again from ${otherName} to ${name}`;
  const cutOff = cutOffServersOf(cast.run.trace).find(({ begins, ends }) =>
    records.some(({ seq }) => seq === begins.seq || seq === ends?.seq),
  );
  if (cutOff) {
    if (change === 'ends') return `${name} is no longer cut off`;
    const clients = strandedClients(cutOff, cast.run);
    return `${name} is cut off from the other servers${clients ? `, but still serves ${clients}` : ''}`;
  }
  if (records.length > 1) {
    const others = records.map((cut) => affectedBy(cut)[1] ?? '');
    const isEnsemble = cast.boxOf(other)?.members.every((member) => others.includes(member));
    const list =
      isEnsemble && isServer(other) ? cast.name(other) : formatList(others.map((id) => processName(cast, id)));
    return change === 'begins' ? `${name} is cut off from ${list}` : `the network between ${name} and ${list} is back`;
  }
  const caption = faultWords(record, { ...cast.run, whoIs: (id) => processName(cast, id) });
  const freeze = faultSpansOn(cast.run.trace, 'pause', who).find(({ ends }) => ends === record);
  if (!freeze || fault.type !== 'pause') return caption;
  return `${caption}, ${formatDuration(atMs - (numberOf(freeze.begins.fault, 'fromMs') ?? atMs))} later`;
}

const cues: Readonly<Record<string, string>> = {
  broke: 'goes down',
  recovered: 'recovers',
  restarted: 'is restarted',
  lostInstance: 'loses one of its two instances',
};

/** Tells what the scenario does to a service or to a client's work. */
export function tellCue(cast: StageCast, { first }: Episode): Telling | undefined {
  if (first.kind !== 'step' || first.cause !== null) return undefined;
  const { actor, event, from, to } = first;
  const name = cast.name(actor);
  const always = (text: string, does: string) => telling(actor, `${text}.`, does, { rank: 'always', lineAt: first });
  const serviceMs = event.type === 'slow' ? numberOf(event, 'serviceMs') : undefined;
  if (serviceMs !== undefined)
    return always(`a call to ${name} now takes ${formatDuration(serviceMs)}`, 'changes speed');
  if (event.type === 'hang' && from !== to) return always(`${name}’s work hangs, but the process lives on`, 'hangs');
  const isStall = numberOf(event, 'servers') === 0 && inputOf(cast.run.actors, 'flakyService')?.instances !== undefined;
  if (isStall) return always(`one of ${name}’s servers stalls`, 'stalls');
  if (event.type === 'hung') return always(`${name} hangs: calls get no answer`, 'hangs');
  const does = Object.hasOwn(cues, event.type) ? cues[event.type] : undefined;
  return does === undefined ? undefined : always(`${name} ${does}`, does);
}

/** Tells the result of an election, and when a server stops or starts serving. */
export function electionTeller(cast: StageCast): Teller {
  const leaders = new Map<string, string>();
  const serving = new Set<string>();
  return ({ changes }) => {
    let told: Telling | undefined;
    for (const record of changes) {
      if (record.kind === 'fault' && record.fault.type === 'kill') serving.delete(record.actor);
      if (record.kind !== 'ensemble') continue;
      const { actor, change, server = actor } = record;
      const say = (does: string) => telling(actor, `${processName(cast, actor)} ${does}.`, does, { rank: 'change' });
      if (change === 'leading' || change === 'following') leaders.set(actor, change === 'leading' ? actor : server);
      const leader = leaders.get(actor);
      if (change === 'looking' && serving.delete(actor))
        told = say(`loses its ${leader === actor ? 'quorum' : 'leader'}, and stops serving clients`);
      if (change !== 'serving') continue;
      serving.add(actor);
      if (record.atMs === 0 || leader === undefined) continue;
      told = say(leader === actor ? 'is elected, and leads the ensemble' : `follows ${processName(cast, leader)}`);
    }
    return told && { ...told, deeds: [{ who: told.focus, does: 'sees a server change its role' }] };
  };
}
