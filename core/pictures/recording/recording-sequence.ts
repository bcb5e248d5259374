/** The sequence diagram of a recording. */
import { bisect } from '../../collections/bisect.ts';
import { markOf, summaryOf } from '../../text/verdict.ts';
import { columnsOf, type NoteRow, type Sequence, type SequencePeriod, type SequenceRow } from '../sequence/sequence.ts';
import type { Stage } from '../stage/stage.ts';
import { valueAt } from '../stage/track.ts';
import type { Happening } from './happening.ts';
import { type Narrative, openingOf } from './narrative.ts';
import type { RecordedPassage } from './passages.ts';
import type { Standing } from './standing.ts';
import { computed, stretchesOf } from './tracks.ts';
import { partyIds } from './wording.ts';

/** @param stage the processes that have a card of their own get a lifeline of their own. */
export function recordingSequence(narrative: Narrative, stage: Stage): Sequence {
  const { facts, passages, claims } = narrative;
  const names = facts.processes.map(({ name }) => name);
  const named = names.filter((name) => stage.boxes.some(({ id }) => id === name));
  const columnOf = (who: string): string => (who.startsWith('/') || named.includes(who) ? who : partyIds.others);
  const told = passages.flatMap((passage) => rowsOf(passage, columnOf));
  const opening = noteRow(facts.start, columnOf(names[0] ?? partyIds.zookeeper), 'caption', openingOf(narrative));
  const rows = told.length > 0 ? told : [opening];
  const used = new Set(rows.flatMap(columnsOf));
  const columns = [
    { id: partyIds.zookeeper, name: 'ZooKeeper' },
    ...named.map((name) => ({ id: name, name })),
    { id: partyIds.others, name: names.length > named.length ? `${names.length - named.length} others` : 'Others' },
    { id: partyIds.service, name: 'Service' },
  ];
  return {
    columns: columns.filter(({ id }) => used.has(id) || named.includes(id)),
    rows,
    periods: periodsOf(narrative, rows).filter(({ column }) => named.includes(column)),
    loops: [],
    claims: claims.map(({ verdict }) => ({
      text: summaryOf(verdict),
      look: verdict.status === 'broken' ? 'harm' : markOf(verdict) === '✓' ? 'safe' : 'plain',
    })),
    ...(facts.lock && { omitted: 'Not shown: heartbeats, and the single requests that a turn at the lock takes.' }),
  };
}

function noteRow(
  { atMs, seq }: { atMs: number; seq: number },
  column: string,
  look: NoteRow['look'],
  text: string,
): NoteRow {
  return { is: 'note', atMs, seqs: [seq, seq], column, look, text };
}

function rowsOf(passage: RecordedPassage, columnOf: (who: string) => string): SequenceRow[] {
  const { happenings, isCounted, text } = passage;
  if (!isCounted) return happenings.map((happening) => rowOf(happening, columnOf));
  return [
    { ...noteRow(passage, columnOf(happenings[0]!.who), 'remark', text), seqs: [happenings[0]!.seq, passage.seq] },
  ];
}

const noteLooks = { fault: 'fault', risk: 'risk', change: 'plain', gap: 'remark' } as const;

function rowOf(happening: Happening, columnOf: (who: string) => string): SequenceRow {
  const { atMs, seq, who, label, message, weight } = happening;
  const column = columnOf(who);
  const prefix = column === partyIds.others ? `${who}: ` : '';
  if (!message) return noteRow(happening, column, weight ? noteLooks[weight] : 'plain', prefix + label);
  const { party, isReply, isError } = message;
  const [from, to] = isReply ? [party, column] : [column, party];
  const look = weight === 'risk' ? 'risk' : isError ? 'error' : isReply ? 'success' : 'request';
  return { is: 'message', atMs, seqs: [seq, seq], from, to, isReply, look, text: prefix + message.label };
}

function periodsOf({ facts, standings, words }: Narrative, rows: readonly SequenceRow[]): SequencePeriod[] {
  /** A period begins or ends at its record's row, or between two rows if that record has none. */
  const placeOf = (seq: number): number => {
    const index = bisect(rows, ({ seqs }) => seqs[1] >= seq);
    return rows[index]?.seqs[1] === seq ? index : index - 0.5;
  };
  const legends: Partial<Record<SequencePeriod['look'], string>> = {
    holds: words.holds,
    mistaken: `thinks it still ${words.holds}`,
  };
  return [...standings].flatMap(([{ name }, track]) =>
    [beliefLook, outageLook].flatMap((lookOf) => {
      const looks = computed(facts.start, [track], (now) => lookOf(valueAt(track, now)!));
      return stretchesOf(looks, facts.end).flatMap(({ value: look, fromSeq, toSeq }): SequencePeriod[] => {
        const [from, to] = [placeOf(fromSeq), placeOf(toSeq)];
        return look && from < to ? [{ column: name, look, from, to, legend: legends[look] }] : [];
      });
    }),
  );
}

function beliefLook({ belief, isFalse }: Standing): SequencePeriod['look'] | undefined {
  if (belief === 'holding') return isFalse ? 'mistaken' : 'holds';
  return belief === 'waiting' ? 'waits' : belief === 'doubting' ? 'doubts' : undefined;
}

function outageLook({ condition }: Standing): SequencePeriod['look'] | undefined {
  return condition === 'frozen' || condition === 'killed' ? 'outage' : undefined;
}
