/** The code of a beat, and who is at which of its lines. */
import { ownedBy } from '../../../../core/pictures/stage/read/actors.ts';
import { positionsOf } from '../../../../core/pictures/stage/read/code/follow.ts';
import type { Program, ProgramCode } from '../../../../core/pictures/stage/read/code/listing.ts';
import { picked, trackOf } from '../../../../core/pictures/stage/read/open-tracks.ts';
import { instantAt, valueAt } from '../../../../core/pictures/stage/track.ts';
import type { Actors } from '../../../../core/kernel/actor.ts';
import { counted } from '../../../../core/text/count.ts';
import { nameOf } from '../../../../core/text/names.ts';
import type { Feed } from '../../../../core/trace/feed.ts';
import { participantOf } from '../../../../core/trace/participant-of.ts';
import type { Trace } from '../../../../core/trace/record.ts';
import type { Primer } from './primer.ts';

interface BeatProgram {
  who: string;
  program: Program;
  code: ProgramCode;
}

/** More participants than this are counted, and not named. */
const mostNamed = 3;
/** Only a blamed line reads the trace, and an open run blames none. */
const noTrace = { records: [] } as unknown as Trace;

/** @returns the participants that have code. In a primer, all of them have the same. */
export function programsIn(primer: Primer, beat: string, actors: Actors): BeatProgram[] {
  return [...new Set(Object.keys(actors).map(participantOf))].flatMap((who) => {
    const program = { own: ownedBy([who], actors), actors, trace: noTrace };
    const code = primer.code?.(program, beat);
    return code ? [{ who, program, code }] : [];
  });
}

/** Call it before the first record. @returns a function that says, for each line, who is at it: `Ana, Bo` or `12 clients`. */
export function followCode(feed: Feed, primer: Primer, beat: string, actors: Actors): (atMs: number) => string[] {
  const programs = programsIn(primer, beat, actors);
  const followed = programs.map(({ who, program, code }) => {
    const positions = picked(positionsOf(feed, program, code), ({ from: { atMs, seq }, line }) => ({
      atMs,
      seq,
      line,
    }));
    return { name: primer.names?.[who] ?? nameOf(who), lines: trackOf(feed, positions, ({ line }) => line) };
  });
  return (atMs) => {
    const names = (programs[0]?.code.lines ?? []).map((): string[] => []);
    for (const { name, lines } of followed) names[valueAt(lines, instantAt(atMs)) ?? -1]?.push(name);
    return names.map((here) =>
      here.length > 0 && followed.length > mostNamed ? counted(here.length, 'clients') : here.join(', '),
    );
  };
}
