/** A reader's own code on the stage. Its lines count from 1 in a trace, and from 0 in a listing. */

import type { Step } from '../../../../analysis/facts/steps.ts';
import type { CardBox, CrowdBox, StageListing, Status } from '../../stage.ts';
import { instantOf } from '../../track.ts';
import { excerpt } from '../../../../text/excerpt.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { killsOf } from '../boxes/condition.ts';
import { stateOf } from '../boxes/states.ts';
import type { Cast } from '../cast.ts';
import { openTrack, put, trackOf } from '../open-tracks.ts';
import type { BoxRole } from '../roles.ts';
import type { CodeCast } from '../run.ts';

export function runsSource({ actors }: Cast, { members: [who = ''] }: Pick<BoxRole, 'members'>): boolean {
  return actors[`${who}/caller`]?.machine.id === 'program' || actors[who]?.machine.id === 'programmedStore';
}

export function sourceListing({ trace, harms }: CodeCast, { kind, members }: BoxRole): StageListing {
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

export function sourceCard(
  feed: Feed,
  cast: CodeCast,
  role: BoxRole,
): Pick<CardBox, 'listing' | 'line' | 'values' | 'timer'> {
  const steps = feed.steps(`${role.id}/caller`);
  const listing = sourceListing(cast, role);
  const values = listing.lines.map(() => openTrack<Status | null>(feed));
  steps.forEach((step) => {
    for (const { type, line, text } of step.effects)
      if (type === 'logged') put(values[Number(line) - 1] ?? [], step, { text: excerpt(String(text)), tone: 'done' });
  });
  return { listing, line: trackOf(feed, steps, lineAfter, -1), values, timer: openTrack(feed, null) };
}

type CrowdCode = Pick<CrowdBox, 'listing' | 'places'>;

export function sourceCrowd(feed: Feed, cast: CodeCast, role: BoxRole): CrowdCode {
  const listing = sourceListing(cast, role);
  const done = { line: listing.lines.length, tone: 'done' } as const;
  const places = role.members.map((who) => {
    const track: CrowdBox['places'][number] = openTrack(feed, { line: -1, tone: 'done' });
    killsOf(feed, [who]).forEach((kill) => put(track, kill, done));
    feed.steps(`${who}/caller`).forEach((step) => {
      const line = step.from === null ? undefined : lineAfter(step);
      if (line !== undefined) put(track, step, line >= 0 ? { line, tone: stateOf(cast, step).tone } : done);
    });
    return track;
  });
  return { listing, places };
}

/** A crowd's rows are tall, so a finished run shows only the lines at which somebody stops. */
export function withoutUnvisited({ listing: { lines, blame }, places }: CrowdCode): CrowdCode {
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
