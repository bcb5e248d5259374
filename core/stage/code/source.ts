/** A reader's own code on the stage. Its lines count from 1 in a trace, and from 0 in a listing. */

import { faultRecordsOf, killed } from '../../facts/faults.ts';
import { actsOf } from '../../facts/programs.ts';
import { type Step, stepsOf } from '../../facts/steps.ts';
import type { CardBox, CrowdBox, StageListing } from '../../frame/stage/stage.ts';
import { setValue, instantOf } from '../../frame/stage/track.ts';
import { excerpt } from '../../text/excerpt.ts';
import { stateOf } from '../boxes/states.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';

export function runsSource({ actors }: Run, { members: [who = ''] }: Pick<BoxRole, 'members'>): boolean {
  return actors[`${who}/caller`]?.machine.id === 'program' || actors[who]?.machine.id === 'programmedStore';
}

export function sourceListing({ trace, harms }: Run, { kind, members }: BoxRole): StageListing {
  const texts = (trace.header.program?.[kind === 'panel' ? 'store' : 'code'] ?? '').split('\n');
  const digits = String(texts.length).length;
  const lines = texts.map((text, index) => ({
    text: `${String(index + 1).padStart(digits)} ${text.replaceAll('\t', '  ')}`,
  }));
  const listing = { lines, ...(kind !== 'crowd' && { window: kind === 'card' ? 7 : 4 }) };
  const harm = harms.find(({ culprit = '' }) => members.includes(culprit));
  if (!harm?.blame || !lines[harm.blame.line - 1]) return listing;
  return { ...listing, blame: { line: harm.blame.line - 1, from: instantOf(harm), note: harm.blame.note } };
}

/** @returns the line at which the code waits, is interrupted or has crashed; -1 if it isn't running. */
function lineAfter({ from, to, effects }: Step): number | undefined {
  const stop = effects.findLast(({ type }) => type === 'interrupted' || type === 'threw');
  if (!stop && (from === null || to === 'returned' || to === 'gaveUp')) return -1;
  const last = stop ?? effects.findLast(({ type }) => type === 'ran') ?? effects.at(-1);
  return last && Number(last['line']) - 1;
}

export function sourceCard(run: Run, role: BoxRole): Pick<CardBox, 'listing' | 'line' | 'values' | 'timer'> {
  const line: CardBox['line'] = [[0, 0, -1]];
  for (const step of stepsOf(run.trace, `${role.id}/caller`)) setValue(line, step, lineAfter(step) ?? line.at(-1)![2]);
  const listing = sourceListing(run, role);
  const values: CardBox['values'] = listing.lines.map(() => []);
  for (const act of actsOf(run.trace, 'logged', role.id))
    setValue(values[act.line - 1] ?? [], act, { text: excerpt(act.text), tone: 'done' });
  return { listing, line, values, timer: [[0, 0, null]] };
}

type CrowdCode = Pick<CrowdBox, 'listing' | 'places'>;

export function sourceCrowd(run: Run, role: BoxRole): CrowdCode {
  const listing = sourceListing(run, role);
  const done = { line: listing.lines.length, tone: 'done' } as const;
  const places = role.members.map((who) => {
    const track: CrowdBox['places'][number] = [[0, 0, { line: -1, tone: 'done' }]];
    const deaths = faultRecordsOf(run.trace).filter((record) => killed(record) === who);
    for (const record of [...stepsOf(run.trace, `${who}/caller`).slice(1), ...deaths].sort((a, b) => a.seq - b.seq)) {
      const line = record.kind === 'step' ? lineAfter(record) : -1;
      if (line === undefined) continue;
      setValue(track, record, record.kind === 'step' && line >= 0 ? { line, tone: stateOf(run, record).tone } : done);
    }
    return track;
  });
  return withoutUnvisited({ listing, places });
}

/** A crowd's rows are tall, so it shows only the lines at which somebody stops. */
function withoutUnvisited({ listing: { lines, blame }, places }: CrowdCode): CrowdCode {
  const visited = new Set([blame?.line, ...places.flat().map(([, , { line }]) => line)]);
  const rowOf = (line: number) =>
    line < 0 ? line : lines.filter((_, index) => index < line && visited.has(index)).length;
  return {
    listing: {
      lines: lines.filter((_, index) => visited.has(index)),
      ...(blame && { blame: { ...blame, line: rowOf(blame.line) } }),
    },
    places: places.map((track) => track.map(([atMs, seq, { line, tone }]) => [atMs, seq, { line: rowOf(line), tone }])),
  };
}
