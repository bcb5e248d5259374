/** Notes in the stage's words, for the changes and harms that no other reader of this folder shows. */
import type { Harm } from '../../../analysis/check/harm.ts';
import type { Transfer } from '../../../analysis/facts/messages.ts';
import { type Instant, valueAt } from '../../stage/track.ts';
import { capitalize } from '../../../text/sentence.ts';
import { operationOf } from '../../../trace/fields.ts';
import type { Episode } from '../../stage/read/steps/episodes.ts';
import { tellCue } from '../../stage/read/steps/tell-faults.ts';
import type { StepCandidate } from '../../stage/read/steps/tell.ts';
import { reactionOf } from '../../stage/read/steps/telling.ts';
import { justAfter, noteEntry, type SequenceEntry, type SequenceSource } from './entry.ts';
import { contendersOf } from './locks.ts';
import { messageOfHarm } from './messages.ts';

type Shown = ReadonlySet<Transfer | undefined>;

/** @param notes those of the other readers. @param shown the messages that have an arrow. */
export function narratedNotes(source: SequenceSource, notes: readonly SequenceEntry[], shown: Shown): SequenceEntry[] {
  const { run, episodes, candidates } = source;
  const episodesOf = (entries: readonly SequenceEntry[]): Set<Episode | undefined> =>
    new Set(entries.map(({ row }) => episodes.bySeq[row.seqs[0]]));
  const noted = episodesOf(notes);
  const harmNoted = episodesOf(notes.filter(({ row }) => row.look === 'harm'));
  // A failed call is marked on its error, if that has an arrow.
  const needsNote = (harm: Harm): boolean =>
    !harmNoted.has(episodes.bySeq[harm.seq]) &&
    !(harm.kind === 'failed-call' && shown.has(messageOfHarm(source, harm)));
  const contenders = new Set<unknown>(contendersOf(source));
  const changes = candidates
    .filter(({ told }) => told.rank === 'change' || told.rank === 'always')
    .flatMap((candidate) => {
      const { episode, box } = candidate;
      const isFault = episode.first.kind === 'fault' || tellCue(source.cast, episode) !== undefined;
      if (contenders.has(box) && !isFault) return contenderNote(source, candidate);
      if (noted.has(episode) || isOwnCodesEnd(source, candidate)) return [];
      return isFault ? faultNote(source, candidate) : changeNote(source, candidate, shown);
    });
  const values = valueNotes(source, shown).filter(({ seq }) => !noted.has(episodes.bySeq[seq]));
  const ownEnds = candidates.filter((candidate) => isOwnCodesEnd(source, candidate) && !noted.has(candidate.episode));
  const ends = ownEnds.map((candidate) => ({ ...noteOn(candidate, sentenceOf(source, candidate)), isLandmark: false }));
  return [...changes, ...ends, ...values, ...run.harms.filter(needsNote).flatMap((harm) => harmNote(source, harm))];
}

/** Somebody's own code meets a closed port, loses a stream or throws. No message shows any of that. */
function isOwnCodesEnd({ cast }: SequenceSource, { episode: { first }, told }: StepCandidate): boolean {
  return first.kind === 'step' && cast.machineAt(first.actor) === 'relay' && told.transfers.length === 0;
}

/** It stands after the message that causes it, and before those that it causes. */
function noteOn({ episode: { first, received }, box }: StepCandidate, text: string): SequenceEntry {
  return noteEntry(received ? justAfter(first, 'change') : first, box.id, 'plain', text, { isLandmark: true });
}

function sentenceOf({ run }: SequenceSource, { told }: StepCandidate): string {
  return run.capitalize(told.text).replace(/\.$/, '');
}

function isHeartbeat({ told }: StepCandidate): boolean {
  return told.transfers.some(({ body }) => operationOf(body) === 'ping');
}

