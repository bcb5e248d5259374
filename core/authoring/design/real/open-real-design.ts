/**
 * Opens the trace of a design's real run. The design must produce the trace's records again, or else the trace was altered.
 * Releases differ in how they run a design, and a trace doesn't say which one wrote it, so each one's rules are tried.
 */

import { earlierReleases, type EarlierRelease } from '../../../machines/program/design-protocol.ts';
import type { Trace } from '../../../trace/record.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import type { Design, DesignDiagnostic } from '../design.ts';
import { judgeRealDesign, type RealDesign } from './judge-real-design.ts';
import { firstAltered } from './replay-case.ts';
import { storyEventsIn } from './story.ts';

export interface OpenedRealDesign {
  /** Simulated by the rules that the trace was recorded under. */
  design: Design;
  real: RealDesign;
}

export interface AlteredTrace {
  /** A clause that says what is wrong with it. */
  altered: string;
}

/** Loads the code in the trace's header, in a new sandbox each time. @throws {ProgramError} */
export type LoadDesign = (release?: EarlierRelease) => Promise<Design>;

/** A design, and the first record that it doesn't produce, if any. */
type Replay = { design: Design; alteredAt: number | undefined };

/** @throws {ProgramError} if no release can run the design. */
export async function openRealDesign(load: LoadDesign, trace: Trace): Promise<OpenedRealDesign | AlteredTrace> {
  const { records } = trace;
  if (records.at(-1)?.kind !== 'end')
    return {
      altered: `it was cut short after ${records.length} records; a complete trace ends with a record of kind "end"`,
    };
  const replays: (Replay | ProgramError)[] = [];
  for (const release of [undefined, ...earlierReleases]) {
    const replay = await replayed(load(release), trace);
    replays.push(replay);
    if (replay instanceof ProgramError || replay.alteredAt !== undefined) continue;
    const { design } = replay;
    const real = judgeRealDesign(design, trace);
    const changes = release ? changedRules(design, replays[0]!) : [];
    return { design, real: { ...real, warnings: [...changes, ...real.warnings] } };
  }
  const positions = replays.flatMap((replay) => (replay instanceof ProgramError ? [] : replay.alteredAt!));
  if (positions.length === 0) throw replays[0] as ProgramError;
  return { altered: `its design does not produce record ${Math.max(...positions)}; the trace was altered` };
}

async function replayed(loading: Promise<Design>, trace: Trace): Promise<Replay | ProgramError> {
  try {
    const design = await loading;
    return { design, alteredAt: firstAltered(design, trace) };
  } catch (error) {
    if (error instanceof ProgramError) return error;
    throw error;
  }
}

/** Most differences between releases, such as how fields are packed, don't change what happens. */
function changedRules(recorded: Design, today: Replay | ProgramError): DesignDiagnostic[] {
  const warn = (line: number, what: string): DesignDiagnostic[] => [
    {
      line,
      message: `An earlier release recorded this run. It is shown as recorded, and its claims weren’t judged again under today’s rules, which ${what}`,
    },
  ];
  if (today instanceof ProgramError) return warn(today.line ?? 1, `refuse the design: ${today.message}`);
  return outlineOf(recorded) === outlineOf(today.design)
    ? []
    : warn(1, 'give another run. To see it, run the design again.');
}

function outlineOf({ cases }: Design): string {
  const outlines = cases.map(({ plan, asWritten: { records, claims } }) => ({
    events: records.flatMap((record) => storyEventsIn(plan, record)),
    claims: claims.map(({ holds }) => holds),
  }));
  return JSON.stringify(outlines);
}