function changeNote(source: SequenceSource, candidate: StepCandidate, shown: Shown): SequenceEntry[] {
  const { episode, told, box, harms } = candidate;
  const isLoss = episode.first.kind === 'lost' && shown.has(episode.received);
  const isOnlyHarm = harms.some(({ kind, text }) => kind === 'failed-call' || text === told.text);
  if (isHeartbeat(candidate) || isLoss || isOnlyHarm || box.kind === 'crowd') return [];
  if (told.transfers.length === 0 || !told.transfers.every((transfer) => shown.has(transfer)))
    return [noteOn(candidate, sentenceOf(source, candidate))];
  // Arrows need no sentence that repeats them, but they don't say what a process makes of them.
  const statuses = box.kind === 'card' ? box.status : [];
  const status = statuses.findLast(([, seq]) => source.episodes.bySeq[seq] === episode);
  if (status) return [noteOn(candidate, capitalize(status[2].text))];
  return harms.length > 0 ? [] : [noteOn(candidate, sentenceOf(source, candidate))];
}

function faultNote(source: SequenceSource, candidate: StepCandidate): SequenceEntry[] {
  const { first } = candidate.episode;
  // The message that such a fault loses has its own cross, and a service's first speed stands under its name.
  if (first.kind === 'fault' && first.fault.type === 'cut') return [];
  if (first.kind === 'step' && first.event.type === 'slow') return [];
  const look = first.kind === 'fault' && first.change === 'ends' ? 'plain' : 'fault';
  return [noteEntry(first, candidate.box.id, look, sentenceOf(source, candidate), { isLandmark: true })];
}

/** A contender's bars show what it believes. They don't show that it gives up, or why it keeps its lock while it hangs. */
function contenderNote(source: SequenceSource, candidate: StepCandidate): SequenceEntry[] {
  const { episode, box } = candidate;
  if (isHeartbeat(candidate) && valueAt(box.condition, episode.last) === 'hung')
    return [noteOn(candidate, sentenceOf(source, candidate))];
  const reaction = reactionOf(source.cast, episode, box.id);
  const isDoubt = episode.steps.some(({ effects }) => effects.some(({ type }) => type === 'doubted'));
  const stops = reaction?.does === 'gives up' || reaction?.does === 'steps down';
  return reaction?.kind !== 'loses' || (isDoubt && !stops) ? [] : [noteOn(candidate, capitalize(reaction.does))];
}

/** What a store holds after a message has changed it. */
function valueNotes({ cast, episodes }: SequenceSource, shown: Shown): SequenceEntry[] {
  return cast.boxes.flatMap((box) => {
    const part = box.kind === 'panel' ? box.parts.find((own) => own.is === 'value' || own.is === 'stock') : undefined;
    return (part?.value ?? []).flatMap(([atMs, seq, { text }], index) => {
      const { received } = episodes.bySeq[seq] ?? {};
      const isChanged = index > 0 && text !== part!.value[index - 1]![2].text;
      const isByMessage = shown.has(received) && cast.boxOf(received!.to) === box && received!.body.type !== 'call';
      return isChanged && isByMessage
        ? noteEntry({ atMs, seq }, box.id, 'plain', `Now: ${text}`, { kind: 'Changes' })
        : [];
    });
  });
}

function harmNote({ run, cast, episodes }: SequenceSource, harm: Harm): SequenceEntry[] {
  const { seq, kind, victim, text } = harm;
  const box = cast.boxOf(victim) ?? cast.boxOf(run.trace.records[seq]?.actor ?? '') ?? cast.boxes[0];
  // It follows the messages of its own step, and a deadlock the request that closes the circle.
  const cause: Instant = (kind === 'deadlock' && episodes.bySeq[seq]?.sent.at(-1)?.ended) || harm;
  const isLastTimeout = kind === 'failed-call' && episodes.bySeq[seq]?.steps[0]?.event.type.startsWith('xstate.after');
  const sentence = kind === 'deadlock' ? `Deadlock: ${text}` : run.capitalize(text);
  const words = isLastTimeout ? 'Gives up, and reports a failure' : sentence.replace(/\.$/, '');
  const column = (kind === 'deadlock' && cast.boxes.find((each) => each.kind === 'zookeeper')) || box;
  return column ? [noteEntry(justAfter(cause, 'harm'), column.id, 'harm', words)] : [];
}
